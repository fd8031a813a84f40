import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { GatewayError, type Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { FileDiff } from "../content/diff.tsx";
import { MediaView } from "../content/media.tsx";
import { may } from "../gateway/client.ts";
import { type FileVersion, loadVersion } from "../gateway/file-versions.ts";
import { openSession } from "../gateway/open-session.ts";
import { rewinding } from "../gateway/rewinding.ts";
import { quote } from "../page/drafts.ts";
import { GitChanges } from "../review/git-changes.tsx";
import { CloneNote } from "../review/repository-notes.tsx";
import { originOf } from "../review/session-origin.ts";
import { changesText as text } from "../texts/changes.ts";
import { bytes } from "../texts/format.ts";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Skeleton } from "../ui/status.tsx";
import { Switch } from "../ui/switch.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { changesOf, type FileChange, lastChanged } from "./changed-files.ts";

/** Number of files whose changes are shown at once. */
const SHOWN = 30;

/** The changes of a session: from git if its workspace is a repository, and otherwise from the versions of its files. */
export function Changes({ sessionId, session, view }: { sessionId: string; session: Session | undefined; view: SessionView }): JSX.Element {
  const withoutGit = <VersionChanges sessionId={sessionId} view={view} />;
  if (session === undefined) return withoutGit;
  const origin = originOf(session);
  if (origin !== undefined && origin.state !== "ready") {
    return (
      <div class="column">
        <CloneNote session={session} />
      </div>
    );
  }
  return (origin ?? session.changes ?? view.checkpoint) === undefined ? (
    withoutGit
  ) : (
    <GitChanges session={session} view={view} withoutGit={withoutGit} />
  );
}

/** What a session made of its files, as diffs below each other. */
function VersionChanges({ sessionId, view }: { sessionId: string; view: SessionView }): JSX.Element {
  const [scope, setScope] = useState<"session" | "turn">("session");
  const [limit, setLimit] = useState(SHOWN);
  const changes = changesOf(view, scope === "turn");
  return (
    <div class="column changes">
      <header class="changes-header">
        <h2>{text.changedCount(changes.length)}</h2>
        <Switch
          label={text.whichChanges}
          value={scope}
          choices={[
            { value: "session", name: text.wholeSession },
            { value: "turn", name: text.lastTurn },
          ]}
          onChange={setScope}
        />
      </header>
      {scope === "turn" && may("session:write") && <LastTurn view={view} />}
      {changes.length === 0 && <p class="empty">{text.noChanges}</p>}
      {changes.slice(0, limit).map(({ path, oldPath, from, to, size }) => (
        <Change key={`${path} ${from} ${to}`} sessionId={sessionId} path={path} oldPath={oldPath} from={from} to={to} size={size} />
      ))}
      {changes.length > limit && (
        <button type="button" class="button" onClick={() => setLimit(limit + SHOWN)}>
          {text.showMore(changes.length - limit)}
        </button>
      )}
      {scope === "session" && view.firstSeq > 1 && <EarlierChanges sessionId={sessionId} />}
    </div>
  );
}

/** The prompt of the last turn that changed files, and a button that rewinds it. */
function LastTurn({ view }: { view: SessionView }): JSX.Element | null {
  const turn = lastChanged(view.turns);
  if (turn === undefined) return null;
  return (
    <div class="last-turn">
      <span class="soft cut">{turn.start?.text}</span>
      <button
        type="button"
        class="button"
        disabled={view.activeTurn !== null || view.queue.length > 0}
        onClick={() => {
          rewinding.value = turn;
        }}
      >
        {text.rewindTurn}
      </button>
    </div>
  );
}

/** A long session is loaded from its end, so that changes of its first turns are missing until somebody wants them. */
function EarlierChanges({ sessionId }: { sessionId: string }): JSX.Element {
  const session = openSession(sessionId);
  const isLoading = session.isLoadingEarlier.value;
  const problem = session.earlierProblem.value;
  if (problem !== null) return <Failure message={text.earlierFailed(problem.message)} onRetry={() => void session.loadEarlier()} />;
  return (
    <p class="soft earlier-changes">
      {text.earlierChanges}
      <button type="button" class="button" disabled={isLoading} onClick={() => void session.loadEarlier()}>
        {isLoading ? text.loading : text.loadEarlier}
      </button>
    </p>
  );
}

type ChangeProps = Omit<FileChange, "oldPath"> & { readonly sessionId: string; readonly oldPath: string | undefined };

const Change = memo(({ sessionId, path, oldPath, from, to, size, isEarlierUnknown }: ChangeProps) => {
  const { value, problem } = useLoaded(
    () =>
      Promise.all([
        from === null ? null : loadVersion(sessionId, oldPath ?? path, from),
        to === null ? null : loadVersion(sessionId, path, to),
      ]),
    [sessionId, path, oldPath, from, to],
  );
  const unknown = isEarlierUnknown ? text.earlierUnknown : undefined;
  const note = oldPath !== undefined ? text.renamedFrom(oldPath) : to === null ? text.changes.deleted : unknown;
  const versions = (
    <Link to={{ page: "file", sessionId, path }} class="quiet">
      {text.versions}
    </Link>
  );
  if (value?.every((version) => version === null || version.text !== null)) {
    const [before, after] = value;
    return (
      <FileDiff
        path={path}
        oldText={before?.text ?? null}
        newText={after?.text ?? ""}
        note={note}
        onQuote={(line, content) => quote(sessionId, path, line, content)}
        actions={versions}
      />
    );
  }
  return (
    <section class="card diff">
      <header>
        <Icon name="edit" />
        <h3 class="path">{path}</h3>
        <span class="soft cut remark">{note ?? (from === null ? text.newFile : null)}</span>
        <span class="push" />
        {versions}
      </header>
      {problem !== null && <Problem error={problem} size={size} />}
      {value !== null && <BinaryChange before={value[0]} after={value[1]} />}
      {value === null && problem === null && <Skeleton lines={3} />}
    </section>
  );
});

/** The versions of a file that is not text: images beside each other, or their sizes. */
function BinaryChange({ before, after }: { before: FileVersion | null; after: FileVersion | null }): JSX.Element {
  const shown = [
    { version: before, name: text.before },
    { version: after, name: text.after },
  ].flatMap(({ version, name }) => (version === null ? [] : [{ version, name }]));
  if (shown.every(({ version }) => version.image === null)) {
    return <p class="soft padded">{text.binaryFile(shown.map(({ version }) => bytes(version.size)).join(" → "))}</p>;
  }
  return (
    <div class="images">
      {shown.map(({ version, name }) => (
        <figure key={name}>
          {version.image !== null && <MediaView media={version.image} description={name} />}
          <figcaption class="soft">
            {shown.length > 1 && `${name} · `}
            {bytes(version.size)}
          </figcaption>
        </figure>
      ))}
    </div>
  );
}

/** The reason why a version is not shown. */
export function Problem({ error, size }: { error: Error; size: number }): JSX.Element {
  const isTooLarge = error instanceof GatewayError && error.code === "FILE_TOO_LARGE";
  return <p class="soft padded">{isTooLarge ? text.tooLarge(bytes(size)) : error.message}</p>;
}
