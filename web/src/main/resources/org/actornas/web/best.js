/* The chosen model of a run, or else its best architecture so far. run: the answer of api/run */
import { html } from './preact.js';
import { short } from './format.js';
import { goalNames, Picture, Text } from './architecture.js';
import { url, useAnswer } from './server.js';
import { returnsOther } from './objective.js';
import { changed } from './route.js';
import { Table } from './finals.js';

function title(run) {
  const { best, state, strategy, has_finalists: hasFinalists } = run;
  if (returnsOther(run)) return 'Trained sizes';
  if (strategy === 'further-training') return 'Model';
  if (best.stage === 'finals') return hasFinalists && best.measured_on === 'interim' ? 'Leading finalist' : 'Chosen model';
  if (best.state === 'infeasible') return 'Closest architecture';
  if (best.stage === 'derivation') return 'Best final candidate';
  return state === 'finished' ? 'Best architecture' : 'Best architecture so far';
}

/* training: the latest point of a model's training, if there is one */
export function Best({ training, ...panel }) {
  const { best, has_finalists: hasFinalists } = panel.run;
  return training && !hasFinalists && best?.stage === 'derivation'
    ? html`<${Untested} step=${parseInt(training.finalist)} ...${panel} />` : html`<${Panel} ...${panel} />`;
}

/* Until its first test, the chosen model is only a final candidate. It need not be the best one, because speed counts too. */
function Untested({ step, run, ...panel }) {
  const { answer } = useAnswer(url('api/cells', { run: run.run, stage: 'derivation', order: 'desc' }), { run: run.run });
  const chosen = answer?.cells.find(one => one.step === step);
  return html`<${Panel} run=${chosen ? { ...run, best: { ...chosen, stage: 'finals' } } : run} ...${panel} />`;
}

/* caption: the model in words; caution: what to know before sharing it; places: a table that replaces the picture */
function Panel({ run, caption, caution, places }) {
  const { best } = run;
  if (!best) {
    return html`<section class="panel best"><h2>Best architecture</h2><p class="soft">No trial has given a result.</p></section>`;
  }
  return html`
    <section class="panel best">
      <header><h2>${title(run)}</h2>
        ${!returnsOther(run) && html`
          <a href=${changed({ line: best.line })}>${best.stage === 'finals' ? 'Details' : `Trial ${best.step}`}</a>`}
        ${run.has_download && html`<a class="button" download href=${url('api/best', { run: run.run })}>
          ${run.answer ? 'Download best/' : run.trained ? 'Download the model' : 'Download the result'} (ZIP)</a>`}
      </header>
      ${caption && html`<p class="soft">${caption}</p>`}
      <div class="picture" tabindex="0" role="region" aria-label=${title(run)}>
        ${places ? html`<${Table} ...${places} numbers=${[]} />` : html`<${Picture} detail=${run} architecture=${best} />`}
      </div>
      ${caution && html`<p class="soft">${caution}</p>`}
    </section>`;
}

/* The architecture to copy or save, and what else its trial has reported. */
export function BestAsText({ run }) {
  const { best } = run;
  const numbers = best.result.numbers.filter(({ name }) => !goalNames(run).includes(name) && best.stage !== 'finals');
  return html`
    <section class="panel"><h2>The architecture as text</h2>
      <${Text} detail=${run} architecture=${best} />
      <${NamedTexts} title="Its other numbers" texts=${numbers.map(({ name, value }) => ({ name, text: short(value) }))} />
      <${NamedTexts} title="Read from its output" texts=${best.quotes} />
      <${NamedTexts} title="Its texts" texts=${best.texts} />
      <p class="texts"><a download href=${url('api/csv', { run: run.run })}>All trials (CSV)</a></p>
    </section>`;
}

function NamedTexts({ title, texts }) {
  return texts.length > 0 && html`
    <div class="texts"><h3>${title}</h3>
      <dl>${texts.map(({ name, text }) => html`<dt>${name}</dt><dd><code>${text}</code></dd>`)}</dl>
    </div>`;
}
