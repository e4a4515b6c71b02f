/* Parallel coordinates: each line is an architecture, and each axis a decision or an objective. */
import { html } from './preact.js';
import { count } from './format.js';
import { axis, Chart, colour } from './chart.js';
import { choose } from './route.js';
import { valueText, words } from './objective.js';
import { decisionScale, shortened } from './scales.js';
import { bestFirst, objectiveScale, selection, subject } from './trials.js';

const LINES = 500;
const BEST = 50; // these are never left out

/* Adds a place below all choices, for architectures in which the decision is inactive. */
function withNone(scale) {
  const { min, max, axisLabel } = scale.options;
  const none = min - ((max - min) / 6 || 1);
  const formatter = (place, index) => index === 0 ? 'none' : place < min ? '' : axisLabel.formatter(place);
  return {
    ...scale, place: (value, line) => scale.place(value, line) ?? none,
    options: { ...scale.options, min: none, axisLabel: { ...axisLabel, showMinLabel: true, formatter } }
  };
}

/* answer: that of api/trials */
export function Parallel({ detail, query, answer }) {
  const { trials, index, objective } = selection(detail, query, answer.trials);
  const ended = trials.filter(({ state }) => state === 'complete' || state === 'infeasible');
  // the best lines come last, so that they are on top
  const all = [...new Map(bestFirst(ended, objective, index).reverse().map(one => [one.choices.join(), one])).values()];
  const stride = Math.max(1, Math.ceil((all.length - BEST) / (LINES - BEST)));
  const lines = all.filter((_, i) => i >= all.length - BEST || i % stride === 0);
  if (lines.length < 2) return null;
  const decisions = detail.texts.map((_, i) => decisionScale(detail, i, words(detail).choice_prefix))
    .map((scale, i) => detail.decisions[i].conditions.length > 0 ? withNone(scale) : scale);
  const results = detail.objectives.map((_, i) => objectiveScale(detail, query, lines, i));
  const scales = [...decisions, ...results];
  const values = one => [...decisions.map((_, i) => one.choices[i] ?? null), ...one.values];
  const sorted = bestFirst(lines, objective, index);
  const fromBest = share => sorted[Math.round(share * (sorted.length - 1))].values[index];
  const limits = [fromBest(0.02), fromBest(0.9)].map(results[index].place);
  const data = lines.map(one => ({
    line: one.line, lineStyle: { type: one.state === 'complete' ? 'solid' : 'dotted' },
    value: values(one).map((value, i) => scales[i].place(value, one.line))
  }));
  const names = [...detail.texts, ...detail.objectives].map(({ label }) => shortened(label));
  const draw = () => ({
    parallel: { left: 24, right: 64, top: 34, bottom: 54 },
    parallelAxis: scales.map(({ options }, i) => axis({
      ...options, dim: i, name: names[i], type: 'value',
      nameTextStyle: { color: colour('soft'), align: i === 0 && names[0].length > 6 ? 'left' : 'center' }, // a long first name would be cut
      axisLabel: {
        ...options.axisLabel, color: colour('ink'), textBorderColor: colour('paper'), textBorderWidth: 3, fontSize: 11, margin: 4
      }
    })),
    visualMap: {
      dimension: decisions.length + index, min: Math.min(...limits), max: Math.max(...limits), hoverLink: false,
      orient: 'horizontal', left: 'center', bottom: 0, itemWidth: 10, itemHeight: 140,
      text: [`higher ${objective.label}`, `lower ${objective.label}`], textStyle: { color: colour('soft') },
      inRange: { color: (objective.goal === 'min' ? ['blue', 'fog'] : ['fog', 'blue']).map(colour) }
    },
    series: [{ type: 'parallel', lineStyle: { width: 1.3, opacity: 0.6 }, smooth: 0.15, progressive: 0, data }]
  });
  const rows = () => [[...detail.texts.map(({ label }) => label), ...detail.objectives.map(({ name }) => name)],
    ...lines.map(one => values(one).map((value, i) => value !== null && decisions[i] ? decisions[i].text(value) : value))];
  const [best, worst] = [0, 1].map(share => valueText(objective, fromBest(share)));
  const note = [
    subject(detail, answer),
    lines.length < all.length && `${lines.length} of ${count(all.length)}: the best ${BEST}, and a sample of the others.`,
    'Each line crosses an axis at its choice. Drag along an axis to see only the architectures that pass there.',
    lines.some(one => one.state === 'infeasible') && 'Dotted lines break a constraint.'
  ].filter(Boolean).join(' ');
  return html`
    <${Chart} key=${scales.map(scale => scale.name).join()} title="Architectures as lines" wide canvas height=${380}
      ...${{ draw, rows, note }} minWidth=${(detail.has_drawings ? 48 : 110) * Math.min(100, scales.length) + 60}
      open=${item => choose({ line: item.data.line })}
      description=${`${lines.length} lines. The ${objective.name} goes from ${best} to ${worst}.`} />`;
}
