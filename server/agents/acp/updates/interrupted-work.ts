import type { ContentBlock } from "@agentclientprotocol/sdk";

/** Maximum number of tool calls that are kept. Earlier ones are omitted. */
const MAX_CALLS = 20;
/** Length of the end of an output that is kept, in UTF-16 units. */
const MAX_OUTPUT_UNITS = 2000;

const INTRODUCTION =
  "You were working on the request above when a user interrupted you with the guidance below. Continue the work, and do not repeat these tool calls, which have ended:";

/** The latest tool calls of a turn, for an agent that forgets a cancelled prompt with all its results. */
export class InterruptedWork {
  readonly #calls: { readonly call: string; readonly endOfOutput: string }[] = [];

  record(call: string, output: string): void {
    this.#calls.push({ call, endOfOutput: output.slice(-MAX_OUTPUT_UNITS).toWellFormed() });
    if (this.#calls.length > MAX_CALLS) this.#calls.shift();
  }

  /** Returns the blocks that precede the guidance. @param request everything that users have sent in the turn so far */
  reminder(request: readonly ContentBlock[]): ContentBlock[] {
    // As JSON, so that no output can pose as guidance.
    return [...request, { type: "text", text: `\n\n${INTRODUCTION}\n${JSON.stringify(this.#calls)}\n\n` }];
  }
}
