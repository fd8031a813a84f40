import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { FileLink, UploadedFile } from "#sdk";
import { sizeText } from "#sdk/view/size-text";
import { OneTimeText } from "../content/one-time-text.tsx";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { clockTime, formatDate } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Form } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Menu, MenuItem } from "../ui/menu.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useFirstItems } from "../ui/use-lists.ts";
import { download } from "./download.ts";
import { fileChanges } from "./transfers.ts";

/** Number of files that are loaded at once. */
const PAGE = 200;

const LINK_LIFETIMES = [
  ["300", "5 minutes"],
  ["900", "15 minutes"],
  ["3600", "1 hour"],
] as const;

/** The files of the tenant, or the deleted ones. @param action button beside the title */
export function FileList({ deleted, action }: { deleted: boolean; action?: ComponentChildren }): JSX.Element | null {
  const files = useFirstItems((page) => rest.files.list({ ...page, deleted }), PAGE, [fileChanges.value]);
  const { task, show, close } = useDialog<{ name: "link" | "purge"; file: UploadedFile }>();
  if (deleted && files.problem === null && !files.value?.length) return null;
  return (
    <>
      <ListSection
        title={deleted ? "Deleted files" : "Files"}
        description={
          deleted
            ? "They count against the quota until they are removed."
            : "Files of the tenant, including those that were sent with tasks. Drop files here to upload them."
        }
        list={files}
        empty="There are no files yet."
        searchLabel="Find a file"
        matches={({ name }, search) => containsWords(name, search)}
        action={action}
        footer={
          files.hasMore && (
            <div class="setting">
              <Button onClick={files.loadMore}>Show older files</Button>
            </div>
          )
        }
      >
        {(file) => <FileRow key={file.id} file={file} creator={displayName(file.createdBy)} onTask={(name) => show({ name, file })} />}
      </ListSection>
      {task?.name === "link" && <LinkDialog file={task.file} onClose={close} />}
      {task?.name === "purge" && (
        <ConfirmDialog
          title={`Delete ${task.file.name} permanently?`}
          action="Delete permanently"
          isDangerous
          onConfirm={() => changed(rest.files.delete({ fileId: task.file.id, permanent: true }), `Deleted ${task.file.name}`)}
          onClose={close}
        >
          <p>The file cannot be restored. Sessions keep their own copies.</p>
        </ConfirmDialog>
      )}
    </>
  );
}

interface FileRowProps {
  readonly file: UploadedFile;
  readonly creator: string;
  readonly onTask: (name: "link" | "purge") => void;
}

function FileRow({ file, creator, onTask }: FileRowProps): JSX.Element {
  const { id: fileId, name, size, createdBy, createdAt, expiresAt, deletedAt } = file;
  const mayDelete = may("file:write") && (createdBy === identity.value?.userId || may("file:manage"));
  const expiry =
    expiresAt === undefined
      ? []
      : [deletedAt === undefined ? `Deleted on ${formatDate(expiresAt)} unless a task uses it` : `Removed on ${formatDate(expiresAt)}`];
  const actions: readonly (readonly [label: string, run: () => void] | false)[] =
    deletedAt === undefined
      ? [
          ["Download", () => attempt(download(file))],
          ["Create a link", () => onTask("link")],
          mayDelete && ["Delete", () => attempt(changed(rest.files.delete({ fileId }), `Deleted ${name}`))],
        ]
      : [
          ["Restore", () => attempt(changed(rest.files.restore({ fileId }), `Restored ${name}`))],
          ["Delete permanently", () => onTask("purge")],
        ];
  return (
    <div class="setting upload">
      <div>
        <span dir="auto">{name}</span>
        <p class="soft">{[sizeText(size), creator, formatDate(createdAt), ...expiry].join(" · ")}</p>
      </div>
      <Menu label={`Actions for ${name}`} icon="more">
        {actions.map(
          (action) =>
            action && (
              <MenuItem key={action[0]} onClick={action[1]}>
                {action[0]}
              </MenuItem>
            ),
        )}
      </Menu>
    </div>
  );
}

async function changed(change: Promise<unknown>, outcome: string): Promise<void> {
  try {
    await change;
    announce(outcome);
  } finally {
    // After a failure, too: somebody else may have changed the file.
    fileChanges.value++;
  }
}

/** Creates a link by which anybody can download a file. */
function LinkDialog({ file, onClose }: { file: UploadedFile; onClose: () => void }): JSX.Element {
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
