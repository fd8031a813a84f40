import { withoutEscapes } from "../../../core/util/without-escapes.ts";
import { textSuffix, withNote } from "./result-text.ts";

/** End of a command. */
export interface CommandEnd {
  readonly exitCode: number | null;
  readonly signal: string | null;
  /** Whether it was killed after its time limit, in seconds; else null. */
  readonly timedOutAfter: number | null;
}

/**
 * Returns the output of a command for a model: its end, without colours and overwritten lines, and how the command ended.
 *
 * @param units maximum length of the output
 */
export function describeOutput(output: string, isTruncated: boolean, end: CommandEnd, units: number): string {
  const plain = plainText(output);
  const shown = textSuffix(plain, units);
  const isCut = isTruncated || shown.length < plain.length;
  return withNote(
    isCut ? `…${shown}` : shown,
    [isCut ? "Only the end of the output is shown." : "", describeEnd(end, plain === "")].join(" ").trim(),
  );
}

/** Returns the first output of a command that continues in the background. */
export function describeRunning(output: string, units: number): string {
  return withNote(textSuffix(plainText(output), units), "The command continues in the background. Use kill to stop it.");
}

function plainText(output: string): string {
  return withoutEscapes(output.replaceAll("\r\n", "\n")).replace(/(?<![^\n])[^\n]*\r/g, "");
}

function describeEnd({ exitCode, signal, timedOutAfter }: CommandEnd, isSilent: boolean): string {
  if (timedOutAfter !== null) return `The command was killed because it ran longer than ${timedOutAfter} s.`;
  if (signal !== null) return `The command was ended by ${signal}.`;
  if (exitCode !== 0) return `Exit code ${exitCode ?? "unknown"}.`;
  return isSilent ? "The command succeeded without output." : "";
}
