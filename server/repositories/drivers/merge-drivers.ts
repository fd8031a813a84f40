import { hash } from "node:crypto";
import { relative } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { type Drivers, runsFilter } from "../../sessions/git/drivers.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import type { DriverCall, MergeDriver, MergeRules } from "../../sessions/git/merge-rules.ts";
import { openWorkTree } from "../../sessions/git/work-tree.ts";
import { runScript } from "../folders/user-git.ts";
import { PLAIN_SETTING } from "./plain-settings.ts";

type InSandbox = <Result>(work: (place: GitPlace) => Promise<Result>) => Promise<Result>;

const BUILT_IN = ["text", "binary", "union"];

/** Returns the rules for the merges of a session. If the gateway cannot know the user's git, any name may be a program of theirs. */
export function mergeRulesOf(drivers: Drivers, inSandbox: InSandbox): MergeRules {
  const { withheld, isComplete } = drivers;
  const settings = new Map(drivers.settings.map(({ key, value }) => [key, value]));
  return {
    fingerprint: hash("sha256", JSON.stringify([drivers, [...withheld]])),
    settings: [...settings].filter(([key]) => PLAIN_SETTING.test(key)),
    attributes: { global: drivers.globalAttributes, local: drivers.localAttributes },
    driver(name) {
      const [command, recursive] = ["driver", "recursive"].map((key) => settings.get(`merge.${name}.${key}`));
      if (command !== undefined) return { recursive, run: (call) => inSandbox((place) => runDriver(place, command, call)) };
      return withheld.has(`merge.${name}`) || !(isComplete || BUILT_IN.includes(name)) ? "withheld" : null;
    },
    hasFilter: (name) => !isComplete || withheld.has(`filter.${name}`) || runsFilter(drivers, name),
  };
}

/** Runs a driver as git does: at the top of the working files, with paths that need no quotes. One that hangs leaves a conflict. */
async function runDriver(place: GitPlace, command: string, { files, words }: DriverCall): ReturnType<MergeDriver["run"]> {
  const { workspace, scratch, hookEnvironment } = place;
  const values = new Map([["%", "%"]]);
  for (const [letter, word] of Object.entries(words)) values.set(letter, letter === "L" ? word : `'${word.replaceAll("'", "'\\''")}'`);
  for (const [letter, content] of Object.entries(files)) {
    await writeWorkspaceFile(scratch, `merged-${letter}`, content);
    values.set(letter, `${relative(workspace, scratch)}/merged-${letter}`);
  }
  const script = command.replace(/%(.)/g, (placeholder, letter: string) => values.get(letter) ?? placeholder);
  const git = (await openWorkTree(place)).with({ ...hookEnvironment, GIT_LITERAL_PATHSPECS: "0" });
  const signal = AbortSignal.timeout(LIMITS.commitTimeout);
  const exit = await runScript(git, 'sh -c "$1"', [script], { signal }).catch((error: unknown) => {
    if (!signal.aborted) throw error;
  });
  const content = await readInside(scratch, "merged-A", LIMITS.checkpointFileBytes).catch(() => null);
  return { content: content ?? (files["A"] as Buffer), isClean: content !== null && exit?.exitCode === 0 };
}
