/* Asks for the token, in place of the views. */
import { html } from './preact.js';
import { keepToken, token } from './token.js';

export function TokenForm() {
  const submit = event => {
    event.preventDefault();
    keepToken(new FormData(event.target).get('token').trim());
    location.reload();
  };
  return html`
    <h1 tabindex="-1">Token</h1>
    ${token() && html`<p class="problem" role="alert">The server rejects the token that this browser has.</p>`}
    <p>For <code>nas web</code>, open the address that it has printed. For a cluster, enter its token:${' '}
      <code>NAS_TOKEN</code>, or the file <code>http-token</code> in the core node's folder. This browser remembers it.</p>
    <form class="controls" onSubmit=${submit}>
      <label>Token <input type="password" name="token" required autocomplete="off" pattern=" *[!-~]+ *"
        title="Letters, digits and punctuation of ASCII" /></label>
      <button class="main">Continue</button>
    </form>`;
}
