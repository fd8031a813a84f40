import { withoutLoopbackLinks } from "../../core/markdown/loopback-links.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { requireMember } from "../../sessions/api/background/background-sessions.ts";
import { type Diffs, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { changedPaths } from "../../sessions/changes/tree-diff.ts";
import type { OwnerCalls, SessionKey, SessionOperation } from "../../sessions/directory/owner-calls.ts";
import { sessionMadePrivate } from "../../sessions/errors.ts";
import { treeOf } from "../../sessions/git/store-queries.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { CommitsOperations } from "../deliveries/commits-operations.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import type { PullRequests } from "./pull-requests.ts";

interface Options extends Pick<ModuleContext, "logger"> {
  readonly owners: Pick<OwnerCalls, "define">;
  readonly diffs: Pick<Diffs, "ofBranch" | "personalFiles">;
  readonly commits: Pick<CommitsOperations, "create">;
  readonly pullRequests: Pick<PullRequests, "propose" | "recordProposal" | "refresh">;
  readonly members: Pick<MemberDirectory, "current">;
}

/** The work of a session. */
interface Work {
  /** Member for whom the gateway acts. */
  readonly userId: string;
  readonly correlationId: string;
  /** Of the commit and of the pull request. */
  readonly title: string;
}

/** Turns the work of sessions into pull requests for members who are not connected. Both operations can be repeated. */
export interface UnattendedProposals {
  /**
   * Commits what the agent has not, without personal files. Returns the latest commit; null if the session has changed no files. Fails with
   * `INVALID_STATE` if a push would publish a user's own work, because nobody reviews it.
   */
  readonly commit: SessionOperation<Work, string | null>;
  /** Pushes a commit. Returns the URL of its pull request. With `keepsText`, an open one keeps its title and description. */
  readonly propose: SessionOperation<Work & { readonly commit: string; readonly body: string; readonly keepsText?: boolean }, string>;
}

function needsReview(cause: string): GatewayError {
  return new GatewayError("INVALID_STATE", safeMessage(`${cause} Review the changes of the session, and push them yourself.`));
}

export function unattendedProposals({ owners, diffs, commits, pullRequests, members, logger }: Options): UnattendedProposals {
  async function callFor(session: SessionRuntime, { tenantId, userId, correlationId }: SessionKey & Work): Promise<SessionCall> {
    const membership = await requireMember(members, { tenantId, userId });
    requirePermission(membership, "session:write");
    return Call.forMember({ membership, session, correlationId, logger: () => logger });
  }
  return {
    commit: owners.define("session.commit_work", (session, work) =>
      reportingGitErrors(async () => {
        if (session.record.visibility === "private") throw sessionMadePrivate();
        await session.workspace.restoreFolder();
        const diff = await diffs.ofBranch(work.tenantId, session);
        const { store, from, checkpoint, unpushed } = diff;
        const { tree, head } = checkpoint;
        if (tree === from) return null;
        const { uncommitted, committed } = await diffs.personalFiles(session, diff);
        const headTree = await treeOf(store.git, head);
        const mixed = [...committed.keys(), ...[...uncommitted.keys()].filter((path) => uncommitted.get(path) === "edited")];
        if (mixed.length > 0) throw needsReview(`The work contains uncommitted changes of the folder: ${abbreviatedPaths(mixed)}.`);
        const isCommitted = (await changedPaths(store.git, headTree, tree)).every(({ path }) => uncommitted.has(path));
        if (isCommitted && headTree === from) return null;
        if (unpushed !== undefined) throw needsReview("The work builds on commits of the folder that are not pushed.");
        if (isCommitted) return head;
        const input = { sessionId: work.sessionId, body: { message: work.title, tree, omitPersonal: true } };
        const { commit } = (await commits.create(input, await callFor(session, work))).body;
        // The next owner may have to push it.
        await session.workspace.storeFolder();
        return commit;
      }),
    ),
    propose: owners.define("session.propose_work", async (session, work) => {
      const { commit, title, body } = work;
      const known = session.record.pullRequest;
      // Somebody may have closed it since the answer was lost.
      if (known?.commit === commit) return known.url;
      if (session.record.visibility === "private") throw sessionMadePrivate();
      await session.workspace.restoreFolder();
      const call = await callFor(session, work);
      const current = work.keepsText && known?.state === "open" ? await pullRequests.refresh(work.tenantId, session) : null;
      const text = current?.state === "open" ? { title: current.title } : { title, body: withoutLoopbackLinks(body) };
      const proposed = await pullRequests.propose({ commit, ...text }, call);
      await pullRequests.recordProposal(call, proposed);
      return proposed.pullRequest.url;
    }),
  };
}
