import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { readOrNull } from "../generate/files.ts";
import type { SpecVersion } from "./classify.ts";
import type { OpenApi } from "./openapi.ts";

const DOCUMENT = "generated/protocol.json";

/** Matches `## 1.2.0`, with optional brackets, `v` and date. */
const RELEASE_HEADING = /^## \[?v?(\d+\.\d+\.\d+[^\s\]]*)\]?.*$/m;

const openApiOf = (protocol: string) => `generated/openapi/${protocol}.json`;
const run = promisify(execFile);

/** The comparison is not possible. The message explains why. */
export class CannotCompare extends Error {}

/** Runs git. Resolves with undefined if it fails. */
export async function git(root: string, ...args: string[]): Promise<string | undefined> {
  try {
    return (await run("git", args, { cwd: root, maxBuffer: 1 << 28 })).stdout;
  } catch (error) {
    if (typeof (error as { code?: unknown }).code === "number") return undefined;
    throw new CannotCompare(`Cannot run git: ${(error as Error).message.split("\n")[0]}`);
  }
}

/** Returns the commit for a reference. */
export async function commitOf(root: string, ref: string): Promise<string> {
  const found = await git(root, "rev-parse", "--verify", "--quiet", "--end-of-options", `${ref}^{commit}`);
  if (found === undefined) throw new CannotCompare(`Unknown commit "${ref}". Check the spelling, and whether it has been fetched.`);
  return found.trim();
}

/** Reads the spec of a commit. */
export function committedSpec(root: string, commit: string, ref: string): Promise<SpecVersion> {
  return readSpec(ref, (path) => git(root, "show", `${commit}:${path}`));
}

/** Reads the spec of the working tree. */
export function workingSpec(root: string): Promise<SpecVersion> {
  return readSpec("the working tree", async (path) => {
    try {
      return await readFile(join(root, path), "utf8");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw new CannotCompare(`Cannot read ${path} of the working tree (${(error as NodeJS.ErrnoException).code}).`);
    }
  });
}

async function readSpec(where: string, read: (path: string) => Promise<string | undefined>): Promise<SpecVersion> {
  const json = async (path: string): Promise<unknown> => {
    const text = await read(path);
    if (text === undefined) throw new CannotCompare(`${path} does not exist in ${where}.`);
    try {
      return JSON.parse(text);
    } catch {
      throw new CannotCompare(`${path} of ${where} is not JSON.`);
    }
  };
  const { protocols } = ((await json(DOCUMENT)) ?? {}) as Partial<ProtocolDocument>;
  if (!Array.isArray(protocols)) throw new CannotCompare(`${DOCUMENT} of ${where} does not describe protocols.`);
  const document = { protocols };
  const openapi: Record<string, OpenApi> = {};
  for (const { name, operations } of document.protocols) {
    if (operations.length > 0) openapi[name] = (await json(openApiOf(name))) as OpenApi;
  }
  return { document, openapi };
}

/** Reads the changelog of the working tree. It is empty if the file is missing. */
export function readChangelog(root: string): string {
  return readOrNull(join(root, "CHANGELOG.md"))?.toString() ?? "";
}

/** Git reference of the last release, with an explanation of how it was found. `ref` is undefined if there is no release. */
interface LastRelease {
  ref: string | undefined;
  note: string;
}

/**
 * Finds the last release: the nearest tag `v…`, or in a clone without tags the commit that added the last release's heading to
 * the changelog. Fails in a clone that has neither tags nor history.
 */
export async function lastRelease(root: string): Promise<LastRelease> {
  const tag = await git(root, "describe", "--tags", "--abbrev=0", "--match", "v*");
  if (tag !== undefined) return { ref: tag.trim(), note: `The last release is tagged ${tag.trim()}.` };
  const [heading, version] = RELEASE_HEADING.exec(readChangelog(root)) ?? [];
  if (heading === undefined) return { ref: undefined, note: "No release yet: there is no tag v*, and CHANGELOG.md lists no release." };
  const without = `There is no tag v*, but CHANGELOG.md lists release ${version}`;
  if ((await git(root, "rev-parse", "--is-shallow-repository"))?.trim() !== "false") {
    throw new CannotCompare(`${without}, and this clone has no history to search. Run: git fetch --unshallow --tags`);
  }
  const commits = await git(root, "log", "--format=%H", `-S${heading}`, "--", "CHANGELOG.md");
  const first = commits?.trim().split("\n").at(-1);
  if (!first) throw new CannotCompare(`${without}, which is not committed. Commit and tag it: git tag v${version}`);
  return { ref: first, note: `${without}, so the commit that added its heading is used. Run: git fetch --tags` };
}
