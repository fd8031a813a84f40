import Download from "lucide/dist/esm/icons/download.mjs";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { SessionView } from "#sdk/view";
import { EditorItems } from "../content/editor-items.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { downloadWorkspaceFile } from "../gateway/workspace-files.ts";
import type { WorkspaceFile } from "../open-files/workspace-file.ts";
import { attempt } from "../page/problems.ts";
import { open } from "../page/router.ts";
import { baseName } from "../page/tree-rows.ts";
import { NewTabButton } from "../preview/preview-frame.tsx";
import { IconButton } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { useAction } from "../ui/form.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Menu } from "../ui/menu.tsx";
import { Skeleton } from "../ui/status.tsx";
import { Switch } from "../ui/switch.tsx";
import { Editing } from "./editing.tsx";
import { FileContent, isHtml, isMarkdown } from "./file-content.tsx";
import { Versions } from "./versions.tsx";

const MODE_NAMES = { content: "Content", source: "Source", versions: "Versions" };

interface FileViewProps {
  readonly file: WorkspaceFile;
  readonly view: SessionView;
  /** Query of the link that has opened the file. A new object for each such link. */
  readonly query: URLSearchParams;
  /** Whether the person may change the files of the session. */
  readonly isChangeable: boolean;
}

type Mode = "content" | "source" | "versions";

/** A file with its actions: its content, its versions, or its editor. */
export function FileView({ file, view, query, isChangeable }: FileViewProps): JSX.Element {
  const { sessionId, path } = file;
  const [content, problem] = [file.content.value, file.problem.value];
  const present = content?.kind === "file" ? content : null;
  const line = Number.parseInt(query.get("line") ?? "", 10) || undefined;
  const [chosen, setChosen] = useState<{ readonly mode: Mode; readonly query: URLSearchParams }>();
  // Previews serve no hidden files.
  const isPage = isHtml(path) && !/(?:^|\/)\./.test(path) && isChangeable && present?.text != null;
  const hasPreview = present?.text != null && (isPage || present.image !== null || (isMarkdown(path) && !present.isPart));
  const changed = view.files.find((one) => one.path === path);
  const isDeleted = content?.kind === "missing" && changed !== undefined;
  const linked = query.has("versions") || isDeleted ? "versions" : line === undefined ? "content" : "source";
  const wanted = chosen?.query === query ? chosen.mode : linked;
  const mode = wanted === "source" && !hasPreview ? "content" : wanted;
  const isEditable = isChangeable && file.editable.value !== null;
  useEffect(() => {
    if (isEditable && query.has("edit")) file.beginEdit();
  }, [query, content === null]);
  const title = <Title sessionId={sessionId} path={path} />;
  if (file.edit.value !== null) {
    const close = () => {
      file.setEdit(null);
      if (query.has("edit")) open({ page: "file", sessionId, path, query: "" }, true);
    };
    return <Editing file={file} title={title} line={line} onClose={close} />;
  }
  const edit = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    // The editor does not take the focus from the tree, and not every click moves it to a button.
    currentTarget.focus();
    file.beginEdit();
  };
  const modes: Mode[] = hasPreview ? ["content", "source", "versions"] : ["content", "versions"];
  return (
    <section class="file-view" aria-label={path}>
      <header class="file-bar">
        {title}
        <Switch
          label="What to show"
          value={mode}
          choices={modes.map((value) => ({ value, name: value === "content" && hasPreview ? "Rendered" : MODE_NAMES[value] }))}
          onChange={(next) => setChosen({ mode: next, query })}
        />
        {isPage && <NewTabButton sessionId={sessionId} target={{ path }} />}
        {isEditable && (
          <IconButton label="Edit" onClick={edit}>
            <Icon name="edit" size={15} />
          </IconButton>
        )}
        {present !== null && <DownloadButton file={file} />}
        {present !== null && (
          <Menu label="Actions for this file" icon="more">
            <EditorItems sessionId={sessionId} path={path} line={line} />
          </Menu>
        )}
      </header>
      <Failure message={problem} onRetry={() => void file.reload()} />
      {mode === "versions" ? (
        <Versions sessionId={sessionId} path={path} view={view} isDeleted={content?.kind === "missing"} isChangeable={isChangeable} />
      ) : present !== null ? (
        <FileContent
          file={file}
          content={present}
          isSource={mode === "source" || (isHtml(path) && !isPage)}
          line={line}
          target={query}
          canQuote={isChangeable}
        />
      ) : content !== null ? (
        <p class="file-note">The workspace has no such file.</p>
      ) : (
        problem === null && <Skeleton lines={8} />
      )}
    </section>
  );
}

function Title({ sessionId, path }: { sessionId: string; path: string }): JSX.Element {
  const name = baseName(path);
  return (
    <div class="file-title">
      <Link to={{ page: "file", sessionId }} class="icon-button to-tree" aria-label="All files" title="All files">
        <Icon name="back" />
      </Link>
      <h2 class="mono" title={path}>
        <span class="soft cut">{visibleText(path.slice(0, -name.length))}</span>
        <span class="cut">{visibleText(name)}</span>
      </h2>
    </div>
  );
}

function DownloadButton({ file: { sessionId, path } }: { file: WorkspaceFile }): JSX.Element {
  const { run, isBusy } = useAction();
  const download = () => {
    const saved = downloadWorkspaceFile(sessionId, path);
    attempt(saved);
    return saved;
  };
  return (
    <IconButton label="Download" aria-busy={isBusy} onClick={() => isBusy || run(download)}>
      {isBusy ? <span class="dot working" /> : <Drawing node={Download} size={15} />}
    </IconButton>
  );
}
