// The tests of .ci/clients. Each client gets only the address and a key, and keeps all its defaults.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import process from "node:process";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { createOpenAI } from "@ai-sdk/openai";
import { ChatOpenAI, OpenAI as LangChainCompletions } from "@langchain/openai";
import { generateText, streamText, tool } from "ai";
import OpenAI from "openai";
import { z } from "zod";

const [nas, run] = process.argv.slice(2);
const apiKey = "secret";
const server = spawn(nas, ["serve", run, "--port=0", "--json", "--until-input-ends"], {
  env: { ...process.env, NAS_API_KEY: apiKey },
  stdio: ["pipe", "pipe", "inherit"],
});
const firstLine = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
const { url, model } = JSON.parse(firstLine.value);
const baseURL = url + "/v1";
after(() => server.stdin.end());

const prompt = "a person who";
const messages = [{ role: "user", content: prompt }];
const schema = z.object({ city: z.string() });
const tools = [{ type: "function", function: { name: "weather", parameters: z.toJSONSchema(schema) } }];

function writes(name, call) {
  test(name, { timeout: 120_000 }, async () => assert.match(await call(), /\S/));
}

async function joined(stream, textOf = (piece) => piece) {
  return (await Array.fromAsync(await stream, textOf)).join("");
}

const { chat, completions, responses } = new OpenAI({ baseURL, apiKey });
writes("openai completes", async () => (await completions.create({ model, prompt })).choices[0].text);
writes("openai chats", async () => (await chat.completions.create({ model, messages, tools })).choices[0].message.content);
writes("openai streams a chat", () => chat.completions.stream({ model, messages }).finalContent());
writes("openai follows a response", async () => {
  const first = await responses.create({ model, input: prompt });
  return (await responses.create({ model, input: prompt, previous_response_id: first.id })).output_text;
});
writes("openai streams a response", async () => {
  const stream = responses.stream({ model, input: prompt });
  const text = await joined(stream, (event) => event.delta);
  assert.equal((await stream.finalResponse()).output[0].content[0].text, text);
  return text;
});

const settings = { model, apiKey, configuration: { baseURL } };
writes("LangChain streams a completion", () => joined(new LangChainCompletions(settings).stream(prompt)));
test("LangChain completes a list", async () => {
  const { generations } = await new LangChainCompletions(settings).generate(Array(20).fill(prompt));
  assert.ok(new Set(generations.map(([one]) => one.text)).size > 1);
});
for (const [route, more] of Object.entries({ chat: {}, responses: { useResponsesApi: true } })) {
  const client = new ChatOpenAI({ ...settings, ...more });
  writes(`LangChain takes two turns by ${route}`, async () => (await client.invoke([prompt, await client.invoke(prompt), prompt])).text);
  writes(`LangChain streams by ${route}`, () => joined(client.stream(prompt), (chunk) => chunk.text));
  writes(`LangChain offers tools by ${route}`, async () => (await client.bindTools(tools).invoke(prompt)).text);
}

const provider = createOpenAI({ baseURL, apiKey });
writes("ai completes", async () => (await generateText({ model: provider.completion(model), prompt })).text);
for (const [route, own] of Object.entries({ chat: provider.chat(model), responses: provider(model) })) {
  writes(`ai takes two turns by ${route}`, async () => {
    const first = await generateText({ model: own, prompt, tools: { weather: tool({ inputSchema: schema }) } });
    return (await generateText({ model: own, messages: [...messages, ...first.response.messages, ...messages] })).text;
  });
  writes(`ai streams by ${route}`, async () => {
    const stream = streamText({ model: own, prompt });
    assert.equal(await stream.finishReason, "stop");
    return stream.text;
  });
}
