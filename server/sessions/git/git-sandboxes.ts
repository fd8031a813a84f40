import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { type AgentProvisions, NO_PROVISIONS } from "../../agents/runtime/agent-runtime.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import type { SandboxPolicy } from "../../agents/sandbox/policy/sandbox-policy.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { removeTree } from "../../core/storage/remove-tree.ts";
import { namesIn } from "../../core/util/missing-files.ts";
import type { SessionRecord } from "../session-record.ts";

/** Names of scratch folders, beside the workspace. Earlier versions have left those of clones and pushes. */
const SCRATCH = /^(git|clone|push)-[0-9a-f-]{36}$/;

export interface GitSandboxesOptions {
  readonly layout: Layout;
  readonly policy: Pick<SandboxPolicy, "isolationOf">;
  readonly log: Logger;
}

/** A sandbox for git, and the folders that are writable in it. */
export interface GitPlace {
  readonly sandbox: Sandbox;
  /** Absolute path of the workspace. It exists. */
  readonly workspace: string;
  /** Absolute path of an empty folder on the same file system, which the session's agent does not see. Its content is untrusted. */
  readonly scratch: string;
}

/**
 * Opens sandboxes in which git works on the workspace of a session. They have the rules of the session's agent, but neither its home nor
 * its credentials, and do not depend on whether it is running.
 */
export class GitSandboxes {
  readonly #options: GitSandboxesOptions;
  /** Scratch folders that are in use. */
  readonly #used = new Set<string>();

  constructor(options: GitSandboxesOptions) {
    this.#options = options;
  }

  /**
   * Calls a function with a sandbox. Afterwards ends its processes, and removes its scratch folder and those of killed gateways.
   * Call it only on the gateway that owns the session.
   */
  async use<Result>(
    { id: sessionId, agentType }: Pick<SessionRecord, "id" | "agentType">,
    given: Pick<AgentProvisions, "gitProxy">,
    work: (place: GitPlace) => Promise<Result>,
  ): Promise<Result> {
    const { layout, policy, log } = this.#options;
    const [session, workspace] = [resolve(layout.session(sessionId)), resolve(layout.workspace(sessionId))];
    const scratch = join(session, `git-${randomUUID()}`);
    const sandbox = createSandbox({
      entry: undefined,
      workspace,
      provisions: { ...NO_PROVISIONS, ...given, isolation: policy.isolationOf(agentType), home: { path: scratch, mounts: [] } },
      report: (event) => log.warn({ sessionId, event }, "the sandbox of git reported an event"),
      warn: (message, detail) => log.warn({ sessionId, ...detail }, message),
    });
    this.#used.add(scratch);
    try {
      for (const folder of [workspace, scratch]) await mkdir(folder, { recursive: true });
      return await work({ sandbox, workspace, scratch });
    } finally {
      await sandbox.close();
      this.#used.delete(scratch);
      await this.#removeUnused(session).catch((error: unknown) => log.warn({ sessionId, error }, "removing a folder of git failed"));
    }
  }

  async #removeUnused(session: string): Promise<void> {
    for (const name of await namesIn(session)) {
      if (SCRATCH.test(name) && !this.#used.has(join(session, name))) await removeTree(join(session, name));
    }
  }
}
