import { createHash, randomUUID } from "node:crypto";
import { constants } from "node:fs";
import { copyFile, mkdir, open, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { PATHS } from "../../../generated/gateway/paths.ts";
import { isHash } from "../../core/storage/data-folder/content-hash.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { nullIfMissing } from "./workspace-path.ts";

/**
 * Stores a file for a session by its hash, beside the versions of the workspace files.
 *
 * @returns the URL path for downloading it
 */
export async function writeKeptFile(layout: Layout, sessionId: string, bytes: Uint8Array): Promise<string> {
  const hash = createHash("sha256").update(bytes).digest("hex");
  return place(layout, sessionId, hash, (temporary) => writeFile(temporary, bytes, { flag: "wx" }));
}

/** Stores a file that an agent has put out. Returns null if that fails: the agent then continues without it. */
export async function keepFileOfAgent(
  layout: Layout,
  sessionId: string,
  bytes: Uint8Array,
  warn: (message: string, error: unknown) => void,
): Promise<string | null> {
  try {
    return await writeKeptFile(layout, sessionId, bytes);
  } catch (error) {
    warn("storing a media file failed", error);
    return null;
  }
}

/**
 * Stores a copy of a file for a session, sharing its blocks if the file system supports it.
 *
 * @param hash SHA-256 hash of the content
 * @returns the URL path for downloading it
 */
export function copyKeptFile(layout: Layout, sessionId: string, hash: string, source: string): Promise<string> {
  return place(layout, sessionId, hash, (temporary) => copyFile(source, temporary, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE));
}

async function place(layout: Layout, sessionId: string, hash: string, write: (temporary: string) => Promise<void>): Promise<string> {
  const blob = layout.blob(sessionId, hash);
  if ((await stat(blob).catch(nullIfMissing)) === null) {
    const temporary = `${blob}.${randomUUID()}.tmp`;
    await mkdir(dirname(blob), { recursive: true });
    try {
      await write(temporary);
      await rename(temporary, blob);
    } finally {
      await rm(temporary, { force: true });
    }
  }
  return keptPath(sessionId, hash);
}

/** Reads the stored file that an event links to by its URL path; null if the path is not that of a stored file of the session. */
export async function readLinkedFile(
  { layout, files }: Pick<Storage, "layout" | "files">,
  sessionId: string,
  url: string,
): Promise<Buffer | null> {
  const start = keptPath(sessionId, "");
  const hash = url.startsWith(start) ? url.slice(start.length) : "";
  if (!isHash(hash)) return null;
  await files.sessions.restore(sessionId);
  return readFile(layout.blob(sessionId, hash)).catch(nullIfMissing);
}

/** Returns the hashes of the stored files that an event links to. */
export function keptFileHashes(json: string, sessionId: string): string[] {
  const start = `"url":"${keptPath(sessionId, "")}`;
  return json
    .split(start)
    .slice(1)
    .flatMap((rest) => /^([0-9a-f]{64})"/.exec(rest)?.[1] ?? []);
}

/** Writes an event with the linked files embedded, for readers without access to the gateway. Large files are read in pieces. */
export async function* embedKeptFiles(
  json: string,
  { layout, files }: Pick<Storage, "layout" | "files">,
  sessionId: string,
): AsyncGenerator<string> {
  const start = `"url":"${keptPath(sessionId, "")}`;
  let written = 0;
  for (let at = json.indexOf(start); at >= 0; at = json.indexOf(start, at + start.length)) {
    const [hash] = /^[0-9a-f]{64}(?=")/.exec(json.slice(at + start.length, at + start.length + 65)) ?? [];
    if (hash !== undefined) await files.sessions.restore(sessionId);
    const file = hash === undefined ? null : await open(layout.blob(sessionId, hash)).catch(nullIfMissing);
    if (file === null) continue;
    yield `${json.slice(written, at)}"data":"`;
    yield* base64Of(file.createReadStream());
    yield '",';
    written = at;
  }
  yield json.slice(written);
}

/** Encodes a stream. Three bytes become four characters, so the rest of each piece belongs to the next one. */
async function* base64Of(pieces: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let rest = Buffer.alloc(0);
  for await (const piece of pieces) {
    const bytes = Buffer.concat([rest, piece]);
    const whole = bytes.length - (bytes.length % 3);
    yield bytes.toString("base64", 0, whole);
    rest = bytes.subarray(whole);
  }
  yield rest.toString("base64");
}

/** Changes the links in an event to the same files of another session. */
export function relinkKeptFiles(json: string, from: string, to: string): string {
  return json.replaceAll(`"url":"${keptPath(from, "")}`, `"url":"${keptPath(to, "")}`);
}

function keptPath(sessionId: string, hash: string): string {
  return PATHS["SessionFiles.kept"].replace("{sessionId}", sessionId).replace("{hash}", hash);
}
