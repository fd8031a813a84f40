import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Lines } from "../content/diff.tsx";
import { diffOf } from "../content/diff-parts.ts";
import type { Content } from "../open-files/load-content.ts";
import type { WorkspaceFile } from "../open-files/workspace-file.ts";
import { announce } from "../page/announce.ts";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { useAction } from "../ui/form.tsx";
import { lazy } from "../ui/lazy.tsx";

const Editor = lazy(async () => (await import("./editor.tsx")).Editor);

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
      announce("Saved");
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
        <span class="soft edit-state">{isUnsaved ? "Not saved" : "Saved"}</span>
        <Button size="small" onClick={isUnsaved ? () => setDiscarding(true) : onClose}>
          {isUnsaved ? "Discard" : "Done"}
        </Button>
        <Button variant="primary" size="small" title="Save (Ctrl S)" disabled={!isUnsaved || hasConflict || isBusy} onClick={() => save()}>
          Save
        </Button>
      </header>
      {hasConflict && <Conflict file={file} onMerge={() => setConflicts(file.merge())} onReplace={() => save(file.content.value)} />}
      {!hasConflict && isUnsaved && conflicts !== null && (
        <p class="file-notice" role="status">
          {conflicts === 0
            ? "The text has both changes now. Check it, and save."
            : `Both changed the same lines in ${counted(conflicts, "place")}. Choose between <<<<<<< and >>>>>>>, and save.`}
        </p>
      )}
      {problem !== null && (
        <p class="file-notice bad" role="alert">
          The file is not saved. {problem}
        </p>
      )}
      <Editor file={file} line={line} />
      {isDiscarding && (
        <ConfirmDialog
          title="Discard your changes?"
          action="Discard"
          cancel="Keep editing"
          isDangerous
          onConfirm={async () => onClose()}
          onClose={() => setDiscarding(false)}
        >
          <p>Your unsaved changes to {file.path} will be lost.</p>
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
      <p role="alert">
        {isDeleted
          ? "This file was deleted from the workspace since you began to edit it."
          : "This file has changed in the workspace since you began to edit it."}
      </p>
      {diff !== null && (
        <Button variant="primary" size="small" onClick={onMerge}>
          Merge both
        </Button>
      )}
      <Button size="small" title={isDeleted ? undefined : "The other text is kept in Versions"} onClick={onReplace}>
        {isDeleted ? "Create it again" : "Replace with mine"}
      </Button>
      {diff !== null && (
        <details>
          <summary>Show what has changed</summary>
          <Lines diff={diff} />
        </details>
      )}
    </div>
  );
}
