import katex from "katex";
import "katex/dist/katex.min.css";

/** Maximum size of a rule or a space, in em. */
const MAX_SIZE = 30;

/** Replaces the content of an element by a formula. It creates no links and loads no images. @throws Error if the TeX is invalid */
export function typeset(tex: string, element: HTMLElement, isDisplay: boolean): void {
  // To TeX, the sign in `50%` begins a comment, which would hide the rest of the line.
  katex.render(tex.replaceAll(/(?<=\d ?)%/g, "\\%"), element, {
    displayMode: isDisplay,
    // With `false`, KaTeX would drop the arguments of the command.
    trust: ({ command }) => {
      throw new Error(`${command} is not supported.`);
    },
    strict: "ignore",
    maxSize: MAX_SIZE,
    // KaTeX has no references, and a label shows nothing.
    macros: { "\\label": "\\@firstoftwo{}{#1}" },
  });
}
