import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { nearestFirst, quantize } from "../index/vectors.ts";
import { serveEmbeddings, startModel } from "../testing/test-model.ts";
import { EmbeddingModel } from "./embedding-model.ts";
import { REFERENCE_NOISE } from "./reference-texts.ts";

const { signal } = new AbortController();

/** Returns a weighted sum of nearly orthogonal directions. */
function mix(weights: Record<string, number>): number[] {
  return Object.entries(weights).reduce((sum, [name, weight]) => {
    const direction = createHash("shake256", { outputLength: sum.length }).update(name).digest();
    return sum.map((value, at) => value + weight * direction.readInt8(at));
  }, Array<number>(384).fill(0));
}

test.each([0, 4])("with a common direction of weight %i, a paraphrase is found and nonsense is not", async (common) => {
  const features: Record<string, Record<string, number>> = {
    ...Object.fromEntries(REFERENCE_NOISE.map((text) => [text, { noise: 1 }])),
    dog: { pet: 0.8 },
    puppy: { pet: 0.8 },
    // Nonsense shares pieces of words with a text.
    uiopuiop: { noise: 1, letters: 0.7 },
    ui: { letters: 0.7 },
  };
  const url = await serveEmbeddings((input) => input.map((text) => mix({ common, [text]: 1, ...features[text] })));
  const model = new EmbeddingModel({ url, model: "m", apiKey: null });
  const texts = ["puppy", "ui", "invoice"];
  const candidates = (await model.embedTexts(texts, signal)).map((vector, id) => ({ id, ...quantize(vector ?? []) }));
  const found = async (query: string) => {
    const meaning = await model.embedQuery(query, signal);
    return meaning && nearestFirst(quantize(meaning.vector).bytes, meaning.minSimilarity, candidates).map((id) => texts[id]);
  };
  expect([await found("dog"), await found("uiopuiop"), await found("volcano")]).toEqual([["puppy"], [], []]);
});

test("a model receives its prefixes, and is calibrated once when an outage has ended", async () => {
  const api = await startModel();
  const model = new EmbeddingModel({ url: api.url, model: "intfloat/e5-small-v2", apiKey: null });
  api.isDown = true;
  await expect(model.embedQuery("dog", signal)).rejects.toThrow("status 503");
  api.isDown = false;
  await Promise.all([model.embedQuery("dog", signal), model.embedTexts(["puppy"], signal)]);
  expect(api.texts.slice(-2).sort()).toEqual(["passage: puppy", "query: dog"]);
  expect(api.texts).toEqual([...new Set(api.texts)]);
});
