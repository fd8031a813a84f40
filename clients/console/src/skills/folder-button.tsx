import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { Button, type ButtonLook } from "../ui/button.tsx";
import { skillForm } from "./skill-form.ts";

interface FolderButtonProps extends ButtonLook {
  readonly label: string;
  /** Whether the person chooses a ZIP archive. Otherwise they choose a folder. */
  readonly isArchive?: boolean;
  readonly onChosen: (form: FormData) => void;
}

/** A button that lets the person choose the folder of a skill, or an archive of it. */
export function FolderButton({ label, isArchive = false, onChosen, ...look }: FolderButtonProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const choose = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const { files } = currentTarget;
    if (files !== null && files.length > 0) onChosen(skillForm(files));
    // So that the same files can be chosen again after a change.
    currentTarget.value = "";
  };
  const kind = isArchive ? { accept: ".zip,.skill,application/zip" } : { webkitdirectory: true };
  return (
    <>
      <Button {...look} onClick={() => input.current?.click()}>
        {label}
      </Button>
      <input ref={input} type="file" hidden aria-label={label} {...kind} onChange={choose} />
    </>
  );
}
