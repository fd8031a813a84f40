import { excerptOf, SHOWN_CHARACTERS, SHOWN_LINES } from "../requests/excerpt.ts";

/** A prompt folds only if it exceeds its excerpt by this factor, so that the button hides more than it takes. */
const SLACK = 1.5;

/** Returns the beginning of a long prompt, and the number of all its lines; null if it is shown whole. Pure. */
export function foldedPrompt(prompt: string): { excerpt: string; lines: number } | null {
  const lines = prompt.trimEnd().split("\n").length;
  if (lines <= SHOWN_LINES * SLACK && prompt.length <= SHOWN_CHARACTERS * SLACK) return null;
  return {
    excerpt: excerptOf(prompt)
      .replace(/\p{Cs}$/u, "")
      .trimEnd(),
    lines,
  };
}
