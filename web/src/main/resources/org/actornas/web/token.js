/* The server's token. The browser's storage is separate for each port, and all tabs share it. A proxy may serve
   several servers below paths of one port, so the key has the path. */
const KEY = 'actor-nas-token ' + location.pathname;

export function token() {
  return localStorage.getItem(KEY) ?? '';
}

export function keepToken(text) {
  localStorage.setItem(KEY, text);
}

/* Moves the token out of an address such as #token=TOKEN, so that a copied address does not have it. */
function takeFromAddress() {
  const [, given] = location.hash.match(/^#token=([!-~]+)$/) ?? [];
  if (!given) return;
  keepToken(given);
  history.replaceState(null, '', '#/');
}
takeFromAddress();
addEventListener('hashchange', takeFromAddress);

/* A link cannot send a header, so a click on a download or a report posts the token in a form. */
function follow(event) {
  const link = event.target.closest('a[href^="api/"]');
  if (!link || event.button > 1) return;
  event.preventDefault();
  const form = Object.assign(document.createElement('form'), { method: 'post', action: link.href, target: '_blank' });
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'token', value: token() }));
  document.body.append(form);
  form.submit();
  form.remove();
}
document.addEventListener('click', follow);
document.addEventListener('auxclick', follow);
