import type { JSX } from "preact";
import type { AttachedFile } from "../gateway/attachments.ts";
import { bytes } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Dot } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

interface FileChipProps {
  readonly attached: AttachedFile;
  /** Whether the message is on its way. The file cannot be removed then. */
  readonly isSending: boolean;
  readonly onRemove: () => void;
}

/** A file that goes with the next message, and the state of its upload. */
export function FileChip({ attached, isSending, onRemove }: FileChipProps): JSX.Element {
  const { name, size, uploaded, preview } = attached;
  const { value, problem } = useLoaded(() => uploaded, [uploaded]);
  return (
    <li class="file-chip">
      {preview === null ? <Icon name="file" /> : <img src={preview} alt="" />}
      <span class="cut">{name}</span>
      {problem !== null && <span class="bad">{problem.message}</span>}
      {problem === null && size !== null && <span class="soft">{bytes(size)}</span>}
      {value === null && problem === null && (
        <>
          <Dot state="working" />
          <span class="unseen">Uploading …</span>
        </>
      )}
      <Button variant="plain" aria-label={`Remove ${name}`} disabled={isSending} onClick={onRemove}>
        <Icon name="close" size={14} />
      </Button>
    </li>
  );
}
