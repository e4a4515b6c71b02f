/* The course of a search: the curves of the models that train, and the throughput of each node. */
import { html } from './preact.js';
import { axis, Chart, colour, PANEL_HEIGHT, tip, tooltip } from './chart.js';
import { count, duration, short } from './format.js';
import { better, returnsOther, words } from './objective.js';
import { Legend } from './plot.js';

const COLOURS = ['blue', 'green', 'purple', 'red', 'gold'];
const SYMBOLS = ['circle', 'rect', 'diamond', 'triangle'];
const MINIBATCHES = { name: 'minibatches', text: count };
const GRID = { left: 6, right: 24, top: 16, bottom: 24, containLabel: true };

/* run: the answer of api/run; timeline: that of api/timeline */
export function TrainingCurves({ run, timeline: { losses, finalists, baseline_minibatches: own } }) {
  const first = Math.min(...finalists.filter(one => !isBaseline(one.name)).map(one => one.points[0]?.[0] ?? Infinity));
  // a baseline model first takes a few steps that only show its speed
  const isTiming = one => isBaseline(one.name) && one.points.at(-1)[0] < first && first < Infinity;
  const tests = finalists.filter(one => one.points.length > 0 && !isTiming(one));
  const tested = leaders(tests, run.objective.goal);
  const leading = leaders(losses, 'min').map((name, i) => tested[i] ?? name);
  const { baseline_note: baseline, paced_note: paced } = leading[1] ? words(run) : {};
  const x = paced ? { ...MINIBATCHES, name: 'minibatches of the chosen model' } : MINIBATCHES;
  const note = ['The mean since the previous point. It should fall.', baseline,
    paced && `${paced}${own ? `, in which it took ${count(own)} minibatches` : ''}.`];
  return html`
    ${losses.length > 0 && html`<${Course} title="Training loss" ...${styled(run, losses, leading)} x=${x} y="loss"
      note=${note.filter(Boolean).join(' ')} />`}
    ${tests.length > 0 && html`<${Validation} ...${styled(run, tests, leading)} run=${run} x=${x} />`}`;
}

/* Whether the final stage of a run has begun and not ended. */
export function isTraining(run) {
  return run.best?.measured_on === 'interim' || (run.phase === 'finals' && run.state !== 'finished');
}

/* The last value of the leading baseline model among some curves; undefined if there is none. */
export function latestOfBaseline(curves, goal) {
  const [, baseline] = leaders(curves.filter(one => one.points.length > 0), goal);
  return curves.find(one => one.name === baseline)?.points.at(-1)[1];
}

/* Older logs call the baseline model candidate -1. */
function isBaseline(name) {
  return name.startsWith('yardstick') || name === '-1';
}

/* The names of the leading finalist and baseline model. The model that has trained longest leads, and among those the best one. */
function leaders(curves, goal) {
  const sign = goal === 'min' ? 1 : -1;
  return [false, true].map(is => curves.filter(one => isBaseline(one.name) === is).sort((one, other) => {
    const [a, b] = [one.points.at(-1), other.points.at(-1)];
    return b[0] - a[0] || sign * (a[1] - b[1]);
  })[0]?.name);
}

/* The lines and the legend for the curves of models. */
function styled(run, curves, [leader, baseline]) {
  const isAlone = !run.has_finalists && curves.filter(one => !isBaseline(one.name)).length === 1;
  // along a front, several finalists train to the end, and the leader need not be the chosen one
  const isChosen = name => isAlone || (name === leader && run.trained && !returnsOther(run) && parseInt(name) === run.best?.step);
  const label = name => name === baseline ? 'baseline model' : isBaseline(name) ? name.replace('yardstick', 'baseline model')
    : run.strategy === 'further-training' ? 'model' : isChosen(name) ? 'chosen model' : `finalist ${name}`;
  const lines = curves.map(({ name, points }) => ({
    name: label(name), points, symbol: isBaseline(name) ? 'triangle' : 'circle',
    colour: name === leader ? 'blue' : name === baseline ? 'gold' : 'soft'
  }));
  const looks = [...['blue', 'gold'].flatMap(shade => lines.filter(one => one.colour === shade)),
    ...lines.filter(one => one.colour === 'soft').slice(0, 1).map(one => ({ ...one, name: 'other finalists' }))];
  return { lines, looks };
}

/* If the last test reads other data than the interim ones, no line leads to it. */
function Validation({ lines, looks, run, x }) {
  const { interim_note: interim, best_weights_note: ofBest } = words(run);
  const ended = interim && run.best?.stage === 'finals' && !run.best.result.stopped ? lines.filter(one => one.colour !== 'soft') : [];
  const tests = ended.map(one => ({ ...one, name: `${one.name}, last test`, symbol: 'rect', points: one.points.slice(-1) }));
  const curves = lines.map(one => ended.includes(one) ? { ...one, points: one.points.slice(0, -1) } : one);
  const note = [better(run.objective), run.has_finalists && 'A curve ends when its model is dropped.', interim, ofBest];
  const title = ofBest ? `Best validation ${run.objective.name} so far` : `Validation ${run.objective.name}`;
  return html`<${Course} title=${title} stairs=${Boolean(ofBest)} note=${note.filter(Boolean).join(' ')} x=${x} y=${run.objective.name}
    lines=${[...curves.filter(one => one.points.length > 0), ...tests]} looks=${[...looks, ...tests]} />`;
}

/* The properties are those of the answer of api/timeline. */
export function Nodes({ nodes, unit, changes }) {
  const curves = nodes.filter(one => one.name !== 'local');
  if (curves.length === 0) return null;
  const lines = curves.map((one, i) => ({ ...one, colour: COLOURS[i % COLOURS.length], symbol: SYMBOLS[i % SYMBOLS.length] }));
  const marks = changes.map(({ seconds, node, kind }) => ({
    xAxis: seconds, name: `${node} ${kind === 'lost' ? 'was lost' : kind}`, label: { formatter: kind },
    lineStyle: { color: colour(kind === 'lost' ? 'red' : 'soft'), type: kind === 'joined' ? 'dashed' : 'solid' }
  }));
  return html`<${Course} title="Throughput of the nodes" note=${`In ${unit}. Vertical lines mark nodes that joined, left or were lost.`}
    lines=${lines} looks=${lines} y=${unit} x=${{ name: 'time', text: duration }} marks=${marks} fromZero />`;
}

/* lines: [{name, colour, symbol, points}]; looks: the entries of the legend; marks: vertical lines, as ECharts takes them */
function Course({ lines, looks, x, y, marks = [], fromZero, stairs, ...figure }) {
  const last = Math.max(...marks.map(mark => mark.xAxis), ...lines.map(line => line.points.at(-1)[0]));
  const markLine = {
    symbol: 'none', data: marks, label: { position: 'insideEndBottom', color: colour('soft'), fontSize: 11 }
  };
  const draw = () => ({
    grid: GRID,
    tooltip: tooltip(item => item.componentType === 'markLine' ? tip(item.name, [[x.name, x.text(item.value)]])
      : tip(item.seriesName, [[x.name, x.text(item.value[0])], [y, short(item.value[1])]])),
    xAxis: axis({
      type: 'value', min: 0, max: Math.ceil(1.02 * last), name: x.name, nameLocation: 'middle', nameGap: 26, splitNumber: 4,
      splitLine: { show: false }, axisLabel: { formatter: x.text, showMaxLabel: false }
    }),
    yAxis: axis({ type: 'value', scale: !fromZero, splitNumber: 4, axisLine: { show: false } }),
    series: lines.map((line, i) => ({
      type: 'line', name: line.name, data: line.points, color: colour(line.colour), symbol: line.symbol, symbolSize: 6, step: stairs && 'end',
      showSymbol: line.points.length <= 40, z: line.colour === 'soft' ? 1 : 2, zlevel: 0,
      lineStyle: { width: line.colour === 'soft' ? 1 : 2 }, ...i === 0 && { markLine }
    }))
  });
  const rows = () => [['series', x.name, y], ...lines.flatMap(line => line.points.map(point => [line.name, ...point]))];
  const ends = lines.map(({ name, points }) => `${name}: ${short(points.at(-1)[1])} at ${x.text(points.at(-1)[0])}.`);
  return html`<${Chart} ...${figure} height=${PANEL_HEIGHT} draw=${draw} rows=${rows} legend=${html`<${Legend} looks=${looks} />`}
    description=${[`${figure.title}.`, ...ends, ...marks.map(mark => `${mark.name} at ${x.text(mark.xAxis)}.`)].join(' ')} />`;
}
