/* How the trials of a run went: their history, their Pareto front and their learning curves. */
import { html, useMemo } from './preact.js';
import { url, useAnswer } from './server.js';
import { address, changed } from './route.js';
import { count, counted } from './format.js';
import { PANEL_HEIGHT } from './chart.js';
import { better, words } from './objective.js';
import { linear, valueScale } from './scales.js';
import { byState, Plot, STATES } from './plot.js';
import { Choice, Empty, Waiting } from './parts.js';

const UNITS = [['days', 864e5], ['hours', 36e5], ['minutes', 6e4], ['seconds', 1e3]];

/* The index of the objective that a parameter of the address names. */
export function chosenObjective({ objectives }, query, parameter = 'objective', otherwise = 0) {
  const index = objectives.findIndex(({ name }) => name === query.get(parameter));
  return index < 0 ? otherwise : index;
}

function ObjectiveChoice({ detail: { objectives }, index, ...choice }) {
  return html`<${Choice} ...${choice} value=${objectives[index].name} options=${objectives.map(({ name }) => [name, name])} />`;
}

/* Lets the reader choose the objective, its scale, and which trials the charts leave out. */
export function PlotControls({ detail, query, children }) {
  return html`
    <div class="controls wide">
      ${detail.objectives.length > 1 && html`
        <${ObjectiveChoice} name="objective" label="Objective" detail=${detail} index=${chosenObjective(detail, query)} />`}
      <${Choice} name="scale" label="Scale" value=${query.get('scale')}
        options=${[['', 'automatic'], ['linear', 'linear'], ['log', 'logarithmic']]} />
      <${Choice} name="show" label="Show" value=${query.get('show')}
        options=${[['', 'all trials'], ['100', 'complete ones'], ['90', 'the best 90 %'], ['50', 'the best half']]} />
      ${children}
    </div>`;
}

/* Applies the PlotControls. Returns {trials, index, objective, scale}. */
export function selection(detail, query, all) {
  const index = chosenObjective(detail, query);
  const objective = detail.objectives[index];
  const share = Number(query.get('show')) / 100;
  const complete = share > 0 && bestFirst(all.filter(trial => trial.state === 'complete'), objective, index);
  const trials = complete ? complete.slice(0, Math.ceil(share * complete.length)) : all;
  return { trials, index, objective, scale: objectiveScale(detail, query, trials, index) };
}

export function objectiveScale(detail, query, trials, index) {
  return valueScale(detail.objectives[index].name, trials.map(trial => trial.values[index]), query.get('scale'));
}

export function bestFirst(trials, { goal }, index) {
  const sign = goal === 'min' ? 1 : -1;
  return trials.filter(trial => trial.values[index] !== null).sort((a, b) => sign * (a.values[index] - b.values[index]));
}

/* All that charts of trials depend on, besides the trials. They are not drawn again for other changes. */
export function plotKey(detail, query) {
  return JSON.stringify([detail.texts, detail.objectives, [...query].filter(([name]) => name !== 'line')]);
}

/* Says which trials the answer of api/trials has, unless that is obvious. */
export function subject(detail, answer) {
  if (detail.objective.span === 'search') return detail.has_repeats ? 'Repeats are shown at their mean.' : '';
  return answer.candidates ? words(detail).candidates_note ?? 'The final candidates, with shared weights.' : 'The trials of the latest epoch.';
}

/* The points of the best value so far, up to the last trial. */
export function bestSoFar({ best, trials }, place = line => line) {
  const points = best.map(({ line, value }) => [place(line), value, trials[line - 1]]);
  return points.length > 0 ? [...points, [place(trials.at(-1).line), ...points.at(-1).slice(1)]] : [];
}

export function frontPoints({ trials, front }, x, y) {
  const lines = new Set(front);
  return trials.filter(({ line }) => lines.has(line)).map(trial => [trial.values[x], trial.values[y], trial]);
}

export function trialScale(last) {
  return linear('trials so far', { min: 0, max: Math.max(2, last), minInterval: 1 });
}

export function Trials({ detail, query }) {
  const { run, objectives } = detail;
  const request = url('api/trials', { run, objective: objectives[chosenObjective(detail, query)].name });
  const { answer, path, error } = useAnswer(request, { run });
  return useMemo(() => {
    if (!answer || error?.status) return html`<${Waiting} error=${error} />`;
    if (answer.trials.length === 0) return html`<${Empty}>Charts appear when the first trial has ended.<//>`;
    const timed = answer.trials.some(trial => trial.ended !== null);
    return html`
      ${detail.objective.span === 'search' && html`<div class="panel">
        <${History} ...${{ detail, query }} answer=${path === request ? answer : { ...answer, best: [] }}
          overTime=${timed && query.get('over') === 'time'} />
        <${PlotControls} ...${{ detail, query }}>
          ${timed && html`<${Choice} name="over" label="Over" value=${query.get('over')} options=${[['', 'trials'], ['time', 'time']]} />`}
        <//></div>`}
      ${objectives.length > 1 && html`<div class="panel"><${Front} ...${{ detail, query, answer }} /></div>`}`;
  }, [answer, error, plotKey(detail, query)]);
}

/* Places trials at their ends. Returns [scale, place of a line, place of the latest end up to a line]. */
function clock(trials) {
  const first = trials.reduce((least, { ended }) => Math.min(least, ended ?? Infinity), Infinity);
  let last = first;
  const latest = trials.map(({ ended }) => last = Math.max(last, ended ?? first));
  const [unit, ms] = UNITS.find(([, length]) => last - first >= 3 * length) ?? UNITS.at(-1);
  return [linear(`${unit} since the first result`, { min: 0 }),
    line => ((trials[line - 1].ended ?? latest[line - 1]) - first) / ms, line => (latest[line - 1] - first) / ms];
}

function History({ detail, query, answer, overTime }) {
  const { trials, index, objective, scale } = selection(detail, query, answer.trials);
  const [x, place, reached] = overTime ? clock(answer.trials) : [trialScale(answer.trials.length), line => line];
  const shown = new Set(trials.map(trial => trial.line));
  const series = [...byState(trials, trial => [place(trial.line), trial.values[index]]), {
    name: 'best so far', colour: 'green', joined: true, stairs: true, strong: true,
    points: bestSoFar(answer, reached).filter(([, , { line }]) => shown.has(line))
  }];
  return html`
    <${Plot} title="Trials" height=${PANEL_HEIGHT} x=${x} y=${scale} series=${series}
      note=${`${better(objective)} Select a point to open its trial. ${subject(detail, answer)}`} />`;
}

/* Accepts values up to twice the front's extent behind it. Worse ones would flatten the front. */
function near({ goal }, front) {
  const sign = goal === 'min' ? 1 : -1;
  const costs = front.map(value => sign * value).sort((a, b) => a - b);
  const extent = costs.at(-1) - costs[0];
  return extent > 0 ? value => sign * value <= costs.at(-1) + 2 * extent : () => true;
}

function Front({ detail, query, answer }) {
  const { objectives } = detail;
  const [x, y] = [chosenObjective(detail, query, 'x', 1), chosenObjective(detail, query, 'y', 0)];
  const trials = selection(detail, query, answer.trials).trials.filter(({ state }) => state === 'complete' || state === 'infeasible');
  const sign = objectives[x].goal === 'min' ? 1 : -1;
  const series = [...byState(trials, ({ values }) => [values[x], values[y]]), {
    name: 'on the front', colour: 'green', symbol: 'rect', strong: true, joined: objectives.length === 2, stairs: true,
    points: frontPoints(answer, x, y).sort((a, b) => sign * (a[0] - b[0]))
  }];
  const [nearX, nearY] = [x, y].map((index, side) => near(objectives[index], series.at(-1).points.map(point => point[side])));
  const points = series.flatMap(one => one.points);
  const far = new Set(points.filter(([a, b]) => !nearX(a) || !nearY(b)));
  const framed = query.get('frame') !== 'all';
  const inside = point => !framed || !far.has(point);
  const frame = far.size > 0 && html`
    ${framed && `Outside the chart: ${counted(far.size, 'worse trial')}. `}
    <a href=${changed({ frame: framed ? 'all' : '' })}>${framed ? 'Zoom out' : 'Zoom in on the front'}</a>`;
  const scale = (index, side) =>
    valueScale(objectives[index].name, points.filter(inside).map(point => point[side]), query.get('scale'));
  const list = address(['run', detail.run, 'architectures'], { state: 'front' });
  const note = answer.front.length === 0 ? 'No complete trial has all objectives and meets the constraints.' : html`
    ${subject(detail, answer)} The front has <a href=${list}>${counted(answer.front.length, detail.noun)}</a> that no other
    ${' '}one beats in all objectives. The ${objectives[y].goal === 'min' ? 'lower' : 'upper'} ${sign > 0 ? 'left' : 'right'} is best.
    ${' '}${frame}`;
  return html`
    <${Plot} title="Pareto front" height=${PANEL_HEIGHT} x=${scale(x, 0)} y=${scale(y, 1)} ...${{ series, note, inside }} />
    ${objectives.length > 2 && html`
      <div class="controls">
        <${ObjectiveChoice} name="x" label="Horizontal" detail=${detail} index=${x} />
        <${ObjectiveChoice} name="y" label="Vertical" detail=${detail} index=${y} />
      </div>`}`;
}

/* The learning curve of the trial at a line, among those of other trials. */
export function LearningCurves({ detail: { run, objective }, line, name, scale, height = 260 }) {
  const { answer } = useAnswer(url('api/curves', { run, line }), { run });
  return useMemo(() => {
    if (!answer?.curves.some(curve => curve.line === answer.line)) return null;
    const series = answer.curves.map(curve => ({
      ...STATES[curve.state], joined: true, symbol: curve.points.length > 1 ? 'none' : 'circle',
      ...curve.line === answer.line && { name, colour: 'ink', symbol: 'circle', strong: true },
      points: curve.points.map(point => [...point, curve])
    }));
    const points = series.flatMap(one => one.points);
    const x = linear('step', { min: 'dataMin', max: 'dataMax', minInterval: points.every(([step]) => Number.isInteger(step)) ? 1 : 0 });
    return html`
      <${Plot} title="Learning curves" wide ...${{ x, series, height }}
        y=${valueScale(objective.name, points.map(point => point[1]), scale)}
        note=${series.length < answer.total && `${series.length} of ${count(answer.total)} trials, from the whole search.`} />`;
  }, [answer, scale, objective.name]);
}
