/* The details of one trial. */
import { html, useEffect, useRef } from './preact.js';
import { url, useAnswer } from './server.js';
import { counted, short, trialTime } from './format.js';
import { numberOf } from './objective.js';
import { STATES } from './plot.js';
import { Waiting } from './parts.js';

/* Whether a trial of a search with shared weights has used them. */
export function isShared({ stage }) {
  return stage === 'controller' || stage === 'derivation';
}

/* trial: a row of api/cells */
export function TrialFacts({ detail, trial }) {
  const { result } = trial;
  const names = new Set([...detail.objectives, ...result.numbers].map(({ name }) => name));
  const broken = detail.constraints.filter(({ name, min, max }) => {
    const value = numberOf(result, name);
    return value === null || value < (min ?? -Infinity) || value > (max ?? Infinity);
  });
  const facts = [
    ['state', trial.invalid ? 'invalid combination'
      : trial.stage === 'finals' && trial.state === 'stopped' ? 'interim test' : STATES[trial.state].name],
    ...trial.confirms ? [['purpose', 'confirmation']] : [],
    ...detail.has_candidates ? [['weights', isShared(trial) ? 'shared' : 'its own']] : [],
    ...trial.started ? [['duration', trialTime(trial.seconds)]] : [],
    ...[...names].map(name => [name, numberOf(result, name)]).filter(([, value]) => value !== null)
      .map(([name, value]) => [name, html`<span title=${value}>${short(value)}</span>`])
  ];
  return html`
    <dl class="figures">${facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
    ${trial.started && html`<p class="soft">Started on ${trial.worker} at ${new Date(trial.started).toLocaleString('sv')}.</p>`}
    ${trial.state === 'infeasible' && broken.map(({ text }) => html`<p class="problem">It breaks the constraint ${text}.</p>`)}
    ${result.failure && html`<p class="problem">${result.failure}</p>`}`;
}

export function Output({ run, line }) {
  const { answer, error } = useAnswer(url('api/output', { run, line }), { run });
  return html`
    <section class="output"><h3>Output</h3>
      ${!answer || error?.status ? html`<${Waiting} error=${error} />` : html`
        ${answer.message && html`<p class="soft">${answer.message}</p>`}
        ${answer.files.map(file => html`<${Printed} key=${file.path} ...${file} />`)}`}
    </section>`;
}

function Printed({ path, omitted, text }) {
  const box = useRef();
  useEffect(() => { box.current?.scrollTo(0, box.current.scrollHeight); }, []); // results and errors are at the end
  return html`
    <p class="soft"><code>${path}</code>${!text && ' is empty.'}${omitted > 0 && `, without the first ${counted(omitted, 'byte')}`}</p>
    ${text && html`<pre ref=${box} tabindex="0">${text}</pre>`}`;
}
