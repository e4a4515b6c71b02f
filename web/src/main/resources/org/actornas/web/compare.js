/* Several runs side by side. */
import { html } from './preact.js';
import { url, useAnswers } from './server.js';
import { address } from './route.js';
import { decimal } from './format.js';
import { Lines } from './chart.js';
import { onePerObjective, plural, trainingNumber, words } from './objective.js';
import { Picture } from './architecture.js';
import { Empty, Headings, State, Waiting } from './parts.js';
import { columns } from './runs.js';

const SYMBOLS = ['circle', 'rect', 'triangle', 'diamond', 'emptyCircle', 'emptyRect'];

/* The charts, as [column, title, note, objective]. A chart with an objective shows only the runs that have it. */
function charts(runs) {
  const ofObjectives = onePerObjective(runs).reverse().flatMap(run => {
    const { objective: { name }, noun } = run;
    const said = words(run);
    const training = trainingNumber(run);
    return [
      ['mean_' + name, said.mean_title, said.mean_note, name],
      ['best_' + name, said.best_title, said.best_note, name],
      ['train_' + training, 'Shared training',
        `Training ${training} of the weights that all ${noun}s of a run share.`, name]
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
  const { answers: runs, error } = useAnswers(names.map(run => url('api/run', { run })));
  if (names.length === 0) {
    return html`<h1 tabindex="-1">Compare</h1>
      <${Empty}>Select runs in the <a href="#/runs">list of runs</a>, then choose “Compare”.<//>`;
  }
  if (!runs) return html`<h1 tabindex="-1">Compare</h1><${Waiting} error=${error} />`;
  const series = (column, objective) => runs.map((run, i) => {
    const seen = runs.slice(0, i).filter(other => other.strategy === run.strategy).length;
    const values = objective && objective !== run.objective.name ? [] : run.columns[column];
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
      ${charts(runs).map(([column, title, note, objective]) => ({ title, note, series: series(column, objective) }))
        .filter(chart => chart.series.some(line => line.points.some(([, value]) => value !== null)))
        .map(chart => html`<${Lines} key=${chart.title + chart.note} ...${chart} epochs=${epochs} />`)}
    </section>
    <section><h2>Best architectures</h2>
      <div class="charts">${runs.filter(run => run.best).map(run => html`
        <figure><h3>${run.run}</h3><${Picture} detail=${run} decisions=${run.best.decisions} /></figure>`)}
      </div>
    </section>`;
}

function report(runs) {
  const objectives = onePerObjective(runs).map(run => plural(run.objective.name));
  if (objectives.length > 1) {
    return html`<span class="soft">Runs with ${objectives.join(' and runs with ')} have no common report.</span>`;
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
