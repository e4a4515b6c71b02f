/* How much each decision matters, and the results along its values. */
import { html, useState } from './preact.js';
import { percent } from './format.js';
import { Figure } from './chart.js';
import { words } from './objective.js';
import { decisionScale } from './scales.js';
import { byState, Legend, Plot } from './plot.js';
import { bestFirst, selection, subject } from './trials.js';

const FIRST = 9; // decisions shown at first

/* answer: that of api/trials; importance: [{decision, share}] */
export function Slices({ detail, query, answer, importance }) {
  const [most, setMost] = useState(FIRST);
  const { trials, index, objective, scale } = selection(detail, query, answer.trials);
  const shares = new Map(importance.map(({ decision, share }) => [decision, share]));
  const share = decision => shares.get(decision) ?? 0;
  const free = [...detail.texts.keys()].filter(i => detail.texts[i].choices.length > 1).sort((a, b) => share(b) - share(a));
  const shown = free.slice(0, most);
  const ranked = bestFirst(trials.filter(trial => trial.state === 'complete'), objective, index);
  const tied = ranked.filter(trial => trial.values[index] === ranked[0].values[index]);
  const best = [...tied.filter(trial => trial.line === detail.best?.line), ...tied].slice(0, 1);
  const series = decision => {
    const point = trial => [trial.choices[decision], trial.values[index]];
    return [...byState(trials, point), {
      name: 'best value', colour: 'green', symbol: 'rect', strong: true, points: best.map(trial => [...point(trial), trial])
    }];
  };
  const slice = i => html`
    <${Plot} key=${i} title=${detail.texts[i].label} height=${240} legend=${false} series=${series(i)}
      x=${decisionScale(detail, i, words(detail).choice_prefix)} y=${scale} />`;
  const rows = () => [['decision', 'importance'], ...free.map(i => [detail.texts[i].label, shares.get(i) ?? ''])];
  return html`
    ${free.some(share) ? html`
      <${Figure} title=${`Importance for the ${objective.name}`} rows=${rows} wide
        note="How much the result changes if only this decision changes, by a model fitted to the trials. The shares add up to 100 %.">
        <table class="importance"><tbody>${shown.map(i => html`
          <tr key=${i}><th scope="row" class="text">${detail.texts[i].label}</th><td>${shares.has(i) ? percent(share(i)) : 'not varied'}</td>
            <td><div style=${{ width: `${100 * share(i)}%` }}></div></td></tr>`)}
        </tbody></table>
      <//>` : html`<p class="soft">The trials so far do not show which decisions matter for the ${objective.name}.</p>`}
    <section class="slices"><h2>Slices</h2>
      <p class="soft">Each point is a trial in which the decision was active. ${subject(detail, answer)}</p>
      <${Legend} looks=${series(0).filter(one => one.points.length > 0)} />
      <div class="charts">${shown.map(slice)}</div>
      ${free.length > most && html`
        <p><span class="soft">${most} of ${free.length} decisions.</span>${' '}
          <button class="quiet" onClick=${() => setMost(most + 2 * FIRST)}>Show more</button></p>`}
    </section>`;
}
