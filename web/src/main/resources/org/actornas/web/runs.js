/* All runs of the folder. Selected ones can be compared. */
import { html, useEffect, useMemo, useState } from './preact.js';
import { useRuns } from './server.js';
import { address, choose } from './route.js';
import { age, count, duration } from './format.js';
import { objectiveKey, onePerObjective, valueText, words } from './objective.js';
import { Empty, Filter, Heading, Spark, State, Waiting } from './parts.js';

const AGE_MS = 20000;

const TEXT = { name: 'corpus', label: 'text', first: 'asc', text: true, value: run => run.corpus };

/* The columns for an objective. They are empty for runs with another one. Without an objective, each run shows
   its own. */
function objectiveColumns({ objective }) {
  return ['best', 'mean'].map(kind => {
    const key = run => !objective || objectiveKey(run.objective) === objectiveKey(objective) ? run[kind + '_value'] : null;
    const text = run => valueText(run.objective, key(run));
    return {
      name: `${kind}_${objective?.name ?? 'value'}`, label: `${kind} ${objective?.label ?? 'value'}`, sortKey: key,
      first: objective?.goal === 'max' ? 'desc' : 'asc',
      value: kind === 'best' ? run => html`<strong>${text(run)}</strong>` : text
    };
  });
}

function objectiveName({ objective }) {
  return objective && `${objective.goal} ${objective.name}`;
}

/* The columns of the table after the run's state: [{name, label, first, text, value, sortKey}]. sortKey: a
   function that returns what a run is sorted by; without it, this is the run's field of that name */
export function columns(runs) {
  const kinds = onePerObjective(runs).reverse();
  const shared = kinds.length > 2 || kinds[0]?.objective.name === kinds[1]?.objective.name;
  return [
    ...shared
      ? [...objectiveColumns({}), { name: 'objective', label: 'objective', text: true, value: objectiveName, sortKey: objectiveName }]
      : kinds.flatMap(objectiveColumns),
    { label: 'curve', text: true, value: run => html`<${Spark} values=${run.curve} />` },
    { name: 'epochs', label: 'epochs', first: 'desc', value: run => `${run.epochs}/${run.epochs_planned}` },
    { name: 'seconds', label: 'time', first: 'desc', value: run => duration(run.total_seconds), sortKey: run => run.total_seconds },
    {
      name: 'changed', label: 'age', first: 'desc',
      value: run => html`<time datetime=${run.changed} title=${run.changed}>${age(run.changed)}</time>`
    },
    {
      name: 'strategy', label: 'strategy', first: 'asc', text: true,
      value: run => html`<span class=${'strategy ' + run.strategy}>${run.strategy}</span>`
    },
    { name: 'seed', label: 'seed', first: 'asc', value: run => run.seed },
    ...(runs.some(TEXT.value) ? [TEXT] : [])
  ];
}

function sorted(runs, key, order) {
  const sign = order === 'desc' ? -1 : 1;
  return [...runs].sort((one, other) => {
    const [a, b] = [key(one), key(other)];
    if (a === null || b === null) return (a === null) - (b === null); // unknown values are last
    return sign * (typeof a === 'number' ? a - b : String(a).localeCompare(b, 'en', { numeric: true }));
  });
}

export function Runs({ query, place }) {
  const { runs, error } = useRuns();
  const [tick, setTick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTick(old => old + 1), AGE_MS); // shows the new ages
    return () => clearInterval(timer);
  }, []);
  if (!runs) return html`<h1 tabindex="-1">Runs</h1><${Waiting} error=${error} />`;
  const [sort, order] = [query.get('sort') ?? 'changed', query.get('order') ?? 'desc'];
  const filter = query.get('filter') ?? '';
  const terms = filter.toLowerCase().split(/\s+/);
  const selected = query.getAll('run').filter(name => runs.some(run => run.run === name));
  const matches = run => {
    const text = [run.run, run.state, run.strategy, run.corpus, run.objective?.name].join(' ').toLowerCase();
    return terms.every(term => text.includes(term));
  };
  const shown = columns(runs);
  const key = shown.find(column => column.name === sort)?.sortKey ?? (run => run[sort]);
  const rows = sorted(runs.filter(matches), key, order);
  const heading = column => html`<${Heading} ...${column} sort=${sort} order=${order} />`;
  const select = (name, on) => choose({ run: on ? [...selected, name] : selected.filter(one => one !== name) });
  if (runs.length === 0) {
    return html`<h1 tabindex="-1">Runs</h1>
      <${Empty}><p>There is no run in <code>${place.folder}</code> yet. Start one, and it appears here:</p>
        <pre>nas run --out ${place.folder}</pre><//>`;
  }
  return html`
    <h1 tabindex="-1">Runs</h1>
    <div class="controls">
      <${Filter} name="filter" label="Filter" type="search" value=${filter} placeholder="name, state, strategy, text" />
      <span class="soft" role="status">${count(rows.length)} of ${count(runs.length)}</span>
      ${selected.length > 0
        ? html`<a class="button" href=${address(['compare'], { run: selected })}>Compare ${selected.length}</a>
            <button class="quiet" onClick=${() => choose({ run: [] })}>Clear</button>`
        : html`<span class="soft">Select runs to compare them.</span>`}
    </div>
    <div class="scroll" tabindex="0" role="region" aria-label="Table of runs">
      <table class="runs">
        <thead><tr>
          ${['run', 'state'].map(name => heading({ name, label: name, text: true }))}
          ${shown.map(column => column.name
            ? heading(column) : html`<th scope="col" class="text">${column.label}</th>`)}
        </tr></thead>
        <tbody>${rows.map(run => html`
          <${Row} key=${run.run} ...${{ run, select, tick }} columns=${shown} selected=${selected.includes(run.run)} />`)}
        </tbody>
      </table>
    </div>
    ${[...new Set(onePerObjective(runs).map(run => words(run).list_note))].map(note => html`<p class="soft hint">${note}</p>`)}`;
}

function Row({ run, columns, selected, select, tick }) {
  const isTraining = run.strategy === 'training';
  // a running search draws the table every second, so the cells of the other runs are reused
  const cells = useMemo(
    () => run.problem || columns.map(({ text, value }) => html`<td class=${text ? 'text' : ''}>${value(run)}</td>`),
    [run, tick, columns.map(column => column.label).join()]);
  return html`
    <tr class=${selected ? 'selected' : ''}>
      <th scope="row" class="text">
        <input type="checkbox" aria-label=${'Select ' + run.run} checked=${selected} disabled=${isTraining}
          onChange=${event => select(run.run, event.target.checked)} />
        <a href=${address(isTraining ? ['training', run.run] : ['run', run.run, 'overview'])}>${run.run}</a>
      </th>
      <td class="text"><${State} state=${run.state} failed=${run.trials_failed} />${run.remaining_seconds !== null && html`
        <span class="soft left"> ${duration(run.remaining_seconds)} left</span>`}</td>
      ${run.problem ? html`
        <td class="text soft clipped" title=${run.problem} colspan=${columns.length}>${run.problem}</td>`
        : cells}
    </tr>`;
}
