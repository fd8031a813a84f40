import { expect, test } from "vitest";
import { type Failure, serveEmbeddings } from "../testing/test-model.ts";
import { EmbeddingEndpoint } from "./embedding-endpoint.ts";

const LONG = "x".repeat(2000);

/** Embeds texts with an API whose vectors are the lengths of its inputs. */
async function embed(texts: string[], failureOf: (input: string[]) => Failure | false) {
  const url = await serveEmbeddings((input) => failureOf(input) || input.map((text) => [text === "NaN" ? Number.NaN : text.length]));
  return new EmbeddingEndpoint({ url, model: "m", apiKey: null }, "").embed(texts, new AbortController().signal);
}

test.each([
  ["OpenAI or vLLM", 400, "This model's maximum context length is 512 tokens."],
  ["Ollama", 400, "the input length exceeds the context length"],
  ["llama.cpp", 500, "input (992 tokens) is too large to process. increase the physical batch size"],
  ["TEI", 413, "Input validation error: `inputs` must have less than 512 tokens. Given: 534"],
  ["a server that gives no reason", 500, ""],
])("a text that is too long for %s is shortened", async (_server, status, message) => {
  const vectors = await embed(["a", LONG, "bb"], (input) => input.some((text) => text.length > 600) && { status, message });
  expect(vectors).toEqual([[1], [500], [2]]);
});

test("a batch that is too large is divided, and its texts stay whole", async () => {
  expect(await embed(["a", LONG, "bb"], (input) => input.length > 2 && { status: 413 })).toEqual([[1], [2000], [2]]);
});

test("only the texts that always fail have no vector", async () => {
  const vectors = await embed(["a", LONG, "NaN", "bb"], (input) => input.join().includes("x") && { status: 500 });
  expect(vectors).toEqual([[1], null, null, [2]]);
});

test.each([400, 401, 403, 404, 429, 500, 503])("status %i for every request rejects no text", async (status) => {
  await expect(embed(["a", LONG], () => ({ status, message: "key-1" }))).rejects.toThrow(new RegExp(`^[\\w ]+ status ${status}\\.$`));
});

test.each([
  ["once", (request: number) => request === 0],
  ["every other time", (request: number) => request % 2 === 0],
])("a server that fails %s shortens no text", async (_when, fails) => {
  let requests = 0;
  expect(await embed([LONG], () => fails(requests++) && { status: 500 })).toEqual([[2000]]);
});

test("an outage with one answer in between rejects no text", async () => {
  let requests = 0;
  await expect(embed(["a"], () => requests++ !== 1 && { status: 500 })).rejects.toThrow("status 500");
});
