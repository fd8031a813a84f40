import type { Change } from "../../../generated/concordance/types.ts";
import type { Write } from "../../simulation/linearizability/history.ts";
import type { Entry } from "../load/history.ts";

/** Maximum number of reported problems. */
const SHOWN = 10;

/** A write operation of the history. */
interface Asked {
  readonly entry: Entry;
  readonly writes: readonly Write[];
  /** The results if it was acknowledged, else null. */
  readonly results: readonly { readonly version?: number; readonly deleted?: boolean }[] | null;
}

/**
 * Compares the responses to writes with the change log. Acknowledged writes are in it as reported, rejected ones are not. Writes
 * with unknown outcome are in it once or not at all, and batches completely or not at all. Nothing else is in it, and revisions
 * increase with time.
 *
 * @param history all operations on the namespaces of the log; all written values are unique
 * @returns the problems
 */
export function checkWrites(history: readonly Entry[], log: readonly Change[]): string[] {
  const asked = history.flatMap(askedOf);
  const problems = [...checkEach(asked, log), ...checkOrigins(asked, log), ...checkTime(asked)];
  return problems.slice(0, SHOWN);
}

function askedOf(entry: Entry): Asked[] {
  const { op, namespace, key, args, result } = entry;
  if (op === "get" || op === "list" || op === "expire") return [];
  const rejected = result === "unknown" || "error" in result;
  if (op === "batch") return [{ entry, writes: args.operations, results: rejected || !("results" in result) ? null : result.results }];
  const write: Write = op === "set" ? { op, namespace, key, value: args.value } : { op, namespace, key };
  return [{ entry, writes: [write], results: rejected ? null : [result as { version: number }] }];
}

function* checkEach(asked: readonly Asked[], log: readonly Change[]): Generator<string> {
  const byPlace = new Map(log.map((change) => [`${change.namespace} ${change.key} ${change.version}`, change]));
  const byValue = new Map(log.filter(({ op }) => op === "set").map((change) => [JSON.stringify(change.value), change]));
  for (const { entry, writes, results } of asked) {
    const sets = writes.filter((write) => write.op === "set");
    const happened = sets.map(({ value }) => byValue.get(JSON.stringify(value))).filter((change) => change !== undefined);
    if (results !== null) {
      for (const [at, write] of writes.entries()) {
        const { version, deleted } = results[at] ?? {};
        if (write.op === "check" || (write.op === "delete" && deleted === false)) continue;
        const change = byPlace.get(`${write.namespace} ${write.key} ${version}`);
        const isThere = change?.op === write.op && (write.op === "delete" || JSON.stringify(change.value) === JSON.stringify(write.value));
        if (!isThere) yield `Acknowledged but not in the log: ${JSON.stringify(write)} with version ${version} (${describeWrite(entry)}).`;
        else if (change.revision !== entry.revision)
          yield `Acknowledged with revision ${entry.revision}, but in the log with ${change.revision}: ${describeWrite(entry)}.`;
      }
    } else if (entry.result !== "unknown") {
      for (const change of happened) yield `Rejected but in the log: ${JSON.stringify(change)} (${describeWrite(entry)}).`;
    } else if (happened.length !== 0 && happened.length !== sets.length) {
      yield `A batch is only partly in the log: ${happened.length} of ${sets.length} values (${describeWrite(entry)}).`;
    } else if (new Set(happened.map(({ revision }) => revision)).size > 1) {
      yield `The changes of a batch have several revisions (${describeWrite(entry)}).`;
    }
  }
}

/** Checks that every change comes from exactly one write. */
function* checkOrigins(asked: readonly Asked[], log: readonly Change[]): Generator<string> {
  const known = new Set(
    asked.flatMap(({ writes }) => writes.flatMap((write) => (write.op === "set" ? [JSON.stringify(write.value)] : []))),
  );
  for (const change of log) {
    if (change.op === "set" && !known.delete(JSON.stringify(change.value)))
      yield `No write explains this change, or it was applied twice: ${JSON.stringify(change)}.`;
  }
}

/** Checks that a write that ended before another began has the lower revision. */
function* checkTime(asked: readonly Asked[]): Generator<string> {
  const written = asked.filter(changedSomething).map(({ entry }) => entry);
  const ended = written.toSorted((a, b) => Number(a.end) - Number(b.end));
  let next = 0;
  let latest: Entry | undefined;
  for (const entry of written.toSorted((a, b) => Number(a.start) - Number(b.start))) {
    for (let other = ended[next]; other !== undefined && Number(other.end) < Number(entry.start); other = ended[++next]) {
      if ((other.revision ?? 0) > (latest?.revision ?? 0)) latest = other;
    }
    if (latest !== undefined && (entry.revision ?? 0) <= (latest.revision ?? 0)) {
      yield `Revision ${entry.revision} was assigned after revision ${latest.revision}: ${describeWrite(entry)} began after ${describeWrite(latest)} had ended.`;
    }
  }
}

function changedSomething({ writes, results }: Asked): boolean {
  return results !== null && writes.some(({ op }, at) => op === "set" || (op === "delete" && results[at]?.deleted === true));
}

function describeWrite({ op, process, start }: Entry): string {
  return `${op} of process ${process} at ${start}`;
}
