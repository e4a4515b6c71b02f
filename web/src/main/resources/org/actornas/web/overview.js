/* A run at a glance: how far it is, its learning curves, its best architecture, and what it shows so far. */
import { html } from './preact.js';
import { count, counted, duration, short } from './format.js';
import { Lines } from './chart.js';
import { numberOf, testResults, trainingNumber, valueColumn, valueText, words } from './objective.js';
import { Picture, Text } from './architecture.js';
import { url } from './server.js';
import { changed } from './route.js';
import { LearningCurves, Trials } from './trials.js';
import { Finals, OwnTable } from './finals.js';
import { isTraining, Timeline } from './timeline.js';
import { Empty } from './parts.js';

/* detail: the answer of api/run */
export function Overview({ detail, query }) {
  return html`
    ${detail.tables.map(table => html`<${OwnTable} key=${table.name} ...${table} />`)}
    <${Progress} run=${detail} />
    ${isTraining(detail) && html`<${Timeline} detail=${detail} />`}
    ${detail.notes.length > 0 && html`
      <ul class="notes" aria-label="Verdict so far">
        ${detail.notes.map(note => html`<li class=${note.kind}>${note.text}</li>`)}
      </ul>`}
    <div class="split">
      <div>
        ${detail.finals && detail.tables.length === 0 && html`<${Finals} ...${detail.finals} />`}
        ${!detail.by_program && !isTraining(detail) && html`<${Timeline} detail=${detail} />`}
        ${(detail.by_program || detail.objectives.length > 1) && html`
          <div class="trials">
            <${Trials} ...${{ detail, query }} />
            ${detail.by_program && detail.best && html`
              <${LearningCurves} detail=${detail} line=${detail.best.line} name="best trial" scale=${query.get('scale')} />`}
          </div>`}
        ${(!detail.by_program || detail.has_controller) && html`
          <${Curves} run=${detail} ofWeights ofController=${!isSupernet(detail)} />`}
        ${detail.by_program && html`<${Timeline} detail=${detail} />`}
      </div>
      <div>
        <${Best} run=${detail} />
        <section><h2>Facts</h2>
          <dl>${[...goalFacts(detail), ...shownFacts(detail)].map(([name, value]) => html`
            <dt>${name}</dt><dd>${name === 'program' ? wholeWords(value) : value}</dd>`)}</dl>
        </section>
      </div>
    </div>`;
}

/* Whether the run searches a user's supernet. Its overview leaves the controller to its own tab. */
export function isSupernet(run) {
  return !run.by_program && run.facts.some(([name]) => name === 'program');
}

/* A program has epochs of its own, so with a budget the page does not speak of the search's. */
function hidesEpochs(run) {
  return run.by_program && [...run.facts].some(([name]) => name.startsWith('budget.'));
}

function shownFacts(run) {
  return [...run.facts].filter(([name]) => !(hidesEpochs(run) && run.epoch_facts.includes(name)));
}

/* Without this, a browser breaks lines at the hyphens of a flag. */
function wholeWords(command) {
  return command.split(' ').map((word, i) => html`${i > 0 && ' '}<span class="word">${word}</span>`);
}

function goalFacts({ objectives, constraints }) {
  return [...objectives.map(({ name, goal }) => [goal === 'min' ? 'minimize' : 'maximize', name]),
    ...constraints.map(({ text }) => ['constraint', text])];
}

function Progress({ run }) {
  const phase = { derivation: 'Candidate', retraining: 'Training from scratch' }[run.phase]
    ?? `Epoch ${run.epochs + 1} of ${run.epochs_planned}, ${{ shared: 'minibatch', controller: run.has_controller ? 'controller step' : 'step' }[run.phase] ?? 'step'}`;
  const inFinals = run.phase === 'finals';
  const steps = run.by_program ? `${counted(run.trials, 'evaluation')} done`
    : inFinals ? `Finals, ${run.done} % done`
    : `${phase} ${count(run.done)} of ${count(run.total)}`;
  const left = run.remaining_seconds === null ? '' : `, about ${duration(run.remaining_seconds)} left`;
  const ofEpochs = run.strategy === 'further-training' ? [] : hidesEpochs(run) ? [['time', duration(run.seconds)]] : [
    ['epochs', `${run.epochs}/${run.epochs_planned}`], ['time of the epochs', duration(run.seconds)],
    [`mean ${run.objective.label} of the last epoch`, valueText(run.objective, run.mean_value)]
  ];
  const ofBest = run.state === 'running' && inFinals && run.best_value !== run.best?.value ? ' of a finalist'
    : words(run)['best_in_' + run.best?.stage] ?? '';
  const values = [
    ...(run.by_program ? [[run.has_repeats ? 'evaluations' : 'trials', count(run.trials)]] : []),
    ...(run.by_program && run.epochs === 0 ? [] : ofEpochs),
    [run.best?.measured_on === 'interim' ? `latest ${run.objective.label} on an interim test` : words(run).best + ofBest,
      valueText(run.objective, run.best_value)],
    ...[...testResults(run)].map(([name, value]) => [`${name}, ${words(run).trained}`, value])
  ];
  return html`
    ${run.state === 'running' && html`
      <p class="progress"><progress max="1" value=${inFinals ? run.done / 100 : run.fraction} aria-label=${inFinals ? 'Progress of the finals' : 'Progress of the search'}></progress>
        <span>${steps}${left}</span></p>`}
    <dl class="figures">${values.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
}

export function Curves({ run, ofWeights, ofController }) {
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
  const training = trainingNumber(run);
  const weights = run.by_program || !ofWeights ? [] : [
    [said.curves_title, said.curves_note, line(valueColumn(run, 'mean'), 'mean', own),
      line(valueColumn(run, 'best'), said.best_curve, 'green', { symbol: said.best_symbol }),
      ...(yardstick ? [level(yardstick.value, yardstick.name + ' only')] : [])],
    ['Shared training', `Training ${training} of the weights that all ${run.noun}s share. It should fall.`,
      line('train_' + training, 'training', own)]
  ];
  const controller = !run.has_controller || !ofController ? [] : [
    ...(name === 'reward' || run.by_program || !said.reward_note ? [] : [['Reward', said.reward_note + ' The baseline is its moving average.',
      line('mean_reward', 'mean', own), line('baseline', 'baseline', 'soft', { symbol: 'rect' })]]),
    ['Entropy', 'How undecided the controller is, in nats. It falls as the controller forms preferences.',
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
      <${Lines} key=${title} ...${{ title, note, series, epochs }} />`)}
  </section>`;
}

function Best({ run }) {
  const { best } = run;
  if (!best) {
    return html`<section><h2>Best architecture</h2><p class="soft">No evaluation has given a result.</p></section>`;
  }
  const shown = { detail: run, architecture: best };
  const said = words(run);
  const isInterim = best.measured_on === 'interim';
  const title = isInterim ? 'Leading model' : best.state === 'infeasible' ? 'Closest architecture'
    : isTraining(run) && best.stage === 'derivation' ? 'Best sample' : 'Best architecture';
  const others = best.result.numbers.filter(({ name }) => name !== run.objective.name);
  return html`
    <section><h2>${title}</h2>
      ${best.state === 'infeasible' && html`<p class="problem">It breaks a constraint, but comes closest.</p>`}
      <p><a href=${changed({ line: best.line })}>Trial ${best.step}</a>: ${said.title}${' '}
        <strong>${valueText(run.objective, numberOf(best.result, run.objective.name))}</strong>
        ${others.map(({ name, value }) => `, ${name} ${short(value)}`)}${isInterim ? ' on an interim test' : said['in_' + best.stage]}${
        best.repeats > 1 && `, the mean of ${best.repeats} evaluations`}${best.result.stopped && (isInterim ? '. Its training is unfinished.' : ', stopped early')}</p>
      <p class="controls">
        ${run.has_download && html`<a class="button" download href=${url('api/best', { run: run.run })}>
          ${run.trained ? 'Download the model' : 'Download the result'} (ZIP)</a>`}
        <a download href=${url('api/csv', { run: run.run })}>All trials (CSV)</a></p>
      <${Picture} ...${shown} />
      <${Text} ...${shown} />
      <${NamedTexts} title="Read from its output" texts=${best.quotes} />
      <${NamedTexts} title="Its texts" texts=${best.texts} />
    </section>`;
}

function NamedTexts({ title, texts }) {
  return texts.length > 0 && html`
    <div class="texts"><h3>${title}</h3>
      <dl>${texts.map(({ name, text }) => html`<dt>${name}</dt><dd><code>${text}</code></dd>`)}</dl>
    </div>`;
}
