import { existsSync, type Stats } from "node:fs";
import { join } from "node:path";
import { deflateSync, inflateSync } from "node:zlib";
import { withoutFields } from "../../../agents/home/settings-files.ts";
import { KNOWN_HOMES } from "../../../agents/known-agents.ts";
import { isOmitted } from "../../../core/storage/data-folder/folder-rules.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { toBytePath } from "../../../core/util/byte-path.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { withoutFileFacts } from "../../../files/workspace/git-index.ts";
import { readHomeRecord } from "../../../sessions/homes/prepare-home.ts";
import { selectOmissions } from "../../../sessions/reduction/omissions.ts";

/** The part of a session's folder that is stored. */
export interface Selection {
  /** Folders of the workspace that are left out, because the set-up command or a build creates them again. */
  readonly rebuildable: readonly string[];
  omits(path: string, stats: Stats): boolean;
  /** Returns the function that gives a file its stored form; undefined if it is stored as it is. */
  converterOf(path: string, stats: Stats): Converter | undefined;
}

type Converter = (content: Buffer) => Buffer | Promise<Buffer>;

/** Its stored form depends on `Selection.rebuildable`. */
export const SETUP_FILES = "setup-files.json";
/** Locks and unfinished objects of git. No process would remove them on another machine. */
const UNFINISHED = /^(checkpoints|workspace\/\.git)\/(((refs|modules|worktrees)\/.*|[^/]*)\.lock|objects\/[^/]+\/\.?tmp[_-].*)$/;
const LOOSE_OBJECT = /^workspace\/\.git\/objects\/[0-9a-f]{2}\/[0-9a-f]{38}$/;
/** Size from which an object of git can share chunks with its earlier versions. */
export const LARGE_OBJECT_BYTES = 8 * 1024;
const MAX_INFLATED_BYTES = 2 * 1024 * 1024;
const MAX_CONVERTED_BYTES = 32 * 1024 * 1024;
/** Beyond it, the file is mostly a listing with which only this machine can continue a turn. */
const MAX_TURN_START_BYTES = 16 * 1024;
/** A command can create terabytes of holes at no cost. */
const MAX_HOLE_BYTES = 1024 ** 3;
const CREDENTIALS = KNOWN_HOMES.flatMap(({ signIn, keyFiles = [] }) => [...signIn, ...keyFiles]);

/** @param unchanged folders of an earlier `rebuildable` that are not read again */
export async function selectFiles(layout: Layout, sessionId: string, unchanged: readonly string[]): Promise<Selection> {
  const { paths, rebuildable, record } = await selectOmissions(layout, sessionId, { unchanged, omitsUnfinished: true });
  // Each start of the agent copies these settings again.
  const { settings = [] } = (await readHomeRecord(layout, sessionId)) ?? {};
  const omitted = paths.union(new Set([...CREDENTIALS, ...settings].map((path) => toBytePath(`home/${path}`))));
  const converters = new Map<string, Converter>([["workspace/.git/index", withoutFileFacts]]);
  if (record !== undefined) converters.set(SETUP_FILES, () => Buffer.from(record));
  for (const [path, fields] of KNOWN_HOMES.flatMap(({ signInFields = {} }) => Object.entries(signInFields))) {
    converters.set(`home/${path}`, async (content) => Buffer.from(await withoutFields(content.toString(), fields).catch(() => "{}")));
  }
  return {
    rebuildable,
    converterOf(path, { size }) {
      if (size > LARGE_OBJECT_BYTES && size <= MAX_INFLATED_BYTES && LOOSE_OBJECT.test(path)) return uncompressed;
      return size <= MAX_CONVERTED_BYTES ? converters.get(path) : undefined;
    },
    omits(path, { size, blocks }) {
      if (!path.includes("/")) return path === "importing" || isOmitted(`sessions/${sessionId}/${path}`);
      if (path === "baseline/turn.json") return size > MAX_TURN_START_BYTES;
      return omitted.has(path) || UNFINISHED.test(path) || (size > MAX_HOLE_BYTES && size > 100 * blocks * 512);
    },
  };
}

/** Returns the name of the mirror from which the checkpoints of a session borrow; null if there is none. */
export async function borrowedMirror(layout: Layout, tenantId: string, sessionId: string): Promise<string | null> {
  const line = await readIfExists(join(layout.checkpoints(sessionId), "objects/info/alternates"));
  const [, name] = /\/mirrors\/([\w-]+)\/objects\n$/.exec(line ?? "") ?? [];
  return name !== undefined && existsSync(layout.mirror(tenantId, name)) ? name : null;
}

/** Returns a loose object as git writes it with a compression level of 0. Pure. */
function uncompressed(object: Buffer): Buffer {
  try {
    return deflateSync(inflateSync(object, { maxOutputLength: MAX_INFLATED_BYTES }), { level: 0, chunkSize: MAX_INFLATED_BYTES });
  } catch {
    return object;
  }
}
