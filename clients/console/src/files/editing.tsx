import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Lines } from "../content/diff.tsx";
import { diffOf } from "../content/diff-parts.ts";
import { announce } from "../page/announce.ts";
import { filesText as text } from "../texts/files.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { useAction } from "../ui/form.tsx";
import { later } from "../ui/later.tsx";
import type { Content } from "./load-content.ts";
import type { WorkspaceFile } from "./workspace-file.ts";

const Editor = later(async () => (await import("./editor.tsx")).Editor);

interface EditingProps {
  readonly file: WorkspaceFile;
  readonly title: ComponentChildren;
  /** Number of the line in which the cursor begins. */
  readonly line: number | undefined;
  readonly onClose: () => void;
}

/** The editor of a file, with its actions. */
export function Editing({ file, title, line, onClose }: EditingProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const [isDiscarding, setDiscarding] = useState(false);
  /** Number of overlapping changes in the last merge; null once it is saved. */
  const [conflicts, setConflicts] = useState<number | null>(null);
  const [isUnsaved, hasConflict] = [file.isUnsaved.value, file.hasConflict.value];
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // The button that opened the editor is gone. The focus waits here while the editor's code loads.
    if (document.activeElement === document.body) section.current?.focus({ preventScroll: true });
  }, []);
  const save = (replaced: Content | null = null) =>
    run(async () => {
      if (!(await file.save(replaced))) return;
      setConflicts(null);
      announce(text.saved);
    });
  const press = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey || event.key.toLowerCase() !== "s") return;
    event.preventDefault();
    if (file.isUnsaved.value) save();
  };
  return (
    <section ref={section} class="file-view" tabIndex={-1} aria-label={file.path} onKeyDown={press}>
      <header class="file-bar">
        {title}
        <span class="soft edit-state">{isUnsaved ? text.unsaved : text.saved}</span>
        <button type="button" class="button small" onClick={isUnsaved ? () => setDiscarding(true) : onClose}>
          {isUnsaved ? text.discard : text.doneEditing}
        </button>
        <button
          type="button"
          class="button small primary"
          title={text.saveKey}
          disabled={!isUnsaved || hasConflict || isBusy}
          onClick={() => save()}
        >
          {text.saveFile}
        </button>
      </header>
      {hasConflict && <Conflict file={file} onMerge={() => setConflicts(file.merge())} onReplace={() => save(file.content.value)} />}
      {!hasConflict && isUnsaved && conflicts !== null && (
        <p class="file-notice" role="status">
          {text.merged(conflicts)}
        </p>
      )}
      {problem !== null && (
        <p class="file-notice bad" role="alert">
          {text.notSaved(problem)}
        </p>
      )}
      <Editor file={file} line={line} />
      {isDiscarding && (
        <ConfirmDialog
          title={text.discardTitle}
          action={text.discard}
          cancel={text.keepEditing}
          isDangerous
          onConfirm={async () => onClose()}
          onClose={() => setDiscarding(false)}
        >
          <p>{text.discardEffect(file.path)}</p>
        </ConfirmDialog>
      )}
    </section>
  );
}

/** The ways to continue after somebody else has changed the file. Each keeps both texts. */
function Conflict({ file, onMerge, onReplace }: { file: WorkspaceFile; onMerge: () => void; onReplace: () => void }): JSX.Element {
  const [before, theirs] = [file.edit.value?.base.file.text ?? "", file.editable.value?.file.text];
  const diff = useMemo(() => (theirs === undefined ? null : diffOf(before, theirs)), [before, theirs]);
  const isDeleted = file.content.value?.kind !== "file";
  return (
    <div class="file-notice conflict">
      <p role="alert">{isDeleted ? text.deletedMeanwhile : text.changedMeanwhile}</p>
      {diff !== null && (
        <button type="button" class="button small primary" onClick={onMerge}>
          {text.mergeBoth}
        </button>
      )}
      <button type="button" class="button small" title={isDeleted ? undefined : text.replaceEffect} onClick={onReplace}>
        {isDeleted ? text.createAgain : text.replaceWithMine}
      </button>
      {diff !== null && (
        <details>
          <summary>{text.showTheirChanges}</summary>
          <Lines diff={diff} />
        </details>
      )}
    </div>
  );
}
