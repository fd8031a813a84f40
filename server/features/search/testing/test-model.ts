import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { onTestFinished } from "vitest";

const TOPICS = [/car|automobile|vehicle/i, /dog|puppy/i, /invoice|bill/i];

/** Starts an API whose model knows three topics, and rejects texts with the word "poison". */
export async function startModel() {
  const model = { url: "", isDown: false, texts: [] as string[], keys: new Set<unknown>() };
  const server = createServer(async (request, response) => {
    const { input } = (await json(request)) as { input: string[] };
    model.keys.add(request.headers.authorization);
    if (model.isDown || request.url !== "/v1/embeddings") return void response.writeHead(503).end("key-1 is over its quota");
    if (input.some((text) => text.includes("poison"))) return void response.writeHead(400).end();
    model.texts.push(...input);
    const vectorOf = (text: string) => [...TOPICS.map((topic) => (topic.test(text) ? 1 : -0.01)), 0.1];
    response.end(JSON.stringify({ data: input.map((text, index) => ({ index, embedding: vectorOf(text) })).reverse() }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  model.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`;
  return model;
}
