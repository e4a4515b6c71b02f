// The requests of the playground to nas serve. Each has the API key, which lasts as long as the tab.

export const setKey = key => sessionStorage.setItem('api-key', key.trim());

async function send(route, body, signal) {
  const key = (sessionStorage.getItem('api-key') ?? '').replace(/[^!-~]/g, '?');
  const headers = { Authorization: 'Bearer ' + key, 'Content-Type': 'application/json' };
  const response = await fetch('v1/' + route, { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body), signal });
  if (!response.ok) {
    const answer = await response.json().catch(() => ({})); // a proxy may answer in another form
    const message = answer.error?.message ?? `The server has answered with the status ${response.status}.`;
    throw Object.assign(new Error(message), { status: response.status });
  }
  return response;
}

export const ask = async (route, body, signal) => (await send(route, body, signal)).json();

/** Passes the first choice of each server-sent event to a function. */
export async function stream(route, body, signal, onChoice) {
  const response = await send(route, { ...body, stream: true }, signal);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const events = (rest + read.value).split('\n\n');
    rest = events.pop();
    for (const data of events.map(event => event.slice('data: '.length)).filter(data => data !== '[DONE]')) {
      const chunk = JSON.parse(data);
      if (chunk.error) throw new Error(chunk.error.message);
      onChoice(chunk.choices[0]);
    }
  }
}

/** A browser reports a lost connection as a TypeError. */
export const explain = error => (error instanceof TypeError ? 'The server does not answer. Is nas serve still running?' : error.message);
