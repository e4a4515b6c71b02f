/* One architecture of a run: its choices, and every time that it was evaluated. */
import { html, useEffect, useRef } from './preact.js';
import { url, useAnswer } from './server.js';
import { changed, choose } from './route.js';
import { count, counted } from './format.js';
import { returnsOther, words } from './objective.js';
import { Choices, Picture, resultColumns, Text } from './architecture.js';
import { Table } from './finals.js';
import { Lines } from './chart.js';
import { Output, TrialFacts, isShared } from './trial.js';
import { LearningCurves } from './trials.js';
import { Headings, Waiting } from './parts.js';

const LISTED = 50;

/* Shows the trial at a line, or else the newest one with some decisions. decisions: the numbers of the choices,
   separated by commas. They change if a resume widens the space, but a line does not. */
export function ArchitectureDialog({ detail, line, decisions }) {
  const dialog = useRef();
  const { run } = detail;
  const { answer, error } = useAnswer(url('api/cell', { run, line, decisions }), { run });
  useEffect(() => dialog.current.showModal(), []);
  const close = () => dialog.current.close();
  const shown = { detail, architecture: answer };
  const all = answer && !error?.status && answer.measurements;
  const trial = all && (all.find(one => one.line === Number(line)) ?? all.at(-1));
  const title = !trial ? 'Architecture' : trial.stage !== 'finals' ? `Trial ${trial.step}`
    : !detail.has_finalists || (detail.trained && !returnsOther(detail) && trial.line === detail.best?.line) ? 'Chosen model' : `Finalist ${trial.step}`;
  const widths = detail.answer && trial?.stage === 'finals' && trial.line === detail.best?.line
    && detail.tables.find(table => table.name === 'widths');
  return html`
    <dialog ref=${dialog} aria-label=${title} onClose=${() => choose({ architecture: '', line: '' })}
      onClick=${event => event.target === dialog.current && close()}>
      <div class="sheet">
        <header><h2>${title}</h2><button onClick=${close}>Close</button></header>
        ${all ? html`
          ${trial && html`<${TrialFacts} ...${{ detail, trial }} />`}
          ${widths ? html`<${Table} ...${widths} numbers=${[]} />` : html`<${Picture} ...${shown} />`}
          <${Text} key=${answer.decisions.join()} ...${shown} />
          ${(all.length !== 1 || !detail.by_program) && html`<${Evaluations} ...${{ detail, all }} />`}
          ${trial && detail.by_program && html`
            <${LearningCurves} detail=${detail} line=${trial.line} name="this trial" />
            <${Output} run=${run} line=${trial.line} />`}
          ${detail.has_drawings && html`<h3>Decisions</h3><${Choices} ...${shown} />`}`
          : html`<${Waiting} error=${error} />`}
      </div>
    </dialog>`;
}

function Evaluations({ detail, all }) {
  const newest = all.slice(-LISTED).reverse();
  const columns = resultColumns(detail);
  return html`
    <h3>Evaluated ${counted(all.length, 'time')}</h3>
    <${Drift} ...${{ detail, all }} />
    ${newest.length < all.length && html`<p class="soft">The newest ${LISTED} of ${count(all.length)}:</p>`}
    <div class="scroll"><table>
      <${Headings} labels=${['trial', ...columns.map(column => column.label)]}
        numbers=${['trial', ...columns.filter(column => !column.text).map(column => column.label)]} />
      <tbody>${newest.map(one => html`
        <tr><th scope="row"><a href=${changed({ line: one.line })}>${one.step}</a></th>
          ${columns.map(column => html`<td class=${column.text ? 'text' : ''}>${column.value(one)}</td>`)}</tr>`)}
      </tbody>
    </table></div>`;
}

/* Shows how the value of an architecture changes with the weights that it shares. */
function Drift({ detail, all }) {
  const { title, drift_note: note } = words(detail);
  const known = all.filter(one => one.value !== null && isShared(one));
  const epochs = [...new Set(known.map(one => one.epoch))];
  if (!note || epochs.length < 2) return null;
  const mean = epoch => {
    const values = known.filter(one => one.epoch === epoch).map(one => one.value);
    return values.reduce((sum, value) => sum + value, 0) / values.length;
  };
  const series = [{ name: detail.objective.name, colour: 'blue', points: epochs.map(epoch => [epoch, mean(epoch)]) }];
  return html`
    <${Lines} title=${`${title} of this ${detail.noun}`} height=${180} epochs=${Math.max(...epochs)}
      ...${{ series, note }} />`;
}
