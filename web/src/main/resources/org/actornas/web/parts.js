/* Small parts that several views use. */
import { html } from './preact.js';
import { choose } from './route.js';

export function State({ state, failed }) {
  return html`<span class=${`state ${state}${failed > 0 ? ' flawed' : ''}`}>${state}${failed > 0 && `, ${failed} failed`}</span>`;
}

/* Shown until a view has its data: the error, or a note that the data is loading. */
export function Waiting({ error }) {
  return error
    ? html`<p class="problem" role="alert">${error.message}</p>`
    : html`<p class="soft" role="status">Loading …</p>`;
}

/* Says why a view has no data, or what to do. */
export function Empty({ children }) {
  return html`<div class="empty">${children}</div>`;
}

/* The headings of a table that cannot be sorted. numbers: the labels of columns with numbers */
export function Headings({ labels, numbers = [] }) {
  return html`
    <thead><tr>${labels.map(label => label
      ? html`<th scope="col" class=${numbers.includes(label) ? '' : 'text'}>${label}</th>`
      : html`<td></td>`)}</tr></thead>`;
}

/* A column heading that sorts the table on a click. The address contains the order: ?sort=NAME&order=asc
   falling: whether the column's values fall in the order "asc"; use: receives {sort, order} in place of the address */
export function Heading({ name, label, sort, order, first = 'asc', falling = false, text, use = choose }) {
  const sorted = sort === name;
  const next = sorted ? (order === 'asc' ? 'desc' : 'asc') : first;
  return html`
    <th scope="col" class=${text ? 'text' : ''}
      aria-sort=${sorted ? ((order === 'asc') !== falling ? 'ascending' : 'descending') : 'none'}>
      <button onClick=${() => use({ sort: name, order: next })}>${label}</button>
    </th>`;
}

/* A text field that changes the address while the reader types. */
export function Filter({ name, label, value, ...more }) {
  return html`
    <label>${label}
      <input name=${name} value=${value ?? ''} ...${more} onInput=${event => choose({ [name]: event.target.value })} />
    </label>`;
}

/* options: [[value, label]] */
export function Choice({ name, label, value, options }) {
  return html`
    <label>${label}
      <select name=${name} value=${value ?? ''} onChange=${event => choose({ [name]: event.target.value })}>
        ${options.map(([key, text]) => html`<option value=${key}>${text}</option>`)}
      </select>
    </label>`;
}

/* A curve as large as a word. */
export function Spark({ values }) {
  const known = values.filter(value => value !== null);
  if (known.length < 2) return null;
  const low = Math.min(...known);
  const range = Math.max(...known) - low || 1;
  const points = values.flatMap((value, i) => value === null ? []
    : [`${(2 + 92 * i / (values.length - 1)).toFixed(1)},${(20 - 17 * (value - low) / range).toFixed(1)}`]);
  return html`
    <svg class="spark" width="96" height="22" aria-hidden="true">
      <polyline points=${points.join(' ')} />
    </svg>`;
}
