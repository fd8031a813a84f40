import type { ComponentChildren, JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { FileIteration } from "#sdk";
import { Code, CopyButton } from "../content/code-block.tsx";
import { Lines } from "../content/diff.tsx";
import { diffOf } from "../content/diff-parts.ts";
import { MediaView } from "../content/media.tsx";
import { client, may } from "../gateway/client.ts";
import { loadVersion } from "../gateway/file-versions.ts";
import { openSession } from "../gateway/open-session.ts";
import { announce } from "../page/announce.ts";
import { now } from "../page/clock.ts";
import { quote } from "../page/drafts.ts";
import { changesText as text } from "../texts/changes.ts";
import { ago, bytes } from "../texts/format.ts";
import { Skeleton } from "../ui/status.tsx";
import { Switch } from "../ui/switch.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { Problem } from "./changes.tsx";

interface FileProps {
  readonly sessionId: string;
  readonly path: string;
  /** Newest version that the page knows of, so that the list is loaded again when there is another one. */
  readonly newest: number;
}

/** A file, its versions, and what changed between them. */
export function FilePage({ sessionId, path, newest }: FileProps): JSX.Element {
  const { value: history, problem } = useLoaded(() => client.fileHistory({ sessionId, path }), [sessionId, path, newest]);
  const [chosen, setChosen] = useState<number | null>(null);
  const versions = history?.iterations ?? [];
  const shown = versions.find(({ iteration }) => iteration === chosen) ?? versions.at(-1);
  const view = openSession(sessionId).view.value;
  const isDeleted = view?.files.find((file) => file.path === path)?.last.change === "deleted";
  const isRestorable = may("session:write") && (isDeleted || shown !== versions.at(-1));
  return (
    <div class="column file-page">
      <header class="changes-header">
        <h2 class="mono path">{path}</h2>
      </header>
      {problem !== null && <p class="empty">{problem.message}</p>}
      {history === null && problem === null && <Skeleton lines={8} />}
      {history !== null && shown === undefined && <p class="empty">{text.noVersions}</p>}
      {shown !== undefined && (
        <>
          <ol class="versions" aria-label={text.versions}>
            {versions.toReversed().map((version) => (
              <Version key={version.iteration} version={version} isShown={version === shown} onChoose={setChosen} />
            ))}
          </ol>
          {isDeleted && <p class="soft">{text.fileIsDeleted}</p>}
          <Content
            sessionId={sessionId}
            path={path}
            version={shown}
            actions={
              isRestorable && (
                <RestoreButton
                  key={shown.iteration}
                  isDisabled={view?.activeTurn != null}
                  onRestore={async () => {
                    await client.restoreFile({ sessionId, path, iteration: shown.iteration });
                    // The new version is shown.
                    setChosen(null);
                    announce(text.restored(shown.iteration));
                  }}
                />
              )
            }
          />
        </>
      )}
    </div>
  );
}

/** Makes an earlier version the newest one. No version is lost, so that nobody has to confirm it. */
function RestoreButton({ isDisabled, onRestore }: { isDisabled: boolean; onRestore: () => Promise<void> }): JSX.Element {
  const [problem, setProblem] = useState<string | null>(null);
  const restore = () => {
    setProblem(null);
    onRestore().catch((error: Error) => setProblem(error.message));
  };
  return (
    <>
      {problem !== null && (
        <span class="bad" role="alert">
          {problem}
        </span>
      )}
      <button type="button" class="button small" disabled={isDisabled} onClick={restore}>
        {text.restore}
      </button>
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
      <button type="button" aria-current={isShown ? "true" : undefined} onClick={() => onChoose(iteration)}>
        <strong>{text.version(iteration)}</strong>
        <span class="soft">
          {ago(timestamp, now.value)} · {bytes(size)}
        </span>
      </button>
    </li>
  );
}

interface ContentProps {
  readonly sessionId: string;
  readonly path: string;
  readonly version: FileIteration;
  /** Shown at the end of the header. */
  readonly actions: ComponentChildren;
}

function Content({ sessionId, path, version, actions }: ContentProps): JSX.Element {
  const { iteration, size } = version;
  const [view, setView] = useState<"content" | "changes">("content");
  const load = (wanted: number) => (wanted < 1 ? null : loadVersion(sessionId, path, wanted));
  const { value, problem } = useLoaded(() => Promise.all([load(iteration), load(iteration - 1)]), [sessionId, path, iteration]);
  const [current, previous] = value ?? [];
  const content = current?.text ?? null;
  const diff = useMemo(() => (content === null ? null : diffOf(previous?.text ?? null, content)), [content, previous]);
  return (
    <section class="card file-content">
      <header>
        <Switch
          label={text.whatToShow}
          value={view}
          choices={[
            { value: "content", name: text.content },
            { value: "changes", name: text.changedHere },
          ]}
          onChange={setView}
        />
        <span class="push" />
        {content !== null && <CopyButton content={content} />}
        {actions}
      </header>
      {problem !== null && <Problem error={problem} size={size} />}
      {value === null && problem === null && <Skeleton lines={8} />}
      {current?.image != null && (
        <div class="images">
          <MediaView media={current.image} description={path} />
        </div>
      )}
      {current !== undefined && current !== null && content === null && current.image === null && (
        <p class="soft padded">{text.binaryFile(bytes(size))}</p>
      )}
      {content !== null && view === "content" && (
        <NumberedCode code={content} path={path} onQuote={(line, quoted) => quote(sessionId, path, line, quoted)} />
      )}
      {diff !== null && view === "changes" && <Lines diff={diff} onQuote={(line, quoted) => quote(sessionId, path, line, quoted)} />}
    </section>
  );
}

interface NumberedCodeProps {
  readonly code: string;
  readonly path: string;
  readonly onQuote: (line: number, content: string) => void;
}

/** A file with its line numbers. They are one text, as a long file has too many of them for buttons. */
function NumberedCode({ code, path, onQuote }: NumberedCodeProps): JSX.Element {
  const lines = useMemo(() => code.replace(/\n$/, "").split("\n"), [code]);
  const numbers = useMemo(() => lines.map((_, index) => index + 1).join("\n"), [lines]);
  const click = ({ currentTarget, offsetY }: MouseEvent & { currentTarget: HTMLElement }) => {
    const index = Math.min(lines.length - 1, Math.floor((offsetY / currentTarget.offsetHeight) * lines.length));
    onQuote(index + 1, lines[index] ?? "");
  };
  if (code === "") return <p class="soft padded">{text.emptyFile}</p>;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls sideways has to take the focus
    <div class="source" tabIndex={0}>
      {/* By keyboard, lines are quoted in the view of the changes. */}
      <pre class="numbers" aria-hidden="true" title={text.quoteAnyLine} onClick={click}>
        {numbers}
      </pre>
      <pre>
        <Code code={code} language={path.slice(path.lastIndexOf(".") + 1)} isComplete />
      </pre>
    </div>
  );
}
