import type { ComponentChildren, JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { type FileIteration, GatewayError } from "#sdk";
import type { SessionView } from "#sdk/view";
import { CopyButton } from "../content/code-block.tsx";
import { Lines } from "../content/diff.tsx";
import { diffOf } from "../content/diff-parts.ts";
import { MediaView } from "../content/media.tsx";
import { client } from "../gateway/client.ts";
import { loadVersion } from "../gateway/file-versions.ts";
import { announce } from "../page/announce.ts";
import { now } from "../page/clock.ts";
import { ago, bytes } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { useAction } from "../ui/form.tsx";
import { Skeleton } from "../ui/status.tsx";
import { Switch } from "../ui/switch.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { SourceView } from "./source-view.tsx";

interface VersionsProps {
  readonly sessionId: string;
  readonly path: string;
  readonly view: SessionView;
  readonly isDeleted: boolean;
  /** Whether the person may restore a version. */
  readonly isChangeable: boolean;
}

/** The stored versions of a file, and the changes between them. */
export function Versions({ sessionId, path, view, isDeleted, isChangeable }: VersionsProps): JSX.Element {
  const newest = view.files.find((file) => file.path === path)?.last.iteration;
  const { value: history, problem } = useLoaded(() => client.fileHistory({ sessionId, path }), [sessionId, path, newest]);
  const [chosen, setChosen] = useState<number | null>(null);
  const versions = history?.iterations ?? [];
  const shown = versions.find(({ iteration }) => iteration === chosen) ?? versions.at(-1);
  if (problem !== null) return <p class="file-note">{problem.message}</p>;
  if (history === null) return <Skeleton lines={8} />;
  if (shown === undefined) return <p class="file-note">No version of this file is stored.</p>;
  const restore = async () => {
    await client.restoreFile({ sessionId, path, iteration: shown.iteration });
    // The new version is shown.
    setChosen(null);
    announce(`Version ${shown.iteration} is the newest again.`);
  };
  return (
    <>
      {isDeleted && <p class="file-notice">This file is deleted. Restore a version to get it back.</p>}
      <ol class="versions" aria-label="Versions">
        {versions.toReversed().map((version) => (
          <Version key={version.iteration} version={version} isShown={version === shown} onChoose={setChosen} />
        ))}
      </ol>
      <Content sessionId={sessionId} path={path} version={shown} previous={versions[versions.indexOf(shown) - 1]}>
        {isChangeable && (isDeleted || shown !== versions.at(-1)) && (
          <RestoreButton key={shown.iteration} isDisabled={view.activeTurn !== null} onRestore={restore} />
        )}
      </Content>
    </>
  );
}

/** Makes an earlier version the newest one. No version is lost, so that nobody has to confirm it. */
function RestoreButton({ isDisabled, onRestore }: { isDisabled: boolean; onRestore: () => Promise<void> }): JSX.Element {
  const { run, problem } = useAction();
  return (
    <>
      {problem !== null && (
        <span class="bad" role="alert">
          {problem}
        </span>
      )}
      <Button size="small" disabled={isDisabled} onClick={() => run(onRestore)}>
        Restore this version
      </Button>
    </>
  );
}

function Version({
  version,
  isShown,
  onChoose,
}: {
  version: FileIteration;
  isShown: boolean;
  onChoose: (iteration: number) => void;
}): JSX.Element {
  const { iteration, timestamp, size } = version;
  return (
    <li>
      <Button variant="plain" aria-current={isShown ? "true" : undefined} onClick={() => onChoose(iteration)}>
        <strong>v{iteration}</strong>
        <span class="soft">
          {ago(timestamp, now.value)} · {bytes(size)}
        </span>
      </Button>
    </li>
  );
}

interface ContentProps {
  readonly sessionId: string;
  readonly path: string;
  readonly version: FileIteration;
  readonly previous: FileIteration | undefined;
  /** Actions at the end of the header. */
  readonly children: ComponentChildren;
}

function Content({ sessionId, path, version, previous, children }: ContentProps): JSX.Element {
  const [mode, setMode] = useState<"text" | "changes">("text");
  const load = (wanted: FileIteration | undefined) => wanted && loadVersion(sessionId, path, wanted.iteration);
  const { value, problem } = useLoaded(() => Promise.all([load(version), load(previous)]), [sessionId, path, version.iteration]);
  const [current, before] = value ?? [];
  const content = current?.text ?? null;
  const diff = useMemo(() => (content === null || mode === "text" ? null : diffOf(before?.text ?? null, content)), [content, before, mode]);
  const isTooLarge = problem instanceof GatewayError && problem.code === "FILE_TOO_LARGE";
  const isBinary = current !== undefined && content === null && current.image === null;
  return (
    <>
      <div class="version-bar">
        <Switch
          label="What to show of the version"
          value={mode}
          choices={[
            { value: "text", name: "Text" },
            { value: "changes", name: "Changes" },
          ]}
          onChange={setMode}
        />
        <span class="push" />
        {content !== null && <CopyButton content={content} />}
        {children}
      </div>
      {(problem !== null || isBinary) && (
        <p class="file-note">{isTooLarge || isBinary ? `This file cannot be shown here (${bytes(version.size)}).` : problem?.message}</p>
      )}
      {value === null && problem === null && <Skeleton lines={8} />}
      {current?.image != null && (
        <div class="file-body images">
          <MediaView media={current.image} description={path} />
        </div>
      )}
      {content !== null && diff === null && <SourceView code={content} path={path} onQuote={undefined} />}
      {diff !== null && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
        <div class="file-body" tabIndex={0}>
          <Lines diff={diff} />
        </div>
      )}
    </>
  );
}
