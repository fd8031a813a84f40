import { stripVTControlCharacters } from "node:util";

/** Start of an operating system command, such as a title or a link. */
const TERMINAL_OSC = "\u001b]";

/** Removes the escape sequences of terminals. Splits the text first, because Node.js takes quadratic time for unfinished commands. Pure. */
export function withoutEscapes(text: string): string {
  return text
    .split(TERMINAL_OSC)
    .map((piece, index) => stripVTControlCharacters(index === 0 ? piece : TERMINAL_OSC + piece))
    .join("");
}
