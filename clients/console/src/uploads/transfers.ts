import { effect, signal } from "@preact/signals";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";

/** An upload of this tab. It continues while the person looks at other pages. */
export interface Transfer {
  readonly id: number;
  readonly file: File;
  /** Bytes that the gateway has; null while the upload waits for earlier ones. */
  readonly sent: number | null;
  /** Reason why it has failed; null if it has not. */
  readonly problem: string | null;
  readonly cancellation: AbortController;
}

export const transfers = signal<readonly Transfer[]>([]);
/** Counts the changes of files that this tab has made. */
export const fileChanges = signal(0);

let lastId = 0;
/** End of the last upload. One runs at a time, so that the first file is complete early. */
let queue = Promise.resolve();

// Ask before the tab is closed with an upload in it.
effect(() => {
  if (!transfers.value.some(({ problem }) => problem === null)) return;
  const ask = (event: Event) => event.preventDefault();
  addEventListener("beforeunload", ask);
  return () => removeEventListener("beforeunload", ask);
});

/** Uploads files that stay until they are deleted. Continues unfinished uploads of the same files. */
export function startTransfers(files: Iterable<File>): void {
  for (const file of files) {
    const transfer = { id: ++lastId, file, sent: null, problem: null, cancellation: new AbortController() };
    transfers.value = [...transfers.value, transfer];
    queue = queue.then(() => run(transfer));
  }
}

/** Removes an upload from the list, and ends it if it runs. */
export function endTransfer({ id, cancellation }: Transfer): void {
  cancellation.abort();
  transfers.value = transfers.value.filter((other) => other.id !== id);
}

async function run(transfer: Transfer): Promise<void> {
  const { id, file, cancellation } = transfer;
  const update = (change: Partial<Transfer>) => {
    transfers.value = transfers.value.map((other) => (other.id === id ? { ...other, ...change } : other));
  };
  if (cancellation.signal.aborted) return;
  update({ sent: 0 });
  try {
    const onProgress = (sent: number) => update({ sent });
    await rest.uploadFile(file, { keep: true, resumeKey: String(file.lastModified), onProgress, signal: cancellation.signal });
    endTransfer(transfer);
    announce(`Uploaded ${file.name}`);
  } catch (error) {
    update({ problem: (error as Error).message });
  }
  fileChanges.value++;
}
