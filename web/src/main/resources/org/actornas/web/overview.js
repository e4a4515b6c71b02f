/* A run at a glance. The first screen has its progress, a few numbers, its warnings, one curve and its model. */
import { html } from './preact.js';
import { count, counted, duration } from './format.js';
import { Lines, PANEL_HEIGHT } from './chart.js';
import { returnsOther, stageName, trainingNumber, valueColumn, words } from './objective.js';
import { url, useAnswer } from './server.js';
import { LearningCurves, Trials } from './trials.js';
import { Models } from './finals.js';
import { Nodes, TrainingCurves } from './timeline.js';
import { KeyNumbers } from './key-numbers.js';
import { Answer, Verdict } from './answer.js';
import { Best, BestAsText } from './best.js';
import { Empty } from './parts.js';

/* detail: the answer of api/run */
export function Overview({ detail: run, query }) {
  const { answer: timeline, error } = useAnswer(url('api/timeline', { run: run.run }), { run: run.run });
  const notes = run.notes.filter(note => note.kind !== 'bad');
  const placed = [isStopped(run) && 'training-unfinished', 'chosen', 'model-contains-text', 'search-worth']; // beside their subjects
  const [unfinished, caption, caution, worth] = placed.map(code => notes.find(note => note.code === code)?.text);
  const places = run.tables.find(table => ['choices', 'widths'].includes(table.name));
  return html`
    <${Progress} ...${{ run, unfinished }} />
    ${run.answer ? html`<${Answer} ...${run.answer} />` : html`<${KeyNumbers} ...${{ run, timeline }} />`}
    ${!run.answer && !run.by_program && html`<${Verdict} run=${run} />`}
    <${Warnings} warnings=${run.notes.filter(note => note.kind === 'bad')} />
    <div class="panels">
      <${Best} ...${{ run, caption, caution, places }} training=${timeline?.training} />
      <div class="results">
        <${Models} run=${run} tables=${run.tables.filter(table => table !== places)} />
        ${worth && html`<section class="panel"><h2>What the search has gained</h2><p>${worth}</p></section>`}
        <${Notes} notes=${notes.filter(note => !placed.includes(note.code))} />
      </div>
      ${(run.by_program || timeline || error) && html`<${Charts} ...${{ run, query, timeline }} />`}
      ${run.best && !returnsOther(run) && html`<${BestAsText} run=${run} />`}
      <section class="panel facts"><h2>Facts</h2>
        <dl>${[...goalFacts(run), ...shownFacts(run)].map(([name, value]) => html`
          <dt>${name}</dt><dd>${name === 'program' ? wholeWords(value) : value}</dd>`)}</dl>
      </section>
    </div>`;
}

/* The charts, of which the first one stands beside the model. */
function Charts({ run, query, timeline }) {
  return html`
    ${timeline && html`<${TrainingCurves} ...${{ run, timeline }} />`}
    ${(run.by_program || run.objectives.length > 1) && html`<${Trials} detail=${run} query=${query} />`}
    ${run.by_program && run.best && html`
      <${LearningCurves} detail=${run} line=${run.best.line} name="best trial" scale=${query.get('scale')} height=${PANEL_HEIGHT} />`}
    ${!run.by_program && searches(run) && html`<${Curves} run=${run} ofWeights height=${PANEL_HEIGHT} />`}
    ${timeline && html`<${Nodes} ...${timeline} />`}`;
}

function Warnings({ warnings }) {
  return warnings.length > 0 && html`
    <section class="problem warnings"><h2>${counted(warnings.length, 'warning')}</h2>
      <ul tabindex="0">${warnings.map(({ text }) => html`<li>${text}</li>`)}</ul>
    </section>`;
}

function Notes({ notes }) {
  return notes.length > 0 && html`
    <details class="panel"><summary>${counted(notes.length, 'note')}</summary>
      <ul class="notes">${notes.map(note => html`<li class=${note.kind}>${note.text}</li>`)}</ul>
    </details>`;
}

function isStopped(run) {
  return ['stopped', 'unfinished'].includes(run.state);
}

function searches(run) {
  return run.strategy !== 'further-training';
}

/* Whether the run searches a user's supernet. */
export function isSupernet(run) {
  return !run.by_program && run.facts.some(([name]) => name === 'program');
}

/* A program has epochs of its own, so with a budget the page does not speak of the search's. */
function hidesEpochs(run) {
  return !searches(run) || (run.by_program && [...run.facts].some(([name]) => name.startsWith('budget.')));
}

function shownFacts(run) {
  const facts = run.facts.filter(([name]) => name !== 'trials' || run.trained); // or else a key number says it
  return hidesEpochs(run) ? facts.filter(([name]) => !run.epoch_facts.includes(name))
    : [...facts, ['epochs', `${run.epochs} of ${run.epochs_planned}, in ${duration(run.seconds)}`]];
}

/* Without this, a browser breaks lines at the hyphens of a flag. */
function wholeWords(command) {
  return command.split(' ').map((word, i) => html`${i > 0 && ' '}<span class="word">${word}</span>`);
}

function goalFacts({ objectives, constraints }) {
  return [...objectives.map(({ name, goal }) => [goal === 'min' ? 'minimize' : 'maximize', name]),
    ...constraints.map(({ text }) => ['constraint', text])];
}

/* unfinished: the note on a model whose training has not ended */
function Progress({ run, unfinished }) {
  if (isStopped(run)) {
    return html`<p class="progress">${unfinished ?? 'The run is unfinished, and nas resume continues it.'}</p>`;
  }
  const inFinals = run.phase === 'finals';
  const done = `${count(run.done)} of ${count(run.total)}`;
  const step = hidesEpochs(run) ? ''
    : { finals: '', derivation: `${done} final candidates`, retraining: `retraining ${done}` }[run.phase]
      ?? `epoch ${Math.min(run.epochs + 1, run.epochs_planned)} of ${run.epochs_planned}${run.phase === 'shared' ? `, minibatch ${done}` : ''}`;
  const left = run.remaining_seconds !== null && `about ${duration(run.remaining_seconds)} left`;
  const stage = stageName(run, inFinals || !searches(run) ? 'finals' : 'controller');
  return run.state === 'running' && html`
    <p class="progress"><strong>${stage}</strong>
      <progress max="1" value=${run.fraction ?? (inFinals ? run.done / 100 : hidesEpochs(run) ? 0 : run.epochs / Math.max(1, run.epochs_planned))}
        aria-label=${`Progress of the ${stage}`}></progress>
      <span>${[step, left].filter(Boolean).join(', ')}</span></p>`;
}

export function Curves({ run, ofWeights, ofController, height }) {
  const { columns } = run;
  if (!columns.epoch?.length) {
    return html`<${Empty}>Curves appear when the first epoch has ended.<//>`;
  }
  const epochs = run.epochs_planned;
  const line = (column, name, colour, more) =>
    ({ name, colour, points: columns.epoch.map((epoch, i) => [epoch, columns[column]?.[i] ?? null]), ...more });
  const level = (value, name) => ({
    name, colour: 'soft', dashed: true, symbol: 'none',
    points: [...columns.epoch, Math.max(2, epochs)].map(epoch => [epoch, value])
  });
  const own = run.strategy;
  const { objective: { name }, yardstick } = run;
  const said = words(run);
  // a line far above the curves would flatten them
  const isNear = yardstick && columns[valueColumn(run, 'mean')].some(mean => 2 * mean > yardstick.value);
  const training = trainingNumber(run);
  const weights = run.by_program || !ofWeights ? [] : [
    [said.curves_title, said.curves_note, line(valueColumn(run, 'mean'), 'mean', own),
      line(valueColumn(run, 'best'), said.best_curve, 'green', { symbol: said.best_symbol }),
      ...(isNear ? [level(yardstick.value, yardstick.name + ' only')] : [])],
    ['Shared training', `Training ${training} of the weights that all ${run.noun}s share. It should fall.`,
      line('train_' + training, 'training', own)]
  ];
  const controller = !run.has_controller || !ofController ? [] : [
    ...(name === 'reward' || run.by_program || !said.reward_note ? [] : [['Reward', said.reward_note + ' The reward baseline is its moving average.',
      line('mean_reward', 'mean', own), line('baseline', 'reward baseline', 'soft', { symbol: 'rect' })]]),
    ['Entropy', 'How undecided the controller is, in nats. At the dashed line, it samples at random. The lower, the stronger are its preferences.',
      line('mean_entropy', 'entropy', own), level(run.max_entropy, 'random choices')],
    ['Reconstruction loss',
      'How badly the controller recalls stored architectures, in nats per decision. Lower is better.',
      line('reconstruction_loss', 'loss', own)],
    ['Memory buffer', 'Architectures that the controller rehearses.', line('buffer_size', 'architectures', own)]
  ];
  const charts = [...weights, ...controller]
    .filter(([, , first]) => first.points.some(([, value]) => value)); // leaves out charts without values
  return html`<section class="charts" aria-label="Learning curves">
    ${charts.map(([title, note, ...series]) => html`
      <${Lines} key=${title} ...${{ title, note, series, epochs, height }} />`)}
  </section>`;
}
