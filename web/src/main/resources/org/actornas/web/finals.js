/* What the finals chose, and all their models. */
import { html } from './preact.js';
import { Headings } from './parts.js';
import { Plot } from './plot.js';
import { linear, valueScale } from './scales.js';

/* The properties are those of "finals" in the answer of api/run. */
export function Finals({ chosen, caption, head, rows, charts }) {
  return html`
    <section class="finals"><h2>What the search chose</h2>
      <p>${chosen}</p>
      <${Table} label="Models of the finals" numbers=${head.slice(1, -1)} ...${{ caption, head, rows }} />
      <div class="charts">${charts.map(({ title, x, y, groups }) => html`
        <${Plot} key=${title} title=${title} height=${240} x=${linear(x)} series=${groups.map(series)} ofTrials=${false}
          y=${valueScale(y, groups.flatMap(({ dots }) => dots.map(dot => dot.y)))} />`)}
      </div>
    </section>`;
}

/* The properties are those of an entry of "tables" in the answer of api/run. */
export function OwnTable({ name, title, caption, head, rows }) {
  return html`
    <section class="finals own"><h2>${title}</h2>
      <${Table} label=${title} numbers=${name === 'choices' ? [] : head.slice(1)} ...${{ caption, head, rows }} />
    </section>`;
}

function Table({ label, numbers, caption, head, rows }) {
  return html`
    <div class="scroll" tabindex="0" role="region" aria-label=${label}><table>
      <${Headings} labels=${head} numbers=${numbers} />
      <tbody>${rows.map(row => html`
        <tr><th scope="row" class="text">${row[0]}</th>
          ${row.slice(1).map((text, i) => html`<td class=${i < numbers.length ? '' : 'text'}>${text}</td>`)}</tr>`)}
      </tbody>
    </table></div>
    <p class="soft hint">${caption}</p>`;
}

function series({ name, yardstick, chosen, dots }) {
  return {
    name, strong: chosen, symbol: yardstick ? 'triangle' : 'circle', colour: !chosen ? 'soft' : yardstick ? 'gold' : 'blue',
    points: dots.map(({ x, y, label }) => [x, y, { step: label }])
  };
}
