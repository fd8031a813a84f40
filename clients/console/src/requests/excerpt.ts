import type { Subject } from "../../../shared/request-subject.ts";

/** Number of lines and of characters of a text that are shown at first. */
export const SHOWN_LINES = 8;
export const SHOWN_CHARACTERS = 600;

/** Returns the first part of a text that is shown at first: all of it, unless it is long. Pure. */
export function excerptOf(text: string): string {
  let end = -1;
  for (let line = 0; line < SHOWN_LINES; line++) {
    end = text.indexOf("\n", end + 1);
    if (end === -1) break;
  }
  return text.slice(0, Math.min(end === -1 ? text.length : end, SHOWN_CHARACTERS));
}

/** Whether a permission can be answered beside others: nothing that it allows is cut, or needs the room of the session's own page. Pure. */
export function isBrief({ text, plan, details, content }: Subject): boolean {
  const texts = content.flatMap((block) => (block.type === "text" ? block.text : []));
  const whole = [text, ...details.map(([name, value]) => `${name} ${value}`), ...texts].join("\n");
  return plan === null && texts.length === content.length && excerptOf(whole) === whole;
}
