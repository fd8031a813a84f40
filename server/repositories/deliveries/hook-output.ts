import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { currentProgress, reportStep } from "../../core/request/progress.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { withoutEscapes } from "../../core/util/text.ts";
import { runsConfiguredHooks } from "../../sessions/git/configured-hooks.ts";
import type { Git, GitCall } from "../../sessions/git/git.ts";
import { runScript } from "../folders/user-git.ts";

/** Number of last lines of the hooks' output that an error contains. */
const SHOWN_LINES = 50;
/** Runs the file of the hook `$1` if there is one. `git hook run` passes standard input only from version 2.40 on. */
const RUN_FILE =
  'hook=$(git rev-parse --path-format=absolute --git-path hooks)/$1 || return; shift; test -x "$hook" || return 0; "$hook" "$@" >&2';
/** Prints `none` if none of the named hooks has a file. */
const FIND_FILES =
  'hooks=$(git rev-parse --path-format=absolute --git-path hooks) || return; for name; do test -x "$hooks/$name" && return; done; echo none';
/** Runs the configured hooks of the event `$1`, and its file. Each of them reads the input from its start. */
const RUN_ALL = `input=$(mktemp) || return; trap 'rm -f "$input"' EXIT; event=$1; shift
  cat >"$input" && git hook run --ignore-missing --to-stdin="$input" "$event" -- "$@" >&2`;

/** Keeps the end of what hooks print, and reports it as the progress of the request. */
export class HookOutput {
  readonly #lines: string[] = [];
  readonly #reports: readonly string[];
  readonly #progress = currentProgress.getStore();

  /** @param reports see `GitPlace.reports` */
  constructor(reports: readonly string[] = []) {
    this.#reports = reports;
  }

  /** For `GitCall.onLine`. */
  readonly add = (line: string): boolean => {
    if (this.#lines.push(line) > SHOWN_LINES) this.#lines.shift();
    this.#progress?.print(withoutEscapes(line));
    return true;
  };

  /** Returns an error whose details have the output, and the field that skips the hooks. */
  rejection(summary: string): GatewayError {
    const lines = [...this.#lines, ...this.#reports].slice(-SHOWN_LINES).map((line) => withoutEscapes(line).trim());
    const details = lines.filter((line) => line !== "").map((line) => ({ path: "", message: safeMessage(line) }));
    const skip = { path: "/skipHooks", message: "must be true to continue without hooks" };
    return new GatewayError("INVALID_STATE", summary, { details: [...details, skip] });
  }
}

/** Whether a repository certainly has no hook for some events. That takes fewer commands than running them. */
export async function lacksHooks(git: Git, events: readonly string[]): Promise<boolean> {
  if (await runsConfiguredHooks()) return false;
  const { output } = await runScript(git, FIND_FILES, events, { signal: AbortSignal.timeout(LIMITS.commitTimeout) });
  return String(output) === "none\n";
}

/**
 * Runs the hooks that a repository has for an event.
 *
 * @param hook the name of the event and arguments
 * @throws GatewayError INVALID_STATE if it fails
 */
export async function runHook(git: Git, hook: readonly string[], output: HookOutput, { input, signal: stop }: GitCall = {}): Promise<void> {
  reportStep(`Running the hook ${hook[0]}`);
  const limit = AbortSignal.timeout(LIMITS.commitTimeout);
  const signal = stop === undefined ? limit : AbortSignal.any([limit, stop]);
  const script = (await runsConfiguredHooks()) ? RUN_ALL : RUN_FILE;
  const { exitCode } = await runScript(git, script, hook, { input, signal, onLine: output.add }).catch((error: unknown) => {
    throw limit.aborted ? output.rejection(`The hook ${hook[0]} took longer than ${LIMITS.commitTimeout / 60_000} minutes.`) : error;
  });
  if (exitCode !== 0) throw output.rejection(`The hook ${hook[0]} has failed.`);
}
