/* The few numbers at the top of a run's overview. Each is a card: {name, text, remarks}. */
import { html } from './preact.js';
import { count, counted, decimal, duration, short } from './format.js';
import { numberOf, valueText, words } from './objective.js';
import { goalNames } from './architecture.js';
import { isTraining, latestOfBaseline } from './timeline.js';

const MOST_RESULTS = 4;
const BITS = 'test_bits_per_byte';
const LABELS = new Map([['test_perplexity', 'test perplexity'], [BITS, 'test bits per byte'], ['flops', 'FLOPs']]);

/* run: the answer of api/run; timeline: that of api/timeline, once it has arrived */
export function KeyNumbers({ run, timeline }) {
  const cards = isTraining(run) && timeline?.training ? ofTraining(run, timeline) : run.trained ? ofModel(run) : ofSearch(run);
  return html`
    <dl class="key-numbers">${[...cards, { name: 'time', text: duration(run.total_seconds) }].map(({ name, text, remarks = [] }) => html`
      <div><dt>${name}</dt><dd>${text}</dd><dd class="soft">${remarks.filter(Boolean).join(', ')}</dd></div>`)}
    </dl>`;
}

function beside(rival, value, format) {
  return typeof value === 'number' && `${rival} ${format(value)}`;
}

function ofSearch(run) {
  const { best, objective } = run;
  const value = name => best && numberOf(best.result, name);
  const trials = run.by_program ? run.trials_done : run.trials;
  return [
    {
      name: `${best?.state === 'infeasible' ? 'closest' : 'best'} ${objective.name}`,
      text: valueText(objective, value(objective.name)),
      remarks: best?.measured_on === 'interim' ? ['on an interim test'] : [words(run)['in_' + best?.stage],
        best?.repeats > 1 && `the mean of ${counted(best.repeats, 'trial')}`, best?.result.stopped && 'stopped early']
    },
    ...goalNames(run).slice(1, MOST_RESULTS).map(name => ({ name: `its ${name}`, text: short(value(name)) })),
    { name: 'trials', text: count(trials), remarks: [run.trials > trials && `${count(run.trials)} with their repeats`] }
  ];
}

function ofTraining(run, { training, losses, finalists }) {
  const format = value => valueText(run.objective, value);
  const tested = run.best?.measured_on === 'interim' && {
    name: `interim ${run.objective.name}`, text: format(run.best.value),
    remarks: [beside('baseline model', latestOfBaseline(finalists, run.objective.goal), format)]
  };
  return [
    tested,
    { name: 'training loss', text: short(training.loss), remarks: [beside('baseline model', latestOfBaseline(losses, 'min'), short)] },
    {
      name: 'minibatches', text: `${count(training.minibatches)} of ${count(training.total)}`,
      remarks: [beside('learning rate', training.learning_rate, short)]
    },
    run.state === 'running' && (training.tokens_per_second
      ? { name: 'tokens per second', text: count(Math.round(training.tokens_per_second)) }
      : training.minibatches_per_second && { name: 'minibatches per second', text: short(training.minibatches_per_second) })
  ].filter(Boolean);
}

/* The numbers of the trained model replace those of the comparison, because nas train may have improved it since. */
function ofModel(run) {
  const { objective, trained, comparison } = run;
  const tested = 'test_' + objective.name;
  const chosen = new Map([[objective.name, run.best_value], ...comparison.map(one => [one.name, one.chosen]),
    ...trained.numbers ? [] : Object.entries({ ...trained, perplexity: trained.valid_perplexity })]);
  const names = new Set([tested, 'test_perplexity', BITS, ...goalNames(run), 'parameters', 'flops']);
  return [...names].filter(name => typeof chosen.get(name) === 'number').slice(0, MOST_RESULTS).map(name => {
    const format = value => name === BITS ? decimal(value, 3) : [tested, objective.name].includes(name) ? valueText(objective, value)
      : Number.isInteger(value) ? count(value) : short(value);
    return {
      name: name === objective.name ? `validation ${name}` : name === tested ? `test ${objective.name}` : LABELS.get(name) ?? name,
      text: format(chosen.get(name)),
      remarks: [beside('baseline model', comparison.find(one => one.name === name)?.baseline, format),
        name === BITS && beside('gzip', trained.gzip_bits_per_byte, format)]
    };
  });
}
