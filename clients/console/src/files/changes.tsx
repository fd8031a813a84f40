import RotateCcwClock from "lucide/dist/esm/icons/rotate-ccw-clock.mjs";
import type { ComponentChildren, JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { GatewayError } from "#sdk";
import type { SessionView, TurnView } from "#sdk/view";
import { diffOf } from "../content/diff-parts.ts";
import { MediaView } from "../content/media.tsx";
import { type FileVersion, loadVersion } from "../gateway/file-versions.ts";
import { mayChange } from "../gateway/may-change.ts";
import { openSession } from "../gateway/open-session.ts";
import { rewinding } from "../gateway/rewinding.ts";
import { bytes, counted } from "../page/format.ts";
import { open } from "../page/router.ts";
import type { TabProps } from "../page/tab-props.ts";
import { OtherComments } from "../review/comments/comment-card.tsx";
import { ChangesFrame } from "../review/diff/changes-frame.tsx";
import { numberedLines } from "../review/diff/diff-lines.ts";
import { FileSection } from "../review/diff/file-section.tsx";
import type { ListedFile } from "../review/diff/listed-file.ts";
import { GitChanges } from "../review/git-changes.tsx";
import { CloneNote } from "../review/repository-notes.tsx";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Drawing } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Skeleton } from "../ui/status.tsx";
import { Switch } from "../ui/switch.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { type FileChange, fileChanges, lastChanged } from "./changed-files.ts";
import "../styles/changes.css";

/** The changes of a session: from git if its workspace is a repository, and otherwise from the versions of its files. */
export function Changes(tab: TabProps): JSX.Element {
  const { session, view } = tab;
  const withoutGit = (failure: ComponentChildren) => <VersionChanges {...tab} failure={failure} />;
  const origin = session.source;
  if (origin !== undefined && origin.state !== "ready") {
    return (
      <div class="padded">
        <CloneNote session={session} />
      </div>
    );
  }
  return (origin ?? session.changes ?? view.checkpoint) === undefined ? withoutGit(null) : <GitChanges {...tab} withoutGit={withoutGit} />;
}

/** The changes between the stored versions of a session's files. */
function VersionChanges({ session, view, route, failure }: TabProps & { failure: ComponentChildren }): JSX.Element {
  const { id: sessionId } = session;
  const [isOfLastTurn, setOfLastTurn] = useState(false);
  const last = lastChanged(view.turns);
  const named = view.turns.find(({ id }) => "turnId" in route && id === route.turnId);
  const turn = named ?? (isOfLastTurn ? last : undefined);
  const changes = fileChanges(turn === undefined ? view : { ...view, turns: [turn] }, isOfLastTurn || turn !== undefined);
  const listed = changes
    .map((change) => ({ ...listedFile(change), versions: change }))
    .sort((one, other) => (one.path < other.path ? -1 : 1));
  const choice = (
    <Switch
      label="Which changes"
      value={isOfLastTurn || named !== undefined ? "turn" : "session"}
      choices={[
        { value: "session", name: "Whole session" },
        { value: "turn", name: named === undefined || named === last ? "Last turn" : "An earlier turn" },
      ]}
      onChange={(scope) => {
        setOfLastTurn(scope === "turn");
        open({ page: "changes", sessionId }, true);
      }}
    />
  );
  return (
    <ChangesFrame
      sessionId={sessionId}
      scope={
        <>
          {choice}
          <h2 class="unseen">{counted(changes.length, "changed file")}</h2>
          <span class="push" />
        </>
      }
      files={listed}
      draw={({ path, versions }) => <Change key={path} {...versions} sessionId={sessionId} isChangeable={mayChange(session)} />}
    >
      <div class="changes-notes">
        {failure}
        {turn !== undefined && mayChange(session) && <ChosenTurn view={view} turn={turn} />}
        {changes.length === 0 && <p class="empty">No file was changed.</p>}
        {turn === undefined && view.firstSeq > 1 && <EarlierChanges sessionId={sessionId} />}
      </div>
      <OtherComments sessionId={sessionId} listed={listed} />
    </ChangesFrame>
  );
}

function listedFile({ path, oldPath, from, to }: FileChange): ListedFile {
  const change = oldPath !== undefined ? "renamed" : to === null ? "deleted" : from === null ? "created" : "modified";
  return { path, change, fingerprint: `${from} ${to} ${path}` };
}

/** The prompt of the turn whose changes are shown, and a button that rewinds it. */
function ChosenTurn({ view, turn }: { view: SessionView; turn: TurnView }): JSX.Element {
  return (
    <div class="last-turn">
      <span class="soft cut">{turn.start?.text}</span>
      <Button
        disabled={view.activeTurn !== null || view.queue.length > 0}
        onClick={() => {
          rewinding.value = turn;
        }}
      >
        Rewind this turn
      </Button>
    </div>
  );
}

/** A long session is loaded from its end, so that changes of its first turns are missing until somebody wants them. */
function EarlierChanges({ sessionId }: { sessionId: string }): JSX.Element {
  const session = openSession(sessionId);
  const isLoading = session.isLoadingEarlier.value;
  const problem = session.earlierProblem.value;
  if (problem !== null)
    return <Failure message={`Earlier turns were not loaded. ${problem.message}`} onRetry={() => void session.loadEarlier()} />;
  return (
    <p class="soft earlier-changes">
      Earlier turns of this long session are not loaded yet. They may have changed more files.
      <Button disabled={isLoading} onClick={() => void session.loadEarlier()}>
        {isLoading ? "Loading …" : "Load earlier turns"}
      </Button>
    </p>
  );
}

type ChangeProps = FileChange & { readonly sessionId: string; readonly isChangeable: boolean };

const Change = memo(({ sessionId, isChangeable, ...change }: ChangeProps) => {
  const { path, oldPath, from, to, size, isEarlierUnknown } = change;
  const element = useRef<HTMLElement>(null);
  const { value, problem } = useLoaded(
    () =>
      Promise.all([
        from === null ? null : loadVersion(sessionId, oldPath ?? path, from),
        to === null ? null : loadVersion(sessionId, path, to),
      ]),
    [sessionId, path, oldPath, from, to],
  );
  const diff = useMemo(
    () => (value?.every((version) => version?.text !== null) ? diffOf(value[0]?.text ?? null, value[1]?.text ?? "") : null),
    [value],
  );
  const isLoading = value === null && problem === null;
  const lines = useMemo(
    () => (isLoading ? null : diff === null || diff.added + diff.removed === 0 ? [] : numberedLines(diff)),
    [diff, isLoading],
  );
  const origin = isEarlierUnknown ? ["earlier content unknown"] : from === null ? ["new"] : [];
  return (
    <FileSection
      sessionId={sessionId}
      file={listedFile(change)}
      element={element}
      mayChange={isChangeable}
      isFile={to !== null}
      added={diff?.added ?? 0}
      removed={diff?.removed ?? 0}
      remarks={oldPath !== undefined ? [`renamed from ${oldPath}`] : to === null ? ["deleted"] : origin}
      lines={lines}
      actions={
        <Link
          to={{ page: "file", sessionId, path, query: "?versions" }}
          class="icon-button"
          aria-label={`Versions of ${path}`}
          title="Versions"
        >
          <Drawing node={RotateCcwClock} size={14} />
        </Link>
      }
    >
      {problem !== null && <Problem error={problem} size={size} />}
      {diff !== null && <p class="soft padded">{size === 0 ? "Empty" : "Its content is unchanged."}</p>}
      {diff === null && value !== null && <BinaryChange before={value[0]} after={value[1]} />}
      {isLoading && <Skeleton lines={3} />}
    </FileSection>
  );
});

/** The versions of a file that is not text: images beside each other, or their sizes. */
function BinaryChange({ before, after }: { before: FileVersion | null; after: FileVersion | null }): JSX.Element {
  const shown = [
    { version: before, name: "Before" },
    { version: after, name: "After" },
  ].flatMap(({ version, name }) => (version === null ? [] : [{ version, name }]));
  if (shown.every(({ version }) => version.image === null)) {
    return <p class="soft padded">This file is not text ({shown.map(({ version }) => bytes(version.size)).join(" → ")}).</p>;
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
function Problem({ error, size }: { error: Error; size: number }): JSX.Element {
  const isTooLarge = error instanceof GatewayError && error.code === "FILE_TOO_LARGE";
  return <p class="soft padded">{isTooLarge ? `This file is too large to be shown (${bytes(size)}).` : error.message}</p>;
}
