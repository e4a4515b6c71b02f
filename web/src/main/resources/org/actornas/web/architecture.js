/* An architecture: its choices, its drawing if it has one, and files to save. Each function takes the
   answer of api/run as detail, and an architecture as {decisions, choices}. */
import { html, useState } from './preact.js';
import { url, useDrawing } from './server.js';
import { decimal, short, trialTime } from './format.js';
import { columnOf, numberOf, stageName, valueText, words } from './objective.js';
import { Headings } from './parts.js';

/* The order of the run's ranking, best first. A mere sort by value would begin with lucky and early results. */
export const RANK = { name: 'rank', first: 'asc' };

/* The decisions that are active in an architecture, as [[name, choice in words, choice as JSON]]. */
function active(detail, { decisions, choices }) {
  return detail.texts.flatMap(({ range, json }, i) => typeof choices[i] === 'string'
    ? [[detail.decisions[i].name, choices[i], range ? choices[i] : json[decisions[i]]]] : []);
}

/* The names of the objectives, and of the other numbers that have constraints. */
export function goalNames({ objectives, constraints }) {
  return [...new Set([...objectives, ...constraints].map(({ name }) => name))];
}

/* The columns of a table of evaluations: [{name, label, first, falling, text, value}]. name: the server's name
   for sorting by this column; first: the sort order of the first click; falling: whether the values fall in the
   order "asc"; text: whether the column is aligned as text; leading: whether it stands before the decisions;
   value: a function that returns what the column shows for an evaluation */
export function resultColumns(detail) {
  const { objective, has_repeats: repeated } = detail;
  const { label } = objective;
  const goals = goalNames(detail).slice(1);
  const number = name => ({
    name: columnOf(name), label: name, value: one => short(numberOf(one.result, name)),
    first: detail.objectives.some(one => one.name === name && one.goal === 'max') ? 'desc' : 'asc'
  });
  return [
    {
      ...RANK, falling: objective.goal === 'max', label: repeated ? `mean ${label}` : label,
      value: one => result(detail, one), leading: true
    },
    ...goals.map(name => ({ ...number(name), leading: true })),
    repeated && { label: 'repeats', value: one => one.repeats || '' },
    repeated && { label, value: one => valueText(objective, numberOf(one.result, objective.name)) },
    ...detail.numbers.filter(name => name !== objective.name && !goals.includes(name)).map(number),
    detail.by_program && { name: 'seconds', label: 'duration', first: 'desc', value: one => trialTime(one.seconds) },
    { name: 'epoch', label: detail.numbers.includes('epoch') ? 'search epoch' : 'epoch', first: 'desc', value: one => one.epoch },
    detail.has_candidates && { label: 'stage', text: true, value: one => stageName(detail, one.stage) },
    !detail.by_program && objective.name !== 'reward' && words(detail).reward_note && {
      name: 'reward', label: 'reward', first: 'desc',
      value: one => one.stage === 'controller' ? decimal(one.reward, 3) : ''
    },
    detail.has_controller && { name: 'entropy', label: 'entropy', first: 'asc', value: one => decimal(one.entropy) },
    { label: 'worker', text: true, value: one => one.worker }
  ].filter(Boolean);
}

/* What an evaluation contributes to the ranking. */
function result({ objective, sign }, { value, state, confirms, invalid, stage, mean_value: mean, result: { failure, stopped } }) {
  if (invalid) return html`<span class="soft" title=${failure}>invalid</span>`;
  if (state === 'failed') return html`<span class="bad" title=${failure}>failed</span>`;
  const text = `${confirms ? 'confirmation, ' : ''}${valueText(objective, sign * (mean ?? value))}`;
  if (state === 'infeasible') return html`<span class="soft">breaks a constraint, ${text}</span>`;
  return stopped ? html`<span class="soft">${stage === 'finals' ? 'interim test,' : 'stopped at'} ${text}</span>` : html`<strong>${text}</strong>`;
}

export function Choices({ detail, architecture }) {
  return html`
    <table class="fit">
      <${Headings} labels=${['decision', 'choice']} />
      <tbody>${active(detail, architecture).map(([name, choice]) => html`
        <tr><th scope="row" class="text">${name}</th><td class="text">${choice}</td></tr>`)}
      </tbody>
    </table>`;
}

/* Shows an architecture as a drawing, or else as a table of its choices. */
export function Picture({ detail, architecture }) {
  const { decisions } = architecture;
  if (!detail.has_drawings) return html`<${Choices} ...${{ detail, architecture }} />`;
  const chosen = active(detail, architecture).map(([name, choice]) => `${name} ${choice}`).join(', ');
  const drawing = url('api/drawing', { run: detail.run, decisions: decisions.join(',') });
  return html`<${Drawing} path=${drawing} alt=${`The ${detail.noun} with ${chosen}`} />`;
}

function Drawing({ path, alt }) {
  const source = useDrawing(path);
  return source && html`<img class="drawing" src=${source} alt=${alt} />`;
}

/* The architecture as text, with a button to copy it. Browsers offer the clipboard only to pages of this
   machine and to pages over HTTPS; for other pages, the button is missing. */
export function Text({ detail, architecture }) {
  const { decisions } = architecture;
  const [copied, setCopied] = useState(false);
  const text = detail.has_drawings
    ? architecture.notation ?? architecture.text
    : `{ ${active(detail, architecture).map(([name, , json]) => `${JSON.stringify(name)}: ${json}`).join(', ')} }`;
  const note = Object.fromEntries(detail.words).choices_note;
  const file = form => url('api/export', { run: detail.run, decisions: decisions.join(','), form });
  async function copy() {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  }
  return html`
    <p class="architecture-text"><code>${text}</code>
      ${navigator.clipboard && html`<button onClick=${copy}>${copied ? 'Copied' : 'Copy'}</button>`}</p>
    ${note && html`<p class="soft">${note}</p>`}
    ${detail.forms.length > 0 && html`
      <details class="save"><summary>Save as …</summary>
        <ul>${detail.forms.map(({ name, label }) => html`
          <li><a download href=${file(name)}>${label}</a></li>`)}
        </ul>
      </details>`}`;
}
