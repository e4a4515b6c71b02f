/* Several runs side by side. */
import { html } from './preact.js';
import { url, useAnswers } from './server.js';
import { address } from './route.js';
import { decimal } from './format.js';
import { Lines } from './chart.js';
import { Picture } from './architecture.js';
import { Empty, Headings, State, Waiting } from './parts.js';
import { columns } from './runs.js';

const SYMBOLS = ['circle', 'rect', 'triangle', 'diamond', 'emptyCircle', 'emptyRect'];

/* The charts, as [column, title, note]. */
const CHARTS = [
  ['mean_reward', 'Mean reward', 'Of the architectures of each epoch. Higher is better.'],
  ['best_reward', 'Best reward', 'Of the best architecture so far.'],
  ['mean_perplexity', 'Mean perplexity of sampled cells', 'Each cell was evaluated on one minibatch. Lower is better.'],
  ['best_perplexity', 'Best sampled cell of each epoch',
    'The best cell may have had an easy minibatch, so compare the trend, not single points.'],
  ['train_perplexity', 'Shared training', 'Training perplexity of the weights that all cells of a run share.'],
  ['mean_entropy', 'Entropy', 'How undecided the controllers are, in nats.'],
  ['reconstruction_loss', 'Reconstruction loss',
    'How badly the controllers recall stored architectures, in nats per decision.']
];

export function Compare({ query }) {
  const names = query.getAll('run');
  const { answers: runs, error } = useAnswers(names.map(run => url('api/run', { run })));
  if (names.length === 0) {
    return html`<h1 tabindex="-1">Compare</h1>
      <${Empty}>Select runs in the <a href="#/runs">list of runs</a>, then choose “Compare”.<//>`;
  }
  if (!runs) return html`<h1 tabindex="-1">Compare</h1><${Waiting} error=${error} />`;
  const series = column => runs.map((run, i) => {
    const seen = runs.slice(0, i).filter(other => other.strategy === run.strategy).length;
    // no rewards of cells, because they are computed from the perplexities
    const values = column === 'mean_reward' && !run.by_program ? [] : run.columns[column];
    return {
      name: run.run, colour: run.strategy, symbol: SYMBOLS[seen % SYMBOLS.length], dashed: seen > 0,
      points: (run.columns.epoch ?? []).map((epoch, j) => [epoch, values?.[j] ?? null])
    };
  });
  const epochs = Math.max(...runs.map(run => run.epochs_planned));
  return html`
    <h1 tabindex="-1">Compare</h1>
    <div class="controls">
      ${report(runs)}
    </div>
    <${Table} runs=${runs} />
    <section class="charts" aria-label="Learning curves">
      ${CHARTS.map(([column, title, note]) => ({ title, note, series: series(column) }))
        .filter(chart => chart.series.some(line => line.points.some(([, value]) => value !== null)))
        .map(chart => html`<${Lines} key=${chart.title} ...${chart} epochs=${epochs} />`)}
    </section>
    <section><h2>Best architectures</h2>
      <div class="charts">${runs.filter(run => run.best).map(run => html`
        <figure><h3>${run.run}</h3><${Picture} detail=${run} decisions=${run.best.decisions} /></figure>`)}
      </div>
    </section>`;
}

function report(runs) {
  if (runs.some(run => run.by_program !== runs[0].by_program)) {
    return html`<span class="soft">Runs with perplexities and runs with rewards have no common report.</span>`;
  }
  if (runs.some(run => run.state !== 'finished')) {
    return html`<span class="soft">When all these runs have finished, a report can compare them.</span>`;
  }
  return html`
    <a class="button" target="_blank" href=${url('api/report', { run: runs.map(run => run.run) })}>Open the report</a>
    <span class="soft">It says whether the differences are more than chance, and takes up to a minute.</span>`;
}

function Table({ runs }) {
  const shown = [
    ...columns(runs),
    ...(runs.some(run => run.trained)
      ? [{ label: 'test ppl from scratch', value: run => decimal(run.trained?.test_perplexity) }] : [])
  ];
  return html`
    <div class="scroll" tabindex="0" role="region" aria-label="Table of the selected runs"><table class="runs">
      <${Headings} labels=${['run', 'state', ...shown.map(column => column.label)]}
        numbers=${shown.filter(column => !column.text).map(column => column.label)} />
      <tbody>${runs.map(run => html`
        <tr key=${run.run}>
          <th scope="row" class="text"><a href=${address(['run', run.run, 'overview'])}>${run.run}</a></th>
          <td class="text"><${State} state=${run.state} /></td>
          ${shown.map(({ text, value }) => html`<td class=${text ? 'text' : ''}>${value(run)}</td>`)}
        </tr>`)}
      </tbody>
    </table></div>`;
}
