/* The shell of the page: it shows the view that the address names. */
import { html, render, useEffect, useRef, useState } from './preact.js';
import { url, useAnswer, useConnection } from './server.js';
import { address, route } from './route.js';
import { State, Waiting } from './parts.js';
import { TokenForm } from './token-form.js';
import { Runs } from './runs.js';
import { isSupernet, Overview } from './overview.js';
import { Architectures } from './architectures.js';
import { ArchitectureDialog } from './architecture-dialog.js';
import { asShown } from './objective.js';
import { Controller } from './controller.js';
import { Decisions } from './decisions.js';
import { Output } from './trial.js';
import { Log } from './log.js';
import { Training } from './training.js';
import { Compare } from './compare.js';
import { Cluster, DiskTrouble, Trouble } from './cluster.js';

const RUN_VIEWS = {
  overview: Overview, architectures: Architectures, controller: Controller, decisions: Decisions, log: Log, output: Output
};

function App() {
  const [{ path, query }, setRoute] = useState(route());
  const { answer: place, error } = useAnswer('api/place');
  const connection = useConnection();
  const main = useRef();
  useEffect(() => {
    const change = () => setRoute(route());
    addEventListener('hashchange', change);
    return () => removeEventListener('hashchange', change);
  }, []);
  const [view, run] = path;
  const where = path.join('/');
  const shown = useRef(where);
  useEffect(() => {
    document.title = [run ?? (view || 'runs'), 'actor-nas'].join(' · ');
    if (shown.current === where) return;
    shown.current = where;
    scrollTo(0, 0);
    main.current.querySelector('h1')?.focus({ preventScroll: true }); // a screen reader reads the new view
  }, [where]);
  if (connection === 'rejected') return html`<main ref=${main}><${TokenForm} /></main>`;
  const skip = event => {
    event.preventDefault(); // the address must keep the name of the view
    main.current.focus();
  };
  const link = (name, label) => html`
    <a href=${address([name])} aria-current=${(view || 'runs') === name ? 'page' : undefined}>${label}</a>`;
  return html`
    <a class="skip" href="#main" onClick=${skip}>Skip to the content</a>
    <header class="top">
      <strong>actor-nas</strong>
      <nav aria-label="Views">
        ${link('runs', 'Runs')}
        ${place?.cluster && [link('cluster', 'Cluster'), link('log', 'Log')]}
      </nav>
      <span class="soft place" title=${place?.version}>${place?.folder}</span>
    </header>
    ${connection === 'lost' && html`
      <p class="gone" role="alert">The server does not answer, so the page shows its last data.${' '}
        ${place?.cluster
          ? 'Start the node again, and the page continues by itself.'
          : html`Start <code>nas web</code> again, and open its new address.`}</p>`}
    ${place?.cluster && html`<${DiskTrouble} />`}
    <main id="main" ref=${main} tabindex="-1">
      ${place
        ? html`<${View} key=${view + '/' + run} ...${{ view, run, place, query, tab: path[2] }} />`
        : html`<${Waiting} error=${error} />`}
    </main>`;
}

function View({ view, run, tab, place, query }) {
  switch (view) {
    case 'run': return html`<${Run} ...${{ run, query, place }} tab=${Object.hasOwn(RUN_VIEWS, tab) ? tab : 'overview'} />`;
    case 'training': return html`<${Training} ...${{ run, query }} />`;
    case 'compare': return html`<${Compare} query=${query} />`;
    case 'cluster': return html`<${Cluster} />`;
    case 'log': return html`<h1 tabindex="-1">Log</h1><${Log} run="" query=${query} />`;
    default: return html`<${Runs} ...${{ query, place }} />`;
  }
}

function Run({ run, tab, query, place }) {
  const { answer, error } = useAnswer(url('api/run', { run }), { run });
  const detail = answer && asShown(answer);
  const optional = { controller: detail?.has_controller,
    output: detail && isSupernet(detail) };
  const tabs = Object.keys(RUN_VIEWS).filter(name => !(name in optional) || name === tab || optional[name]);
  const [line, decisions] = [query.get('line'), query.get('architecture')];
  return html`
    <header class="run">
      <h1 tabindex="-1">${run} ${detail && html`<${State} state=${detail.state} failed=${detail.trials_failed} />`}</h1>
      <nav class="tabs" aria-label="Views of the run">
        ${tabs.map(name => html`
          <a href=${address(['run', run, name])} aria-current=${name === tab ? 'page' : undefined}>${name}</a>`)}
        ${detail?.state === 'finished' && html`<a target="_blank" href=${url('api/report', { run })}>report</a>`}
      </nav>
    </header>
    ${place.cluster && ['queued', 'running'].includes(detail?.state) && html`<${Trouble} run=${run} />`}
    ${(!detail || error?.status) && html`<${Waiting} error=${error} />`}
    ${detail && html`<${RUN_VIEWS[tab]} ...${{ run, query, detail }} />`}
    ${detail && (line || decisions) && html`<${ArchitectureDialog} ...${{ detail, line, decisions }} />`}`;
}

render(html`<${App} />`, document.body);
