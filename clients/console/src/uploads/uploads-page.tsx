import type { JSX, TargetedEvent } from "preact";
import { useRef } from "preact/hooks";
import { identity, may } from "../gateway/client.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { DropArea } from "../ui/drop-area.tsx";
import { FileList } from "./file-list.tsx";
import { StorageCard } from "./storage-card.tsx";
import { TransferList } from "./transfer-list.tsx";
import { startTransfers } from "./transfers.ts";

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
        <FileList deleted={false} action={mayWrite && <UploadButton />} />
      </DropArea>
      {mayWrite && <FileList deleted />}
    </>
  );
}

function UploadButton(): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const chosen = ({ currentTarget }: TargetedEvent<HTMLInputElement>) => {
    startTransfers(currentTarget.files ?? []);
    // The same file can be chosen again.
    currentTarget.value = "";
  };
  return (
    <>
      <Button variant="primary" onClick={() => input.current?.click()}>
        Upload files
      </Button>
      <input ref={input} type="file" multiple hidden onChange={chosen} />
    </>
  );
}
