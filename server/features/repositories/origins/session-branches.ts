import { appendFile } from "node:fs/promises";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { Layout } from "../../../core/storage/layout.ts";
import { readIfExists } from "../../../core/util/missing-files.ts";

const REFERENCE = new RegExp(SCALARS.GitReference.pattern);
/** Names that git or GitHub may take for another ref, and those that the gateway gives to the branches of sessions. */
const RESERVED = /^(?:(?:refs|heads|tags|remotes)\/|(?:HEAD|@|diminuendo\/[0-9a-f]{8})$)/i;

/** Returns the branch that the gateway names after a session. */
export function defaultBranchOf(sessionId: string): string {
  return `diminuendo/${sessionId.slice(0, 8)}`;
}

/** Whether a name from a workspace can be that of a new branch at GitHub. */
export function isUsableBranch(name: string): boolean {
  return REFERENCE.test(name) && !RESERVED.test(name);
}

/**
 * The branches that each session has created at GitHub. The list is beside the workspace, so that a rewind keeps it and a fork does not
 * inherit it.
 */
export class SessionBranches {
  readonly #layout: Pick<Layout, "createdBranches">;

  constructor(layout: Pick<Layout, "createdBranches">) {
    this.#layout = layout;
  }

  async add(sessionId: string, branches: readonly string[]): Promise<void> {
    await appendFile(this.#layout.createdBranches(sessionId), branches.map((branch) => `${branch}\n`).join(""));
  }

  async has(sessionId: string, branch: string): Promise<boolean> {
    const text = await readIfExists(this.#layout.createdBranches(sessionId));
    return text?.split("\n").includes(branch) ?? false;
  }
}
