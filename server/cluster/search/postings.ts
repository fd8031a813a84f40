import { LAST_CHARACTER } from "../../features/search/index/engine.ts";
import type { Expression, Phrase } from "../../features/search/text/query.ts";
import { SHORTEST_INNER } from "../../features/search/text/terms.ts";
import type { Query } from "../database/database.ts";

/*
 * An inverted index in a B-tree. The full-text search of PostgreSQL does not serve here: under row security it cannot use GIN, because its
 * operators are not leakproof, and a `tsvector` loses the positions after 16,383 words.
 */

/** `words` and `names` list documents by their terms, `grams` the words of the vocabulary by their trigrams. */
export type PostingPlace = "words" | "names" | "grams";

/** Number of IDs in a block. A change rewrites the lists of one block, and a search for a rare word looks into every block. */
const BLOCK_SIZE = 2048;
const ALL_OFFSETS = (1n << BigInt(BLOCK_SIZE)) - 1n;
/** Factor by which a search reads more blocks each time, and their maximum number. */
const GROWTH = 4;
const MAX_BLOCKS = 128;

const ADD = `
  INSERT INTO search_postings AS stored (place, block, term, offsets)
  SELECT $1, $2, key, value::smallint[] FROM jsonb_each_text($3) ORDER BY key COLLATE "C"
  ON CONFLICT (tenant_id, place, block, term) DO UPDATE SET offsets = stored.offsets || excluded.offsets`;
const REMOVE = `
  UPDATE tenant_search_postings SET offsets = ARRAY(SELECT unnest(offsets) EXCEPT SELECT unnest(($3::jsonb ->> term)::smallint[]))
  WHERE place = $1 AND block = $2 AND term = ANY ($4)`;
const REMOVE_EMPTY = "DELETE FROM tenant_search_postings WHERE place = $1 AND block = $2 AND term = ANY ($3) AND offsets = '{}'";
const READ = `
  SELECT (
    SELECT string_agg(offsets::text, '') FROM tenant_search_postings AS stored
    WHERE place = $1 AND stored.block = wanted.block AND term BETWEEN first AND last) AS lists
  FROM unnest($2::integer[], $3::text[], $4::text[]) AS wanted (block, first, last)`;

/** Collects IDs with their terms, to add or remove them together. */
export class PostingBatch {
  /** Offsets by place, block and term. */
  readonly #blocks = new Map<string, { place: PostingPlace; block: number; offsets: Map<string, number[]> }>();

  include(place: PostingPlace, id: number, terms: readonly string[]): void {
    const block = blockOf(id);
    const entry = this.#blocks.get(`${place} ${block}`) ?? { place, block, offsets: new Map<string, number[]>() };
    this.#blocks.set(`${place} ${block}`, entry);
    for (const term of new Set(terms)) {
      const offsets = entry.offsets.get(term) ?? [];
      if (offsets.push(id % BLOCK_SIZE) === 1) entry.offsets.set(term, offsets);
    }
  }

  async add(query: Query): Promise<void> {
    for (const { place, block, offsets } of this.#blocks.values()) await query(ADD, [place, block, toJson(offsets)]);
  }

  async remove(query: Query): Promise<void> {
    for (const { place, block, offsets } of this.#blocks.values()) {
      await query(REMOVE, [place, block, toJson(offsets), [...offsets.keys()]]);
      await query(REMOVE_EMPTY, [place, block, [...offsets.keys()]]);
    }
  }
}

/** The terms from `first` to `last` in a block. */
interface TermRange {
  readonly key: string;
  readonly block: number;
  readonly first: string;
  readonly last: string;
}

/** Reads the postings of one place for one search, each at most once. */
export class PostingReader {
  readonly #query: Query;
  readonly #place: PostingPlace;
  /** Offsets by the key of a `TermRange`, as one bit for each. */
  readonly #known = new Map<string, bigint>();

  constructor(query: Query, place: PostingPlace) {
    this.#query = query;
    this.#place = place;
  }

  /** Returns the IDs in some blocks that have the terms of an expression, in ascending order. Ignores the order of a phrase's terms. */
  async match(expression: Expression, blocks: readonly number[]): Promise<number[]> {
    const left = new Map(blocks.toSorted((one, other) => one - other).map((block) => [block, ALL_OFFSETS]));
    for (const phrases of expression) {
      await this.#load([...left.keys()].flatMap((block) => phrases.flatMap((phrase) => rangesOf(phrase, block))));
      for (const [block, before] of left) {
        const found = before & phrases.reduce((bits, phrase) => bits | this.#offsetsOf(phrase, block), 0n);
        if (found === 0n) left.delete(block);
        else left.set(block, found);
      }
    }
    return [...left].flatMap(([block, bits]) => idsOf(block, bits));
  }

  #offsetsOf(phrase: Phrase, block: number): bigint {
    return rangesOf(phrase, block).reduce((bits, { key }) => bits & (this.#known.get(key) as bigint), ALL_OFFSETS);
  }

  async #load(ranges: readonly TermRange[]): Promise<void> {
    const missing = [...new Map(ranges.map((range) => [range.key, range])).values()].filter(({ key }) => !this.#known.has(key));
    if (missing.length === 0) return;
    const columns = (["block", "first", "last"] as const).map((name) => missing.map((range) => range[name]));
    const rows = await this.#query<{ lists: string | null }>(READ, [this.#place, ...columns]);
    for (const [at, { key }] of missing.entries()) this.#known.set(key, bitsOf(rows[at]?.lists ?? null));
  }
}

/** Yields the blocks from one ID to another, in either direction, in growing groups. Pure. */
export function* blockGroups(fromId: number, toId: number): Generator<number[]> {
  const [from, to] = [blockOf(fromId), blockOf(toId)];
  const blocks = Array.from({ length: Math.abs(to - from) + 1 }, (_, at) => from + at * Math.sign(to - from));
  for (let size = 2; blocks.length > 0; size = Math.min(size * GROWTH, MAX_BLOCKS)) yield blocks.splice(0, size);
}

/** Returns the blocks of some IDs. Pure. */
export function blocksOf(ids: readonly number[]): number[] {
  return [...new Set(ids.map(blockOf))];
}

/** Returns the trigrams of a word. Pure. */
export function gramsOf(word: string): string[] {
  const characters = [...word];
  return characters.slice(SHORTEST_INNER - 1).map((_, at) => characters.slice(at, at + SHORTEST_INNER).join(""));
}

function blockOf(id: number): number {
  return Math.floor(id / BLOCK_SIZE);
}

function rangesOf({ terms, isPrefix }: Phrase, block: number): TermRange[] {
  return terms.map((first, at) => {
    const last = isPrefix && at === terms.length - 1 ? first + LAST_CHARACTER : first;
    return { key: `${block} ${last}`, block, first, last };
  });
}

/** Converts arrays of offsets, such as `{1,5}{2}`, to bits. */
function bitsOf(lists: string | null): bigint {
  if (lists === null) return 0n;
  const bytes = Buffer.alloc(BLOCK_SIZE / 8);
  for (const offset of JSON.parse(`[${lists.slice(1, -1).replaceAll("}{", ",")}]`) as number[]) {
    bytes[offset >> 3] = (bytes[offset >> 3] as number) | (1 << (offset & 7));
  }
  return BigInt(`0x${bytes.reverse().toString("hex")}`);
}

function idsOf(block: number, bits: bigint): number[] {
  const digits = bits.toString(2);
  const ids: number[] = [];
  for (let at = digits.indexOf("1"); at >= 0; at = digits.indexOf("1", at + 1)) ids.push(block * BLOCK_SIZE + digits.length - 1 - at);
  return ids.reverse();
}

function toJson(offsets: ReadonlyMap<string, readonly number[]>): string {
  return JSON.stringify(Object.fromEntries(offsets.entries().map(([term, list]) => [term, `{${list}}`])));
}
