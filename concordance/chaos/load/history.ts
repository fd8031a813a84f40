import { once } from "node:events";
import { createWriteStream, type WriteStream } from "node:fs";
import { ERROR_CODES } from "../../../generated/concordance/error-codes.ts";
import type { BatchResult, DeleteResult, EntryList, EntryPage, Entry as Found } from "../../../generated/concordance/types.ts";
import type { Json, Operation } from "../../simulation/linearizability/history.ts";
import type { Reply } from "./connection.ts";
import type { PlannedOperation } from "./plan.ts";

/** An operation with the revision of its write. The linearizability checker ignores the revision; other checks need it. */
export type Entry = Operation & { readonly revision?: number };

/** Records the operations of clients in memory and in a file with one operation per line. */
export class History {
  readonly operations: Entry[] = [];
  readonly #file: WriteStream;
  readonly #began = process.hrtime.bigint();
  /** Start of the history in Unix nanoseconds. */
  readonly #beganAt = BigInt(Date.now()) * 1_000_000n;
  #processes = 0;

  constructor(path: string) {
    this.#file = createWriteStream(path);
  }

  /** Nanoseconds since the start of the history. */
  now(): number {
    return Number(process.hrtime.bigint() - this.#began);
  }

  /** Converts Unix milliseconds to the time of the history. Subtracts 2 ms, because two clocks may differ by less than that. */
  momentOf(unixMs: number): number {
    return Math.max(0, Number(BigInt(unixMs - 2) * 1_000_000n - this.#beganAt));
  }

  /** Returns a new process number. A client needs one after an operation with unknown outcome. */
  newProcess(): number {
    this.#processes += 1;
    return this.#processes;
  }

  record(entry: Entry): void {
    this.operations.push(entry);
    const { args, ...rest } = entry;
    this.#file.write(`${JSON.stringify({ ...rest, arguments: args })}\n`);
  }

  /** Resolves when the file is complete. */
  async close(): Promise<void> {
    this.#file.end();
    await once(this.#file, "close");
  }
}

/** Process and time of an operation, in nanoseconds of the history. */
interface OperationTiming {
  readonly process: number;
  readonly start: number;
  readonly end: number;
}

/** Converts an operation and its response to entries of the history. Returns none for unsent operations and local reads. */
export function historyEntries(plan: PlannedOperation, reply: Reply, occasion: OperationTiming): Entry[] {
  if (reply.kind === "unsent" || (plan.op === "get" && plan.isLocal)) return [];
  const { result } = reply.kind === "result" ? reply : { result: undefined };
  const failure = failureResult(reply);
  switch (plan.op) {
    case "get": {
      const { namespace, key } = plan;
      return [{ ...occasion, op: "get", namespace, key, args: {}, result: failure ?? readResult(result as Found) }];
    }
    case "mget": {
      const items = (result as EntryList | undefined)?.items ?? [];
      return plan.keys.map(({ namespace, key }, at) => {
        const item = items[at] ?? null;
        return {
          ...occasion,
          op: "get",
          namespace,
          key,
          args: {},
          result: failure ?? (item === null ? { error: "NOT_FOUND" } : readResult(item)),
        };
      });
    }
    case "list": {
      const { namespace } = plan;
      return [{ ...occasion, op: "list", namespace, key: "", args: {}, result: failure ?? listResult(result as EntryPage) }];
    }
    case "set": {
      const { op, namespace, key, ...args } = plan;
      const { version = 0, revision = 0 } = (result as Found | undefined) ?? {};
      return [{ ...occasion, op, namespace, key, args, result: failure ?? { version }, ...(failure ? {} : { revision }) }];
    }
    case "delete": {
      const { op, namespace, key, ...args } = plan;
      const { deleted = false, version = 0, revision = 0 } = (result as DeleteResult | undefined) ?? {};
      return [{ ...occasion, op, namespace, key, args, result: failure ?? { deleted, version }, ...(failure ? {} : { revision }) }];
    }
    case "batch": {
      const { results = [], revision = 0 } = (result as BatchResult | undefined) ?? {};
      const args = { operations: plan.operations };
      return [{ ...occasion, op: "batch", namespace: "", key: "", args, result: failure ?? { results }, ...(failure ? {} : { revision }) }];
    }
  }
}

/** Whether the outcome of a call is unknown. */
export function isUnknown(reply: Reply): boolean {
  return reply.kind === "lost" || (reply.kind === "error" && ERROR_CODES[reply.code].outcomeUnknown);
}

/** Returns the recorded result of a failed operation, or null if it succeeded. */
function failureResult(
  reply: Reply,
): "unknown" | { readonly error: string } | Extract<Operation["result"], { currentVersion: number }> | null {
  if (isUnknown(reply)) return "unknown";
  if (reply.kind !== "error") return null;
  const { code, data } = reply;
  return code === "CAS_CONFLICT" ? { error: code, currentVersion: data.currentVersion ?? -1 } : { error: code };
}

function readResult({ value, version }: Found): { value: Json; version: number } {
  return { value: value as Json, version };
}

function listResult({ items, nextCursor }: EntryPage) {
  return { items: items.map((item) => ({ key: item.key, ...readResult(item) })), more: nextCursor !== null };
}
