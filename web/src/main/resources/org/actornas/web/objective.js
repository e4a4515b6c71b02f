/* The objective of a run: how its values are shown, and what the page says about them. */
import { decimal, fourDigits } from './format.js';

/* A value as text, in the format of an objective. */
export function valueText({ decimals }, value) {
  return decimals < 0 ? fourDigits(value) : decimal(value, decimals);
}

/* One run for each objective among the runs, in the order of the names. */
export function onePerObjective(runs) {
  const readable = runs.filter(run => run.objective);
  return [...new Map(readable.map(run => [run.objective.name, run])).values()]
    .sort((one, other) => one.objective.name.localeCompare(other.objective.name));
}

/* What the page says about a run with a user's program. */
const OF_PROGRAM = {
  curves_note: 'What the program reported. Higher is better.',
  list_note: `mean reward: of the last epoch's architectures. best reward: of the run's best architecture.
    Compare rewards only between runs of the same program.`,
  output: 'evaluations/'
};

/* The words for a run. The general ones depend on which of its evaluations can be compared, and the run's problem
   may replace each of them. */
export function words(run) {
  const { objective: { name, label, goal, span }, noun } = run;
  const own = { ...(run.by_program && OF_PROGRAM), ...Object.fromEntries(run.words) };
  const title = capital(name);
  const [better, improves] = goal === 'min' ? ['Lower is better.', 'falls'] : ['Higher is better.', 'rises'];
  const ofSpan = {
    search: {
      curves_title: title,
      best_curve: 'best so far',
      best_symbol: 'triangle',
      mean_title: `Mean ${name}`,
      best_title: `Best ${name}`,
      best_note: 'Of the best architecture so far.',
      order_note: `Repeats of an architecture count by their mean. An evaluation that was stopped early ranks
        below all complete ones.`,
      effects_note: `Mean ${name} with this choice minus the mean ${name} with any choice`,
      stopped_note: 'An architecture that was stopped early counts as the worst complete one.',
      newest: 'The newest architectures whose evaluation was complete'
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
      newest: 'The newest evaluations',
      in_controller: ' in a controller step',
      in_derivation: ' as a final candidate',
      drift_note: `Mean of its evaluations in each epoch. It ${improves} as the shared weights improve.`
    }
  }[span];
  return {
    title,
    best: `best ${label}`,
    list_note: `mean ${label}: of the last epoch's architectures. best ${label}: of the run's best architecture.`,
    curves_note: `${title} of the ${noun}s of each epoch. ${better}`,
    mean_note: `Of the architectures of each epoch. ${better}`,
    reward_note: `What the controller receives for the ${name}.`,
    ...ofSpan, ...own
  };
}

/* The name of the number that a run reports for its shared training, such as "loss". */
export function trainingNumber(run) {
  return Object.keys(run.columns).find(column => column.startsWith('train_')).replace('train_', '');
}

/* The plural of an objective's name. */
export function plural(name) {
  return name.replace(/(?<=[^aeiou])y$/, 'ie').replace(/s$/, 'se') + 's';
}

function capital(text) {
  return text[0].toUpperCase() + text.slice(1);
}
