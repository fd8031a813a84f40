import { readText } from "../../../packages/text-files/decode-text.ts";
import { resolvePath } from "../sandbox/mounts/resolve-path.ts";

/** Maximum size of a file of instructions, in bytes. */
const MAX_BYTES = 4 * 1024 ** 2;

/** Returns the text of a file of the user; null if it is missing, too large or no text. */
export async function readInstructions(path: string): Promise<string | null> {
  const found = resolvePath(path);
  return found?.stats.isFile() && found.stats.size <= MAX_BYTES ? readText(found.real).catch(() => null) : null;
}

/** Returns the paths that instructions import with `@PATH`, outside of code. Pure. */
export function importsIn(text: string): string[] {
  const prose = text.replace(/^[ \t]*```.*?^[ \t]*```/gms, "").replace(/`[^`\n]*`/g, "");
  return [...prose.matchAll(/(?<!\S)@((?:\\ |[^\s\\#])+)/g)].map(([, path = ""]) => path.replaceAll("\\ ", " "));
}

/** Replaces the `~` with which a path starts. Pure. */
export function withHome(path: string, home: string): string {
  return path.startsWith("~/") ? home + path.slice(1) : path;
}
