/* The searches of a cluster, its nodes and workers, and commands to them. */
import { html, useState } from './preact.js';
import { post, useAnswer } from './server.js';
import { address } from './route.js';
import { count, decimal, duration, percent } from './format.js';
import { stageName, valueText } from './objective.js';
import { Headings, State, Waiting } from './parts.js';
import { SubmitDialog } from './submit-dialog.js';

const INTERVAL_MS = 2000;
const OPEN = ['queued', 'starting', 'running', 'paused', 'broken'];
const LISTED = [...OPEN, 'stopped', 'failed']; // a stopped or failed search can be selected and resumed

export function Cluster() {
  const [chosen, setChosen] = useState(''); // the search that is shown; empty for the first one
  const { answer, error } = useAnswer(`status?run=${encodeURIComponent(chosen)}`, { interval: INTERVAL_MS });
  const [message, setMessage] = useState(null); // {text, failed}
  const [submitting, setSubmitting] = useState(false);

  async function send(command) {
    try {
      setMessage({ text: (await post(command.path, command.body)).message });
    } catch (problem) {
      setMessage({ text: problem.message, failed: true });
    }
  }
  const stop = () => {
    if (confirm(`Stop the search ${answer.run}? Its results so far are saved.`)) command('stop');
  };
  const command = what => {
    setChosen(answer.run); // keeps showing this search, which may move in the queue
    send({ path: `search/${what}`, body: { run: answer.run } });
  };
  const prioritize = (run, priority) => send({ path: 'search/priority', body: { run, priority } });
  const drain = node => {
    const cores = answer.nodes.filter(one => one.roles.includes('core'));
    const end = cores.length === 1 && cores[0].name === node
      ? ' It is the only core node, so the cluster and this page end. The searches continue when you start it again.' : '';
    if (confirm(`Drain ${node}? Its workers finish their leases, then the node leaves.${end}`)) {
      send({ path: `nodes/${encodeURIComponent(node)}/drain` });
    }
  };

  if (!answer) return html`<h1 tabindex="-1">Cluster</h1><${Waiting} error=${error} />`;
  const stage = answer.stage;
  return html`
    <h1 tabindex="-1">Cluster</h1>
    ${error && html`<${Waiting} error=${error} />`}
    <div class="controls">
      <button onClick=${() => setSubmitting(true)}>Submit a search …</button>
    </div>
    <p class=${message?.failed ? 'problem' : ''} role="status">${message?.text}</p>
    <${Queue} searches=${answer.searches.filter(search => LISTED.includes(search.stage))} shown=${answer.run}
      choose=${setChosen} prioritize=${prioritize} />
    <${Search} overview=${answer}>
      <p class="controls">
        <button disabled=${stage !== 'running'} onClick=${() => command('pause')}>Pause</button>
        <button disabled=${!['paused', 'stopped', 'failed'].includes(stage)} onClick=${() => command('resume')}>Resume</button>
        <button disabled=${!OPEN.includes(stage)} onClick=${stop}>Stop</button>
      </p>
    <//>
    <${Nodes} nodes=${answer.nodes} search=${answer.search} drain=${drain} />
    ${answer.workers?.length > 0 && html`<${Workers} workers=${answer.workers} />`}
    ${submitting && html`<${SubmitDialog} close=${() => setSubmitting(false)}
      accepted=${run => {
        setChosen(run);
        setMessage({ text: `The cluster accepts the search as ${run}.` });
      }} />`}`;
}

/* The table of open and stopped searches. It is left out if its only search is the one shown below. */
function Queue({ searches, shown, choose, prioritize }) {
  return searches.some(search => search.run !== shown) && html`
    <section><h2>Queue</h2>
      <div class="scroll"><table class="fit cards">
        <${Headings} labels=${['search', 'stage', 'epoch', 'checkpoint', 'priority', '']}
          numbers=${['epoch', 'checkpoint', 'priority']} />
        <tbody>${searches.map(({ run, stage, epoch, epochs, priority, ...search }) => html`
          <tr key=${run}><th scope="row" class="text"><button class="quiet" aria-pressed=${run === shown}
              onClick=${() => choose(run)}>${run}</button></th>
            <td class="text"><${State} state=${search.waiting ? 'waiting' : stage} /></td><td data-label="epoch">${epoch && `${epoch}/${epochs}`}</td>
            <td data-label="checkpoint"><${Checkpoint} search=${search} /></td>
            <td data-label="priority">${priority}</td>
            <td><button class="quiet" disabled=${stage === 'stopped'} aria-label=${`Raise the priority of ${run}`}
                onClick=${() => prioritize(run, priority + 1)}>Raise</button>
              <button class="quiet" disabled=${stage === 'stopped'} aria-label=${`Lower the priority of ${run}`}
                onClick=${() => prioritize(run, priority - 1)}>Lower</button></td></tr>`)}
        </tbody>
      </table></div>
    </section>`;
}

/* The age of the last checkpoint. A crash would cost the work since then. */
function Checkpoint({ search: { checkpoint_seconds: age, checkpoint_fails: fails } }) {
  return typeof age === 'number' && html`<span class=${fails ? 'bad' : ''}>${duration(age)} ago${fails && ', failing'}</span>`;
}

/* The mean and the best value of a search, as [[name, text]]. The key of the mean reward is "reward". */
function objectiveValues({ objective: ranked, ...search }) {
  const objective = ranked.name === 'reward' && 'best_loss' in search ? { ...ranked, name: 'loss', label: 'loss' } : ranked;
  // an objective that is named like another metric has a prefix
  const name = `best_objective_${objective.name}` in search ? `objective_${objective.name}` : objective.name;
  return ['mean', 'best'].map(kind => {
    const key = `${kind}_${name}`.replace(/^mean_reward$/, 'reward');
    return [`${kind} ${objective.label}`, valueText(objective, search[key])];
  });
}

/* Says that the disk of the runs is stalled or full. The views may then show old data, or none. */
export function DiskTrouble() {
  const { answer } = useAnswer('status', { interval: INTERVAL_MS });
  return answer?.disk && html`<p class="gone" role="alert">Warning: ${answer.disk}.</p>`;
}

/* The name of the phase after the search. Only the run knows whether several models compete in it. */
function FinalPhase({ run }) {
  const { answer } = useAnswer(`api/run?run=${encodeURIComponent(run)}`, { run });
  return stageName(answer ?? {}, 'finals');
}

/* Says why an open search waits, and which of its nodes do not work. */
export function Trouble({ run }) {
  const { answer } = useAnswer(`status?run=${encodeURIComponent(run)}`, { interval: INTERVAL_MS });
  const lines = answer ? [
    ...answer.searches.filter(one => one.run === run && one.waiting).map(one => `${run}: ${one.message}`),
    ...answer.nodes.filter(node => node.run === run && node.failure).map(node => `${node.name}: ${node.failure}`),
  ] : [];
  return lines.length > 0 && html`<ul class="notes">${lines.map(line => html`<li class="bad">${line}</li>`)}</ul>`;
}

function Search({ overview, children }) {
  const { search } = overview;
  const row = overview.searches.find(one => one.run === overview.run);
  const { answer } = useAnswer(`api/runs?run=${encodeURIComponent(overview.run)}`, { run: overview.run });
  const { trials_failed: failed, total_seconds: seconds } = answer?.runs.find(one => one.run === overview.run) ?? {};
  // While models train, done and total add up all of them. The run's page counts the steps of one.
  const [done, total] = search?.training_planned_minibatches
    ? [search.training_minibatches, search.training_planned_minibatches] : [search?.done, search?.total];
  const values = search ? [
    ...'budget_trials' in search ? [['trials', count(search.budget_trials)], ['budget used', percent(search.budget_share)]] : [
      ['epoch', `${search.epoch}/${search.epochs}`],
      ['phase', html`${search.phase === 'finals' ? html`<${FinalPhase} run=${overview.run} />` : stageName({}, search.phase)} ${
        total > 0 ? `${count(done)}/${count(total)}` : ''}`]],
    ...objectiveValues(search),
    ['time', duration(seconds ?? null)], ['time left', duration(search.remaining_seconds)],
    ['checkpoint', html`<${Checkpoint} search=${search} />`]
  ] : [];
  return html`
    <section><h2>Search</h2>
      <p>${overview.run
        ? html`<a href=${address(['run', overview.run, 'overview'])}>${overview.run}</a>${' '}
            <${State} state=${row?.waiting ? 'waiting' : overview.stage} failed=${failed} />${
              row?.submitter && html` <span class="soft">submitted by ${row.submitter}</span>`}`
        : 'No search has been submitted.'}</p>
      <p>${overview.message}</p>
      ${overview.run && children}
      <dl class="figures">${values.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
      ${search?.limit && html`<p id="limit">${search.limit.text}</p>`}
      ${search?.last_failure && html`
        <p class="problem">${search.failure_seconds > 0
          ? `Last failure, ${duration(search.failure_seconds)} ago` : 'Failure'}: ${search.last_failure}</p>`}
    </section>`;
}

function Nodes({ nodes, search, drain }) {
  const hasTokens = search?.objective.label === 'ppl' || nodes.some(node => node.tokens_per_second > 0);
  const state = node => !node.reachable ? 'unreachable' : node.failure.startsWith('set aside') ? 'set aside'
    : node.failure ? 'failing' : node.draining ? 'draining' : node.member;
  return html`
    <section><h2>Nodes</h2>
      <div class="scroll"><table class="fit cards">
        <${Headings} labels=${['node', 'state', 'search', ...hasTokens ? ['tokens/s'] : [], 'weights MB/s', 'roles', 'devices', 'address', '']}
          numbers=${['tokens/s', 'weights MB/s']} />
        <tbody>${nodes.map(node => html`
          <tr key=${node.address}><th scope="row" class="text">${node.name}</th>
            <td class=${'text ' + (node.failure || !node.reachable ? 'bad' : '')}>${state(node)}</td>
            <td class="text">${node.run}</td>
            ${hasTokens && html`<td data-label="tokens/s">${node.devices.length > 0 ? count(node.tokens_per_second) : ''}</td>`}
            <td data-label="weights MB/s">${node.transfer_bytes_per_second !== null && decimal(node.transfer_bytes_per_second / 1e6, 1)}</td>
            <td class="text">${node.roles.join(', ')}</td><td class="text">${node.devices.join(', ')}</td>
            <td class="text">${node.address}</td>
            <td>${node.roles.includes('worker') && html`<button class="quiet" disabled=${node.draining}
              aria-label=${'Drain ' + node.name} onClick=${() => drain(node.name)}>Drain</button>`}</td></tr>`)}
        </tbody>
      </table></div>
      ${nodes.filter(node => node.failure).map(node => html`
        <p key=${node.address} class="problem">${node.name}: ${node.failure}</p>`)}
    </section>`;
}

function Workers({ workers }) {
  return html`
    <section><h2>Workers</h2>
      <div class="scroll"><table class="fit cards">
        <${Headings} labels=${['worker', 'busy', 'lease', 'tasks done', 'device']} numbers=${['busy', 'tasks done']} />
        <tbody>${workers.map(({ id, device, tasks_done: done, busy_share: busy, lease, idle }) => html`
          <tr key=${id}><th scope="row" class="text">${id}</th><td data-label="busy">${percent(busy)}</td>
            <td class="text">${lease
              ? `${lease.work}, task ${lease.task}${lease.attempt > 1 ? `, attempt ${lease.attempt}` : ''}`
              : html`<span class="soft">${idle}</span>`}</td>
            <td data-label="tasks done">${count(done)}</td><td class="text">${device}</td></tr>`)}
        </tbody>
      </table></div>
    </section>`;
}
