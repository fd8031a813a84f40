import type { AgentContext } from "../../runtime/agent-runtime.ts";
import type { TurnRecord } from "./turn-records.ts";

/** Stores the transcript of a turn in the background. Stops at the first failure: later turns then read the rest from the log. */
export class TurnRecorder {
  readonly #turnId: string;
  readonly #context: Pick<AgentContext, "transcripts" | "warn">;
  #written: Promise<void> = Promise.resolve();
  #hasFailed = false;

  constructor(turnId: string, context: Pick<AgentContext, "transcripts" | "warn">) {
    this.#turnId = turnId;
    this.#context = context;
  }

  /** Resolves when the records so far are stored, or have failed. */
  get written(): Promise<void> {
    return this.#written;
  }

  add(record: TurnRecord): void {
    const { transcripts, warn } = this.#context;
    this.#written = this.#written.then(async () => {
      if (this.#hasFailed) return;
      try {
        await transcripts[record.type === "start" ? "create" : "append"](this.#turnId, `${JSON.stringify(record)}\n`);
      } catch (error) {
        this.#hasFailed = true;
        warn("storing the transcript of a turn failed", { reason: String(error) });
      }
    });
  }
}
