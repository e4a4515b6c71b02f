/* The sentences with which a finished run's overview begins. run: the answer of api/run */
import { html } from './preact.js';
import { url, useAnswer } from './server.js';

/* What has become of the user's own model. */
export function Answer({ title, fault, changes, sentences }) {
  return html`
    <section class="answer"><h2>${title}</h2>
      ${fault && html`<p class="problem">${fault}</p>`}
      <dl class="key-numbers">${changes.map(({ name, before, after, remark }) => html`
        <div><dt>${name}</dt><dd><span class="soft">${before} →</span> ${after}</dd><dd class="soft">${remark}</dd></div>`)}
      </dl>
      <p>${sentences.join(' ')}</p>
    </section>`;
}

/* Whether the controller has learned, and whether it remembers. */
export function Verdict({ run: { run, state, has_controller: hasController } }) {
  return state === 'finished' && hasController && html`<${Sentences} run=${run} />`;
}

function Sentences({ run }) {
  const { answer } = useAnswer(url('api/memory', { run }), { run });
  return html`<p class="verdict">${answer?.verdict.join(' ')}</p>`;
}
