import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { shownComments } from "../comments/line-comments.ts";
import { isFolded } from "./folding.ts";
import { expectedRows, type ListedFile } from "./listed-file.ts";
import { useIsInSight } from "./use-in-sight.ts";

/** Number of files that are drawn together. */
const GROUP_FILES = 12;

interface FileListProps<File> {
  readonly sessionId: string;
  readonly files: readonly File[];
  /** Path of a file that is drawn even out of sight. */
  readonly wanted: string | undefined;
  /** Returns the section of a file, with a key. */
  readonly draw: (file: File) => ComponentChildren;
}

/** The sections of changed files. Each is drawn once it comes near or has comments; until then, empty space takes its place. */
export function FileList<File extends ListedFile>({ sessionId, files, wanted, draw }: FileListProps<File>): JSX.Element {
  const [{ drawn }, setState] = useState({ drawn: new Set<string | undefined>() });
  drawn.add(wanted);
  for (const { path } of [...files.slice(0, GROUP_FILES), ...shownComments(sessionId)]) drawn.add(path);
  const reach = (reached: readonly ListedFile[]) => {
    for (const { path } of reached) drawn.add(path);
    setState({ drawn });
  };
  const parts: (File | File[])[] = [];
  for (const [index, file] of files.entries()) {
    const last = parts.at(-1);
    if (drawn.has(file.path)) parts.push(file);
    else if (Array.isArray(last) && index % GROUP_FILES !== 0) last.push(file);
    else parts.push([file]);
  }
  return (
    <>
      {parts.map((part) =>
        Array.isArray(part) ? <Space key={`/${part[0]?.path}`} sessionId={sessionId} files={part} onReach={reach} /> : draw(part),
      )}
    </>
  );
}

interface SpaceProps {
  readonly sessionId: string;
  readonly files: readonly ListedFile[];
  readonly onReach: (files: readonly ListedFile[]) => void;
}

function Space({ sessionId, files, onReach }: SpaceProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const isInSight = useIsInSight(element);
  useLayoutEffect(() => {
    if (isInSight) onReach(files);
  }, [isInSight]);
  const rows = files.reduce((sum, file) => sum + (isFolded(sessionId, file) ? 0 : expectedRows(file)), 0);
  return <div ref={element} class="unloaded" style={{ "--rows": rows, "--files": files.length }} />;
}
