/* Numbers and times as text, in the same form as on the console. */
export const NONE = '–';

export function decimal(value, digits = 2) {
  if (typeof value !== 'number' || !isFinite(value)) return NONE;
  return Math.abs(value) < 10000 ? value.toFixed(digits) : value.toExponential(2);
}

/* Formats a number that can have any size, with four significant digits. */
export function fourDigits(value) {
  if (typeof value !== 'number' || !isFinite(value)) return NONE;
  return Math.abs(value) < 9999.5 ? value.toPrecision(4) : short(value);
}

export function count(value) {
  return typeof value === 'number' ? value.toLocaleString('en-US') : NONE;
}

/* Formats a number with its noun: "1 cell", "2,000 cells". */
export function counted(value, noun) {
  return `${count(value)} ${noun}${value === 1 ? '' : 's'}`;
}

/* Formats a number with four significant digits, or with six from 1,000 on. */
export function short(value) {
  if (typeof value !== 'number' || !isFinite(value)) return NONE;
  const size = Math.abs(value);
  if (size !== 0 && (size < 1e-3 || size >= 1e6)) return String(Number(value.toPrecision(4)).toExponential());
  return value.toLocaleString('en-US', { maximumSignificantDigits: size >= 1000 ? 6 : 4 });
}

export function percent(share, digits = 0) {
  return typeof share === 'number' ? (100 * share).toFixed(digits).replace('-', '−') + ' %' : NONE;
}

export function duration(seconds) {
  if (typeof seconds !== 'number') return NONE;
  const whole = Math.round(seconds);
  const two = value => String(value).padStart(2, '0');
  const minutes = Math.floor(whole / 60);
  if (minutes === 0) return `${whole}s`;
  if (minutes < 60) return `${minutes}m ${two(whole % 60)}s`;
  const hours = Math.floor(minutes / 60);
  return hours < 24 ? `${hours}h ${two(minutes % 60)}m` : `${Math.floor(hours / 24)}d ${two(hours % 24)}h`;
}

/* Formats a duration that may be a fraction of a second. */
export function trialTime(seconds) {
  return typeof seconds === 'number' && seconds < 10 ? `${Number(seconds.toPrecision(2))}s` : duration(seconds);
}

/* Formats the time that has passed since a given time, in one unit: "12m". */
export function age(time) {
  const seconds = Math.max(0, (Date.now() - Date.parse(time)) / 1000);
  if (!isFinite(seconds)) return NONE;
  if (seconds < 60) return 'now';
  if (seconds < 3600) return `${Math.floor(seconds / 60)}m`;
  return seconds < 48 * 3600 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86400)}d`;
}

/* Saves rows of values as a CSV file. */
export function saveCsv(name, rows) {
  const field = value => {
    const plain = String(value ?? '');
    // a spreadsheet would compute a text that begins like a formula
    const text = /^(?![-+]\d[\d.,]*(e[-+]?\d+)?$|-$)(\s*[-=+@]|[\t\r])/i.test(plain) ? `'${plain}` : plain;
    return /[",\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const lines = rows.map(row => row.map(field).join(',') + '\n');
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob(lines, { type: 'text/csv' }));
  link.download = name.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-') + '.csv';
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href));
}
