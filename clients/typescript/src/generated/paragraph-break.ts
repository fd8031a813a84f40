// Generated from scripts/generate/runtime/paragraph-break.ts by `npm run generate`. Do not edit.

/** Returns the line breaks that are missing for an empty line between two texts. Empty if one of the texts is. */
export function paragraphBreak(before: string, after: string): string {
  if (before === "" || after === "") return "";
  const trailing = before.endsWith("\n\n") ? 2 : Number(before.endsWith("\n"));
  const leading = after.startsWith("\n\n") ? 2 : Number(after.startsWith("\n"));
  return "\n".repeat(Math.max(0, 2 - trailing - leading));
}
