/* Which decisions go with good architectures? */
import { html, useMemo, useState } from './preact.js';
import { url, useAnswer, useAnswers } from './server.js';
import { address } from './route.js';
import { count, counted, percent, short } from './format.js';
import { Figure } from './chart.js';
import { words } from './objective.js';
import { chosenObjective, PlotControls, plotKey } from './trials.js';
import { isNumeric } from './scales.js';
import { Slices } from './slices.js';
import { Parallel } from './parallel.js';
import { Empty, Headings, Waiting } from './parts.js';

const FIRST = 20; // effects shown at first

export function Decisions({ run, query, detail }) {
  const objective = detail.objectives[chosenObjective(detail, query)];
  const requests = ['api/trials', 'api/importance'].map(path => url(path, { run, objective: objective.name }));
  const { answers, paths, error } = useAnswers(requests, { run });
  const charts = useMemo(() => {
    if (paths?.[0] !== requests[0] || error?.status) return html`<${Waiting} error=${error} />`;
    const [answer, { importance }] = answers;
    return html`
      ${answer.trials.length > 0 && html`
        <${Slices} ...${{ detail, query, answer, importance }} /><${Parallel} ...${{ detail, query, answer }} />`}
      <${Effects} detail=${{ ...detail, objective }} />`;
  }, [answers, error, plotKey(detail, query)]);
  return html`<${PlotControls} ...${{ detail, query }} />${charts}`;
}

function Effects({ detail }) {
  const { run, objective: { name, goal } } = detail;
  const { effects_note: compared, stopped_note: stopped = '' } = words(detail);
  const [all, setAll] = useState(false);
  const { answer, error } = useAnswer(url('api/effects', { run, objective: name }), { run });
  if (!answer) return html`<${Waiting} error=${error} />`;
  if (answer.effects.length === 0) {
    return html`<${Empty}>Too few architectures have been evaluated to tell the effects of decisions.<//>`;
  }
  const { effects } = answer;
  const shown = all ? effects : effects.slice(0, FIRST);
  const [least, most] = [Math.min(0, ...shown.map(one => one.low)), Math.max(0, ...shown.map(one => one.high))];
  const withChoice = ({ decision, choice, ends }) => {
    const [from, to] = ends; // neighbouring numbers may share one effect
    return address(['run', run, 'architectures'], to && detail.texts[decision] && isNumeric(detail, decision)
      ? { [`decision:${decision}_from`]: from, [`decision:${decision}_to`]: to } : { choice: `${decision}:${choice}` });
  };
  const rows = () => [['decision', 'choice', 'architectures', 'effect', 'low', 'high'],
    ...effects.map(one => [one.name, one.label, one.cells, one.effect, one.low, one.high])];
  return html`
    <${Figure} title=${`Effect of each choice on the ${name}`} rows=${rows} wide
      note=${`${compared}, with a 95 % interval. ${goal === 'max' ? 'Right' : 'Left'} of the line is
        better. An interval that crosses the line shows no effect, and about one interval in twenty misses the line by chance.
        Counted over ${counted(answer.cells, 'distinct architecture')}. ${stopped}`}>
      <div class="scroll"><table class="effects">
        <${Headings}
          labels=${['decision', 'choice', `lower ← ${name} → higher`, 'effect', 'architectures']}
          numbers=${['effect', 'architectures']} />
        <tbody>${shown.map(one => html`
          <tr key=${one.decision + ':' + one.choice}>
            <th scope="row" class="text">${one.name}</th>
            <td class="text"><a href=${withChoice(one)}>${one.label}</a></td>
            <td class="interval"><${Interval} ...${one} ...${{ least, most, goal }} /></td>
            <td>${answer.relative ? percent(one.effect, 1) : signed(one.effect)}</td><td>${count(one.cells)}</td>
          </tr>`)}
        </tbody>
      </table></div>
      <p><span class="soft">${shown.length} of ${effects.length} choices, the strongest evidence first.</span>${' '}
        ${effects.length > FIRST && html`
          <button class="quiet" onClick=${() => setAll(!all)}>${all ? 'Show fewer' : 'Show all'}</button>`}</p>
    <//>`;
}

/* Formats a difference with its sign. */
function signed(value) {
  return (value > 0 ? '+' : '') + short(value).replace('-', '−');
}

function Interval({ effect, low, high, least, most, goal }) {
  const place = value => `${2 + 96 * (value - least) / (most - least || 1)}%`;
  const kind = low <= 0 && high >= 0 ? '' : (effect > 0) === (goal === 'max') ? 'better' : 'worse';
  return html`
    <svg class=${kind} height="20" width="100%" aria-hidden="true">
      <line class="zero" x1=${place(0)} x2=${place(0)} y1="0" y2="20" />
      <line x1=${place(low)} x2=${place(high)} y1="10" y2="10" />
      <circle cx=${place(effect)} cy="10" r="4" />
    </svg>`;
}
