/* An architecture: its choices, its drawing if it has one, and files to save. Each function takes the
   answer of api/run as detail, and the numbers of the choices as decisions. */
import { html, useState } from './preact.js';
import { url } from './server.js';
import { decimal, short } from './format.js';
import { valueText, words } from './objective.js';
import { Headings } from './parts.js';

/* The order of the run's ranking, best first. A mere sort by value would begin with lucky and early results. */
export const RANK = { name: 'rank', first: 'asc' };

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
  const { objective, has_repeats: repeated } = detail;
  const { label } = objective;
  const { output } = words(detail);
  return [
    {
      ...RANK, falling: objective.goal === 'max', label: repeated ? `mean ${label}` : label,
      value: one => result(objective, one)
    },
    repeated && { label: 'repeats', value: one => one.repeats || '' },
    repeated && { label, value: one => valueText(objective, one.value) },
    ...detail.numbers.map(name => ({
      label: name, value: one => short(one.result.numbers.find(number => number.name === name)?.value)
    })),
    { name: 'epoch', label: 'epoch', first: 'desc', value: one => one.epoch },
    detail.has_candidates && { label: 'stage', text: true, value: one => one.stage },
    objective.name !== 'reward' && {
      name: 'reward', label: 'reward', first: 'desc',
      value: one => one.stage === 'controller' ? decimal(one.reward, 3) : ''
    },
    { name: 'entropy', label: 'entropy', first: 'asc', value: one => decimal(one.entropy) },
    { label: 'worker', text: true, value: one => one.worker },
    output && { label: 'output', text: true, value: one => output + one.step }
  ].filter(Boolean);
}

/* What an evaluation contributes to the ranking. */
function result(objective, { value, mean_value: mean, result: { failure, stopped } }) {
  if (failure) return html`<span class="bad" title=${failure}>failed</span>`;
  const text = valueText(objective, mean ?? value);
  return stopped ? html`<span class="soft">stopped at ${text}</span>` : html`<strong>${text}</strong>`;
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

/* Shows an architecture as a drawing, or else as a table of its choices. */
export function Picture({ detail, decisions }) {
  if (!detail.has_drawings) return html`<${Choices} ...${{ detail, decisions }} />`;
  const chosen = choices(detail, decisions).map(pair => pair.join(' ')).join(', ');
  const drawing = url('api/drawing', { run: detail.run, decisions: decisions.join(',') });
  return html`<img class="drawing" src=${drawing} alt=${`The ${detail.noun} with ${chosen}`} />`;
}

/* The architecture as text, with a button to copy it. Browsers offer the clipboard only to pages of this
   machine and to pages over HTTPS; for other pages, the button is missing. */
export function Text({ detail, decisions }) {
  const [copied, setCopied] = useState(false);
  const text = detail.has_drawings
    ? decisions.join(' ')
    : `{ ${choices(detail, decisions, 'json').map(([name, json]) => `${JSON.stringify(name)}: ${json}`).join(', ')} }`;
  const file = form => url('api/export', { run: detail.run, decisions: decisions.join(','), form });
  async function copy() {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  }
  return html`
    <p class="architecture-text"><code>${text}</code>
      ${navigator.clipboard && html`<button onClick=${copy}>${copied ? 'Copied' : 'Copy'}</button>`}</p>
    ${detail.forms.length > 0 && html`
      <details class="save"><summary>Save as …</summary>
        <ul>${detail.forms.map(({ name, label }) => html`
          <li><a download href=${file(name)}>${label}</a></li>`)}
        </ul>
      </details>`}`;
}
