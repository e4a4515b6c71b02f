/* Requests to the server, and its news about changed runs. */
import { useEffect, useState } from './preact.js';
import { asShown } from './objective.js';
import { token } from './token.js';

const UNAUTHORIZED = 401;
const RETRY_MS = 2000;
const LONGEST_REST_MS = 5000;
const REST = 4; // after a request, a view waits this many times as long, so that it does not slow a large search
const LONGEST_URL = 2000; // the server rejects longer ones

/* Adds parameters to a path. Empty parameters are left out. A list becomes one parameter for each value. */
export function url(path, parameters) {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    for (const one of [value].flat()) {
      if (one !== undefined && one !== null && one !== '') search.append(name, one);
    }
  }
  return String(search) ? path + '?' + search : path;
}

function send(path, { headers, ...options } = {}) {
  return fetch(path, { ...options, headers: { ...headers, Authorization: 'Bearer ' + token() } });
}

/* Sends a request and returns the text of the answer. If the server reports an error, throws its message. */
async function text(path, options) {
  let response;
  try {
    response = await send(path, options);
  } catch {
    throw new Error('The server does not answer.');
  }
  const answer = await response.text();
  if (response.ok) return answer;
  let message = `The server answers ${response.status} to ${path}.`;
  try {
    message = JSON.parse(answer).message ?? message;
  } catch {
    // the answer is not JSON, so another program has sent it
  }
  throw Object.assign(new Error(message), { status: response.status });
}

export async function post(path, body) {
  const headers = { 'Content-Type': 'application/json' };
  return JSON.parse(await text(path, { method: 'POST', headers, body: JSON.stringify(body) }));
}

const listeners = new Set();
let connection = 'open'; // or 'lost', or 'rejected' if the server does not accept the token
let listening;

/* Tells the listeners which runs have changed. Without a list of runs, any run may have changed. */
function tell(runs) {
  listeners.forEach(listener => listener(runs));
}

function setConnection(state) {
  if (state === connection) return;
  connection = state;
  tell(state === 'open' ? undefined : []);
}

/* Reads the server's events until they end. An EventSource could not send the token. */
async function readEvents(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const lines = (rest + piece.value).split('\n');
    rest = lines.pop();
    lines.filter(line => line.startsWith('data:[')).forEach(line => tell(JSON.parse(line.slice('data:'.length))));
  }
}

async function connect() {
  listening = new AbortController();
  const { signal } = listening;
  while (!signal.aborted) {
    const response = await send('api/changes', { signal }).catch(() => null);
    if (response?.ok) {
      setConnection('open');
      await readEvents(response).catch(() => null); // the server has ended, or the page is hidden
    }
    if (signal.aborted) return;
    setConnection(response?.status === UNAUTHORIZED ? 'rejected' : 'lost');
    await new Promise(resolve => setTimeout(resolve, RETRY_MS));
  }
}
connect();

/* Browsers open at most six connections to a server, so hidden pages close theirs. */
document.addEventListener('visibilitychange', () => {
  listening.abort();
  if (document.hidden) return;
  connect();
  tell();
});

/* Calls an action after each change of some runs or, if none is given, of any run. The action gets the names of
   the changed runs, if they are known. Returns a function that ends this. */
export function onChange(run, action) {
  const listener = changed => {
    if (!changed || (run ? [run].flat().some(one => changed.includes(one)) : changed.length > 0)) action(changed);
  };
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function useConnection() {
  const [now, setNow] = useState(connection);
  useEffect(() => {
    const listener = () => setNow(connection);
    listeners.add(listener);
    listener();
    return () => listeners.delete(listener);
  }, []);
  return now;
}

/* Loads the answers to several requests. Loads them again after each change of the run and, if an interval
   is given, regularly. Until the new answers have arrived, {answers} contains the old ones. If nothing has
   changed, {answers} remains the same object. */
export function useAnswers(paths, { run, interval } = {}) {
  const key = paths.join('\n');
  const [state, setState] = useState({});
  useEffect(() => {
    let shown = true;
    let busy = false;
    let again = false;
    async function load() {
      again = true;
      if (busy) return; // the running loop loads once more
      busy = true;
      while (shown && again) {
        again = false;
        const start = performance.now();
        try {
          const texts = await Promise.all(paths.map(path => text(path)));
          const joined = texts.join('\n');
          if (shown) {
            setState(old => old.joined === joined && old.paths === paths && !old.error
              ? old : { paths, joined, answers: texts.map(one => JSON.parse(one)) });
          }
        } catch (error) {
          if (shown) setState(old => ({ ...old, error }));
        }
        await new Promise(resolve => setTimeout(resolve, Math.min(LONGEST_REST_MS, REST * (performance.now() - start))));
      }
      busy = false;
    }
    load();
    const stop = onChange(run, load);
    const timer = interval && setInterval(load, interval);
    return () => {
      shown = false;
      stop();
      clearInterval(timer);
    };
  }, [key]);
  return state;
}

/* Loads the answer to one request. Returns {answer, path, error}. {path} belongs to the answer: while the next
   request is under way, both are still the old ones. */
export function useAnswer(path, options) {
  const { answers, paths, error } = useAnswers([path], options);
  return { answer: answers?.[0], path: paths?.[0], error };
}

/* Loads an SVG drawing, and returns an address for an image, which could not send the token itself. */
export function useDrawing(path) {
  const [drawing, setDrawing] = useState({});
  useEffect(() => {
    let shown = true;
    const show = source => shown && setDrawing({ path, source });
    text(path).then(svg => show('data:image/svg+xml,' + encodeURIComponent(svg)), () => show(undefined));
    return () => {
      shown = false;
    };
  }, [path]);
  return drawing.path === path ? drawing.source : undefined;
}

/* Loads the list of runs, and from then on only the runs that change. Returns {runs, error}. An unchanged run
   remains the same object. */
export function useRuns() {
  const [state, setState] = useState({});
  useEffect(() => {
    let shown = true;
    let busy = false;
    let all = true;
    const stale = new Set();
    async function load(changed) {
      if (changed) changed.forEach(name => stale.add(name));
      else all = true;
      if (busy) return; // the running loop loads them
      busy = true;
      while (shown && (all || stale.size > 0)) {
        const names = [...stale];
        const some = url('api/runs', { run: names });
        const whole = all || some.length > LONGEST_URL;
        stale.clear();
        all = false;
        try {
          const answer = JSON.parse(await text(whole ? 'api/runs' : some));
          const runs = answer.runs.map(run =>
            asShown({ ...answer.terms.find(terms => JSON.stringify(terms.objective) === JSON.stringify(run.objective)), ...run }));
          if (shown) setState(old => ({ runs: whole ? runs : [...runs, ...old.runs.filter(one => !names.includes(one.run))] }));
        } catch (error) {
          if (shown) setState(old => ({ ...old, error }));
          all = true; // at the next change
          break;
        }
      }
      busy = false;
    }
    load();
    const stop = onChange(undefined, load);
    return () => {
      shown = false;
      stop();
    };
  }, []);
  return state;
}
