import type { JsonObject } from "../trace/format.ts";
import type { Monitor, Violation } from "./monitor.ts";

const GREETING_TYPES = ["welcome", "connected"];

/** Checks that a connection begins with `welcome` and `connected`, and that neither is repeated. */
export class Greeting implements Monitor {
  #frames = 0;

  received({ type }: JsonObject): Violation[] {
    const expected = GREETING_TYPES[this.#frames];
    this.#frames += 1;
    if (expected !== undefined && type !== expected) {
      return [{ rule: "WS-HELLO-1", what: `Frame ${this.#frames} is not \`${expected}\`.`, expected, received: type }];
    }
    if (expected === undefined && GREETING_TYPES.includes(String(type))) {
      return [{ rule: "WS-HELLO-1", what: `\`${String(type)}\` comes again.`, received: type }];
    }
    return [];
  }
}
