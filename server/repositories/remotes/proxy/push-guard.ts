import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { LaunchSettingsSource } from "../../../sessions/agent/launch-settings.ts";
import { configVariables } from "../../../sessions/git/git.ts";
import { clashes, isReservedFor } from "../../../sessions/git/session-branch.ts";
import { gitReason } from "../../failures.ts";
import type { BranchHolder, BranchPlace, PlaceRefs, SessionBranches } from "../session-branches.ts";
import type { FailedPushes } from "../session-pushes.ts";
import type { PushBody } from "./push-body.ts";
import { BRANCHES, isDeletion, type PushCommands, parsePushReport, type RefUpdate } from "./ref-updates.ts";
import type { PushHooks } from "./server-relay.ts";

/** Git takes this for a transport, and names it when it does not find it. */
const READ_ONLY_TRANSPORT = "this-session-is-read-only::";
/** Maximum number of refs in a push. Each is compared with all refs of the server. */
const MAX_REFS = 20;
const SERVER_PREFIXES = ["https://", "http://", "ssh://", "git://", "git@"];
const READ_ONLY_INSTRUCTIONS = "Git is read-only in this session: you can fetch and commit, but not push.";

export interface PushGuardOptions {
  readonly branches: Pick<SessionBranches, "mayWrite" | "set">;
  /** See `GitAccess.refsAt`. */
  readonly refsAt: (place: BranchPlace) => Promise<PlaceRefs>;
  readonly failures: Pick<FailedPushes, "begin" | "set">;
  /** See `OutgoingCheck.checkPush`. */
  readonly checkWork: (tenantId: string, sessionId: string, updates: readonly RefUpdate[], body: Pick<PushBody, "pack">) => Promise<void>;
  /** Called before a push of a session is passed on, because the server may report it before it responds. */
  readonly onPush: (tenantId: string, sessionId: string, updates: readonly RefUpdate[]) => Promise<unknown>;
  /** Called when the server has moved a branch, before git learns that. */
  readonly onMoved: (tenantId: string, sessionId: string, move: BranchMove) => Promise<void>;
}

/** A push to a branch that has existed before. */
interface BranchMove extends Pick<RefUpdate, "commit" | "previous"> {
  readonly branch: string;
}

/** Decides on the pushes of a session's programs to one repository, and records their outcomes. */
export function pushGuard(options: PushGuardOptions, session: BranchHolder, place: BranchPlace): PushHooks {
  const { branches, failures, onPush, onMoved } = options;
  const [{ id }, { tenantId }] = [session, place.remote];
  return {
    async check(commands, body) {
      const { updates } = commands;
      // Git tests the connection with an empty push.
      if (updates.length === 0) return null;
      const rejection =
        (await firstRejectedRef(options, session, place, commands)) ?? (await rejectedWork(options, tenantId, id, updates, body));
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
      for (const update of commands.updates.filter(({ ref }) => report.get(ref) === null)) {
        await branches.set(id, place, branchName(update), isDeletion(update) ? null : update.commit);
        if (!update.isCreation && !isDeletion(update)) await onMoved(tenantId, id, { ...update, branch: branchName(update) });
      }
      const failed = commands.updates.find(({ ref }) => report.get(ref) !== null);
      const failure = failed && { reason: `The server did not accept ${failed.ref}: ${report.get(failed.ref) ?? "it gave no reason"}` };
      await failures.set(tenantId, id, failure ?? null);
    },
  };
}

/** Returns the first ref that a session must not push, with the reason that git shows; null if there is none. */
async function firstRejectedRef(options: PushGuardOptions, session: BranchHolder, place: BranchPlace, commands: PushCommands) {
  const { updates, capabilities } = commands;
  const reason =
    "this session can push only its own branches, which it has created. Give yours a new name: git branch -m NAME && git push -u origin NAME";
  let refs: PlaceRefs | undefined;
  for (const [index, update] of updates.entries()) {
    const [{ ref, previous, isCreation }, name] = [update, branchName(update)];
    // At GitLab, options can merge a branch without a review.
    if (capabilities.includes("push-options")) return { ref, reason: "this session cannot push with options" };
    if (index >= MAX_REFS) return { ref, reason: `this session can push at most ${MAX_REFS} branches at once` };
    if (!ref.startsWith(BRANCHES) || clashes(name, updates.slice(0, index).map(branchName))) return { ref, reason };
    if (isReservedFor(session.id, name)) continue;
    refs ??= await options.refsAt(place);
    if (!(await options.branches.mayWrite(session, place, refs, name))) return { ref, reason };
    // The server compares this value with its ref, so nobody can create or replace the branch after the check.
    const isAsListed = refs.branches.has(name) ? previous === refs.branches.get(name) : isCreation;
    if (!isAsListed) return { ref, reason: "the branch has changed at the server meanwhile. Fetch it, and push again" };
  }
  return null;
}

/** Like `firstRejectedRef`, for the content of a push. */
async function rejectedWork(
  { checkWork }: PushGuardOptions,
  tenantId: string,
  sessionId: string,
  updates: readonly RefUpdate[],
  body: Pick<PushBody, "pack"> | undefined,
) {
  const written = updates.filter((update) => !isDeletion(update));
  try {
    if (body !== undefined && written.length > 0) await checkWork(tenantId, sessionId, written, body);
    return null;
  } catch (error) {
    const reason = error instanceof GatewayError ? error.message : `The gateway cannot check the commits. ${gitReason(error)}`;
    return { ref: written.map(({ ref }) => ref).join(", "), reason: reason.replaceAll("\n", " ") };
  }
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
  const kept = earlier.filter(([key, value]) => key !== `url.${value}.pushInsteadOf`);
  const others = SERVER_PREFIXES.map((start): [string, string] => [`url.${READ_ONLY_TRANSPORT}.pushInsteadOf`, start]);
  return { environment: configVariables([...kept, ...others]), instructions: READ_ONLY_INSTRUCTIONS };
};
