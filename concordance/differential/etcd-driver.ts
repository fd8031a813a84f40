import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { type EntryAddress, entryName, type Guess, type Step, type Write } from "./sequence.ts";
import type { Answer, Event, FoundEntry } from "./store-driver.ts";
import { END, type StoreDriver, type Watch } from "./store-driver.ts";

const ETCD_TIMEOUT_MS = 30_000;

interface Header {
  readonly header: { readonly revision: string };
}
interface Range extends Header {
  readonly kvs?: readonly EtcdEntry[];
  readonly more?: boolean;
}
interface Txn extends Header {
  readonly succeeded?: boolean;
  readonly responses?: readonly { readonly response_delete_range?: { readonly deleted?: string } }[];
}

/** Runs a sequence on etcd, where namespace and key form one key, separated by NUL. */
export class EtcdDriver implements StoreDriver {
  readonly #etcd: Etcd;
  readonly #root: string;
  /** Revision of the store at the start of the sequence. */
  readonly #base: number;
  /** etcd's version of each existing entry. */
  readonly #versions = new Map<string, number>();
  revision = 0;

  private constructor(etcd: Etcd, root: string, base: number) {
    this.#etcd = etcd;
    this.#root = root;
    this.#base = base;
  }

  static async begin(etcd: Etcd, root: string): Promise<EtcdDriver> {
    const { header } = await etcd.call<Header>("/v3/kv/range", { key: base64("any") });
    return new EtcdDriver(etcd, root, Number(header.revision));
  }

  async do(step: Step): Promise<Answer> {
    switch (step.kind) {
      case "write":
        return await this.#transact([], [step.write]);
      case "batch":
        return await this.#transact(step.checks, step.writes);
      case "get": {
        const { kvs = [] } = await this.#etcd.call<Range>("/v3/kv/range", { key: this.#key(step.place) });
        return { kind: "found", entry: kvs[0] === undefined ? null : this.#found(kvs[0]) };
      }
      case "list":
        return { kind: "listed", pages: await this.#pages(step) };
    }
  }

  async end(): Promise<void> {
    await this.#etcd.call("/v3/kv/put", { key: this.#key({ namespace: "", key: END }), value: base64("null") });
  }

  async watch(since: number): Promise<Watch> {
    const events: Event[] = [];
    const over = Promise.withResolvers<void>();
    const create = { key: base64(this.#root), range_end: base64(endOf(this.#root)), start_revision: String(this.#base + since + 1) };
    const stop = await this.#etcd.watch(create, (some) => {
      events.push(...some.map((event) => this.#event(event)));
      if (events.at(-1)?.key === END) over.resolve();
    });
    return {
      untilEnd: async () => {
        await over.promise;
        stop();
        return events.slice(0, -1);
      },
    };
  }

  async #transact(checks: readonly { readonly place: EntryAddress; readonly guess: Guess }[], writes: readonly Write[]): Promise<Answer> {
    const guarded = [...checks, ...writes].flatMap(({ place, guess }) => (guess === null ? [] : [{ place, guess }]));
    const compare = guarded.map(({ place, guess }) => ({
      key: this.#key(place),
      target: "VERSION",
      result: "EQUAL",
      version: String(this.#guessed(place, guess)),
    }));
    const success = writes.map((write) => {
      const key = this.#key(write.place);
      return write.op === "put" ? { request_put: { key, value: base64(JSON.stringify(write.value)) } } : { request_delete_range: { key } };
    });
    const { succeeded = false, responses = [], header } = await this.#etcd.call<Txn>("/v3/kv/txn", { compare, success });
    if (!succeeded) return { kind: "conflict" };
    this.revision = Number(header.revision) - this.#base;
    for (const { op, place } of writes)
      this.#versions.set(entryName(place), op === "put" ? (this.#versions.get(entryName(place)) ?? 0) + 1 : 0);
    const deleted = responses.reduce((sum, { response_delete_range }) => sum + Number(response_delete_range?.deleted ?? 0), 0);
    return { kind: "written", deleted, revision: this.revision };
  }

  #guessed(place: EntryAddress, guess: Guess): number {
    const version = this.#versions.get(entryName(place)) ?? 0;
    switch (guess) {
      case "current":
        return version;
      case "absent":
        return 0;
      case "older":
        return version === 0 ? 1 : version - 1;
      case "newer":
        return version + 1;
    }
  }

  async #pages({ namespace, prefix, limit }: Extract<Step, { kind: "list" }>): Promise<FoundEntry[][]> {
    const keyPrefix = this.#name({ namespace, key: prefix });
    const pages: FoundEntry[][] = [];
    let from = keyPrefix;
    for (;;) {
      const query = { key: base64(from), range_end: base64(endOf(keyPrefix)), limit: String(limit) };
      const { kvs = [], more = false } = await this.#etcd.call<Range>("/v3/kv/range", query);
      pages.push(kvs.map((entry) => this.#found(entry)));
      const last = kvs.at(-1);
      if (!more || last === undefined) return pages;
      from = `${text(last.key)}\0`;
    }
  }

  #found({ key, value = "", version = "0", mod_revision = "0" }: EtcdEntry): FoundEntry {
    return { ...this.#place(key), value: JSON.parse(text(value)), writes: Number(version), revision: Number(mod_revision) - this.#base };
  }

  #event({ type, kv }: EtcdEvent): Event {
    const value = type === "DELETE" ? null : JSON.parse(text(kv.value ?? ""));
    return { op: type === "DELETE" ? "delete" : "put", ...this.#place(kv.key), value, revision: Number(kv.mod_revision) - this.#base };
  }

  #place(encoded: string): EntryAddress {
    const [namespace = "", key = ""] = text(encoded).slice(this.#root.length).split("\0");
    return { namespace, key };
  }

  #name({ namespace, key }: EntryAddress): string {
    return `${this.#root}${namespace}\0${key}`;
  }

  #key(place: EntryAddress): string {
    return base64(this.#name(place));
  }
}

/** Returns the first name after all names with this prefix. The last character must be ASCII. */
function endOf(keyPrefix: string): string {
  return keyPrefix.slice(0, -1) + String.fromCharCode(keyPrefix.charCodeAt(keyPrefix.length - 1) + 1);
}

function base64(value: string): string {
  return Buffer.from(value).toString("base64");
}

function text(encoded: string): string {
  return Buffer.from(encoded, "base64").toString();
}

interface EtcdEntry {
  readonly key: string;
  readonly value?: string;
  /** int64 as a string. Omitted if 0. */
  readonly version?: string;
  readonly mod_revision?: string;
}

interface EtcdEvent {
  /** Omitted for PUT. */
  readonly type?: "DELETE";
  readonly kv: EtcdEntry;
}

interface WatchLine {
  readonly result?: { readonly created?: boolean; readonly events?: readonly EtcdEvent[] };
}

/** A single-node etcd, accessed through its JSON gateway. The caller must `end` it. */
export class Etcd {
  readonly #port: number;
  readonly #child: ChildProcess;

  private constructor(port: number, child: ChildProcess) {
    this.#port = port;
    this.#child = child;
  }

  /** @throws Error if it does not respond within 30 seconds */
  static async start(folder: string, [port, peerPort]: readonly [number, number]): Promise<Etcd> {
    const [client, peer] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${peerPort}`];
    const child = spawn(
      "etcd",
      [
        ...["--name", "e1", "--data-dir", folder, "--log-level", "error"],
        ...["--listen-client-urls", client, "--advertise-client-urls", client],
        ...["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", `e1=${peer}`],
      ],
      { stdio: "ignore" },
    );
    const etcd = new Etcd(port, child);
    const deadline = performance.now() + ETCD_TIMEOUT_MS;
    while ((await etcd.call("/v3/kv/range", { key: "AA==" }).catch(() => null)) === null) {
      if (performance.now() > deadline || child.exitCode !== null) throw new Error("etcd does not respond.");
      await delay(50);
    }
    return etcd;
  }

  /** @throws Error with etcd's response if the call fails */
  call<Result>(path: string, body: object): Promise<Result> {
    return new Promise((resolve, reject) => {
      const sent = request({ host: "127.0.0.1", port: this.#port, method: "POST", path }, (response) => {
        let text = "";
        response.setEncoding("utf8").on("data", (part: string) => {
          text += part;
        });
        response.on("end", () => {
          if (response.statusCode === 200) resolve(JSON.parse(text) as Result);
          else reject(new Error(`etcd responds with ${response.statusCode}: ${text}`));
        });
      });
      sent.on("error", reject);
      sent.end(JSON.stringify(body));
    });
  }

  /** Resolves when the watch is active. @returns a function that ends it */
  watch(create: object, onEvents: (events: readonly EtcdEvent[]) => void): Promise<() => void> {
    return new Promise((resolve, reject) => {
      const sent = request({ host: "127.0.0.1", port: this.#port, method: "POST", path: "/v3/watch" }, (response) => {
        const lines = createInterface({ input: response });
        // The response never ends by itself, so it is aborted.
        lines.on("error", () => undefined);
        lines.on("line", (line) => {
          const { result } = JSON.parse(line) as WatchLine;
          if (result?.created) resolve(() => sent.destroy());
          if (result?.events !== undefined) onEvents(result.events);
        });
      });
      sent.on("error", reject);
      sent.end(JSON.stringify({ create_request: create }));
    });
  }

  async end(): Promise<void> {
    if (this.#child.exitCode !== null) return;
    const ended = once(this.#child, "exit");
    this.#child.kill("SIGKILL");
    await ended;
  }
}
