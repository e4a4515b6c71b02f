/* A folder of nas train. It has no history, so its log shows its epochs. */
import { html } from './preact.js';
import { url, useAnswer } from './server.js';
import { valueText } from './objective.js';
import { Empty, State, Waiting } from './parts.js';
import { Log } from './log.js';

export function Training({ run, query }) {
  const { answer, error } = useAnswer(url('api/runs', { run }), { run });
  const found = answer?.runs[0];
  const heading = html`<h1 tabindex="-1">${run} ${found && html`<${State} state=${found.state} />`}</h1>`;
  if (!answer) return html`${heading}<${Waiting} error=${error} />`;
  if (!found?.objective) return html`${heading}<${Empty}><p>${found?.problem ?? 'There is no such run.'}</p><//>`;
  const facts = [
    ['validation ' + found.objective.name, valueText(found.objective, found.best_value)],
    ['epochs', found.epochs], ['text', found.corpus], ['seed', String(found.seed)]
  ].filter(([, value]) => value);
  return html`
    ${heading}
    <dl class="figures">${facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
    <${Log} ...${{ run, query }} />`;
}
