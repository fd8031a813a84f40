/** Returns the code of a text that is one fenced code block, as agents report the output of tools; else the text. Pure. */
export function withoutFence(text: string): string {
  const [, fence, code = ""] = /^(`{3,})\w*\n(.*)\n\1\n?$/s.exec(text) ?? [];
  return fence === undefined || code.split("\n").includes(fence) ? text : code;
}
