import type { JSX } from "preact";
import type { ButtonLook } from "../ui/button.tsx";
import { FileButton } from "../ui/file-buttons.tsx";

interface FolderButtonProps extends ButtonLook {
  readonly label: string;
  /** Whether the person chooses a ZIP archive. Otherwise they choose a folder. */
  readonly isArchive?: boolean;
  readonly onChosen: (form: FormData) => void;
}

/** A button that lets the person choose the folder of a skill, or an archive of it. */
export function FolderButton({ label, isArchive = false, onChosen, ...look }: FolderButtonProps): JSX.Element {
  const choose = (files: File[]) => files.length > 0 && onChosen(skillForm(files));
  const kind = isArchive ? { accept: ".zip,.skill,application/zip" } : { webkitdirectory: true };
  return (
    <FileButton {...look} input={{ ...kind, "aria-label": label }} onFiles={choose}>
      {label}
    </FileButton>
  );
}

/** Files of a person as the form that the gateway takes. Files of a folder have their paths as names. */
function skillForm(files: Iterable<File>): FormData {
  const form = new FormData();
  for (const file of files) form.append("file", file, file.webkitRelativePath || file.name);
  return form;
}

/** Returns what was dropped on the page: files, and folders with all that is in them. Call it before the event has ended. */
export async function droppedForm({ items }: DataTransfer): Promise<FormData> {
  // Some programs drop files that have no entry in the file system.
  const dropped = [...items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
  const form = new FormData();
  for (const item of dropped) {
    if (item instanceof File) form.append("file", item);
    else await addEntry(form, item);
  }
  return form;
}

async function addEntry(form: FormData, entry: FileSystemEntry): Promise<void> {
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    form.append("file", file, entry.fullPath.slice(1));
    return;
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  for (;;) {
    // A browser returns only some of the entries at a time.
    const entries = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (entries.length === 0) return;
    for (const inner of entries) await addEntry(form, inner);
  }
}
