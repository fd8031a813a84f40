import { SHOWN_LINES } from "../requests/excerpt.ts";

/** A prompt folds only if it exceeds its excerpt by this factor, so that the button hides more than it takes. */
const SLACK = 1.5;
/** Number of characters after which a line wraps beside the review. */
const ROW_LENGTH = 50;

/** Returns the first part of a long prompt, and the number of all its lines; null if it is shown whole. Pure. */
export function foldedPrompt(prompt: string): { excerpt: string; lines: number } | null {
  const lines = prompt.trim().split("\n");
  let rows = 0;
  const shown = lines.filter((line, index) => {
    rows += Math.max(1, Math.ceil(line.length / ROW_LENGTH));
    return index === 0 || rows <= SHOWN_LINES;
  });
  if (rows <= SHOWN_LINES * SLACK) return null;
  const excerpt = shown.join("\n").slice(0, SHOWN_LINES * (ROW_LENGTH + 1));
  return { excerpt: excerpt.replace(/\p{Cs}$/u, "").trimEnd(), lines: lines.length };
}

/** Splits a prompt at its code blocks, whose contents have the odd indexes. Folding may have cut off the last fence. Pure. */
export function splitAtFences(prompt: string): string[] {
  return prompt.split(/(?:^|\n\n?)(`{3,})(?:\n|\u00a0)(.*?)(?:\n\1(?!`)|$)/s).filter((_, index) => index % 3 !== 1);
}
