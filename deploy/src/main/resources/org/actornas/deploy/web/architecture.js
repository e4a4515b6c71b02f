/* An architecture: its choices, its drawing if it is a cell, and files to save. Each function takes the
   answer of api/run as detail, and the numbers of the choices as decisions. */
import { html, useState } from './preact.js';
import { url } from './server.js';
import { decimal, fourDigits, short } from './format.js';
import { Headings } from './parts.js';

const FORMS = [
  ['json', 'architecture.json'], ['ints', 'integers (ENAS)'], ['fixed-arc', 'fixed_arc (enas_lm)'],
  ['dag-json', 'DAG (ENAS-pytorch)'], ['genotype', 'genotype (DARTS)'], ['dot', 'Graphviz'], ['svg', 'SVG']
];

const PERPLEXITY = { name: 'perplexity', label: 'ppl', first: 'asc', format: decimal };
const REWARD = { name: 'reward', label: 'reward', first: 'desc', format: fourDigits };

/* The order of the run's ranking, best first. A mere sort by value would begin with lucky and early results. */
export const RANK = { name: 'rank', first: 'asc' };

/* The number by which architectures are compared: {name, label, first, format}. first: the sort
   order that begins with the best architecture */
export function quality(detail) {
  return detail.by_program ? REWARD : PERPLEXITY;
}

/* Whether the decision is active in this architecture. Some decisions are active only after certain choices. */
export function isActive(detail, decision, decisions) {
  return detail.decisions[decision].conditions.every(({ step, values }) =>
    values.includes(decisions[step]) && isActive(detail, step, decisions));
}

/* The decisions that are active in an architecture, as [[name, choice]]. form: "choices" for the choices in
   words, or "json" */
function choices(detail, decisions, form = 'choices') {
  return detail.decisions.flatMap(({ name }, i) =>
    isActive(detail, i, decisions) ? [[name, detail.texts[i][form][decisions[i]]]] : []);
}

/* The columns of a table of evaluations: [{name, label, first, falling, text, value}]. name: the server's name
   for sorting by this column; first: the sort order of the first click; falling: whether the values fall in the
   order "asc"; text: whether the column is aligned as text;
   value: a function that returns what the column shows for an evaluation */
export function resultColumns(detail) {
  const epoch = { name: 'epoch', label: 'epoch', first: 'desc', value: one => one.epoch };
  const sampled = [
    { name: 'entropy', label: 'entropy', first: 'asc', value: one => decimal(one.entropy) },
    { label: 'worker', text: true, value: one => one.worker }
  ];
  if (!detail.by_program) {
    return [
      { ...RANK, label: PERPLEXITY.label, value: one => html`<strong>${decimal(one.perplexity)}</strong>` }, epoch,
      { label: 'stage', text: true, value: one => one.stage },
      {
        name: 'reward', label: 'reward', first: 'desc',
        value: one => one.stage === 'controller' ? decimal(one.reward, 3) : ''
      },
      ...sampled
    ];
  }
  return [
    { ...RANK, falling: true, label: detail.has_repeats ? 'mean reward' : REWARD.label, value: result },
    ...(detail.has_repeats ? [
      { label: 'repeats', value: one => one.repeats || '' },
      { label: REWARD.label, value: one => REWARD.format(one.reward) }
    ] : []),
    ...detail.numbers.map(name => ({
      label: name, value: one => short(one.report.numbers.find(number => number.name === name)?.value)
    })),
    epoch, ...sampled,
    { label: 'output', text: true, value: one => `evaluations/${one.step}` }
  ];
}

/* What an evaluation by a program contributes to the ranking. */
function result(one) {
  if (one.reward === null) return html`<span class="bad" title=${one.report.failure}>failed</span>`;
  const reward = REWARD.format(one.mean_reward ?? one.reward);
  return one.report.stopped ? html`<span class="soft">stopped at ${reward}</span>` : html`<strong>${reward}</strong>`;
}

export function Choices({ detail, decisions }) {
  return html`
    <table class="fit">
      <${Headings} labels=${['decision', 'choice']} />
      <tbody>${choices(detail, decisions).map(([name, choice]) => html`
        <tr><th scope="row" class="text">${name}</th><td class="text">${choice}</td></tr>`)}
      </tbody>
    </table>`;
}

/* Shows a cell as a drawing, and any other architecture as a table of its choices. */
export function Picture({ detail, decisions }) {
  if (detail.by_program) return html`<${Choices} ...${{ detail, decisions }} />`;
  const words = choices(detail, decisions).map(pair => pair.join(' ')).join(', ');
  const drawing = url('api/drawing', { run: detail.run, decisions: decisions.join(',') });
  return html`<img class="drawing" src=${drawing}
    alt=${'The cell with ' + words} />`;
}

/* The architecture as text, with a button to copy it. Browsers offer the clipboard only to pages of this
   machine and to pages over HTTPS; for other pages, the button is missing. */
export function Text({ detail, decisions }) {
  const [copied, setCopied] = useState(false);
  const text = detail.by_program
    ? `{ ${choices(detail, decisions, 'json').map(([name, json]) => `${JSON.stringify(name)}: ${json}`).join(', ')} }`
    : decisions.join(' ');
  const file = form => url('api/export', { run: detail.run, decisions: decisions.join(','), form });
  async function copy() {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  }
  return html`
    <p class="architecture-text"><code>${text}</code>
      ${navigator.clipboard && html`<button onClick=${copy}>${copied ? 'Copied' : 'Copy'}</button>`}</p>
    ${!detail.by_program && html`
      <details class="save"><summary>Save as …</summary>
        <ul>${FORMS.map(([form, label]) => html`
          <li><a download href=${file(form)}>${label}</a></li>`)}
        </ul>
      </details>`}`;
}
