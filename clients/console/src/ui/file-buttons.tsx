import type { ComponentProps, JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { attempt } from "../page/problems.ts";
import { saveFile } from "../page/save-file.ts";
import { Button } from "./button.tsx";

interface FileButtonProps extends ComponentProps<typeof Button> {
  /** Attributes of the hidden field. */
  readonly input: { multiple?: boolean; accept?: string; webkitdirectory?: boolean; "aria-label"?: string };
  readonly onFiles: (files: File[]) => void;
}

/** A button that lets the person choose files. */
export function FileButton({ input, onFiles, ...button }: FileButtonProps): JSX.Element {
  const field = useRef<HTMLInputElement>(null);
  const choose = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    onFiles([...(currentTarget.files ?? [])]);
    // Otherwise the same file cannot be chosen again.
    currentTarget.value = "";
  };
  return (
    <>
      <Button {...button} onClick={() => field.current?.click()} />
      <input ref={field} type="file" hidden {...input} onChange={choose} />
    </>
  );
}

/** A button that saves a response as a file with a name. */
export function ExportButton({ label, name, load }: { label: string; name: string; load: () => Promise<{ body: Response }> }): JSX.Element {
  const [isBusy, setBusy] = useState(false);
  const save = async () => {
    setBusy(true);
    saveFile(await (await load()).body.blob(), name);
  };
  return (
    <Button disabled={isBusy} onClick={() => attempt(save().finally(() => setBusy(false)))}>
      {isBusy ? "Exporting …" : label}
    </Button>
  );
}
