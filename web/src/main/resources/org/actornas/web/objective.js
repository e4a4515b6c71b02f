/* The objective of a run: how its values are shown, and what the page says about them. */
import { decimal, fourDigits, short } from './format.js';

/* A value as text, in the format of an objective. */
export function valueText({ decimals }, value) {
  return decimals < 0 ? fourDigits(value) : decimal(value, decimals);
}

/* A run as people see it. If its program prints only losses, the server's values are rewards, and this function
   turns them back. sign: the factor that does so for the values of other answers */
export function asShown(run) {
  const objective = run.objectives[0];
  if (objective?.name === run.objective?.name) return { ...run, sign: 1 };
  const minus = value => value && -value;
  return {
    ...run, objective, sign: -1,
    curve: run.curve.map(minus), mean_value: minus(run.mean_value), best_value: minus(run.best_value)
  };
}

/* The number with a name in the result of a trial; null if it has none. */
export function numberOf(result, name) {
  return name === 'reward' ? result.reward : result.numbers.find(number => number.name === name)?.value ?? null;
}

/* The name by which api/cells sorts and filters by a number. */
export function columnOf(name) {
  return name === 'reward' ? name : 'number:' + name;
}

export function better({ goal }) {
  return goal === 'min' ? 'Lower is better.' : 'Higher is better.';
}

/* Objectives with the same key can share a column or a chart. */
export function objectiveKey(objective) {
  return objective && [objective.name, objective.label, objective.goal, objective.span].join();
}

/* One run for each objective among the runs, in the order of the names. */
export function onePerObjective(runs) {
  const readable = runs.filter(run => run.objective);
  return [...new Map(readable.map(run => [objectiveKey(run.objective), run])).values()]
    .sort((one, other) => one.objective.name.localeCompare(other.objective.name));
}

/* What the page says about a run with a user's program. */
const OF_PROGRAM = {
  list_note: `mean: of the last epoch's architectures. best: of the best one that meets the constraints.
    Compare values only between runs of the same program.`
};

/* The words for a run. The general ones depend on which of its evaluations can be compared, and the run's problem
   may replace each of them. */
export function words(run) {
  const { objective: { name, label, goal, span }, noun } = run;
  const own = { ...(run.by_program && OF_PROGRAM), ...Object.fromEntries(run.words) };
  const title = name.includes('_') ? name : capital(name);
  const improves = goal === 'min' ? 'falls' : 'rises';
  const ofSpan = {
    search: {
      mean_title: `Mean ${name}`,
      order_note: `Repeats of an architecture count by their mean. A trial that was stopped early ranks
        below all complete ones.`,
      effects_note: `Mean ${name} with this choice minus the mean ${name} with any choice`,
      stopped_note: 'An architecture that was stopped early counts as the worst complete one.'
    },
    stage: {
      curves_title: `Sampled ${noun}s`,
      best_curve: 'best',
      best_symbol: 'rect',
      mean_title: `Mean ${name} of sampled ${noun}s`,
      best_title: `Best sampled ${noun} of each epoch`,
      best_note: `The best ${noun} may have been lucky, so compare the trend, not single points.`,
      order_note: `Values are comparable only within a stage and an epoch, so the final candidates rank first,
        and then the ${noun}s of each epoch, the latest first.`,
      effects_note: `${capital(noun)}s with this choice, compared with the mean of their epoch`,
      in_controller: 'in a step of the search',
      in_derivation: 'as a final candidate',
      drift_note: `Mean of its trials in each epoch. It ${improves} as the shared weights improve.`
    }
  }[span];
  return {
    title,
    list_note: `mean ${label}: of the last epoch's architectures. best ${label}: of the run's best architecture.`,
    curves_note: `${title} of the ${noun}s of each epoch. ${better(run.objective)}`,
    mean_note: `Of the architectures of each epoch. ${better(run.objective)}`,
    reward_note: `What the controller receives for the ${name}.`,
    ...ofSpan, ...own
  };
}

/* Whether the run's best trial is not the model that it has returned. A goal of quality chooses a smaller one. */
export function returnsOther({ answer }) {
  return Boolean(answer) && answer.folder !== 'best';
}

/* The stage of a trial or the phase of a run, for people. */
export function stageName(run, stage) {
  return { controller: 'search', derivation: 'final candidates', finals: run.has_finalists ? 'finals' : 'training' }[stage] ?? stage;
}

/* The name of the number that a run reports for its shared training, such as "loss". */
export function trainingNumber(run) {
  return Object.keys(run.columns).find(column => column.startsWith('train_')).replace('train_', '');
}

/* The column of the epochs with the "mean" or "best" value. An objective that is named like another metric has a prefix. */
export function valueColumn({ columns, objective: { name } }, kind) {
  return `${kind}_objective_${name}` in columns ? `${kind}_objective_${name}` : `${kind}_${name}`;
}

/* The results of a run's trained model on the test data, as a map from labels to texts. */
export function testResults({ trained }) {
  if (!trained) return new Map();
  return new Map(trained.numbers?.filter(({ name }) => name.startsWith('test_')).map(({ name, value }) => [name, short(value)])
    ?? [['test ppl', decimal(trained.test_perplexity)], ...bitsPerByte(trained)]);
}

/* The bits per byte of a model of raw text, beside those of gzip. */
function bitsPerByte({ valid_bits_per_byte: valid, test_bits_per_byte: test, gzip_bits_per_byte: gzip }) {
  return test === undefined ? [] : [['test bits per byte', `${test.toFixed(3)} (validation ${valid.toFixed(3)}, gzip ${gzip.toFixed(3)})`]];
}

function capital(text) {
  return text[0].toUpperCase() + text.slice(1);
}
