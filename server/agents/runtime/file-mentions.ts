/**
 * Escapes `@path` in other people's text. Agents attach the file that it names, also outside of the workspace and without a tool. Pure.
 */
export function withoutFileMentions(text: string): string {
  return text.replace(/(?<![\w\\])@(?!@?\s)/g, "\\@");
}
