import { expect, test } from "vitest";
import type { Message } from "./messages.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const options = { payloadBytes: (payload: unknown) => String(payload).length, maxAppendEntries: 10, maxInflight: 1 };
const STEP_MS = 10;
/** Number of entries that clients write in each step. The node that joins receives fewer. */
const WRITTEN = 12;

/** A leader under a constant load, and a node that joins it and receives at most 10 entries in each step. */
class Load {
  readonly lab = new TestCluster(["a"], { options });
  #written = 0;

  constructor() {
    this.lab.elect("a");
    this.lab.propose("a", ...Array.from({ length: 2_000 }, (_, at) => `before ${at}`));
    this.lab.start("d");
    this.lab.input("a", { kind: "change_membership", id: "join", change: { kind: "add", id: "d", address: "d:4100", as: "voter" } });
  }

  get role(): string | undefined {
    return this.lab.node("a").memberships.current.find(({ id }) => id === "d")?.role;
  }

  /** Writes for some time. @returns the number of entries that the log has received */
  run(ms: number, passes: (message: Message) => boolean = () => true): number {
    const { lab } = this;
    const before = lab.node("a").log.lastIndex;
    for (let time = 0; time < ms && this.role === "joining"; time += STEP_MS) {
      // Clients write again only when they have a response.
      const length = Math.min(WRITTEN, 64 - lab.node("a").waiting.proposals.length);
      lab.propose("a", ...Array.from({ length }, (_, at) => `during ${this.#written + at}`));
      this.#written += length;
      const messages = lab.inFlight;
      lab.inFlight = [];
      for (const message of messages) if (passes(message)) lab.input(message.to, { kind: "message", message });
      lab.now += STEP_MS / 2;
      const responses = lab.inFlight;
      lab.inFlight = [];
      for (const message of responses) if (passes(message)) lab.input(message.to, { kind: "message", message });
      lab.tick("a", STEP_MS / 2);
    }
    return lab.node("a").log.lastIndex - before;
  }
}

test("a node gets its vote although clients write faster than it receives entries", () => {
  const load = new Load();
  load.run(20_000);
  expect(load.role).toBe("voter");
});

test("clients are slowed down for a node that catches up, but never completely", () => {
  const load = new Load();
  load.run(1_000);
  const written = load.run(1_000);
  expect(written).toBeGreaterThan(200);
  expect(written).toBeLessThan(700);
});

test("clients are no longer slowed down when the node hangs", () => {
  const load = new Load();
  load.run(1_000);
  const isAlive = ({ kind }: Message) => kind !== "append_response";
  load.run(400, isAlive);
  expect(load.run(1_000, isAlive)).toBe((1_000 / STEP_MS) * WRITTEN);
  expect(load.role).toBe("joining");
});

test("clients are not slowed down for a node that never answers", () => {
  const load = new Load();
  expect(load.run(2_000, () => false)).toBe((2_000 / STEP_MS) * WRITTEN);
});
