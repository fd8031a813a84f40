import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { sha256 } from "../../core/util/files.ts";
import { IgnoredFolders } from "../../files/workspace/ignored-folders.ts";
import { listPresentFiles } from "../../files/workspace/versions/present-files.ts";
import { removeFromWorkspace, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { normalizePath, nullIfMissing, readInside } from "../../files/workspace/workspace-path.ts";
import type { PodiumClient, RemoteFile } from "./podium-client.ts";

/** Content of a file that is equal in both workspaces. */
export interface MirroredFile {
  readonly size: number;
  /** SHA-256 hash. */
  readonly hash: string;
  /** Hash that Podium reports, if it is a different one. */
  readonly remoteHash?: string;
}

export interface FileMirrorOptions {
  readonly client: Pick<PodiumClient, "listFiles" | "readFile" | "writeFile" | "deleteFile">;
  readonly instanceId: string;
  readonly workspace: string;
  /** Result of `files` after the last turn. */
  readonly files: readonly (readonly [path: string, file: MirroredFile])[];
  /** Called for each transferred file. */
  readonly onProgress: () => void;
  /** Reports files that were not transferred. */
  readonly warn: (message: string, detail: Record<string, unknown>) => void;
}

/** Number of files that are transferred concurrently. */
const CONCURRENCY = 8;

/**
 * Keeps the workspace of a session and that of its instance on Podium equal. Transfers only files that have changed since both were equal.
 * Excludes the files of
 * tools and those that `.gitignore` excludes.
 */
export class FileMirror {
  readonly #options: FileMirrorOptions;
  readonly #files: Map<string, MirroredFile>;
  /** Stamps of the files in the session's workspace when they were read. */
  readonly #stamps = new Map<string, string>();

  constructor(options: FileMirrorOptions) {
    this.#options = options;
    this.#files = new Map(options.files);
  }

  /** The files that are equal in both workspaces. */
  get files(): [string, MirroredFile][] {
    return [...this.#files];
  }

  /** Sends the changes of the session's workspace to the instance. */
  async upload(signal: AbortSignal): Promise<void> {
    const { client, instanceId, workspace, onProgress } = this.#options;
    const { present, isWhole } = await listPresentFiles(workspace, new IgnoredFolders(workspace, []));
    const skipped: string[] = [];
    await forEach([...present], signal, async ([path, { stamp, mode }]) => {
      if (mode === "link") return;
      if (stamp !== null && this.#stamps.get(path) === stamp) return;
      const content = await this.#read(path);
      if (content === null) skipped.push(path);
      if (content === null) return;
      const hash = sha256(content);
      if (this.#files.get(path)?.hash !== hash) {
        await client.writeFile(instanceId, path, content, signal);
        this.#files.set(path, { size: content.length, hash });
      }
      if (stamp !== null) this.#stamps.set(path, stamp);
      onProgress();
    });
    const deleted = isWhole ? [...this.#files.keys()].filter((path) => !present.has(path)) : [];
    await forEach(deleted, signal, async (path) => {
      await client.deleteFile(instanceId, path, signal);
      this.#files.delete(path);
      onProgress();
    });
    this.#reportSkipped("files were not sent to Podium", skipped);
  }

  /** Writes the changes of the instance's workspace to that of the session. */
  async download(signal: AbortSignal): Promise<void> {
    const { client, instanceId, onProgress } = this.#options;
    const remote = await this.#listRemote(signal);
    const skipped: string[] = [];
    let bytes = 0;
    await forEach([...remote], signal, async ([path, file]) => {
      const known = this.#files.get(path);
      if (known !== undefined && isUnchanged(file, known)) return;
      const isTooLarge = (file.size ?? 0) > LIMITS.iterationBytes || bytes > LIMITS.turnVersionBytes;
      const content = isTooLarge ? null : await client.readFile(instanceId, path, signal);
      if (content === null) skipped.push(path);
      if (content === null) return;
      bytes += content.length;
      const hash = sha256(content);
      if (known?.hash !== hash && !(await this.#write(path, content))) skipped.push(path);
      else
        this.#files.set(path, {
          size: content.length,
          hash,
          ...(file.hash === undefined || file.hash === hash ? {} : { remoteHash: file.hash }),
        });
      onProgress();
    });
    if (remote.size < LIMITS.workspaceFiles) {
      for (const [path, known] of this.#files) if (!remote.has(path)) await this.#delete(path, known);
    }
    this.#reportSkipped("files of Podium were not received", skipped);
  }

  /** Lists the files of the instance by path. Omits paths that lead out of the workspace and files without versions. */
  async #listRemote(signal: AbortSignal): Promise<Map<string, RemoteFile>> {
    const { client, instanceId, workspace } = this.#options;
    const ignored = new IgnoredFolders(workspace, []);
    const files = new Map<string, RemoteFile>();
    for (const file of await client.listFiles(instanceId, signal)) {
      const path = await insideOrNull(async () => normalizePath(file.path));
      if (path === null || path === "" || files.size >= LIMITS.workspaceFiles) continue;
      if (!(await ignored.containsFile(path))) files.set(path, file);
    }
    return files;
  }

  /** Reads a file of the session's workspace. Returns null if that is impossible, or the file is too large. */
  #read(path: string): Promise<Buffer | null> {
    return insideOrNull(() => readInside(this.#options.workspace, path, LIMITS.iterationBytes));
  }

  /** Returns false if the path leads out of the workspace, or a folder is in its place. */
  async #write(path: string, content: Buffer): Promise<boolean> {
    const { workspace, warn } = this.#options;
    this.#stamps.delete(path);
    try {
      await writeWorkspaceFile(workspace, path, content);
      return true;
    } catch (error) {
      if (!(error instanceof GatewayError)) warn("writing a file of Podium failed", { reason: String(error) });
      return false;
    }
  }

  /** Deletes a file that the instance has deleted, unless it was changed here. */
  async #delete(path: string, known: MirroredFile): Promise<void> {
    this.#files.delete(path);
    this.#stamps.delete(path);
    const content = await this.#read(path);
    if (content === null || sha256(content) !== known.hash) return;
    await insideOrNull(() => removeFromWorkspace(this.#options.workspace, path, "file", "all").catch(nullIfMissing));
  }

  #reportSkipped(message: string, paths: readonly string[]): void {
    if (paths.length > 0) this.#options.warn(message, { count: paths.length });
  }
}

/** Whether a file of the instance has the content that both workspaces had. */
function isUnchanged({ size, hash }: RemoteFile, known: MirroredFile): boolean {
  return (size === undefined || size === known.size) && hash !== undefined && hash === (known.remoteHash ?? known.hash);
}

/** Runs a function for each item, several at a time. Stops at the first failure. */
async function forEach<Item>(items: readonly Item[], signal: AbortSignal, run: (item: Item) => Promise<void>): Promise<void> {
  const rest = items.values();
  const work = async () => {
    for (const item of rest) {
      signal.throwIfAborted();
      await run(item);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
}

/** Returns null if a path leads out of the workspace. */
async function insideOrNull<T>(find: () => Promise<T>): Promise<T | null> {
  try {
    return await find();
  } catch (error) {
    if (error instanceof GatewayError) return null;
    throw error;
  }
}
