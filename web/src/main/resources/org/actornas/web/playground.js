// The page of nas serve: continue a text, chat, and see which tokens surprise the model.
import { html, render, useEffect, useRef, useState } from './preact.js';
import { ask, explain, setKey, stream } from './model-client.js';

/** A token with this many bits has the full colour. */
const MOST_BITS = 16;

/** A form whose request can be stopped. Ctrl+Enter submits it. */
function Request({ label, action, controls, children }) {
  const [running, setRunning] = useState(null);
  const [problem, setProblem] = useState('');
  async function submit(event) {
    event.preventDefault();
    if (running) return;
    const controller = new AbortController();
    setRunning(controller);
    setProblem('');
    try {
      await action(event.target.elements, controller.signal);
    } catch (error) {
      if (!controller.signal.aborted) setProblem(explain(error));
    }
    setRunning(null);
  }
  const shortcut = event => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && event.currentTarget.requestSubmit();
  return html`<form onSubmit=${submit} onKeyDown=${shortcut}>
    ${children}
    <div class="controls">
      <button class="main" disabled=${!!running}>${label}</button>
      <button type="button" disabled=${!running} onClick=${() => running.abort()}>Stop</button>
      ${controls(!!running)}
    </div>
    ${problem && html`<p class="problem" role="alert">${problem}</p>`}
  </form>`;
}

const Sampling = ({ model, tokens }) => html`
  <label>tokens<input name="tokens" type="number" required min="1" max=${model.max_tokens} defaultValue=${Math.min(tokens, model.max_tokens)} /></label>
  <label>temperature<input name="temperature" type="number" required min="0" step="any" defaultValue=${model.temperature} /></label>`;

const sampling = fields => ({ max_tokens: Number(fields.tokens.value), temperature: Number(fields.temperature.value) });

function Continue({ model }) {
  const field = useRef();
  const [text, setText] = useState(null);
  async function write(fields, signal) {
    const prompt = fields.text.value;
    setText({ prompt, added: '' });
    await stream('completions', { prompt, ...sampling(fields) }, signal, choice =>
      setText(old => ({ prompt, added: old.added + choice.text, ended: choice.finish_reason === 'stop' })));
  }
  function keep() {
    field.current.value = text.prompt + text.added;
    setText(null);
  }
  const controls = running => html`
    <button type="button" disabled=${running || !text} onClick=${keep}>Keep this text</button>
    <${Sampling} model=${model} tokens=${200} />`;
  return html`
    <${Request} label="Continue" action=${write} controls=${controls}>
      <textarea ref=${field} name="text" rows="6" dir="auto" aria-label="Beginning" placeholder="Begin a text, or leave this empty." />
    <//>
    ${text && html`<p class="written" dir="auto"><span class="soft">${text.prompt}</span><span class="added">${text.added}</span></p>`}
    ${text?.ended && html`<p class="soft">The model has ended the document.</p>`}`;
}

function Chat({ model }) {
  const [messages, setMessages] = useState([]);
  async function answer(fields, signal) {
    const message = fields.text.value;
    const asked = [...messages, { role: 'user', content: message }];
    let content = '';
    setMessages(asked);
    fields.text.value = '';
    try {
      await stream('chat/completions', { messages: asked, ...sampling(fields) }, signal, choice => {
        content += choice.delta.content;
        setMessages([...asked, { role: 'assistant', content }]);
      });
    } catch (error) {
      if (!content) { // the user can send the message again
        setMessages(messages);
        fields.text.value = message;
      }
      throw error;
    }
  }
  const controls = running => html`
    <button type="button" disabled=${running || !messages.length} onClick=${() => setMessages([])}>New chat</button>
    <${Sampling} model=${model} tokens=${500} />`;
  return html`
    <div role="log">${messages.map(one => html`<p class="written ${one.role}" dir="auto">${one.content}</p>`)}</div>
    <${Request} label="Send" action=${answer} controls=${controls}>
      <textarea name="text" required rows="2" dir="auto" aria-label="Message" placeholder="Write a message. Ctrl+Enter sends it." />
    <//>`;
}

/** Joins the tokens that spell one character. */
function pieces(tokens) {
  const joined = [];
  let bits = 0;
  for (const token of tokens) {
    bits -= token.log_probability / Math.LN2;
    if (token.text) {
      joined.push({ text: token.text, bits });
      bits = 0;
    }
  }
  return joined;
}

const Piece = ({ text, bits }) => html`<span
  class=${/^\r?\n/.test(text) ? 'token break' : 'token'}
  style=${{ '--surprise': String(Math.min(1, bits / MOST_BITS)) }}
  title="${bits.toFixed(1)} bits, probability ${Number((100 * 2 ** -bits).toPrecision(2))} %">${text}</span>`;

const Figure = ({ name, value }) => value && html`<div><dt>${name}</dt><dd>${value}</dd></div>`;

function Surprise() {
  const [score, setScore] = useState(null);
  async function measure(fields, signal) {
    setScore(null);
    setScore(await ask('score', { text: fields.text.value, per_line: fields.lines.checked, per_token: true }, signal));
  }
  return html`
    <${Request} label="Score" action=${measure} controls=${() => html`<label><input name="lines" type="checkbox" />each line on its own</label>`}>
      <textarea name="text" required rows="6" dir="auto" aria-label="Text" placeholder="Paste a text." />
    <//>
    ${score && html`
      <dl class="figures">
        <${Figure} name="perplexity" value=${score.perplexity?.toFixed(2)} />
        <${Figure} name="bits per byte" value=${score.bits_per_byte?.toFixed(3)} />
        <${Figure} name="tokens" value=${score.tokens_scored.toLocaleString('en')} />
      </dl>
      <p class="written" dir="auto">${pieces((score.lines ?? [score]).flatMap(one => one.tokens)).map(Piece)}</p>
      <p class="soft">The stronger its colour, the more a token surprises the model: ${[1, 4, 8, MOST_BITS].map(bits => Piece({ text: ` ${bits} `, bits }))} bits. Point at a token to see its value.</p>`}`;
}

function Views({ model }) {
  const views = { ...(model.conversations && { chat: Chat }), continue: Continue, surprise: Surprise };
  const [hash, setHash] = useState(location.hash);
  useEffect(() => addEventListener('hashchange', () => setHash(location.hash)), []);
  const names = Object.keys(views);
  const shown = names.find(name => '#' + name === hash) ?? names[0];
  return html`
    <h1>${model.id}</h1>
    <nav class="tabs">${names.map(name => html`<a href="#${name}" aria-current=${name === shown ? 'page' : undefined}>${name}</a>`)}</nav>
    ${names.map(name => html`<section class=${name} hidden=${name !== shown}><${views[name]} model=${model} /></section>`)}`;
}

function Playground() {
  const [state, setState] = useState({});
  async function load(tried) {
    try {
      const model = (await ask('models')).data[0];
      document.title = model.id + ' · actor-nas';
      setState({ model });
    } catch (error) {
      setState(error.status === 401 ? { locked: true, problem: tried && 'This key is wrong.' } : { problem: explain(error) });
    }
  }
  function unlock(event) {
    event.preventDefault();
    setKey(event.target.elements.key.value);
    load(true);
  }
  useEffect(() => { load(false); }, []);
  return html`<main class="playground">
    ${state.model && html`<${Views} model=${state.model} />`}
    ${state.locked && html`<form class="controls" onSubmit=${unlock}>
      <label>This server needs its API key<input name="key" type="password" required /></label>
      <button class="main">Open</button>
    </form>`}
    ${state.problem && html`<p class="problem" role="alert">${state.problem}</p>`}
  </main>`;
}

render(html`<${Playground} />`, document.body);
