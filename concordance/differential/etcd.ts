import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";

const ETCD_TIMEOUT_MS = 30_000;

export interface EtcdEntry {
  readonly key: string;
  readonly value?: string;
  /** int64 as a string. Omitted if 0. */
  readonly version?: string;
  readonly mod_revision?: string;
}

export interface EtcdEvent {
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
