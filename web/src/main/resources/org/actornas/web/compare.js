/* Several runs side by side. */
import { html } from './preact.js';
import { url, useAnswers } from './server.js';
import { address } from './route.js';
import { NONE } from './format.js';
import { Lines } from './chart.js';
import { asShown, better, objectiveKey, onePerObjective, testResults, trainingNumber, valueColumn, words } from './objective.js';
import { Picture } from './architecture.js';
import { Empty, Headings, State, Waiting } from './parts.js';
import { Plot } from './plot.js';
import { valueScale } from './scales.js';
import { bestSoFar, frontPoints, trialScale } from './trials.js';
import { columns } from './runs.js';

const SYMBOLS = ['circle', 'rect', 'triangle', 'diamond'];
const COLOURS = ['blue', 'orange', 'green', 'purple', 'gold', 'ink', 'red'];

/* The numbers of colours and symbols have no common factor, so 28 runs all look different. */
function look(i) {
  return { colour: COLOURS[i % COLOURS.length], symbol: SYMBOLS[i % SYMBOLS.length], dashed: i >= COLOURS.length };
}

/* The charts, as [column, title, note, objective]. A chart with an objective shows only the runs that have it. */
function charts(runs) {
  const ofObjectives = onePerObjective(runs).reverse().flatMap(run => {
    const { noun } = run;
    const said = words(run);
    const training = trainingNumber(run);
    const key = objectiveKey(run.objective);
    const mean = ['curve', said.mean_title, said.mean_note, key];
    return run.by_program ? [mean] : [
      mean,
      [valueColumn(run, 'best'), said.best_title, said.best_note, key],
      ['train_' + training, 'Shared training',
        `Training ${training} of the weights that all ${noun}s of a run share.`, key]
    ];
  });
  return [
    ...ofObjectives,
    ['mean_entropy', 'Entropy', 'How undecided the controllers are, in nats.'],
    ['reconstruction_loss', 'Reconstruction loss',
      'How badly the controllers recall stored architectures, in nats per decision.']
  ];
}

export function Compare({ query }) {
  const names = query.getAll('run');
  const { answers, error } = useAnswers(names.map(run => url('api/run', { run })), { run: names });
  if (names.length === 0) {
    return html`<h1 tabindex="-1">Compare</h1>
      <${Empty}>Select runs in the <a href="#/runs">list of runs</a>, then choose “Compare”.<//>`;
  }
  if (!answers) return html`<h1 tabindex="-1">Compare</h1><${Waiting} error=${error} />`;
  const runs = answers.map((run, i) => ({ ...asShown(run), look: look(i) }));
  const series = (column, objective) => runs
    .filter(run => objective ? objective === objectiveKey(run.objective) : run.has_controller)
    .map(run => ({
      name: run.run, ...run.look,
      points: run.columns.epoch.map((epoch, j) => [epoch, (run.columns[column] ?? run[column])?.[j] ?? null])
    }));
  const epochs = Math.max(...runs.map(run => run.epochs_planned));
  return html`
    <h1 tabindex="-1">Compare</h1>
    <div class="controls">
      ${report(runs)}
    </div>
    <${Table} runs=${runs} />
    <section class="charts" aria-label="Learning curves">
      <${TrialCharts} key=${runs.map(run => run.run).join()} runs=${runs.filter(run => run.by_program || run.objectives.length > 1)} />
      ${charts(runs).map(([column, title, note, objective]) => ({ title, note, series: series(column, objective) }))
        .filter(chart => chart.series.some(line => line.points.some(([, value]) => value !== null)))
        .map(chart => html`<${Lines} key=${chart.title + chart.note} ...${chart} epochs=${epochs} />`)}
    </section>
    <section><h2>Best architectures</h2>
      <div class="charts">${runs.filter(run => run.best).map(run => html`
        <figure><h3>${run.run}</h3>
          ${run.best.state === 'infeasible' && html`<p class="bad">It breaks a constraint, but comes closest.</p>`}
          <${Picture} detail=${run} architecture=${run.best} /></figure>`)}
      </div>
    </section>`;
}

/* Divides runs into lists with the same key. */
function groups(runs, key) {
  return [...new Set(runs.map(key))].map(one => runs.filter(run => key(run) === one));
}

/* The best values so far and the Pareto fronts, each in one chart for the runs with the same objectives. */
function TrialCharts({ runs }) {
  const names = runs.map(run => run.run);
  const { answers, error } = useAnswers(names.map(run => url('api/trials', { run })), { run: names });
  if (!answers) return error && html`<${Waiting} error=${error} />`;
  const series = (group, points, more) => group.map(run => ({
    name: run.run, ...run.look, ...more, strong: true, points: points(answers[runs.indexOf(run)]),
    link: line => address(['run', run.run, 'overview'], { line })
  }));
  const scale = ({ name }, lines, side) => valueScale(name, lines.flatMap(one => one.points.map(point => point[side])));
  return [
    ...groups(runs.filter(run => run.by_program), run => objectiveKey(run.objective)).map(group => {
      const { objective } = group[0];
      const lines = series(group, bestSoFar, { joined: true, stairs: true });
      return html`<${Plot} title=${`Best ${objective.name} so far`} note=${better(objective)} series=${lines}
        x=${trialScale(Math.max(...group.map(run => run.trials)))} y=${scale(objective, lines, 1)} />`;
    }),
    ...groups(runs.filter(run => run.objectives.length > 1), run => run.objectives.slice(0, 2).map(objectiveKey).join()).map(group => {
      const [first, second] = group[0].objectives;
      const fronts = series(group, answer => frontPoints(answer, 1, 0));
      return html`<${Plot} title="Pareto fronts" note="By the first two objectives." series=${fronts}
        x=${scale(second, fronts, 0)} y=${scale(first, fronts, 1)} />`;
    })
  ];
}

function report(runs) {
  const objectives = new Set(runs.map(run => run.objectives.map(objectiveKey).join()));
  if (objectives.size > 1 && !runs.every(run => run.answer)) {
    return html`<span class="soft">Runs with different objectives have no common report.</span>`;
  }
  if (runs.some(run => run.state !== 'finished')) {
    return html`<span class="soft">When all these runs have finished, a report can compare them.</span>`;
  }
  return html`
    <a class="button" target="_blank" href=${url('api/report', { run: runs.map(run => run.run) })}>Open the report</a>
    <span class="soft">${runs.every(run => run.answer) ? 'It has the size, the speed and the score of each model.'
      : 'It says whether the differences are more than chance, and takes up to a minute.'}</span>`;
}

function Table({ runs }) {
  const shown = [
    ...columns(runs),
    ...[...new Set(runs.flatMap(run => [...testResults(run).keys()]))]
      .map(name => ({ label: name, value: run => testResults(run).get(name) ?? NONE }))
  ];
  return html`
    <div class="scroll" tabindex="0" role="region" aria-label="Table of the selected runs"><table class="runs compared">
      <${Headings} labels=${['run', 'state', ...shown.map(column => column.label)]}
        numbers=${shown.filter(column => !column.text).map(column => column.label)} />
      <tbody>${runs.map(run => html`
        <tr key=${run.run} style=${`--run: var(--${run.look.colour})`}>
          <th scope="row" class="text"><a href=${address(['run', run.run, 'overview'])}>${run.run}</a></th>
          <td class="text"><${State} state=${run.state} failed=${run.trials_failed} /></td>
          ${shown.map(({ text, value }) => html`<td class=${text ? 'text' : ''}>${value(run)}</td>`)}
        </tr>`)}
      </tbody>
    </table></div>`;
}
