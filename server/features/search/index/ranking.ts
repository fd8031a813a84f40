import type { FacetCount, SearchFacets } from "../../../../generated/gateway/types.ts";
import type { ReturnedResults } from "./calls.ts";
import { type Document, kindOf } from "./document.ts";

/** The fields of a document that decide its rank and facets. */
export interface Candidate extends Pick<Document, "type" | "subject" | "seq" | "time" | "agentType" | "projectId" | "userId" | "turnId"> {
  readonly id: number;
}

/** Matches of one way to search, the best first. */
export interface Ranking {
  readonly candidates: readonly Candidate[];
  readonly weight: number;
}

/** A result, and the first ranking that has it. */
interface Scored {
  candidate: Candidate;
  score: number;
  readonly first: Ranking["candidates"];
}

/** Constant of reciprocal rank fusion. The higher it is, the more the number of rankings counts against the place in each. */
const K = 60;
/** Entries of the journal are rarely what somebody looks for, unless nothing else matches. */
const ENTRY_WEIGHT = 0.1;
const MAX_VALUES = 20;
/** Types of documents whose time is that of their last change. */
const TIMED_BY_CHANGE: readonly Document["type"][] = ["skill", "automation", "setting"];

/** Merges rankings by reciprocal rank. Of the copies of a message in forks, only the one that was indexed first stays. Pure. */
export function fuse(rankings: readonly Ranking[]): Candidate[] {
  const scored = new Map<string, Scored>();
  // Most candidates are in several rankings, and keys are slow to build and compare.
  const byId = new Map<number, Scored>();
  for (const { candidates, weight } of rankings) {
    const seen = new Set<Scored>();
    for (const candidate of candidates) {
      const { id, type } = candidate;
      let entry = byId.get(id);
      if (entry === undefined) {
        const key = keyOf(candidate);
        entry = scored.get(key) ?? { candidate, score: 0, first: candidates };
        scored.set(key, entry);
        byId.set(id, entry);
      }
      // The documents of a long tool call also share a key. The closest match represents them.
      if (entry.first === candidates && id < entry.candidate.id) entry.candidate = candidate;
      if (seen.has(entry)) continue;
      seen.add(entry);
      entry.score += (type === "entry" ? weight * ENTRY_WEIGHT : weight) / (K + seen.size);
    }
  }
  return [...scored.values()]
    .sort((one, other) => other.score - one.score || newestFirst(one.candidate, other.candidate))
    .map(({ candidate }) => candidate);
}

/** Returns the identity of a result. Unlike the ID of its document, it stays when the resource is indexed again. */
export function keyOf(candidate: Candidate): string {
  const { type, subject, turnId, seq, time } = candidate;
  return kindOf(candidate).type === "message" ? `${type} ${turnId} ${seq} ${time}` : `${type} ${subject} ${seq}`;
}

/** Returns the results that later pages still owe. New ones are not among them, so that a listing ends while they are added. Pure. */
export function remaining(ranked: readonly Candidate[], { keys, newest }: ReturnedResults): Candidate[] {
  const returned = new Set(keys);
  return ranked.filter((one) => !returned.has(keyOf(one)) && (one.time <= newest || TIMED_BY_CHANGE.includes(one.type)));
}

/** Compares documents by their time. */
export function newestFirst(one: Candidate, other: Candidate): number {
  return other.time - one.time || other.id - one.id;
}

/** Counts the values of the fields of results. Pure. */
export function facetsOf(candidates: readonly Candidate[]): SearchFacets {
  const count = (read: (candidate: Candidate) => string | null): FacetCount[] =>
    [...Map.groupBy(candidates, read)]
      .flatMap(([value, { length }]) => (value === null ? [] : [{ value, count: length }]))
      .sort((one, other) => other.count - one.count || (one.value < other.value ? -1 : 1))
      .slice(0, MAX_VALUES);
  return {
    type: count((candidate) => kindOf(candidate).type),
    agentType: count(({ agentType }) => agentType),
    projectId: count(({ projectId }) => projectId),
    userId: count(({ userId }) => userId),
    month: count(({ time }) => monthOf(new Date(time))),
  };
}

/** Faster than `toISOString`. */
function monthOf(date: Date): string {
  return `${date.getUTCFullYear()}-${String(date.getUTCMonth() + 1).padStart(2, "0")}`;
}
