import { isOlder } from "../../core/util/versions.ts";
import { gitVersion } from "./git-version.ts";

/*
 * Hooks in git's configuration (`hook.NAME.command`) run despite `core.hooksPath=/dev/null`. Git has no reliable switch for all of them:
 * it ignores `hook.EVENT.enabled` once a configuration has a hook that is named like the event. So `Git` turns each one off by its name.
 */

/** Key of a setting that git ignores, and by which `Git` recognizes a command that must run no hook. */
export const NO_HOOKS_KEY = "diminuendo.nohooks";
const FIRST_GIT_VERSION = "2.54";
/** Commands that write neither refs nor the index, and so start no hook. */
const WITHOUT_HOOKS = new Set([
  ...["cat-file", "check-attr", "check-ignore", "commit-tree", "config", "credential", "diff-files", "diff-index", "diff-tree"],
  ...["for-each-ref", "hash-object", "index-pack", "ls-files", "ls-remote", "ls-tree", "merge-base", "pack-objects", "rev-list"],
  ...["rev-parse", "show-ref", "unpack-objects"],
]);

/** Whether the machine's git runs hooks from its configuration. An unknown version may. */
export async function runsConfiguredHooks(): Promise<boolean> {
  return !isOlder((await gitVersion()) ?? FIRST_GIT_VERSION, FIRST_GIT_VERSION);
}

/** Whether a command could start a hook although it has the settings of `NO_HOOKS`. Pure. @param options the arguments before it */
export function needsHooksOff(command: string, options: readonly string[], env: Readonly<NodeJS.ProcessEnv>): boolean {
  const settings = [...options, ...(env["GIT_CONFIG_PARAMETERS"]?.split("'") ?? []), ...Object.values(env)];
  return !WITHOUT_HOOKS.has(command) && settings.some((text) => text?.split("=", 1)[0] === NO_HOOKS_KEY);
}

/** Returns the events of the configured hooks, by `hook.NAME`. Pure. */
export function hookEvents(settings: readonly { readonly key: string; readonly value: string }[]): Map<string, string[]> {
  const events = new Map<string, string[]>();
  for (const { key, value } of settings) {
    const hook = /^(hook\..+)\.event$/s.exec(key)?.[1];
    if (hook !== undefined) events.set(hook, value === "" ? [] : [...(events.get(hook) ?? []), value]);
  }
  return events;
}
