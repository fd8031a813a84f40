import type { ContentBlock } from "@agentclientprotocol/sdk";

/** Maximum number of tool calls that are kept. Earlier ones are omitted. */
const MAX_CALLS = 20;
/** Length of the end of an output that is kept, in UTF-16 units. */
const MAX_OUTPUT_UNITS = 2000;

const INTRODUCTION =
  "You were working on the request above when a user interrupted you with the guidance below. Continue the work, and do not repeat these tool calls, which have ended:";
const AFTER_REFRESH =
  "Your sign-in was renewed while you were working on the request above. Continue the work, and do not repeat these tool calls, which have ended:";
const BEFORE_STOPPED = "A user sent you the following request earlier, and then stopped you:\n\n";
const AFTER_STOPPED =
  "That is the end of the stopped request. Continue it only if the new request below asks for that. These of its tool calls have ended:";

/** The latest tool calls of a turn, for an agent that forgets a cancelled prompt with all its results. */
export class InterruptedWork {
  readonly #calls: { readonly call: string; readonly endOfOutput: string }[] = [];

  record(call: string, output: string): void {
    this.#calls.push({ call, endOfOutput: output.slice(-MAX_OUTPUT_UNITS).toWellFormed() });
    if (this.#calls.length > MAX_CALLS) this.#calls.shift();
  }

  /** Returns the blocks that precede the guidance. @param request everything that users have sent in the turn so far */
  reminder(request: readonly ContentBlock[]): ContentBlock[] {
    return [...request, this.#callsAfter(INTRODUCTION)];
  }

  /** Returns the prompt that continues a request whose tokens were rejected. */
  reminderAfterRefresh(request: readonly ContentBlock[]): ContentBlock[] {
    return this.#calls.length === 0 ? [...request] : [...request, this.#callsAfter(AFTER_REFRESH)];
  }

  /** Returns the blocks that precede the next prompt after a stop. @param request everything that users have sent in the stopped turn */
  reminderAfterStop(request: readonly ContentBlock[]): ContentBlock[] {
    return [{ type: "text", text: BEFORE_STOPPED }, ...request, this.#callsAfter(AFTER_STOPPED)];
  }

  #callsAfter(introduction: string): ContentBlock {
    // As JSON, so that no output can pose as a user's text.
    return { type: "text", text: `\n\n${introduction}\n${JSON.stringify(this.#calls)}\n\n` };
  }
}
