/* Addresses within the page, such as #/run/NAME/architectures?sort=epoch. They contain all that a reader
   has chosen, so a reload or a copied address shows the same. */
import { url } from './server.js';

export function address(path, parameters = {}) {
  return url('#/' + path.map(encodeURIComponent).join('/'), parameters);
}

export function route() {
  const [path, search] = location.hash.replace(/^#\/?/, '').split('?');
  try {
    return { path: path.split('/').map(decodeURIComponent), query: new URLSearchParams(search) };
  } catch {
    return { path: [''], query: new URLSearchParams() }; // a damaged address leads to the first view
  }
}

/* Returns the present address with new values for some parameters. */
export function changed(changes) {
  const { path, query } = route();
  const parameters = {};
  for (const name of query.keys()) parameters[name] = query.getAll(name);
  return address(path, { ...parameters, ...changes });
}

/* Goes to an address. Only another view gets a new entry in the browser's history. */
export function visit(target) {
  const view = hash => hash.split('?')[0];
  if (view(target) === view(location.hash)) location.replace(target);
  else location.hash = target;
}

document.addEventListener('click', event => {
  const link = event.target.closest('a[href^="#/"]');
  if (!link || event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  visit(link.getAttribute('href'));
});

/* Goes to the changed address, without a new entry in the browser's history. */
export function choose(changes) {
  location.replace(changed(changes));
}
