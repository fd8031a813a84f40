import { effect, type Signal, signal } from "@preact/signals";
import type { Attachment, Media } from "#sdk";
import { readFromTab, storeInTab } from "../page/tab-storage.ts";
import { IMAGE_TYPE, loadMedia } from "./media.ts";
import { connected } from "./reconnection.ts";

/** A file that goes with the next message. It is uploaded while the person writes. */
export interface AttachedFile {
  readonly id: number;
  readonly name: string;
  /** Bytes; null if unknown. */
  readonly size: number | null;
  /** ID of the uploaded file. */
  readonly uploaded: Promise<string>;
  /** Address of a small image; null if there is none. */
  readonly preview: string | null;
  /** Whether earlier prompts have used the same uploaded file, which must stay for those that are run again. */
  readonly isShared: boolean;
}

/** An uploaded file as the tab stores it. */
type StoredFile = Pick<AttachedFile, "name" | "size" | "isShared"> & { readonly fileId: string };

const drafts = new Map<string, Signal<readonly AttachedFile[]>>();
/** Ends running uploads. */
const cancellations = new WeakMap<AttachedFile["uploaded"], AbortController>();
/** Content of the uploads that have failed. A pasted text or image may exist nowhere else. */
const failures = new WeakMap<AttachedFile["uploaded"], File | Promise<File>>();
let lastId = 0;

/** Returns the files of a draft; see `draftOf`. Those that are uploaded survive a reload; for others, the browser asks before it. */
export function filesOf(draft: string): Signal<readonly AttachedFile[]> {
  const known = drafts.get(draft);
  if (known !== undefined) return known;
  const key = `files ${draft}`;
  const stored = JSON.parse(readFromTab(key) ?? "[]") as readonly StoredFile[];
  const files = signal<readonly AttachedFile[]>(stored.map(uploadedFile));
  drafts.set(draft, files);
  effect(() => {
    const current = files.value;
    if (current.length > 0) storeInTab(key, readFromTab(key) ?? "", true);
    void Promise.allSettled(current.map(storedFile)).then((results) => {
      if (files.peek() !== current) return;
      const uploaded = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
      storeInTab(key, uploaded.length === 0 ? "" : JSON.stringify(uploaded), uploaded.length < current.length);
    });
  });
  return files;
}

/** Begins to upload files. */
export function attach(files: Iterable<File>): AttachedFile[] {
  return [...files].map((file) => ({
    id: ++lastId,
    name: file.name,
    size: file.size,
    uploaded: upload(file),
    preview: IMAGE_TYPE.test(file.type) ? URL.createObjectURL(file) : null,
    isShared: false,
  }));
}

/** Attaches the files of an earlier prompt again. */
export function attachAgain(media: readonly Media[] = []): AttachedFile[] {
  return media.map((one) => {
    const { fileId, name = "", size = null } = one;
    if (fileId !== undefined) return uploadedFile({ fileId, name, size, isShared: true });
    const uploaded = upload(loadMedia(one).then((content) => new File([content], name, { type: one.mimeType })));
    return { id: ++lastId, name, size, uploaded, preview: null, isShared: false };
  });
}

/** Begins the uploads again that have failed. */
export function retryFailed(files: readonly AttachedFile[]): AttachedFile[] {
  return files.map((file) => {
    const content = failures.get(file.uploaded);
    return content === undefined ? file : { ...file, uploaded: upload(content) };
  });
}

/** Removes files that are not sent from the gateway. */
export function detach(files: readonly AttachedFile[]): void {
  for (const file of files) {
    release(file);
    cancellations.get(file.uploaded)?.abort();
    // The gateway deletes unused files later, too.
    if (!file.isShared) file.uploaded.then(deleteFile).catch(() => undefined);
  }
}

/** Removes the files of a draft that cannot be sent any more. */
export function discardFiles(draft: string): void {
  const files = filesOf(draft);
  detach(files.value);
  files.value = [];
}

/** Releases the memory of a file's preview. */
export function release({ preview }: AttachedFile): void {
  if (preview !== null) URL.revokeObjectURL(preview);
}

/** Returns the files as a turn takes them, once they are uploaded. @throws GatewayError if one was rejected, for instance for its size */
export function attachmentsOf(attached: readonly AttachedFile[]): Promise<Attachment[]> {
  return Promise.all(attached.map(async ({ uploaded }) => ({ fileId: await uploaded })));
}

function upload(file: File | Promise<File>): Promise<string> {
  const cancellation = new AbortController();
  const uploaded = connected().then(async () => {
    const { rest } = await import("./rest.ts");
    return (await rest.uploadFile(await file, { purpose: "draft", signal: cancellation.signal })).id;
  });
  cancellations.set(uploaded, cancellation);
  // The person learns of a failure from the chip of the file, and when the message is sent.
  uploaded.catch(() => failures.set(uploaded, file));
  return uploaded;
}

async function deleteFile(fileId: string): Promise<void> {
  const { rest } = await import("./rest.ts");
  await rest.files.delete({ fileId, permanent: true });
}

function uploadedFile({ fileId, ...file }: StoredFile): AttachedFile {
  return { id: ++lastId, ...file, uploaded: Promise.resolve(fileId), preview: null };
}

async function storedFile({ name, size, isShared, uploaded }: AttachedFile): Promise<StoredFile> {
  return { fileId: await uploaded, name, size, isShared };
}
