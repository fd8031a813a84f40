import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { FileLink, UploadedFile } from "#sdk";
import { OneTimeText } from "../content/one-time-text.tsx";
import { rest } from "../gateway/rest.ts";
import { clockTime } from "../page/format.ts";
import { uploadsText as text } from "../texts/uploads.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";

/** Creates a link by which anybody can download a file. */
export function LinkDialog({ file, onClose }: { file: UploadedFile; onClose: () => void }): JSX.Element {
  const [link, setLink] = useState<FileLink | null>(null);
  const sign = async ({ seconds }: Readonly<Record<string, string>>) =>
    setLink((await rest.files.sign({ fileId: file.id, body: { expiresInSeconds: Number(seconds) } })).body);
  return (
    <Dialog title={text.linkTo(file.name)} isForm onClose={onClose}>
      <p>
        {text.linkWhy} {link !== null && text.validUntil(clockTime(Date.parse(link.expiresAt)))}
      </p>
      {link === null ? (
        <Form action={text.link} onSubmit={sign}>
          <SelectField label={text.validFor} name="seconds" value="900" choices={text.durations} />
        </Form>
      ) : (
        <OneTimeText label={text.linkLabel} content={link.url} copy={text.copyLink} />
      )}
    </Dialog>
  );
}
