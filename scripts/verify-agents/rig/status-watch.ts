import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { trueStatus } from "../../../clients/shared/true-status.ts";
import { ActivityWatch, type DiminuendoClient } from "../../../clients/typescript/src/index.ts";
import type { ObservedSession } from "./observed-session.ts";
import { firstWrong, type Kind, type Sample, timelineOf } from "./status-samples.ts";

const SAMPLE_MS = 100;
/** Time after which a stage of a scenario is considered to hang. */
const STAGE_MS = 75_000;

/** Compares the statuses that a client receives with the real work of the agents: ten times a second, and at each change. */
export class StatusWatch {
  readonly #client: DiminuendoClient;
  readonly #watch: ActivityWatch;
  readonly #samples: ReadonlyMap<ObservedSession, Sample[]>;
  readonly #timer = setInterval(() => this.#sample(), SAMPLE_MS);
  #connectedMs = 0;
  #sampledAt = performance.now();

  constructor(client: DiminuendoClient, sessions: readonly ObservedSession[]) {
    this.#client = client;
    this.#samples = new Map(sessions.map((session) => [session, []]));
    this.#watch = new ActivityWatch(client, { recent: sessions.length, onChange: () => this.#sample() });
  }

  /** Whether the agents of all these sessions do what a status says, and the client shows it. */
  are(kind: Kind, sessions: readonly ObservedSession[]): boolean {
    return sessions.every((session) => session.real[0] === kind && this.#shown(session) === kind);
  }

  /** Waits until a condition holds. @param stage describes what is awaited */
  async until(stage: string, holds: () => boolean): Promise<void> {
    const deadline = performance.now() + STAGE_MS;
    while (!holds()) {
      assert(performance.now() < deadline, `This has not happened in time: ${stage}.`);
      await sleep(SAMPLE_MS);
    }
  }

  /** Asserts that no status has been wrong. */
  assertTrue(): void {
    const faults = [...this.#samples].flatMap(([{ name }, samples]) => {
      const wrong = firstWrong(samples);
      return wrong === undefined ? [] : `At ${(wrong.at / 1000).toFixed(1)} s, ${name} shows ${wrong.shown}, but is ${wrong.real[0]}.`;
    });
    assert(faults.length === 0, faults.join("\n"));
  }

  get timelines(): string {
    return [...this.#samples].map(([{ name }, samples]) => `${name}:\n${timelineOf(samples)}`).join("\n");
  }

  close(): void {
    clearInterval(this.#timer);
    this.#watch.close();
  }

  /** A session that the client does not list reads as idle. */
  #shown({ id }: ObservedSession): Kind {
    const activity = this.#watch.sessions.get(id);
    return activity === undefined ? "idle" : trueStatus(activity).kind;
  }

  #sample(): void {
    const now = performance.now();
    if (this.#client.state === "open") this.#connectedMs += now - this.#sampledAt;
    this.#sampledAt = now;
    for (const [session, samples] of this.#samples)
      samples.push({ at: this.#connectedMs, shown: this.#shown(session), real: session.real });
  }
}
