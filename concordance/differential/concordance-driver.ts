import type {
  BatchResult,
  Change,
  ChangePage,
  Entry,
  EntryPage,
  ErrorBody,
  ErrorCode,
  Operation,
} from "../../generated/concordance/types.ts";
import { kv, rest } from "../testing/rest.ts";
import { Stream } from "../testing/stream.ts";
import { type EntryAddress, entryName, type Guess, type Step, type Write } from "./sequence.ts";
import type { Answer, Event, FoundEntry } from "./store-driver.ts";
import { END, type StoreDriver, type Watch } from "./store-driver.ts";

const LONG_POLL_MS = 10_000;

/** An interface of Concordance. */
export interface Transport {
  /** Calls a method of `/stream`, or the REST endpoint that does the same. Returns the result or the error code. */
  call<Result>(method: string, params: object): Promise<{ readonly result: Result } | { readonly code: ErrorCode }>;
  /** Calls `onChange` for each change after a revision. Resolves when the watch is active. @returns a function that ends it */
  watch(namespace: string, since: number, onChange: (change: Change) => void): Promise<() => void>;
  revision(): Promise<number>;
}

/** Runs a sequence on Concordance through one of its interfaces. */
export class ConcordanceDriver implements StoreDriver {
  readonly #road: Transport;
  readonly #root: string;
  /** Revision of the store at the start of the sequence. */
  readonly #base: number;
  /** Last version of each key and of its last tombstone. */
  readonly #versions = new Map<string, { readonly last: number; readonly tombstone: number; readonly isThere: boolean }>();
  revision = 0;

  private constructor(road: Transport, root: string, base: number) {
    this.#road = road;
    this.#root = root;
    this.#base = base;
  }

  static async begin(road: Transport, root: string): Promise<ConcordanceDriver> {
    return new ConcordanceDriver(road, root, await road.revision());
  }

  async do(step: Step): Promise<Answer> {
    switch (step.kind) {
      case "write":
        return await this.#write(step.write);
      case "batch":
        return await this.#batch(step);
      case "get": {
        const answer = await this.#road.call<Entry>("kv/get", { ...this.#at(step.place), consistency: "linearizable" });
        if ("code" in answer && answer.code !== "NOT_FOUND") throw new Error(answer.code);
        return { kind: "found", entry: "code" in answer ? null : this.#found(answer.result) };
      }
      case "list":
        return { kind: "listed", pages: await this.#pages(step) };
    }
  }

  async end(): Promise<void> {
    await this.#done("kv/set", { ...this.#at({ namespace: "", key: END }), value: null });
  }

  async watch(since: number): Promise<Watch> {
    const events: Event[] = [];
    const over = Promise.withResolvers<void>();
    const stop = await this.#road.watch(this.#root, this.#base + since, (change) => {
      if (change.key === END) over.resolve();
      else events.push(this.#event(change));
    });
    return {
      untilEnd: async () => {
        await over.promise;
        stop();
        return events;
      },
    };
  }

  async #write(write: Write): Promise<Answer> {
    const { op, ...params } = this.#operation(write);
    const result = await this.#done<{ version: number; revision: number; deleted?: boolean }>(`kv/${op}`, params);
    if (result === null) return { kind: "conflict" };
    this.#saw(write, result.version);
    this.revision = result.revision - this.#base;
    return { kind: "written", deleted: result.deleted === true ? 1 : 0, revision: this.revision };
  }

  async #batch({ checks, writes }: Extract<Step, { kind: "batch" }>): Promise<Answer> {
    const operations: Operation[] = [
      ...checks.map(({ place, guess }) => ({ op: "check" as const, ...this.#at(place), cas: this.#guessed(place, guess) })),
      ...writes.map((write) => this.#operation(write)),
    ];
    const result = await this.#done<BatchResult>("kv/batch", { operations });
    if (result === null) return { kind: "conflict" };
    for (const [at, write] of writes.entries()) this.#saw(write, result.results[checks.length + at]?.version ?? 0);
    this.revision = result.revision - this.#base;
    return { kind: "written", deleted: result.results.filter(({ deleted }) => deleted).length, revision: this.revision };
  }

  /** Calls a method. Returns null on a version conflict. @throws Error for other errors */
  async #done<Result>(method: string, params: object): Promise<Result | null> {
    const answer = await this.#road.call<Result>(method, params);
    if (!("code" in answer)) return answer.result;
    if (answer.code !== "CAS_CONFLICT") throw new Error(`${method}: ${answer.code}`);
    return null;
  }

  #operation(write: Write) {
    const { op, place, guess } = write;
    const common = { ...this.#at(place), ...(guess === null ? {} : { cas: this.#guessed(place, guess) }) };
    return op === "put" ? { op: "set" as const, ...common, value: write.value } : { op: "delete" as const, ...common };
  }

  /** Converts a guess to a version. Versions continue after a deletion. */
  #guessed(place: EntryAddress, guess: Guess): number {
    const { last = 0, isThere = false } = this.#versions.get(entryName(place)) ?? {};
    switch (guess) {
      case "current":
        return isThere ? last : 0;
      case "absent":
        return 0;
      case "older":
        return isThere ? last - 1 : Math.max(1, last - 1);
      case "newer":
        return last + 1;
    }
  }

  #saw({ op, place }: Write, version: number): void {
    const tombstone = op === "delete" ? version : (this.#versions.get(entryName(place))?.tombstone ?? 0);
    this.#versions.set(entryName(place), { last: version, tombstone, isThere: op === "put" });
  }

  async #pages({ namespace, prefix, limit }: Extract<Step, { kind: "list" }>): Promise<FoundEntry[][]> {
    const pages: FoundEntry[][] = [];
    let cursor = {};
    for (;;) {
      const params = { namespace: this.#root + namespace, prefix, limit, consistency: "linearizable", ...cursor };
      const page = await this.#done<EntryPage>("kv/list", params);
      pages.push((page?.items ?? []).map((entry) => this.#found(entry)));
      if (page?.nextCursor == null) return pages;
      cursor = { cursor: page.nextCursor };
    }
  }

  #found(entry: Entry): FoundEntry {
    const place = this.#place(entry);
    const writes = entry.version - (this.#versions.get(entryName(place))?.tombstone ?? 0);
    return { ...place, value: entry.value, writes, revision: entry.revision - this.#base };
  }

  #event({ op, value, revision, ...change }: Change): Event {
    return { op: op === "set" ? "put" : "delete", ...this.#place(change), value, revision: revision - this.#base };
  }

  #place({ namespace, key }: EntryAddress): EntryAddress {
    return { namespace: namespace.slice(this.#root.length), key };
  }

  #at({ namespace, key }: EntryAddress): EntryAddress {
    return { namespace: this.#root + namespace, key };
  }
}

type Params = Readonly<Record<string, unknown>>;

/** Accesses a node through REST. */
export function restTransport(address: string): Transport {
  const ask = async (method: string, path: string, body?: object) => {
    const answer = await rest(address, method, path, body === undefined ? {} : { body });
    return answer.status < 400 ? { result: answer.body as never } : { code: (answer.body as ErrorBody).error.code };
  };
  return {
    call: (method, params) => {
      const { namespace, key, ...others } = params as Params & { namespace: string; key?: string };
      switch (method) {
        case "kv/set":
          return ask("PUT", kv(namespace, key), others);
        case "kv/delete":
          return ask("DELETE", `${kv(namespace, key)}?${queryString(others)}`);
        case "kv/batch":
          return ask("POST", "/api/v1/batch", others);
        default:
          return ask("GET", `${kv(namespace, key)}?${queryString(others)}`);
      }
    },
    watch: async (namespace, since, onChange) => {
      let isOver = false;
      const poll = async () => {
        for (let from = since; !isOver;) {
          const path = `/api/v1/changes?${queryString({ namespace, since: from, limit: 3, waitMs: LONG_POLL_MS })}`;
          const { changes, revision } = (await rest(address, "GET", path)).body as ChangePage;
          for (const change of changes) onChange(change);
          from = revision;
        }
      };
      poll().catch((error: unknown) => {
        if (!isOver) throw error;
      });
      return () => {
        isOver = true;
      };
    },
    revision: () => revisionOf(address),
  };
}

/** Accesses a node through `/stream`. */
export async function streamTransport(address: string): Promise<Transport & { end(): void }> {
  const stream = await Stream.open(address);
  return {
    call: async (method, params) => {
      const { result, error } = await stream.call(method, params);
      return error === undefined ? { result: result as never } : { code: error.data.code as ErrorCode };
    },
    watch: async (namespace, since, onChange) => {
      const watching = await Stream.open(address);
      watching.socket.on("message", (data) => {
        const { method, params } = JSON.parse(data.toString()) as { method?: string; params: Change };
        if (method === "watch/change") onChange(params);
      });
      await watching.result("watch/subscribe", { namespace, sinceRevision: since });
      return () => watching.end();
    },
    revision: () => revisionOf(address),
    end: () => stream.end(),
  };
}

/** Returns the current revision of the store. */
async function revisionOf(address: string): Promise<number> {
  return ((await rest(address, "GET", `${kv("any")}?consistency=linearizable`)).body as EntryPage).revision;
}

function queryString(params: Params): string {
  return new URLSearchParams(Object.entries(params).map(([name, value]) => [name, String(value)])).toString();
}
