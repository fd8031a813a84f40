import type { JSX } from "preact";
import type { ChangedFile, ChangedFilePage } from "#sdk";
import { visibleText } from "../../content/visible-text.tsx";
import { counted } from "../../page/format.ts";
import { Checkbox } from "../../ui/form.tsx";
import { remarksOn } from "../file-remarks.ts";

interface FileChoiceProps {
  /** Undefined while they load. */
  readonly uncommitted: ChangedFilePage | undefined;
  /** Undefined for the preset choice, which leaves out all personal files, also those beyond the list. */
  readonly ticked: readonly string[] | undefined;
  /** Undefined if the choice is fixed. */
  readonly onChange: ((ticked: readonly string[]) => void) | undefined;
}

/** The files of a commit, folded unless some are left out. */
export function FileChoice({ uncommitted, ticked, onChange }: FileChoiceProps): JSX.Element {
  if (uncommitted === undefined) return <p class="soft">Listing the files…</p>;
  const { items, totals } = uncommitted;
  const chosen = new Set(chosenFiles(items, ticked).map(({ path }) => path));
  const personal = items.filter((file) => file.personal !== undefined);
  const edited = personal.filter((file) => file.personal === "edited" && !chosen.has(file.path));
  const left = items.length - chosen.size;
  const toggle = (path: string) => onChange?.(chosen.has(path) ? [...chosen].filter((other) => other !== path) : [...chosen, path]);
  return (
    <details open={personal.length > 0 || ticked !== undefined}>
      <summary>
        {left > 0 && `${totals.files - left} of `}
        {counted(totals.files, "file")}
      </summary>
      {personal.length > 0 && (
        <p class={edited.length > 0 ? "warning" : "soft"}>
          Your own files and local settings are left out{onChange && " unless you choose them"}.{" "}
          {edited.length > 0 && `This also leaves out the session's edits of ${counted(edited.length, "file")} of yours.`}
        </p>
      )}
      <fieldset class="paths" aria-label="Files to commit" disabled={onChange === undefined || items.length < totals.files}>
        {items.map(({ uncommitted: _, ...file }) => (
          <Checkbox key={file.path} checked={chosen.has(file.path)} onChange={() => toggle(file.path)}>
            <code>{visibleText(file.path)}</code>
            <span class="soft">{visibleText(remarksOn(file).join(" · "))}</span>
          </Checkbox>
        ))}
        {items.length < totals.files && <p class="soft">and {totals.files - items.length} more</p>}
      </fieldset>
    </details>
  );
}

/** Returns the `paths` of a commit; undefined for the preset choice, unless that has no file. Pure. */
export function chosenPaths({ items, nextCursor }: ChangedFilePage, ticked: FileChoiceProps["ticked"]): string[] | undefined {
  const paths = chosenFiles(items, ticked).flatMap(({ path, oldPath }) => (oldPath === undefined ? [path] : [oldPath, path]));
  return ticked === undefined && (paths.length > 0 || nextCursor !== null) ? undefined : paths;
}

function chosenFiles(files: readonly ChangedFile[], ticked: FileChoiceProps["ticked"]): ChangedFile[] {
  return files.filter(({ path, personal }) => ticked?.includes(path) ?? personal === undefined);
}
