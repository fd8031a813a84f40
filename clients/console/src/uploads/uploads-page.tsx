import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ResumableUpload } from "#sdk";
import { sizeText } from "#sdk/view/size-text";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { DropArea } from "../ui/drop-area.tsx";
import { Failure } from "../ui/failure.tsx";
import { FileButton } from "../ui/file-buttons.tsx";
import { Field, Form, Problem } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Section } from "../ui/row.tsx";
import { Skeleton } from "../ui/status.tsx";
import { PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { FileList } from "./file-list.tsx";
import { endTransfer, fileChanges, startTransfers, type Transfer, transfers } from "./transfers.ts";

const GIB = 1024 ** 3;
/** Share of the quota from which the bar warns. */
const QUOTA_NEARLY_FULL = 0.9;

/** The uploaded files of the tenant, and its quota. */
export function UploadsPage(): JSX.Element {
  return <SettingsFrame>{identity.value !== null && <Uploads />}</SettingsFrame>;
}

function Uploads(): JSX.Element {
  const mayWrite = may("file:write");
  return (
    <>
      <StorageCard />
      {mayWrite && <TransferList />}
      <DropArea isEnabled={mayWrite} onDrop={({ files }) => startTransfers(files)}>
        <FileList
          deleted={false}
          action={
            mayWrite && (
              <FileButton variant="primary" input={{ multiple: true }} onFiles={startTransfers}>
                Upload files
              </FileButton>
            )
          }
        />
      </DropArea>
      {mayWrite && <FileList deleted />}
    </>
  );
}

/** The quota of the tenant, and how much of it is used. */
function StorageCard(): JSX.Element {
  const { value: usage, problem } = useLoaded(async () => (await rest.files.usage()).body, [fileChanges.value]);
  const [isChanging, setChanging] = useState(false);
  if (problem !== null) return <Failure message={problem} onRetry={() => fileChanges.value++} />;
  if (usage === null) {
    return (
      <Section title="Storage">
        <Skeleton lines={2} />
      </Section>
    );
  }
  const { totalBytes = usage.usedBytes, quotaBytes, deletedBytes, reservedBytes, importedSessionBytes = 0, roomHistoryBytes = 0 } = usage;
  const parts = [
    deletedBytes > 0 && `${sizeText(deletedBytes)} in deleted files`,
    reservedBytes > 0 && `${sizeText(reservedBytes)} reserved for uploads`,
    importedSessionBytes > 0 && `${sizeText(importedSessionBytes)} in imported sessions`,
    roomHistoryBytes > 0 && `${sizeText(roomHistoryBytes)} in room history`,
  ].filter(Boolean);
  const save = async ({ quota }: Readonly<Record<string, string>>) => {
    const settings = { "files.quotaBytes": Math.round(Number(quota) * GIB) };
    await requested(() => rest.tenantSettings.update({ body: { settings } }));
    setChanging(false);
    fileChanges.value++;
  };
  return (
    <>
      <Section title="Storage">
        <div class="setting upload">
          <div>
            <span>
              {sizeText(totalBytes)} of {sizeText(quotaBytes)} used
            </span>
            <progress
              class={totalBytes >= QUOTA_NEARLY_FULL * quotaBytes ? "full" : ""}
              aria-label="Storage"
              value={quotaBytes === 0 ? 1 : totalBytes / quotaBytes}
            />
            {parts.length > 0 && <p class="soft">{parts.join(" · ")}</p>}
          </div>
          {may("config:manage") && <Button onClick={() => setChanging(true)}>Change the quota</Button>}
        </div>
      </Section>
      {isChanging && (
        <Dialog title="Change the quota" isForm onClose={() => setChanging(false)}>
          <Form action="Save" onSubmit={save}>
            <Field
              label="Quota in GiB"
              hint="Existing files stay if they exceed it. The operator of the gateway may allow less."
              name="quota"
              type="number"
              min={0}
              step="any"
              defaultValue={String(Number((quotaBytes / GIB).toFixed(3)))}
            />
          </Form>
        </Dialog>
      )}
    </>
  );
}

/** The uploads of this tab, and unfinished ones from elsewhere that the person may cancel. */
function TransferList(): JSX.Element | null {
  const current = transfers.value;
  const changes = fileChanges.value;
  const { value } = useLoaded(
    async () => ({ changes, uploads: await Array.fromAsync(rest.uploads.list({ limit: PAGE, all: may("file:manage") })) }),
    [changes],
  );
  const isHere = ({ name, size }: ResumableUpload) => current.some(({ file }) => file.name.normalize() === name && file.size === size);
  // An older list may have an upload that has ended since.
  const unfinished = value?.changes === changes ? value.uploads.filter((upload) => !isHere(upload)) : [];
  if (current.length + unfinished.length === 0) return null;
  return (
    <Section title="Uploads">
      {current.map((transfer) => (
        <TransferRow key={transfer.id} transfer={transfer} />
      ))}
      {unfinished.map(({ id, name, offset, size, createdBy }) => (
        <div key={id} class="setting upload">
          <div>
            <span dir="auto">{name}</span>
            <p class="soft">
              {sizeText(offset)} of {sizeText(size)} ·{" "}
              {createdBy === identity.value?.userId
                ? "Unfinished. Upload the same file again to continue."
                : `Unfinished, begun by ${displayName(createdBy)}`}
            </p>
          </div>
          <CancelButton name={name} onClick={() => attempt(rest.uploads.delete({ uploadId: id }).then(() => fileChanges.value++))} />
        </div>
      ))}
    </Section>
  );
}

function TransferRow({ transfer }: { transfer: Transfer }): JSX.Element {
  const { file, sent, problem } = transfer;
  const retry = () => {
    endTransfer(transfer);
    startTransfers([file]);
  };
  return (
    <div class="setting upload">
      <div>
        <span dir="auto">{file.name}</span>
        {problem === null ? (
          <>
            <progress aria-label={`Progress of ${file.name}`} value={sent ?? 0} max={file.size || 1} />
            <p class="soft">{sent === null ? "Waiting" : `${sizeText(sent)} of ${sizeText(file.size)}`}</p>
          </>
        ) : (
          <Problem message={problem} />
        )}
      </div>
      {problem !== null && <Button onClick={retry}>Retry</Button>}
      <CancelButton name={file.name} onClick={() => endTransfer(transfer)} />
    </div>
  );
}

function CancelButton({ name, onClick }: { name: string; onClick: () => void }): JSX.Element {
  return (
    <Button aria-label={`Cancel the upload of ${name}`} onClick={onClick}>
      Cancel
    </Button>
  );
}
