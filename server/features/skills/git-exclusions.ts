const BEGIN = "# Skills that Diminuendo has placed here";
const END = "# End of the skills";

/**
 * Lists folders in a `.git/info/exclude`, so that git does not add them to commits. Replaces the list of an earlier call. Pure.
 *
 * @param text the current file; empty if there is none
 * @param folders paths relative to the repository
 */
export function withExclusions(text: string, folders: readonly string[]): string {
  const lines = text.split("\n");
  const begin = lines.indexOf(BEGIN);
  const end = lines.indexOf(END, begin);
  const others = begin < 0 || end < 0 ? lines : [...lines.slice(0, begin), ...lines.slice(end + 1)];
  const rest = others.join("\n");
  if (folders.length === 0) return rest;
  const patterns = folders.map((folder) => `/${folder.replace(/[\\*?[\] ]/g, "\\$&")}/`);
  return `${rest}${rest === "" || rest.endsWith("\n") ? "" : "\n"}${[BEGIN, ...patterns, END].join("\n")}\n`;
}
