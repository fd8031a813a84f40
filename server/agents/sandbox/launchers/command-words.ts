import type { Launcher, Mount } from "../../process/isolation.ts";
import { OPTION_SEPARATOR } from "../mounts/container-mounts.ts";

/** Placeholders of `SANDBOX_COMMAND` that have one value. */
const SINGLE = ["runner", "node", "workspace", "home", "id", "network", "memory", "processes"] as const;
/** Placeholders whose word is repeated for each mount. */
const OF_MOUNT = ["source", "target", "mode"] as const;
/** Does not match the `${name}` of a shell. */
const PLACEHOLDER = /(?<!\$)\{([A-Za-z]+)\}/g;

export type CommandValues = Readonly<Record<(typeof SINGLE)[number], string>>;

/** Whether a launcher mounts other folders than the workspace and the home. */
export function mountsOtherFolders(launcher: Launcher): boolean {
  return launcher.kind !== "command" || launcher.words.flatMap(placeholdersOf).includes("source");
}

/** Returns what is wrong with the words of `SANDBOX_COMMAND`, as the end of a sentence that begins with its name; null if they are valid. */
export function commandProblem(words: readonly string[]): string | null {
  const known: readonly string[] = [...SINGLE, ...OF_MOUNT];
  const used = words.flatMap(placeholdersOf);
  const unknown = used.find((name) => !known.includes(name));
  if (unknown !== undefined) return `has the unknown placeholder {${unknown}}. Use ${known.map((name) => `{${name}}`).join(", ")}.`;
  if (!used.includes("runner")) return "must contain {runner}, the script that Node.js runs in the sandbox.";
  if (!used.includes("source") && !(used.includes("workspace") && used.includes("home"))) {
    return "must mount the session's folders. Add a word such as --volume={source}:{target}:{mode}, or both {workspace} and {home}.";
  }
  return null;
}

/** Replaces the placeholders. */
export function expandCommand(words: readonly string[], values: CommandValues, mounts: readonly Mount[]): string[] {
  const fill = (word: string, all: Readonly<Record<string, string>>) => word.replace(PLACEHOLDER, (text, name) => all[name] ?? text);
  return words.flatMap((word) => {
    if (!OF_MOUNT.some((name) => placeholdersOf(word).includes(name))) return [fill(word, values)];
    return mounts.map(({ source, target, isWritable }) => {
      if (OPTION_SEPARATOR.test(source + target)) throw new Error(`The path ${source} or its target contains a colon or a comma.`);
      return fill(word, { ...values, source, target, mode: isWritable ? "rw" : "ro" });
    });
  });
}

function placeholdersOf(word: string): string[] {
  return [...word.matchAll(PLACEHOLDER)].map(([, name = ""]) => name);
}
