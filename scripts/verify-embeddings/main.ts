/* Measures semantic search with the model of EMBEDDING_URL and EMBEDDING_MODEL. Exits with 1 if it finds too little, or too much. */
import { parseArgs } from "node:util";
import { readEmbedding } from "../../server/core/config/embedding.ts";
import { EmbeddingModel } from "../../server/features/search/embedding/embedding-model.ts";
import type { Meaning } from "../../server/features/search/index/calls.ts";
import { manualSentences } from "./manual-sentences.ts";
import { CHATTER, HELD_OUT, TUNING } from "./samples.ts";
import { searchTexts } from "./search-texts.ts";

const MIN_RECALL = 0.6;
const MAX_NONSENSE_HITS = 0.05;

const { values } = parseArgs({ options: { tuning: { type: "boolean" }, verbose: { type: "boolean" } } });
const problems: string[] = [];
const config = readEmbedding(process.env, problems);
if (config === null || problems.length > 0) {
  console.error(problems.join("\n") || "Set EMBEDDING_URL and EMBEDDING_MODEL.");
  process.exit(2);
}
const model = new EmbeddingModel(config);
const { texts: samples, nonsense, absent } = values.tuning ? TUNING : HELD_OUT;
const queries = [...samples.flatMap(([, ...paraphrases]) => paraphrases), ...nonsense, ...absent];
const meanings = new Map<string, Meaning | null>();
for (const query of queries) meanings.set(query, await model.embedQuery(query, new AbortController().signal));

await measure(3, []);
await measure(samples.length, CHATTER);
await measure(samples.length, [...CHATTER, ...manualSentences(2000)]);

/** Divides the samples among tenants that also have other texts, and prints their results together. */
async function measure(perTenant: number, others: readonly string[]): Promise<void> {
  const hits: Record<"paraphrases" | "nonsense" | "absent", boolean[]> = { paraphrases: [], nonsense: [], absent: [] };
  for (let first = 0; first < samples.length; first += perTenant) {
    const own = samples.slice(first, first + perTenant);
    const found = await searchTexts(model, [...others, ...own.map(([text]) => text)], meanings);
    const record = (kind: keyof typeof hits, query: string, wanted?: string) => {
      const texts = found.get(query) ?? [];
      const isHit = wanted === undefined ? texts.length > 0 : texts.includes(wanted);
      hits[kind].push(isHit);
      if (values.verbose && isHit === (wanted === undefined)) console.log(`  ${kind}: "${query}" finds ${texts[0] ?? "nothing"}`);
    };
    for (const [text, ...paraphrases] of own) for (const query of paraphrases) record("paraphrases", query, text);
    for (const query of nonsense) record("nonsense", query);
    for (const query of absent) record("absent", query);
  }
  const share = (all: readonly boolean[]) => all.filter(Boolean).length / all.length;
  const counts = Object.entries(hits).map(([kind, all]) => `${kind} ${all.filter(Boolean).length}/${all.length}`);
  const isGood = share(hits.paraphrases) >= MIN_RECALL && share(hits.nonsense) <= MAX_NONSENSE_HITS;
  console.log(`${isGood ? "ok" : "FAILED"}: ${perTenant + others.length} texts, hits of ${counts.join(", ")}`);
  if (!isGood) process.exitCode = 1;
}
