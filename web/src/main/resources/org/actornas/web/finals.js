/* The tables of a run's trained models. */
import { html, useState } from './preact.js';
import { Heading, Headings } from './parts.js';
import { Plot } from './plot.js';
import { linear, valueScale } from './scales.js';

/* run: the answer of api/run; tables: those of its problem, which replace that of the finals */
export function Models({ run: { finals, comparison }, tables }) {
  const known = comparison.some(one => one.baseline !== null) ? 2 : 1;
  return tables.length > 0
    ? tables.map((table, i) => html`<${ModelTable} key=${table.name} ...${table} known=${i === 0 ? known : 0} numbers=${table.head.slice(1)}
      charts=${table.name === 'found-model' ? finals?.charts : table.charts} />`)
    : finals && html`<${ModelTable} title="Trained models" ...${finals} known=${known} numbers=${finals.head.slice(1, -1)} />`;
}

/* known: the number of models that the key numbers show. A table without more is folded. */
function ModelTable({ chosen, charts = [], known, ...table }) {
  return html`
    <details class="panel finals" open=${table.rows.length > known || charts.length > 0}><summary>${table.title}</summary>
      ${chosen && html`<p>${chosen}</p>`}
      <${Table} ...${table} />
      <div class="charts">${charts.map(({ title, x, y, groups }) => html`
        <${Plot} key=${title} title=${title} height=${240} x=${linear(x)} series=${groups.map(series)} ofTrials=${false}
          y=${valueScale(y, groups.flatMap(({ dots }) => dots.map(dot => dot.y)))} />`)}
      </div>
    </details>`;
}

/* The rows of a table with bars, by a column. Those after the original's are sorted by the share that they keep. */
function sorted(rows, column, order) {
  const key = row => column === 1 ? Number(row[1]) : row[column] / row[1] || 0;
  const ascending = column > 0 ? rows.toSorted((one, other) => key(one) - key(other)) : rows;
  return order === 'desc' ? ascending.toReversed() : ascending;
}

/* bars: whether each number is drawn as a share of the first in its row. Such a table can be sorted. */
export function Table({ title, numbers, caption, head, rows: given, bars }) {
  const [{ sort, order }, use] = useState({ sort: 0, order: 'asc' });
  const rows = bars ? sorted(given, sort, order) : given;
  return html`
    <div class="scroll" tabindex="0" role="region" aria-label=${title}><table>
      ${bars ? html`<thead><tr>${head.map((label, i) => html`<${Heading} name=${i} text ...${{ label, sort, order, use }} />`)}</tr></thead>`
        : html`<${Headings} labels=${head} numbers=${numbers} />`}
      <tbody>${rows.map(row => html`
        <tr><th scope="row" class="text">${row[0]}</th>
          ${row.slice(1).map((text, i) => bars
            ? html`<td class="bar" style=${{ '--share': `${100 * text / row[1] || 0}%` }}>${text}</td>`
            : html`<td class=${i < numbers.length ? '' : 'text'}>${text}</td>`)}</tr>`)}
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
