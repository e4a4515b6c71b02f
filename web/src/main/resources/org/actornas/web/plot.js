/* A chart of trials, as points or lines between two scales. */
import { html } from './preact.js';
import { axis, Chart, colour, tip, tooltip } from './chart.js';
import { count } from './format.js';
import { changed, visit } from './route.js';

const CROSS = 'path://M2,0L5,3L8,0L10,2L7,5L10,8L8,10L5,7L2,10L0,8L3,5L0,2z';
const MANY = 600; // from this number of points on, they are small and drawn in one pass

/* Each state has its own shape too, for readers who cannot tell the colours apart. */
export const STATES = {
  complete: { name: 'complete', colour: 'blue', symbol: 'circle' },
  infeasible: { name: 'breaks a constraint', colour: 'gold', symbol: 'diamond' },
  stopped: { name: 'stopped early', colour: 'soft', symbol: 'triangle' },
  failed: { name: 'failed', colour: 'red', symbol: CROSS }
};

/* One series for each state. point: a function that returns a trial's [x, y] */
export function byState(trials, point) {
  return Object.entries(STATES).map(([state, look]) => ({
    ...look, above: state === 'failed', behind: state !== 'complete',
    points: trials.filter(trial => trial.state === state).map(trial => [...point(trial), trial])
  }));
}

/* series: [{name, colour, symbol, points: [[x, y, {line, step}]], joined, stairs, strong, behind, above, link}]. joined:
   whether a line connects the points; above: whether they have no y, and stand above the chart; link: a function
   from a line to the address that a click opens. inside: whether a point is drawn; the CSV has all. ofTrials: false if
   the points are models, which have a label as their step and do not open */
export function Plot({ x, y, series, height = 300, legend = true, inside = () => true, ofTrials = true, ...figure }) {
  const placed = series.map(one => ({
    ...one, points: one.points.filter(([a, b, { line }]) => x.place(a ?? null, line) !== null && (one.above || b !== null))
  }));
  const filled = placed.map(one => ({ ...one, points: one.points.filter(inside) })).filter(one => one.points.length > 0);
  const total = filled.reduce((sum, one) => sum + one.points.length, 0);
  const names = [...new Set(filled.map(one => one.name))];
  const pointed = ({ seriesIndex, dataIndex }) => [filled[seriesIndex], ...filled[seriesIndex].points[dataIndex]];
  const draw = () => ({
    grid: { left: 6, right: 24, top: 36, bottom: 24, containLabel: true },
    tooltip: tooltip(item => {
      const [one, a, b, { step }] = pointed(item);
      return tip(ofTrials ? `Trial ${step}: ${one.name}` : step, [[plain(x), x.text(a)], [plain(y), y.text(b)]]);
    }),
    xAxis: axis({
      type: 'value', name: x.name, nameLocation: 'middle', nameGap: 26, splitLine: { show: false }, splitNumber: 4,
      ...x.options
    }),
    yAxis: [
      axis({
        type: 'value', name: y.name, nameGap: 20, nameTextStyle: { color: colour('soft'), align: 'left' },
        splitNumber: 4, axisLine: { show: false, onZero: false }, ...y.options
      }),
      { type: 'value', show: false, min: 0, max: 1, axisLabel: { show: false } }
    ],
    series: filled.map(one => ({
      ...look(one, total > MANY), yAxisIndex: one.above ? 1 : 0,
      data: one.points.map(([a, b, { line }]) => [x.place(a, line), one.above ? 1.04 : y.place(b, line)])
    }))
  });
  const open = item => {
    const one = filled[item.seriesIndex];
    const [, , { line }] = one.points[item.dataIndex ?? 0];
    visit(one.link?.(line) ?? changed({ line }));
  };
  const rows = () => [[ofTrials ? 'trial' : 'model', 'series', plain(x), plain(y)], ...placed.flatMap(one =>
    one.points.map(([a, b, { step }]) => [step, one.name, x.text === y.text ? a : x.text(a), b]))];
  const size = name => filled.reduce((sum, one) => sum + (one.name === name ? one.points.length : 0), 0);
  return html`
    <${Chart} key=${x.name + y.name} ...${{ ...figure, draw, rows, height }} open=${ofTrials && open} canvas
      legend=${legend && html`<${Legend} looks=${names.map(name => filled.find(one => one.name === name))} />`}
      description=${`${y.name} by ${x.name}. Points: ${names.map(name => `${count(size(name))} ${name}`).join(', ')}.`} />`;
}

function plain(scale) {
  return scale.name.replace(/ \(log\)$/, '');
}

function look({ joined, stairs, strong, behind, dashed, symbol = 'none', ...one }, many) {
  const common = {
    color: colour(one.colour), symbol, clip: false, z: strong ? 4 : behind ? 2 : 3, zlevel: 0,
    progressive: 0, progressiveThreshold: Infinity // or a long series gets a layer above all others
  };
  return joined ? {
    ...common, type: 'line', step: stairs && 'end', symbolSize: strong ? 7 : 4, triggerLineEvent: !strong,
    lineStyle: { width: strong ? 2.2 : 1, opacity: strong ? 1 : 0.45, type: dashed ? 'dashed' : 'solid' }
  } : {
    ...common, type: 'scatter', symbolSize: strong ? 10 : many ? 3 : 7, large: many && !strong, largeThreshold: 1,
    itemStyle: { opacity: strong ? 1 : 0.75 }
  };
}

const ICONS = {
  circle: 'M1,5a4,4 0 1,0 8,0a4,4 0 1,0 -8,0', diamond: 'M5,0L10,5L5,10L0,5z', triangle: 'M5,1L10,9H0z',
  rect: 'M1,1H9V9H1z', none: 'M0,4H10V6.5H0z', [CROSS]: CROSS.replace('path://', '')
};

/* Unlike the legend of ECharts, this one wraps on a narrow screen. */
export function Legend({ looks }) {
  return html`
    <ul class="legend">${looks.map(({ name, colour, symbol = 'none' }) => html`
      <li><svg width="10" height="10" aria-hidden="true"><path d=${ICONS[symbol]} fill=${`var(--${colour})`} /></svg>${name}</li>`)}
    </ul>`;
}
