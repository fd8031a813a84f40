import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { FileLink, UploadedFile } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { rest } from "../gateway/rest.ts";
import { clockTime } from "../page/format.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";

const LINK_LIFETIMES = [
  ["300", "5 minutes"],
  ["900", "15 minutes"],
  ["3600", "1 hour"],
] as const;

/** Creates a link by which anybody can download a file. */
export function LinkDialog({ file, onClose }: { file: UploadedFile; onClose: () => void }): JSX.Element {
  const [link, setLink] = useState<FileLink | null>(null);
  const sign = async ({ seconds }: Readonly<Record<string, string>>) =>
    setLink((await rest.files.sign({ fileId: file.id, body: { expiresInSeconds: Number(seconds) } })).body);
  return (
    <Dialog title={`Link to ${file.name}`} isForm onClose={onClose}>
      <p>
        Anybody with the link can download the file, until the link expires or the file is deleted.{" "}
        {link !== null && `Valid until ${clockTime(Date.parse(link.expiresAt))}.`}
      </p>
      {link === null ? (
        <Form action="Create a link" onSubmit={sign}>
          <SelectField label="Valid for" name="seconds" value="900" choices={LINK_LIFETIMES} />
        </Form>
      ) : (
        <OneTimeText label="Link" content={link.url} copy="Copy the link" />
      )}
    </Dialog>
  );
}
