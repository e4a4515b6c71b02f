/* The course of a search: the finalists' curves, and the throughput of each node. */
import { html } from './preact.js';
import { url, useAnswer } from './server.js';
import { axis, Chart, colour, tip, tooltip } from './chart.js';
import { count, duration, short } from './format.js';
import { Legend } from './plot.js';

const COLOURS = ['blue', 'green', 'purple', 'red', 'gold'];
const SYMBOLS = ['circle', 'rect', 'diamond', 'triangle'];
const GRID = { left: 6, right: 24, top: 16, bottom: 24, containLabel: true };

/* detail: the answer of api/run */
export function Timeline({ detail }) {
  const { answer } = useAnswer(url('api/timeline', { run: detail.run }), { run: detail.run });
  const finalists = answer?.finalists.filter(one => one.points.length > 0) ?? [];
  const nodes = answer?.nodes.filter(one => one.name !== 'local') ?? [];
  return finalists.length + nodes.length > 0 && html`
    <section class="charts" aria-label="Course of the search">
      ${finalists.length > 0 && html`<${Finalists} curves=${finalists} objective=${detail.objective} />`}
      ${nodes.length > 0 && html`<${Nodes} curves=${nodes} unit=${answer.unit} changes=${answer.changes} />`}
    </section>`;
}

function Finalists({ curves, objective }) {
  const sign = objective.goal === 'min' ? 1 : -1;
  const [yardsticks, candidates] = [true, false].map(is => curves.filter(one => one.name.startsWith('yardstick') === is));
  // the model that has trained longest leads, and among those the best one
  const leader = group => [...group].sort((one, other) => {
    const [a, b] = [one.points.at(-1), other.points.at(-1)];
    return b[0] - a[0] || sign * (a[1] - b[1]);
  })[0];
  const lines = curves.map(one => ({
    ...one, symbol: yardsticks.includes(one) ? 'triangle' : 'circle',
    colour: one === leader(candidates) ? 'blue' : one === leader(yardsticks) ? 'gold' : 'soft'
  }));
  const looks = [...lines.filter(one => one.colour !== 'soft').map(one => ({ ...one, name: label(one.name) })),
    ...lines.filter(one => one.colour === 'soft').slice(0, 1).map(one => ({ ...one, name: 'other finalists' }))];
  return html`<${Course} title="Finalists" note=${`The ${objective.name} of each model after each lease. A curve ends when its model is dropped.`}
    lines=${lines.map(one => ({ ...one, name: label(one.name) }))} looks=${looks} y=${objective.name}
    x=${{ name: 'minibatches', text: count }} />`;
}

function label(finalist) {
  return finalist.startsWith('yardstick') ? finalist : `candidate ${finalist}`;
}

function Nodes({ curves, unit, changes }) {
  const lines = curves.map((one, i) => ({ ...one, colour: COLOURS[i % COLOURS.length], symbol: SYMBOLS[i % SYMBOLS.length] }));
  const marks = changes.map(({ seconds, node, kind }) => ({
    xAxis: seconds, name: `${node} ${kind === 'lost' ? 'was lost' : kind}`, label: { formatter: kind },
    lineStyle: { color: colour(kind === 'lost' ? 'red' : 'soft'), type: kind === 'joined' ? 'dashed' : 'solid' }
  }));
  return html`<${Course} title="Throughput of the nodes" note=${`In ${unit}. Vertical lines mark nodes that joined, left or were lost.`}
    lines=${lines} looks=${lines} y=${unit} x=${{ name: 'time', text: duration }} marks=${marks} fromZero />`;
}

/* lines: [{name, colour, symbol, points}]; looks: the entries of the legend; marks: vertical lines, as ECharts takes them */
function Course({ lines, looks, x, y, marks = [], fromZero, ...figure }) {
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
      type: 'line', name: line.name, data: line.points, color: colour(line.colour), symbol: line.symbol, symbolSize: 6,
      showSymbol: line.points.length <= 40, z: line.colour === 'soft' ? 1 : 2, zlevel: 0,
      lineStyle: { width: line.colour === 'soft' ? 1 : 2 }, ...i === 0 && { markLine }
    }))
  });
  const rows = () => [['series', x.name, y], ...lines.flatMap(line => line.points.map(point => [line.name, ...point]))];
  const ends = lines.map(({ name, points }) => `${name}: ${short(points.at(-1)[1])} at ${x.text(points.at(-1)[0])}.`);
  return html`<${Chart} ...${figure} draw=${draw} rows=${rows} legend=${html`<${Legend} looks=${looks} />`}
    description=${[`${figure.title}.`, ...ends, ...marks.map(mark => `${mark.name} at ${x.text(mark.xAxis)}.`)].join(' ')} />`;
}
