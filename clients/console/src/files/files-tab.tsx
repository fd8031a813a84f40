import "../styles/files.css";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Session } from "#sdk";
import { changeOf, type SessionView } from "#sdk/view";
import { mayChange } from "../gateway/may-change.ts";
import { addressOf } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { Link } from "../ui/link.tsx";
import { FileFinder } from "./file-finder.tsx";
import { FileTree } from "./file-tree.tsx";
import { FileView } from "./file-view.tsx";
import { useRefresh } from "./use-refresh.ts";
import { unsavedPaths, workspaceFile } from "./workspace-file.ts";
import { WorkspaceTree } from "./workspace-tree.ts";

interface FilesTabProps {
  readonly session: Session;
  readonly view: SessionView;
  /** Its query may have `line=N`, `edit` or `versions`. */
  readonly route: Route;
}

/** The files of a workspace: their tree, and the open one beside it or, where there is no room, in its place. */
export function FilesTab({ session, view, route }: FilesTabProps): JSX.Element {
  const { id: sessionId } = session;
  const path = "path" in route ? route.path : undefined;
  // A route that the browser has opened has its query only in the address.
  const query = useMemo(() => new URLSearchParams(route.query ?? (addressOf(route) === location.pathname ? location.search : "")), [route]);
  const tree = useMemo(() => new WorkspaceTree(sessionId), [sessionId]);
  const file = useMemo(() => (path === undefined ? null : workspaceFile(sessionId, path)), [sessionId, path]);
  const isFolder = file?.content.value?.kind === "folder";
  const changes = useMemo(() => new Map(view.files.map((changed) => [changed.path, changeOf(changed)])), [view.files]);
  const frame = useRef<HTMLDivElement>(null);
  const finishedTools = view.activeTurn?.items.filter((item) => item.type === "tool" && item.status === "completed").length;
  const refresh = async () => (await Promise.all([tree.refresh(), file?.reload()]))[0] + 1;
  useRefresh(frame, refresh, [tree, view.files, view.workspaceEvents, finishedTools, session.source?.state]);
  useEffect(() => void file?.reload(), [file]);
  useEffect(() => tree.reveal(isFolder ? `${path}/` : (path ?? "")), [tree, route, isFolder]);
  const unsaved = unsavedPaths(sessionId);
  return (
    <div ref={frame} class="files-frame">
      <div class={`files-tab ${file === null || isFolder ? "" : "with-file"}`}>
        <div class="files-side">
          <FileFinder sessionId={sessionId}>
            <Unsaved sessionId={sessionId} paths={unsaved.filter((other) => other !== path)} />
            <FileTree sessionId={sessionId} tree={tree} selected={path} changes={changes} unsaved={unsaved} />
          </FileFinder>
        </div>
        {file === null || isFolder ? (
          <p class="file-view file-note">Choose a file to read, edit or download it.</p>
        ) : (
          <FileView key={`${sessionId} ${path}`} file={file} view={view} query={query} isChangeable={mayChange(session)} />
        )}
      </div>
    </div>
  );
}

/** Links to the other files with unsaved text, which may be in a closed folder or deleted. */
function Unsaved({ sessionId, paths }: { sessionId: string; paths: readonly string[] }): JSX.Element | null {
  if (paths.length === 0) return null;
  return (
    <div class="unsaved-files">
      <strong>Not saved</strong>
      {paths.map((path) => (
        <Link key={path} to={{ page: "file", sessionId, path }} class="cut" title={path}>
          {path}
        </Link>
      ))}
    </div>
  );
}
