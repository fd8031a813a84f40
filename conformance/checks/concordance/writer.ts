import { setTimeout as delay } from "node:timers/promises";
import type { CheckContext } from "../../runner/check-context.ts";
import type { Connection } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { callAll, openStream } from "./calls.ts";

/** Number of concurrent calls. */
const CONCURRENT_WRITES = 10;

/** Writes numbers that no other writer uses, each once, and records the acknowledged ones. Tolerates the death of its node. */
export class NumberWriter {
  readonly acknowledged: number[] = [];
  readonly #scene: CheckContext;
  readonly #namespace: string;
  readonly #node: number;
  readonly #step: number;
  #next: number;

  /** @param step number of writers; each one writes every `step`-th number */
  constructor(context: CheckContext, namespace: string, node: number, step: number) {
    this.#scene = context;
    this.#namespace = namespace;
    this.#node = node;
    this.#step = step;
    this.#next = node;
  }

  /** Writes until `isOver` returns true, or the node dies. */
  async write(isOver: () => boolean): Promise<void> {
    const connection = await openStream(this.#scene, "CC-CLUSTER-1", this.#node);
    while (!isOver() && !connection.isClosed) await this.#some(connection);
  }

  async #some(connection: Connection): Promise<void> {
    const values = Array.from({ length: CONCURRENT_WRITES }, (_, at) => this.#next + at * this.#step);
    this.#next += CONCURRENT_WRITES * this.#step;
    const calls = values.map((value) => ({
      method: "kv/set",
      params: { namespace: this.#namespace, key: String(value).padStart(8, "0"), value },
    }));
    const kept = (frame: JsonObject) => {
      if (isObject(frame["result"])) this.acknowledged.push(Number(frame["result"]["value"]));
    };
    try {
      const answers = await callAll(connection, calls, "CC-CLUSTER-1", 15_000, kept);
      // Without a leader, every write fails.
      if (answers.every(({ result }) => result === undefined)) await delay(50);
    } catch (error) {
      if (!connection.isClosed) throw error;
    }
  }
}
