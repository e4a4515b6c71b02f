/* Which decisions go with good architectures? */
import { html, useState } from './preact.js';
import { url, useAnswer } from './server.js';
import { address } from './route.js';
import { count, counted, percent, short } from './format.js';
import { axis, Chart, colour, Figure } from './chart.js';
import { valueText, words } from './objective.js';
import { isActive } from './architecture.js';
import { Empty, Headings, Waiting } from './parts.js';

const FIRST = 20; // effects shown at first
const LINES = 500; // the most lines in the chart of parallel coordinates

export function Decisions({ detail }) {
  return html`<${Effects} detail=${detail} /><${Parallel} detail=${detail} />`;
}

function Effects({ detail }) {
  const { run, objective: { name, goal } } = detail;
  const { effects_note: compared, stopped_note: stopped = '' } = words(detail);
  const [all, setAll] = useState(false);
  const { answer, error } = useAnswer('api/effects?run=' + encodeURIComponent(run), { run });
  if (!answer) return html`<${Waiting} error=${error} />`;
  if (answer.effects.length === 0) {
    return html`<${Empty}>Too few architectures have been evaluated to tell the effects of decisions.<//>`;
  }
  const { effects } = answer;
  const shown = all ? effects : effects.slice(0, FIRST);
  const [least, most] = [Math.min(0, ...shown.map(one => one.low)), Math.max(0, ...shown.map(one => one.high))];
  const withChoice = one => address(['run', run, 'architectures'], { choice: `${one.decision}:${one.choice}` });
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

/* The complete evaluations. Repeats that count by their mean become one row with that value. */
function complete(rows) {
  return [...new Map(rows.filter(one => one.value !== null && !one.result.stopped).map(one =>
    [one.repeats > 0 ? one.decisions.join() : one.line, { ...one, value: one.mean_value ?? one.value }])).values()];
}

/* A chart in which each line is an architecture and each axis a decision. A line crosses an axis at the
   architecture's choice. */
function Parallel({ detail }) {
  const { run, decisions: space, objective } = detail;
  const { label } = objective;
  const { newest: subject, choice_prefix: prefix = '' } = words(detail);
  const newest = { run, sort: 'line', order: 'desc', limit: LINES };
  const scored = useAnswer(url('api/cells', { ...newest, stage: 'derivation' }), { run });
  const latest = useAnswer(url('api/cells', { ...newest, stage: 'controller' }), { run });
  if (!scored.answer || !latest.answer) return html`<${Waiting} error=${scored.error ?? latest.error} />`;
  // leaves out the candidates from before the search was extended
  const candidates = scored.answer.cells.filter(one => one.epoch === detail.columns.epoch.length);
  const final = candidates.length > 1;
  const lines = complete(final ? candidates : latest.answer.cells);
  if (lines.length < 2) return null;
  const sign = objective.goal === 'min' ? 1 : -1;
  lines.sort((a, b) => sign * (b.value - a.value)); // so that the best lines are on top
  const fromBest = share => lines[Math.round((1 - share) * (lines.length - 1))].value;
  const limits = [fromBest(0.02), fromBest(0.9)];
  const colours = [colour('blue'), colour('fog')];
  const spread = i => 0.5 * ((i * 0.618) % 1 - 0.5); // so that lines with the same choice do not hide each other
  // if a decision is inactive, the line crosses its axis below all choices
  const place = (one, i, line) => isActive(detail, i, one.decisions) ? one.decisions[i] + spread(line) : -1;
  const labels = formatter => ({
    color: colour('ink'), textBorderColor: colour('paper'), textBorderWidth: 3, fontSize: 11, margin: 4, formatter
  });
  const draw = () => ({
    parallel: { left: 24, right: 44, top: 34, bottom: 54 },
    parallelAxis: [
      ...detail.texts.map(({ label, choices }, i) => axis({
        dim: i, name: label, type: 'value', min: -1, max: choices.length, interval: 1,
        nameTextStyle: { color: colour('soft'), align: i === 0 ? 'left' : 'center' }, // a long first name would be cut
        axisLabel: labels(value => value === -1 && space[i].conditions.length > 0
          ? 'none' : (choices[value] ?? '').replace(prefix, ''))
      })),
      axis({ dim: space.length, name: label, type: 'value', scale: true, axisLabel: labels() })
    ],
    visualMap: {
      dimension: space.length, min: Math.min(...limits), max: Math.max(...limits), hoverLink: false,
      orient: 'horizontal', left: 'center', bottom: 0, itemWidth: 10, itemHeight: 140,
      text: [`higher ${label}`, `lower ${label}`], textStyle: { color: colour('soft') },
      inRange: { color: sign > 0 ? colours : colours.reverse() }
    },
    series: [{
      type: 'parallel', lineStyle: { width: 1.3, opacity: 0.6 }, smooth: 0.15,
      data: lines.map((one, line) => [...space.map((_, i) => place(one, i, line)), one.value])
    }]
  });
  const rows = () => [[...detail.texts.map(decision => decision.label), objective.name],
    ...lines.map(one => [...space.map((_, i) => isActive(detail, i, one.decisions) ? one.decisions[i] : ''), one.value])];
  const [best, worst] = [0, 1].map(share => valueText(objective, fromBest(share)));
  return html`
    <${Chart} title="Architectures as lines" wide canvas height=${380} draw=${draw} rows=${rows}
      minWidth=${Math.min(1100, 90 * (space.length + 1))}
      description=${`${lines.length} lines. The ${objective.name} goes from ${best} to ${worst}.`}
      note=${`${final ? 'The final candidates' : subject}, ${count(lines.length)} in all. Each line
        crosses an axis at its choice. Drag along an axis to see only the architectures that pass there.`} />`;
}
