import { hash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Returns sentences of the manual. They are chosen by their hash, so that an edit changes few of them. */
export function manualSentences(count: number): string[] {
  const pages = globSync(join(import.meta.dirname, "../../docs/**/*.md")).map((path) => readFileSync(path, "utf8"));
  return [...new Set(pages.flatMap((page) => page.split(/\n|(?<=\.) /)))]
    .filter((text) => /^[^|[]{20,120}$/.test(text))
    .map((text) => ({ text, key: hash("sha256", text) }))
    .sort((one, other) => one.key.localeCompare(other.key))
    .slice(0, count)
    .map(({ text }) => text);
}
