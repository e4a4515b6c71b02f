/* All evaluated architectures of a run. The server sorts and filters; the table has only the rows in view. */
import { html, useEffect, useRef, useState } from './preact.js';
import { url, useAnswer } from './server.js';
import { changed, choose } from './route.js';
import { count } from './format.js';
import { columnOf, stageName, words } from './objective.js';
import { goalNames, RANK, resultColumns } from './architecture.js';
import { STATES } from './plot.js';
import { inOrder, isNumeric } from './scales.js';
import { Choice, Empty, Filter, Heading, Waiting } from './parts.js';

const ROW_PX = 32;
const BLOCK = 100; // rows are requested in blocks: those in view, one before and one after
const STAGES = ['controller', 'derivation', 'retraining', 'finals'];
const NUMBER = { type: 'number', step: 'any' };

export function Architectures({ run, query, detail }) {
  const { title, order_note: note } = words(detail);
  const filters = Object.fromEntries(query);
  const goals = goalNames(detail);
  const bounds = (name, column = name) =>
    isBounded(filters, name) ? [filters[name + '_from'], filters[name + '_to'], column].join(':') : '';
  const chosen = query.getAll('choice');
  const [sort, order] = [query.get('sort') ?? RANK.name, query.get('order') ?? RANK.first];
  const byEpoch = !goals.includes('epoch');
  const range = [byEpoch ? bounds('epoch') : '', ...goals.map(name => bounds(name, columnOf(name))),
    ...detail.texts.map((_, i) => bounds('decision:' + i))];
  const selection = url('api/cells', { run, stage: filters.stage, state: filters.state, range, choice: chosen, sort, order });
  const states = [['', 'all'], ...detail.objectives.length > 1 ? [['front', 'on the Pareto front']] : [],
    ...Object.entries(STATES).map(([state, { name }]) => [state, name])
      .filter(([state]) => state !== 'infeasible' || detail.constraints.length > 0)];
  return html`
    <div class="controls">
      ${detail.has_candidates && html`<${Choice} name="stage" label="Stage" value=${filters.stage}
        options=${[['', 'all'], ...STAGES.map(stage => [stage, stageName(detail, stage)])]} />`}
      <${Choice} name="state" label="State" value=${filters.state} options=${states} />
      ${byEpoch && html`<${Range} name="epoch" label=${detail.numbers.includes('epoch') ? 'Search epoch' : 'Epoch'} filters=${filters} />`}
      ${goals.map((name, i) => html`<${Range} name=${name} label=${i === 0 ? title : name} filters=${filters} />`)}
      <${Decisions} ...${{ chosen, detail, filters }} />
      <a class="button" download href=${url('api/csv', { run })}>Download all trials (CSV)</a>
    </div>
    <${Table} ...${{ detail, selection, sort, order }} />
    <p class="soft hint">${note}</p>`;
}

function isBounded(filters, name) {
  return Boolean(filters[name + '_from'] || filters[name + '_to']);
}

function Range({ name, label, filters }) {
  const [from, to] = [name + '_from', name + '_to'];
  return html`<span class="range">
    <${Filter} name=${from} label=${label + ' from'} value=${filters[from]} ...${NUMBER} />
    <${Filter} name=${to} label="to" aria-label=${label + ' to'} value=${filters[to]} ...${NUMBER} />
  </span>`;
}

/* Filters architectures by their choices. The address contains each chosen filter as DECISION:CHOICE. */
function Decisions({ chosen, detail, filters }) {
  const space = detail.texts;
  const [index, setIndex] = useState(0);
  const without = other => chosen.filter(choice => !choice.startsWith(other + ':'));
  const add = event => choose({ choice: [...without(index), index + ':' + event.target.value] });
  return html`
    <label>Decision
      <select value=${index} onChange=${event => setIndex(Number(event.target.value))}>
        ${space.map(({ label }, i) => html`<option value=${i}>${label}</option>`)}
      </select>
    </label>
    ${!space[index].range && html`
      <label>is
        <select value="" aria-label=${space[index].label + ' is'} onChange=${add}>
          <option value="">any</option>
          ${inOrder(detail, index).map(value => html`<option value=${value}>${space[index].choices[value]}</option>`)}
        </select>
      </label>`}
    ${space.map(({ label, range }, i) => ((range && i === index) || isBounded(filters, 'decision:' + i)) && html`
      <${Range} key=${i} name=${'decision:' + i} ...${{ label, filters }} />`)}
    ${chosen.map(choice => {
      const [i, value] = choice.split(':').map(Number);
      const text = `${space[i]?.label} is ${space[i]?.choices[value]}`;
      return html`<button class="chip" aria-label=${'Remove the filter: ' + text}
        onClick=${() => choose({ choice: without(i) })}>${text} ×</button>`;
    })}`;
}

/* The columns of the table. If a drawing explains the choices, their numbers share one column. */
function columns(detail) {
  const decisions = detail.has_drawings
    ? [{ label: 'decisions', text: true, value: one => html`<code>${one.notation}</code>` }]
    : detail.texts.map(({ label }, i) =>
      ({ name: 'decision:' + i, label, text: !isNumeric(detail, i), value: one => one.choices[i] }));
  const results = resultColumns(detail);
  return [...results.filter(column => column.leading), ...decisions, ...results.filter(column => !column.leading)];
}

function Table({ detail, selection, sort, order }) {
  const { run } = detail;
  const scroller = useRef();
  const [view, setView] = useState({ top: 0, height: 800 });
  const first = Math.floor(view.top / ROW_PX);
  const last = first + Math.ceil(view.height / ROW_PX);
  const start = Math.max(0, Math.floor(first / BLOCK) - 1) * BLOCK;
  const limit = (Math.floor(last / BLOCK) + 2) * BLOCK - start;
  const { answer, path, error } = useAnswer(`${selection}&offset=${start}&limit=${limit}`, { run });
  useEffect(() => {
    if (scroller.current) scroller.current.scrollTop = 0;
  }, [selection]);
  const look = () => scroller.current // a table without rows is gone before its observer
    && setView({ top: scroller.current.scrollTop, height: scroller.current.clientHeight });
  useEffect(() => {
    if (!scroller.current) return undefined;
    const size = new ResizeObserver(look);
    size.observe(scroller.current);
    return () => size.disconnect();
  }, [!answer]);
  if (!answer || error?.status) return html`<${Waiting} error=${error} />`;
  if (answer.total === 0) {
    return html`<${Empty}>${answer.recorded === 0
      ? 'No architecture has been evaluated yet.'
      : `None of the ${count(answer.recorded)} trials matches. Widen the filters.`}<//>`;
  }
  const offset = Number(path.match(/&offset=(\d+)/)[1]);
  const rows = answer.cells.map((one, i) => [offset + i, one]).filter(([i]) => i >= first - 10 && i <= last + 10);
  const above = rows.length > 0 ? rows[0][0] : 0;
  const below = answer.total - above - rows.length;
  const shown = columns(detail);
  return html`
    <p class="soft" role="status">${count(answer.total)} of ${count(answer.recorded)} trials</p>
    <div class="scroll window" ref=${scroller} onScroll=${look} tabindex="0" role="region"
      aria-label="Table of architectures">
      <table class="architectures" aria-rowcount=${answer.total + 1}>
        <thead><tr>
          <${Heading} ...${{ name: 'line', label: 'trial', first: 'desc', sort, order }} />
          ${shown.map(({ name, label, first, falling, text }) => name
            ? html`<${Heading} ...${{ name, label, first, falling, text, sort, order }} />`
            : html`<th scope="col" class=${text ? 'text' : ''}>${label}</th>`)}
        </tr></thead>
        <tbody>
          <tr key="above" aria-hidden="true" style=${{ height: above * ROW_PX }}></tr>
          ${rows.map(([i, one]) => html`<${Row} key=${one.line} one=${one} columns=${shown} index=${i + 2} />`)}
          <tr key="below" aria-hidden="true" style=${{ height: below * ROW_PX }}></tr>
        </tbody>
      </table>
    </div>`;
}

function Row({ one, columns, index }) {
  const link = changed({ line: one.line });
  return html`
    <tr class="link" aria-rowindex=${index} onClick=${() => choose({ line: one.line })}>
      <th scope="row"><a href=${link} aria-label=${`Open trial ${one.step}`}>${one.step}</a></th>
      ${columns.map(column => html`<td class=${column.text ? 'text' : ''}>${column.value(one)}</td>`)}
    </tr>`;
}
