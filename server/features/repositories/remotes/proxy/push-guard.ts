import type { LaunchSettingsSource } from "../../../../sessions/agent/launch-settings.ts";
import { configVariables } from "../../../../sessions/git/git.ts";
import { type BranchHolder, type BranchSources, mayPushTo, ownBranchOf, type SessionBranches } from "../session-branches.ts";
import type { FailedPushes } from "../session-pushes.ts";
import { BRANCHES, isDeletion, type PushCommands, parsePushReport, type RefUpdate } from "./ref-updates.ts";
import type { PushHooks } from "./server-relay.ts";

/** Git takes this for a transport, and names it when it does not find it. */
const READ_ONLY_TRANSPORT = "this-session-is-read-only::";
const SERVER_PREFIXES = ["https://", "http://", "ssh://", "git://", "git@"];
const READ_ONLY_INSTRUCTIONS = "Git is read-only in this session: you can fetch and commit, but not push.";

export interface PushGuardOptions extends BranchSources {
  readonly branches: Pick<SessionBranches, "has" | "add" | "remove">;
  readonly failures: Pick<FailedPushes, "begin" | "set">;
  /** Called before a push of a session is passed on, because the server may report it before it answers. */
  readonly onPush: (tenantId: string, sessionId: string, updates: readonly RefUpdate[]) => Promise<unknown>;
}

/** Decides on the pushes of a session's programs, and records their outcomes. */
export function pushGuard(options: PushGuardOptions, tenantId: string, session: BranchHolder): PushHooks {
  const { branches, failures, onPush } = options;
  const { id } = session;
  return {
    async check(commands) {
      const { updates } = commands;
      // Git tests the connection with an empty push.
      if (updates.length === 0) return null;
      const rejection = await firstRejectedRef(options, tenantId, session, commands);
      if (rejection === null) {
        await onPush(tenantId, id, updates);
        return null;
      }
      const isFinal = updates.some((update) => isDeletion(update) || !update.ref.startsWith(BRANCHES));
      await failures.set(tenantId, id, { reason: `The gateway rejected ${rejection.ref}: ${rejection.reason}`, isFinal });
      return rejection.reason;
    },
    onError: (status) => failures.set(tenantId, id, { reason: `The server answered with the status ${status}.` }),
    async onAnswer(body, commands) {
      if (commands === null) return failures.begin(tenantId, id, body);
      if (commands.updates.length === 0) return;
      const report = parsePushReport(commands, body);
      const accepted = commands.updates.filter(({ ref }) => report.get(ref) === null);
      const [created, deleted] = [accepted.filter(({ isCreation }) => isCreation), accepted.filter(isDeletion)];
      if (session.repository !== null && created.length > 0) await branches.add(id, created.map(branchName));
      if (session.repository !== null && deleted.length > 0) await branches.remove(id, deleted.map(branchName));
      const failed = commands.updates.find(({ ref }) => report.get(ref) !== null);
      const failure = failed && { reason: `The server did not accept ${failed.ref}: ${report.get(failed.ref) ?? "it gave no reason"}` };
      await failures.set(tenantId, id, failure ?? null);
    },
  };
}

/** Returns the first ref that a session must not push, with the reason that git shows; null if there is none. */
async function firstRejectedRef(sources: BranchSources, tenantId: string, session: BranchHolder, { updates, capabilities }: PushCommands) {
  const others = session.repository === null ? "" : " and branches that it creates";
  const reason = `this session can push only its own branch${others}: git push origin HEAD:${BRANCHES}${ownBranchOf(session)}`;
  for (const update of updates) {
    const { ref, isCreation } = update;
    // At GitLab, options can merge a branch without a review.
    if (capabilities.includes("push-options")) return { ref, reason: "this session cannot push with options" };
    const branch = { name: branchName(update), isNew: isCreation };
    if (!ref.startsWith(BRANCHES) || !(await mayPushTo(sources, tenantId, session, branch))) return { ref, reason };
  }
  return null;
}

function branchName({ ref }: RefUpdate): string {
  return ref.slice(BRANCHES.length);
}

/**
 * Keeps git in a read-only session from pushing with a login that it finds on the machine. A program can undo this, unlike the rejection
 * by the proxy. Follows the source that gives access to the remote.
 */
export const readOnlyGit: LaunchSettingsSource = async ({ session }, { environment }) => {
  if (session.restrictions?.git !== "read") return {};
  const earlier = Array.from({ length: Number(environment["GIT_CONFIG_COUNT"] ?? 0) }, (_, index): [string, string] => [
    environment[`GIT_CONFIG_KEY_${index}`] ?? "",
    environment[`GIT_CONFIG_VALUE_${index}`] ?? "",
  ]);
  // The longest prefix counts, so pushes to the remote still reach the proxy, which gives a better reason.
  const proxied = earlier.flatMap(([key, value]): [string, string][] =>
    key.endsWith(".insteadOf") && key !== `url.${value}.insteadOf` ? [[key.replace(/insteadOf$/, "pushInsteadOf"), value]] : [],
  );
  const others = SERVER_PREFIXES.map((start): [string, string] => [`url.${READ_ONLY_TRANSPORT}.pushInsteadOf`, start]);
  return { environment: configVariables([...earlier, ...proxied, ...others]), instructions: READ_ONLY_INSTRUCTIONS };
};
