/* The form that submits a search to a cluster. It stays open with its text until the cluster accepts it. */
import { html, useEffect, useRef, useState } from './preact.js';
import { post } from './server.js';

/* accepted: a function that receives the name of the run */
export function SubmitDialog({ accepted, close }) {
  const dialog = useRef();
  const [{ waits, problem }, setState] = useState({});
  useEffect(() => dialog.current.showModal(), []);
  async function submit(event) {
    event.preventDefault();
    const { run, priority, config } = Object.fromEntries(new FormData(event.target));
    if (!config.trim()) {
      setState({ problem: 'The configuration is empty. Give it at least one key, such as nas.budget.time = 5m.' });
      return;
    }
    setState({ waits: true });
    try {
      accepted((await post('search', { run: run.trim(), priority: Number(priority), config })).message);
      dialog.current?.close();
    } catch (error) {
      setState({ problem: error.message });
    }
  }
  return html`
    <dialog ref=${dialog} class="form" aria-label="Submit a search" onClose=${close}>
      <form onSubmit=${submit}>
        <h2>Submit a search</h2>
        <label>Name of the run <input name="run" placeholder="chosen by the cluster if empty" /></label>
        <label>Priority <input name="priority" type="number" step="1" defaultValue="0" /></label>
        <label>Configuration <textarea name="config" rows="10" spellcheck="false"
          placeholder="nas.budget.time = 5m"></textarea></label>
        ${problem && html`<p class="problem" role="alert">${problem}</p>`}
        <p class="controls"><button class="main" disabled=${waits}>Submit</button>
          <button type="button" onClick=${() => dialog.current.close()}>Cancel</button></p>
      </form>
    </dialog>`;
}
