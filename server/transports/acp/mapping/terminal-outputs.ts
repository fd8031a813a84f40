import type { TerminalStream } from "../../../../generated/gateway/types.ts";
import { OutputTail } from "../../../agents/process/output-tail.ts";
import { BoundedMap } from "../../../core/util/bounded-map.ts";

/** Number of bytes kept from the end of a terminal's output, in UTF-8. */
const TERMINAL_OUTPUT_BYTES = 64 * 1024;
/** Maximum number of terminals whose output is kept. Beyond that, the oldest one is dropped. */
const MAX_TERMINALS = 64;
const TRUNCATION_MARK = "…\n";

/** Output of a turn's terminals, for clients that cannot show the terminals themselves. */
export class TerminalOutputs {
  readonly #tails = new BoundedMap<string, OutputTail>(MAX_TERMINALS);

  take({ terminalId, data }: TerminalStream): void {
    let tail = this.#tails.get(terminalId);
    if (tail === undefined) {
      tail = new OutputTail(TERMINAL_OUTPUT_BYTES);
      this.#tails.set(terminalId, tail);
    }
    tail.push(data);
  }

  /** Returns the end of a terminal's output. Empty if the terminal is unknown. */
  read(terminalId: string): string {
    const { text, truncated } = this.#tails.get(terminalId)?.read() ?? { text: "", truncated: false };
    return truncated ? TRUNCATION_MARK + text : text;
  }

  /** Drops all output at the end of the turn. */
  clear(): void {
    this.#tails.clear();
  }
}
