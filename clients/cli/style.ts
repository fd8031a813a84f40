import { stripVTControlCharacters, styleText } from "node:util";
import { markUnseen } from "../../packages/strings/unseen-characters.ts";

/** A text style. */
export type TextStyle = "bold" | "italic" | "dim" | "red" | "green" | "yellow" | "cyan";

/** Applies a style to a text, or returns it unchanged. */
export type Style = (look: TextStyle, text: string) => string;

/** Style function for terminals with colours. */
export const coloured: Style = (look, text) => (text === "" ? "" : styleText(look, text, { validateStream: false }));

/** Style function for files, pipes and terminals without colours. */
export const plain: Style = (_look, text) => text;

/** Control characters, except for new lines and tabs. */
const CONTROL = /(?![\n\t])\p{Cc}/gu;

/** Removes control sequences from a text, so that an agent cannot control the terminal. */
export function harmless(text: string): string {
  return stripVTControlCharacters(text.replaceAll("\r\n", "\n")).replace(CONTROL, "");
}

/** Like `harmless`, for a text that a person approves: marks control characters, because removing their sequences would hide text. */
export function marked(text: string): string {
  // Only those at the end of a line are left.
  return markUnseen(text).replaceAll("\r", "");
}

/** Formats a text as one line of limited length, in code points. */
export function oneLine(text: string, length: number): string {
  const points = [...harmless(text).replace(/\s+/g, " ").trim()];
  return points.length <= length ? points.join("") : `${points.slice(0, length - 1).join("")}…`;
}

/** Returns the first and last lines of a text, with a note on how many are omitted. */
export function fewLines(text: string, count: number): string[] {
  const lines = harmless(text).replace(/\n+$/, "").split("\n");
  // The note would take as much room as one more line.
  if (lines.length <= count + 1) return lines;
  const head = Math.floor(count / 2);
  return [...lines.slice(0, head), `… ${lines.length - count} more lines`, ...lines.slice(head - count)];
}

/** Colours of the tones of test results. */
export const TONE_STYLES = { good: "green", bad: "red", warning: "yellow", neutral: "dim" } as const;

/** Formats an ISO time in UTC, as in `2026-01-31 09:30:00`. */
export function utcSecond(instant: string): string {
  return instant.slice(0, 19).replace("T", " ");
}

/** Like `utcSecond`, without the seconds. */
export function utcMinute(instant: string): string {
  return utcSecond(instant).slice(0, 16);
}
