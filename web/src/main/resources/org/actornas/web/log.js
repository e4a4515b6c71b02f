/* The newest lines of a log. The view follows them until the reader scrolls up. */
import { html, useEffect, useRef, useState } from './preact.js';
import { url, useAnswer } from './server.js';
import { Choice, Empty, Filter, Waiting } from './parts.js';

const INTERVAL_MS = 2000; // a log changes more often than the results of its run
const KNOWN = ['time', 'level', 'event', 'message', 'node', 'role', 'run', 'thread', 'logger', 'actor', 'error'];
const LEVELS = [['', 'all'], ['info', 'info and above'], ['warn', 'warnings and errors'], ['error', 'errors']];

/* run: empty for the log of the node that serves the page */
export function Log({ run, query }) {
  const [event, level, worker, words] = ['event', 'level', 'worker', 'text'].map(name => query.get(name) ?? '');
  const path = url('api/log', { run, event, level, worker, text: words, limit: 500 });
  const { answer, error } = useAnswer(path, { run, interval: INTERVAL_MS });
  const [paused, setPaused] = useState(false);
  const lines = useRef([]);
  const scroller = useRef();
  if (answer && !paused) lines.current = answer.lines;
  const toEnd = () => {
    if (scroller.current) scroller.current.scrollTop = scroller.current.scrollHeight;
  };
  useEffect(() => setPaused(false), [path]);
  useEffect(() => {
    if (!paused) toEnd();
  }, [answer, paused]);
  const look = ({ target }) => setPaused(target.scrollTop + target.clientHeight < target.scrollHeight - 20);
  if (!answer) return html`<${Waiting} error=${error} />`;
  return html`
    <div class="controls">
      <${Choice} name="event" label="Event" value=${event}
        options=${[['', 'all'], ...answer.events.map(name => [name, name])]} />
      <${Choice} name="level" label="Level" value=${level} options=${LEVELS} />
      <${Filter} name="worker" label="Worker" type="search" value=${worker} />
      <${Filter} name="text" label="Text" type="search" value=${words} />
      ${paused
        ? html`<button onClick=${() => setPaused(false)}>Follow the newest lines</button>`
        : html`<span class="soft">Follows the newest lines. Scroll up to pause.</span>`}
    </div>
    ${lines.current.length === 0
      ? html`<${Empty}>${answer.files.length === 0 ? 'There is no log here.' : 'No line matches. Widen the filters.'}<//>`
      : html`
        <ol class="log window" ref=${scroller} onScroll=${look} tabindex="0" aria-label="Lines of the log">
          ${lines.current.map(line => html`<${Line} line=${line} />`)}
        </ol>`}`;
}

function shown(value) {
  return String(typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(5)) : value);
}

function Line({ line }) {
  const namesNode = line.role?.includes('worker') && !line.worker;
  const others = Object.entries(line).filter(([key]) => !KNOWN.includes(key) || (namesNode && key === 'node'));
  return html`
    <li class=${line.level}>
      <time datetime=${line.time} title=${line.time}>${new Date(line.time).toLocaleTimeString('en-GB')}</time>${' '}
      ${line.level !== 'info' && html`<span class="level">${line.level}</span>${' '}`}
      <b>${line.event ?? ''}</b>${line.message ?? ''}${' '}
      ${others.map(([key, value]) => html`<span><i>${key}=</i>${shown(value)}</span>${' '}`)}
      ${line.error && html`<pre>${line.error}</pre>`}
    </li>`;
}
