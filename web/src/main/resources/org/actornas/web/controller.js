/* Does the controller still explore, and has it formed preferences? */
import { html } from './preact.js';
import { useAnswer } from './server.js';
import { percent, short } from './format.js';
import { axis, Chart, colour, Lines, tip, tooltip } from './chart.js';
import { Empty, Waiting } from './parts.js';
import { Curves } from './overview.js';

const GROUP_LOOKS = [{ colour: 'blue' }, { colour: 'orange', symbol: 'rect' }, { colour: 'green', symbol: 'triangle' }];

export function Controller({ run, detail }) {
  const { answer, error } = useAnswer('api/controller?run=' + encodeURIComponent(run), { run });
  const { answer: memory } = useAnswer('api/memory?run=' + encodeURIComponent(run), { run });
  if (!answer) return html`<${Waiting} error=${error} />`;
  if (!detail.has_controller) return html`<${Empty}>The strategy ${detail.strategy} has no controller.<//>`;
  if (answer.epochs.length === 0) {
    return html`<${Empty}>These charts appear when the controller has sampled its first architectures.<//>`;
  }
  const epochs = detail.epochs_planned;
  const free = answer.choices.flatMap((choices, i) => choices > 1 ? [i] : []); // prev_1 has only one choice
  const points = value => answer.epochs.map(epoch => [epoch.epoch, value(epoch)]);
  const mean = indices => points(epoch => indices.reduce((sum, i) => sum + epoch.shares[i], 0) / indices.length);
  const own = detail.strategy;
  const groups = [...new Set(free.map(i => detail.texts[i].group))];
  const shares = [
    ...free.map(i => ({ name: answer.names[i], colour: 'soft', faint: true, points: mean([i]) })),
    ...groups.map((group, n) => ({
      name: group || 'mean', ...GROUP_LOOKS[(groups.length - 1 - n) % GROUP_LOOKS.length],
      points: mean(free.filter(i => detail.texts[i].group === group))
    }))
  ];
  const distinct = [
    { name: 'sampled', colour: 'soft', dashed: true, symbol: 'none', points: points(epoch => epoch.cells) },
    { name: 'distinct', colour: own, points: points(epoch => epoch.distinct) }
  ];
  const correlation = [{ name: 'total correlation', colour: own, points: points(epoch => epoch.dependence) }];
  return html`
    <p class="verdict">${memory?.verdict.join(' ')}</p>
    <${Curves} run=${detail} ofController />
    <section class="charts" aria-label="The controller's choices">
      <${Lines} title="Share of the most frequent choice" epochs=${epochs} from=${0} to=${1} series=${shares}
        note="Thin lines are single decisions. At 1, all architectures of the epoch share a choice." />
      <${Lines} title="Distinct architectures" epochs=${epochs} from=${0} series=${distinct}
        note="If far fewer are distinct than sampled, the controller repeats itself and explores little." />
      ${correlation[0].points.some(([, value]) => value !== null) && html`
        <${Lines} title="Total correlation of the decisions" epochs=${epochs} from=${0} series=${correlation}
          note="How much the sampled choices say about each other, in nats. Near 0, the controller ignores its earlier choices." />`}
      <${Entropies} answer=${answer} free=${free} />
    </section>
    ${memory?.trained && html`<${Memory} ...${memory} />`}`;
}

/* Shows whether the policy network of a finished search remembers its choices. */
function Memory({ untrained, trained }) {
  const values = [['collapse index', 'index'], ['effective rank', 'effective_rank'], ['dependence', 'dependence']];
  return html`
    <section><h2>Memory of the controller</h2>
      <dl class="figures">${values.map(([name, key]) => html`
        <div><dt>${name}</dt><dd>${short(untrained[key])} → ${short(trained[key])}</dd></div>`)}</dl>
      <p class="soft">Before training → at the end. The collapse index says how much the final hidden state differs
        between architectures; at 0, the controller has forgotten its choices. The effective rank is the number of
        directions in which these states differ. The dependence says how much the probability of the most likely
        choice differs between architectures.</p>
    </section>`;
}

/* Shows the entropy of each decision as a share of the entropy of random choices. So decisions with
   different numbers of choices can be compared. */
function Entropies({ answer, free }) {
  const share = (epoch, i) => epoch.entropies[i] / Math.log(answer.choices[i]);
  const names = free.map(i => answer.names[i]);
  const draw = () => ({
    grid: { left: 6, right: 14, top: 6, bottom: 72, containLabel: true },
    tooltip: tooltip(({ value: [x, y, part] }) => tip(names[y], [
      ['epoch', String(answer.epochs[x].epoch)], ['of random choices', percent(part)],
      ['entropy', short(answer.epochs[x].entropies[free[y]]) + ' nats'],
      ['most frequent', percent(answer.epochs[x].shares[free[y]])]])),
    xAxis: axis({
      type: 'category', data: answer.epochs.map(epoch => epoch.epoch),
      name: 'epoch', nameLocation: 'middle', nameGap: 22
    }),
    yAxis: axis({ type: 'category', data: names, inverse: true, axisLine: { show: false } }),
    visualMap: {
      min: 0, max: 1, hoverLink: false, orient: 'horizontal', left: 'center', bottom: 0, itemWidth: 10, itemHeight: 140,
      text: ['undecided', 'always the same'], textStyle: { color: colour('soft') },
      inRange: { color: [colour('heat-low'), colour('heat-middle'), colour('heat-high')] }
    },
    series: [{
      type: 'heatmap', progressive: 0,
      data: answer.epochs.flatMap((epoch, x) => free.map((i, y) => [x, y, share(epoch, i)]))
    }]
  });
  const rows = () => [['epoch', ...names],
    ...answer.epochs.map(epoch => [epoch.epoch, ...free.map(i => epoch.entropies[i])])];
  const last = answer.epochs[answer.epochs.length - 1];
  const decided = free.filter(i => share(last, i) < 0.5).map(i => answer.names[i]);
  return html`
    <${Chart} title="Entropy of each decision" wide canvas draw=${draw} rows=${rows}
      height=${110 + 14 * Math.max(10, names.length)}
      description=${`Mostly decided in epoch ${last.epoch}: ${decided.join(', ') || 'none'}.`}
      note="Where the colour is strongest, the controller nearly always makes the same choice." />`;
}
