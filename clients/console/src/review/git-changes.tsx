import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { type ChangedFilePage, GatewayError, type Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { Counts } from "../content/counts.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { rewinding } from "../gateway/rewinding.ts";
import { reviewText as text } from "../texts/review.ts";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { Skeleton } from "../ui/status.tsx";
import { PAGE } from "../ui/use-lists.ts";
import { ChangedFileCard } from "./changed-file.tsx";
import { GitIcon } from "./git-icons.tsx";
import { PullRequestCard } from "./pull-request.tsx";
import { mayChange } from "./session-access.ts";
import { originOf, shortHash } from "./session-origin.ts";
import { type Scope, useChanges } from "./use-changes.ts";
import { WayBack } from "./way-back.tsx";

/** Number of characters of a prompt that name its turn. */
const PROMPT_LENGTH = 60;

interface GitChangesProps {
  readonly session: Session;
  readonly view: SessionView;
  /** Shown if the workspace turns out to be no git repository. */
  readonly withoutGit: JSX.Element;
}

/** The changes of a session's repository, and their way back. */
export function GitChanges({ session, view, withoutGit }: GitChangesProps): JSX.Element {
  const [wanted, setWanted] = useState<Scope>("branch");
  const [count, setCount] = useState(PAGE);
  const turn = view.turns.find(({ id }) => wanted === `turn ${id}`);
  // The chosen turn may have been rewound.
  const scope = wanted.startsWith("turn ") && turn === undefined ? "branch" : wanted;
  const { value, problem, reload } = useChanges(session.id, view, scope, count);
  if (scope === "branch" && problem instanceof GatewayError && problem.code === "INVALID_STATE") {
    return (
      <>
        <Failure message={problem.message} onRetry={reload} />
        {withoutGit}
      </>
    );
  }
  const { shown, branch } = value?.scope === scope ? value : { shown: null, branch: null };
  const choose = (chosen: Scope) => {
    setWanted(chosen);
    setCount(PAGE);
  };
  const base = session.pullRequest?.state === "open" ? session.pullRequest.base : originOf(session)?.ref;
  const isIdle = view.activeTurn === null && view.queue.length === 0;
  return (
    <div class="column changes">
      <header class="review-header">
        {shown !== null && <h2>{text.changedCount(shown.totals.files)}</h2>}
        {shown !== null && <Counts added={shown.totals.additions} removed={shown.totals.deletions} />}
        <span class="push" />
        <button type="button" class="quiet" onClick={reload}>
          {text.refresh}
        </button>
        <select
          class="agent-choice"
          aria-label={text.whichChanges}
          value={scope}
          onChange={({ currentTarget }) => choose(currentTarget.value as Scope)}
        >
          <option value="branch">{text.scopeBranch(base)}</option>
          <option value="uncommitted">{text.scopeUncommitted}</option>
          <optgroup label={text.turns}>
            {view.turns.toReversed().map(({ id, start }) => (
              <option key={id} value={`turn ${id}`}>
                {start?.text.slice(0, PROMPT_LENGTH) || text.turnOfAgent}
              </option>
            ))}
          </optgroup>
        </select>
        {turn !== undefined && mayChange(session) && (
          <button
            type="button"
            class="button"
            disabled={!isIdle}
            onClick={() => {
              rewinding.value = turn;
            }}
          >
            {text.rewindTurn}
          </button>
        )}
        {shown !== null && branch !== null && <WayBack session={session} view={view} shown={shown} branch={branch} onChange={reload} />}
      </header>
      {problem !== null && <Failure message={problem.message} onRetry={reload} />}
      {shown === null && problem === null && <Skeleton lines={6} />}
      {turn === undefined && session.pullRequest !== undefined && <PullRequestCard session={session} pullRequest={session.pullRequest} />}
      {session.inPlace && shown !== null && shown.totals.files > 0 && <p class="soft">{text.inPlaceChanges}</p>}
      {shown !== null && <Remarks changes={shown} />}
      {shown?.totals.files === 0 && <p class="empty">{scope === "uncommitted" ? text.nothingUncommitted : text.noChanges}</p>}
      {shown?.items.map((file) => (
        <ChangedFileCard key={`${scope} ${file.path}`} sessionId={session.id} file={file} from={shown.from} to={shown.to} />
      ))}
      {shown !== null && shown.nextCursor !== null && (
        <button type="button" class="button" onClick={() => setCount(count + PAGE)}>
          {text.showMore(shown.totals.files - shown.items.length)}
        </button>
      )}
    </div>
  );
}

/** The commits of the changes, and what the changes may lack. */
function Remarks({ changes: { commits, warning, skipped } }: { changes: ChangedFilePage }): JSX.Element {
  return (
    <>
      {warning !== undefined && <p class="warning">{visibleText(warning)}</p>}
      {skipped !== undefined && (
        <div class="warning">
          {text.skipped}
          <ul class="paths">
            {skipped.map(({ path, reason }) => (
              <li key={path}>
                <code>{visibleText(path)}</code> ({text.skipReasons[reason]})
              </li>
            ))}
          </ul>
        </div>
      )}
      {commits.length > 0 && (
        <details class="quiet-item">
          <summary>
            <GitIcon name="commit" />
            <h3>{text.commitCount(commits.length)}</h3>
            <Icon name="open" size={14} />
          </summary>
          <ul class="looks">
            {commits.map(({ commit, subject }) => (
              <li key={commit}>
                <code class="soft">{shortHash(commit)}</code> {visibleText(subject)}
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
