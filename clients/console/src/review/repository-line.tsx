import type { JSX } from "preact";
import type { Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { branchOf } from "./branch/branch-state.ts";
import { BranchStatus } from "./branch/branch-status.tsx";
import { BranchName } from "./branch-name.tsx";
import { GitIcon } from "./git-icons.tsx";
import { HostLink } from "./pull-request/host-link.tsx";
import { PullRequestLink } from "./pull-request.tsx";
import { cloningText, shortHash } from "./session-origin.ts";

/** The repository of a session with its branch and its pull request, or the progress of cloning it. */
export function RepositoryLine({ session, view }: { session: Session; view: SessionView | null }): JSX.Element | null {
  const origin = session.source;
  if (origin === undefined)
    return session.inPlace ? (
      <span class="soft cut place" title={session.cwd}>
        Works directly in {session.cwd}
      </span>
    ) : null;
  const { name, state } = origin;
  if (state === "cloning") return <span class="soft cut">{cloningText(origin)}</span>;
  if (state === "failed") return <span class="bad cut">{name} could not be cloned.</span>;
  const { source } = session;
  const checkpoint = view?.checkpoint;
  const checkedOut = checkpoint === undefined ? (origin.branch ?? origin.ref) : (checkpoint.branch ?? shortHash(checkpoint.head ?? ""));
  const branch = source?.branch ?? checkedOut;
  const base = branchOf(session.id).state.value?.base?.name ?? origin.ref;
  return (
    <>
      <span class="soft cut place">
        <span>{name}</span> <span class="unseen">· </span>
        <GitIcon name="branch" size={13} /> <BranchName session={session} name={branch} />{" "}
        {checkedOut !== branch ? (
          <span>(on {checkedOut})</span>
        ) : (
          base !== undefined && base !== branch && <span class="base-name">into {base}</span>
        )}
      </span>
      {view !== null && <BranchStatus session={session} view={view} />}
      {source?.pullRequest !== undefined && (
        <span class="pull-request-link">
          <HostLink url={source.pullRequestUrl}>
            <GitIcon name="pullRequest" size={14} />
            From <span class="unseen">pull request </span>#{source.pullRequest}
          </HostLink>
        </span>
      )}
      {session.pullRequest !== undefined && <PullRequestLink pullRequest={session.pullRequest} />}
    </>
  );
}
