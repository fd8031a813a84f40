import { stripVTControlCharacters } from "node:util";

/** Wraps each line of prose, and keeps its indentation. @param width columns of the terminal; without any, the text is unchanged */
export function wrapLines(text: string, width = 0): string {
  if (width === 0) return text;
  return text.replace(
    /^( *(?:[•│] |\d+[.)] )?)(.+)/gm,
    (_, lead: string, rest: string) => lead + wrap(rest, width - lead.length).join(`\n${lead.replace(/[^│]/g, " ")}`),
  );
}

/** Like `wrapLines`, but keeps a command after a colon on one line, so that it can be copied. Unlike prose, it has no full stop. */
export function wrapMessage(text: string, width = 0): string {
  if (width === 0) return text;
  return text.replace(/^(.*?)(?:: ([a-z].*(?<!\S\.)))?$/gm, (_, prose: string, command: string | undefined) => {
    if (command === undefined) return wrapLines(prose, width);
    const wrapped = wrapLines(`${prose}:`, width);
    const lastLine = stripVTControlCharacters(`${wrapped} ${command}`).replace(/.*\n/s, "");
    return `${wrapped}${lastLine.length > width && command.length <= width ? "\n" : " "}${command}`;
  });
}

/** Breaks a text into lines of limited length. Words are not divided. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const last = lines.at(-1);
    if (last === undefined || stripVTControlCharacters(`${last} ${word}`).length > width) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}
