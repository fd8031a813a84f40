/** Returns a pattern for escape sequences. */
const sequences = (pattern: string) => new RegExp(`\\u001b${pattern}`, "g");

/** Title of the window, and other commands to the terminal's program. They end with a bell or an escape sequence. */
const COMMAND = sequences("\\][^\\u0007\\u001b]*(?:\\u0007|\\u001b\\\\)?");
/** Movements of the cursor and the like. Colours end with `m` and stay. */
const MOVEMENT = sequences("\\[[\\d;?]*[A-Za-ln-z]");
/** Escape sequences of other kinds. */
const OTHER = sequences("(?!\\[)[()#]?.");

/** Number of lines and of characters at the end of an output that are shown. The rest is offered as a file. */
export const MAX_LINES = 2000;
export const MAX_CHARACTERS = 200_000;

/** Returns the end of an output that is shown. It takes the same time however long the output is. Pure. */
export function outputTail(output: string): string {
  const end = output.slice(-MAX_CHARACTERS);
  // The last line end closes the last line.
  let start = end.endsWith("\n") ? end.length - 1 : end.length;
  for (let line = 0; line < MAX_LINES; line++) {
    start = start === 0 ? -1 : end.lastIndexOf("\n", start - 1);
    if (start === -1) return end;
  }
  return end.slice(start + 1);
}

/** Returns the lines of a terminal's output as they stand on its screen, with the codes of their colours. Pure. */
export function screenLines(output: string): string[] {
  const text = output.replaceAll(COMMAND, "").replaceAll(MOVEMENT, "").replaceAll(OTHER, "");
  const lines = text.replaceAll("\r\n", "\n").split("\n").map(overwritten);
  if (lines.at(-1) === "") lines.pop();
  return lines;
}

/** A carriage return begins the line again. What follows replaces it, as progress bars do. */
function overwritten(line: string): string {
  if (!line.includes("\r")) return line;
  return line.split("\r").findLast((part) => part !== "") ?? "";
}
