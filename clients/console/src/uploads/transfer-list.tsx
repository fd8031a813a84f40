import type { JSX } from "preact";
import type { ResumableUpload } from "#sdk";
import { sizeText } from "#sdk/view/size-text";
import { identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { attempt } from "../page/problems.ts";
import { Section } from "../settings/row.tsx";
import { Button } from "../ui/button.tsx";
import { all, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { endTransfer, fileChanges, startTransfers, type Transfer, transfers } from "./transfers.ts";

/** The uploads of this tab, and unfinished ones from elsewhere that the person may cancel. */
export function TransferList(): JSX.Element | null {
  const current = transfers.value;
  const changes = fileChanges.value;
  const { value } = useLoaded(
    async () => ({ changes, uploads: await all(rest.uploads.list({ limit: PAGE, all: may("file:manage") })) }),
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
          <p class="bad" role="alert">
            {problem}
          </p>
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
