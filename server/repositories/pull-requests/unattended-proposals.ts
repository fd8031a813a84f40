import { withoutLoopbackLinks } from "../../core/markdown/loopback-links.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { Call } from "../../core/request/call.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { requireMember } from "../../sessions/api/background/background-sessions.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { OwnerCalls, SessionKey, SessionOperation } from "../../sessions/directory/owner-calls.ts";
import { sessionMadePrivate } from "../../sessions/errors.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { type CommitWorkParts, commitWork } from "../deliveries/commit-work.ts";
import type { PullRequests } from "./pull-requests.ts";

interface Options extends Pick<ModuleContext, "logger">, CommitWorkParts {
  readonly owners: Pick<OwnerCalls, "define">;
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
  /** See `commitWork`. */
  readonly commit: SessionOperation<Work, string | null>;
  /** Pushes a commit. Returns the URL of its pull request. With `keepsText`, an open one keeps its title and description. */
  readonly propose: SessionOperation<Work & { readonly commit: string; readonly body: string; readonly keepsText?: boolean }, string>;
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
        return commitWork({ diffs, commits }, await callFor(session, work), { message: work.title, isPublished: true });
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
