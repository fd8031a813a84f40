import { isUtf8 } from "node:buffer";
import { lstat, readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { homeFactsOf, knownAgentOf } from "../../agents/known-agents.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { SignInFiles } from "../../agents/runtime/sign-in-context.ts";
import { readWorkspaceBytes } from "../../files/workspace/workspace.ts";

/** Limits of a stored sign-in. */
const MAX_FILES = 32;
const MAX_BYTES = 256 * 1024;
/** Maximum number of files and folders that are looked at in a home. */
const MAX_ENTRIES = 2_000;
/** Names of files and folders that hold no sign-in. */
const UNRELATED = /^(?:\.npm|\.?caches?|logs?|tmp|node_modules)$|\.log$/i;

/** The scratch home of a sign-in. Finds the files that the agent has written there. No program may run while it is read. */
export class SignInHome {
  readonly #path: string;
  readonly #before: ReadonlyMap<string, number>;

  private constructor(path: string, before: ReadonlyMap<string, number>) {
    this.#path = path;
    this.#before = before;
  }

  /** Notes the files that the gateway has placed in a home. */
  static async open(path: string): Promise<SignInHome> {
    return new SignInHome(path, await changeTimes(path, await listFiles(path)));
  }

  /**
   * Returns the sign-in files of a known agent, and else all that the agent has written.
   *
   * @throws AgentError if they exceed the limits, or are not text
   */
  async signInFiles(entry: AgentConfig | undefined): Promise<SignInFiles> {
    const known = await this.#changed(entry === undefined ? [] : knownPaths(entry));
    const isKnown = known.length > 0 || (entry !== undefined && knownAgentOf(entry) !== undefined);
    const paths = isKnown ? known : await this.#changed(await listFiles(this.#path));
    if (paths.length > MAX_FILES) throw notStorable(`more than ${MAX_FILES} files`);
    const files = new Map<string, Uint8Array>();
    let bytes = 0;
    for (const path of paths) {
      bytes += (await lstat(join(this.#path, path))).size;
      if (bytes > MAX_BYTES) throw notStorable(`more than ${MAX_BYTES} bytes`);
      const content = await readWorkspaceBytes(this.#path, path);
      if (!isUtf8(content)) throw notStorable("a file that is not text");
      files.set(path, content);
    }
    return files;
  }

  async #changed(paths: readonly string[]): Promise<string[]> {
    return [...(await changeTimes(this.#path, paths))].flatMap(([path, time]) => (this.#before.get(path) === time ? [] : path));
  }
}

function knownPaths(entry: AgentConfig): string[] {
  return homeFactsOf(entry).flatMap(({ signIn, signInFields = {} }) => [...signIn, ...Object.keys(signInFields)]);
}

/** Lists the paths of the regular files in a folder, except those that hold no sign-in. Follows no symlink. @throws AgentError */
export async function listFiles(root: string): Promise<string[]> {
  const files: string[] = [];
  const folders = [""];
  for (const folder of folders) {
    for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
      if (UNRELATED.test(entry.name)) continue;
      if (entry.isDirectory()) folders.push(posix.join(folder, entry.name));
      if (entry.isFile()) files.push(posix.join(folder, entry.name));
    }
    if (files.length + folders.length > MAX_ENTRIES) throw notStorable(`more than ${MAX_FILES} files`);
  }
  return files;
}

/** Returns the times of the last changes of those paths that are regular files. */
async function changeTimes(root: string, paths: readonly string[]): Promise<Map<string, number>> {
  const found = await Promise.all(paths.map(async (path) => [path, await lstat(join(root, path)).catch(() => null)] as const));
  return new Map(found.flatMap(([path, facts]) => (facts?.isFile() ? [[path, facts.ctimeMs]] : [])));
}

function notStorable(what: string): AgentError {
  const message = `The gateway cannot store the sign-in, because the agent has written ${what} to its home folder. Give it a key instead.`;
  return new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}
