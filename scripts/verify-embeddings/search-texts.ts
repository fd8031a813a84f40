import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { load } from "sqlite-vec";
import type { EmbeddingModel } from "../../server/features/search/embedding/embedding-model.ts";
import type { Meaning } from "../../server/features/search/index/calls.ts";
import { BLANK, type Document } from "../../server/features/search/index/document.ts";
import { MAX_SIMILAR } from "../../server/features/search/index/find.ts";
import { SqliteWriter } from "../../server/features/search/sqlite/document-writer.ts";
import { changeIndex, readIndex } from "../../server/features/search/sqlite/index-file.ts";
import { SqliteMatcher } from "../../server/features/search/sqlite/matcher.ts";
import { storeVectors } from "../../server/features/search/sqlite/vectors.ts";

const AUDIENCE = "file:read";

/** Builds a temporary index of texts, and returns those that each query finds by its meaning alone. */
export async function searchTexts(
  model: EmbeddingModel,
  texts: readonly string[],
  meanings: ReadonlyMap<string, Meaning | null>,
): Promise<Map<string, string[]>> {
  const folder = await mkdtemp(join(tmpdir(), "embeddings-"));
  const path = join(folder, "search.db");
  const found = new Map<string, string[]>();
  try {
    await buildIndex(path, model, texts);
    await readIndex(path, async (index, database) => {
      load(database);
      const matcher = new SqliteMatcher(index, { audiences: [AUDIENCE] });
      const textsOf = (meaning: Meaning) => matcher.read(matcher.similar(meaning, MAX_SIMILAR), ["text"]).map(({ text }) => text);
      for (const [query, meaning] of meanings) found.set(query, meaning === null ? [] : textsOf(meaning));
    });
    return found;
  } finally {
    await rm(folder, { recursive: true });
  }
}

function buildIndex(path: string, model: EmbeddingModel, texts: readonly string[]): Promise<void> {
  const documents = texts.map(
    (text, at): Document => ({ ...BLANK, type: "file", subject: `files/${at}`, time: at, audience: AUDIENCE, text }),
  );
  return changeIndex(path, async (index) => {
    const writer = new SqliteWriter(index);
    writer.add("files", documents);
    writer.finish();
    const request = { tenantId: "samples", model: model.name };
    let next = storeVectors(index, { ...request, vectors: [] });
    while (next.length > 0) {
      const inputs = next.map(({ text }) => text);
      const vectors = await model.embedTexts(inputs, new AbortController().signal);
      next = storeVectors(index, { ...request, vectors: next.map(({ id }, at) => [id, vectors[at] ?? null]) });
    }
  });
}
