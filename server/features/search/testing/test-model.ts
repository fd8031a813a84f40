import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { onTestFinished } from "vitest";

/** An error response of an embedding API. */
export interface Failure {
  readonly status: number;
  readonly message?: string;
}

const TOPICS = [/car|automobile|vehicle/i, /dog|puppy/i, /invoice|bill/i];

/** Starts an API with OpenAI's `/embeddings`, and returns its base URL. */
export async function serveEmbeddings(embed: (input: string[], request: IncomingMessage) => number[][] | Failure): Promise<string> {
  const server = createServer(async (request, response) => {
    const { input } = (await json(request)) as { input: string[] };
    const answer = request.url === "/v1/embeddings" ? embed(input, request) : { status: 404 };
    if (!Array.isArray(answer)) return void response.writeHead(answer.status).end(JSON.stringify({ error: { message: answer.message } }));
    response.end(JSON.stringify({ data: answer.map((embedding, index) => ({ index, embedding })).reverse() }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`;
}

/** Starts an API whose model knows three topics, and rejects texts with the word "poison". */
export async function startModel() {
  const model = { url: "", isDown: false, texts: [] as string[], keys: new Set<unknown>() };
  model.url = await serveEmbeddings((input, request) => {
    model.keys.add(request.headers.authorization);
    if (model.isDown) return { status: 503, message: "key-1 is over its quota" };
    if (input.some((text) => text.includes("poison"))) return { status: 400 };
    model.texts.push(...input);
    return input.map((text) => [...TOPICS.map((topic) => (topic.test(text) ? 1 : -0.01)), 0.1]);
  });
  return model;
}
