import "../styles/files.css";
import type { JSX, RefObject } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Session } from "#sdk";
import { changeOf, type SessionView } from "#sdk/view";
import { mayChange } from "../gateway/may-change.ts";
import { unsavedPaths, workspaceFile } from "../open-files/workspace-file.ts";
import { addressOf } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { Link } from "../ui/link.tsx";
import { FileFinder } from "./file-finder.tsx";
import { FileTree } from "./file-tree.tsx";
import { FileView } from "./file-view.tsx";
import { WorkspaceTree } from "./workspace-tree.ts";

/** Time after which changes are found that no event reports, such as those from a terminal, in ms. */
const POLL_MS = 5000;
/** Pause after a refresh for each of its requests, in ms. It keeps a busy agent from using up the person's rate limit. */
const PAUSE_PER_REQUEST_MS = 300;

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

/**
 * Refreshes a part of the page while it is visible: when it appears, when one of the values changes, and from time to time.
 *
 * @param refresh returns the number of its requests. Never rejects
 */
function useRefresh(element: RefObject<HTMLElement | null>, refresh: () => Promise<number>, dependencies: readonly unknown[]): void {
  const latest = useRef({ refresh, request: () => {} });
  latest.current.refresh = refresh;
  useEffect(() => {
    let [isVisible, isRunning, isRequested] = [false, false, false];
    let timer: ReturnType<typeof setTimeout> | undefined;
    const request = async () => {
      isRequested = true;
      if (isRunning || !isVisible || document.hidden) return;
      [isRunning, isRequested] = [true, false];
      clearTimeout(timer);
      const pause = PAUSE_PER_REQUEST_MS * (await latest.current.refresh());
      await new Promise((resolve) => setTimeout(resolve, pause));
      isRunning = false;
      timer = setTimeout(request, isRequested ? 0 : POLL_MS + pause);
    };
    latest.current.request = request;
    const observer = new IntersectionObserver((entries) => {
      isVisible = entries.at(-1)?.isIntersecting ?? false;
      void request();
    });
    if (element.current !== null) observer.observe(element.current);
    document.addEventListener("visibilitychange", request);
    return () => {
      isVisible = false;
      observer.disconnect();
      document.removeEventListener("visibilitychange", request);
    };
  }, []);
  useEffect(() => void latest.current.request(), [...dependencies]);
}
