/* Scales of charts. A scale is {name, place, text, options}. place: a function from a value and a trial's line to
   a position, or to null if the value has none; text: the value in words; options: those of an axis of ECharts */
import { short } from './format.js';

const LONGEST_LABEL = 14;

/* Unlike short(), this tells apart the ticks of a narrow axis. */
function tick(value) {
  const size = Math.abs(value);
  return size !== 0 && (size < 1e-3 || size >= 1e6)
    ? Number(value.toPrecision(9)).toExponential() : value.toLocaleString('en-US', { maximumSignificantDigits: 9 });
}

export function linear(name, options) {
  return { name, place: value => value, text: short, options: { scale: true, axisLabel: { formatter: tick }, ...options } };
}

/* The positions are exponents, because the logarithmic axis of ECharts has odd ticks between given ends. */
function logarithmic(name, min, max) {
  const base = min >= 1 && max / min < 100 ? 2 : 10;
  const log = base === 2 ? Math.log2 : Math.log10;
  const ends = max / min < 4 ? { min: log(min), max: log(max) }
    : { min: Math.floor(log(min)), max: Math.ceil(log(max)), minInterval: 1 };
  return {
    name: name + ' (log)', place: value => value > 0 ? log(value) : null, text: short,
    options: { scale: true, ...ends, axisLabel: { formatter: exponent => short(base ** exponent) } }
  };
}

/* The scale for some results. kind: "linear" or "log". Without it, the scale is logarithmic if a few large values
   would flatten the others. It is always linear if a value has no logarithm. */
export function valueScale(name, values, kind) {
  const sorted = Float64Array.from(values.filter(value => value !== null)).sort();
  const [min, median, max] = [sorted[0], sorted[sorted.length >> 1], sorted.at(-1)];
  return min > 0 && (kind ? kind === 'log' : max > 20 * median) ? logarithmic(name, min, max) : linear(name);
}

export function isNumeric(detail, decision) {
  return detail.texts[decision].range !== null
    || detail.decisions[decision].choices.every(choice => typeof choice === 'number');
}

/* The indices of a decision's choices: ascending if they are numbers, or else as they were written. */
export function inOrder(detail, decision) {
  const { choices } = detail.decisions[decision];
  const indices = [...choices.keys()];
  return choices.every(choice => typeof choice === 'number') ? indices.sort((a, b) => choices[a] - choices[b]) : indices;
}

export function shortened(text) {
  return text.length > LONGEST_LABEL ? text.slice(0, LONGEST_LABEL - 1) + '…' : text;
}

/* The scale for the choices in api/trials. prefix: a start of all choices that the labels leave out */
export function decisionScale(detail, decision, prefix = '') {
  const { label: name, choices, range } = detail.texts[decision];
  if (range) {
    const { min, max, log, integer } = range;
    return { ...log ? logarithmic(name, min, max) : linear(name, { min, max, minInterval: integer ? 1 : 0 }), text: String };
  }
  const order = inOrder(detail, decision);
  const places = new Map(order.map((choice, place) => [choice, place]));
  const spread = line => 0.5 * ((line * 0.618034) % 1 - 0.5); // so that equal choices do not hide each other
  return {
    name, text: choice => choices[choice],
    place: (choice, line) => places.has(choice) ? places.get(choice) + spread(line) : null,
    options: {
      min: -0.5, max: order.length - 0.5, minInterval: 1, maxInterval: Math.ceil(order.length / 20),
      axisLabel: {
        showMinLabel: false, showMaxLabel: false,
        formatter: place => shortened((choices[order[place]] ?? '').replace(prefix, ''))
      }
    }
  };
}
