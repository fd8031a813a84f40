import type { TerminalComplete, TerminalStream } from "#sdk";
import type { TerminalView, TurnView } from "#sdk/view";

/** Number of characters of a terminal's output that are printed as they arrive, and number that are printed when it has ended. */
export const PRINTED_LENGTH = 100_000;
export const END_LENGTH = 2000;

/** Returns the part of a terminal's output that is printed when it arrives. Pure. @param turn the running turn before the event */
export function printedPart({ terminalId, data }: TerminalStream, turn: TurnView | null): string {
  const printed = lengthOf(terminalIn(turn, terminalId));
  const rest = PRINTED_LENGTH - printed;
  if (rest >= data.length) return data;
  if (rest < 0) return "";
  const part = data.slice(0, rest);
  return `${part}${part === "" || part.endsWith("\n") ? "" : "\n"}… The end follows when the command has ended.\n`;
}

/** Returns the end of an output that was not printed as it arrived, after a note on what is missing; null if all of it was. Pure. */
export function unprintedEnd({ terminalId, sessionId }: TerminalComplete, turn: TurnView | null): string | null {
  const terminal = terminalIn(turn, terminalId);
  const unprinted = lengthOf(terminal) - PRINTED_LENGTH;
  if (terminal === undefined || unprinted <= 0) return null;
  const end = terminal.text.slice(-Math.min(unprinted, END_LENGTH));
  const missing = unprinted - end.length;
  if (missing === 0) return end;
  return `… ${missing.toLocaleString("en")} characters are not shown. All: diminuendo sessions export ${sessionId} --json\n${end}`;
}

function lengthOf(terminal: TerminalView | undefined): number {
  return terminal === undefined ? 0 : (terminal.omitted ?? 0) + terminal.text.length;
}

function terminalIn(turn: TurnView | null, terminalId: string): TerminalView | undefined {
  for (const item of (turn?.items ?? []).toReversed()) {
    const terminals = item.type === "tool" ? item.terminals : item.type === "terminal" ? [item.terminal] : [];
    const found = terminals.find(({ id }) => id === terminalId);
    if (found !== undefined) return found;
  }
  return undefined;
}
