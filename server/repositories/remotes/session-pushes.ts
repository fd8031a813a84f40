import { rm } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { parsedJson } from "../../core/util/json.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { readHead } from "../../sessions/git/read-head.ts";
import type { RefUpdate } from "./proxy/ref-updates.ts";
import { searchPullRequest } from "./pull-request-search.ts";

/** Time for which a push is kept, in ms. GitHub can deliver its webhook again for 3 days. */
const PUSH_KEPT_MS = 4 * 86_400_000;

/** A ref is recognized by its first 600 characters, because more may not fit into an index of PostgreSQL. */
const INSERT_PUSHES = `
  INSERT INTO session_pushes (commit_id, ref, session_id, pushed_at)
  SELECT value ->> 'commit', substr(value ->> 'ref', 1, 600), ?, ? FROM json_each(?) GROUP BY 1, 2
  ON CONFLICT (commit_id, ref) DO UPDATE SET session_id = excluded.session_id, pushed_at = excluded.pushed_at`;

const NOT_SENT = "Git did not send the commits, for example because the branch has other commits at the server, or a hook failed.";

/** Returns the statements that record a push of a session, so that automations recognize the webhooks about it, and its pull request is found. */
export function recordPush(sessionId: string, updates: readonly RefUpdate[], now: number): Statement[] {
  return [
    { sql: "DELETE FROM session_pushes WHERE pushed_at < ?", params: [now - PUSH_KEPT_MS] },
    { sql: INSERT_PUSHES, params: [sessionId, now, JSON.stringify(updates)] },
    ...updates
      .filter(({ ref }) => ref.startsWith("refs/heads/"))
      .slice(0, 1)
      .flatMap(({ ref }) => searchPullRequest({ sessionId, branch: ref.slice("refs/heads/".length) }, now)),
  ];
}

/** A push of a session's programs that has not arrived. */
interface PushFailure {
  readonly reason: string;
  /** Whether no later push makes up for it, as for a tag. Commits can still go to another branch. */
  readonly isFinal?: boolean;
}

/** Returns the failure that the pushes of a turn have left; null if there is none. */
export async function readFailedPush(layout: Pick<Layout, "failedPush">, sessionId: string, turnId: string): Promise<PushFailure | null> {
  const stored: PushFailure & { readonly turnId?: string } = Object(parsedJson((await readIfExists(layout.failedPush(sessionId))) ?? ""));
  return stored.turnId === turnId ? stored : null;
}

/** Records whether the pushes of running turns have arrived. Uses a file, because a turn can outlast the gateway. */
export class FailedPushes {
  readonly #layout: Pick<Layout, "failedPush" | "workspace">;
  readonly #turnOf: (tenantId: string, sessionId: string) => Promise<string | undefined>;
  readonly #queue = new SerialQueue();

  /** @param turnOf returns the ID of the turn that a session is running */
  constructor(
    layout: Pick<Layout, "failedPush" | "workspace">,
    turnOf: (tenantId: string, sessionId: string) => Promise<string | undefined>,
  ) {
    this.#layout = layout;
    this.#turnOf = turnOf;
  }

  /**
   * Counts a push as failed until its outcome is set, unless the server has the workspace's HEAD. Git itself rejects a push that is not a
   * fast-forward, and then sends no further request.
   *
   * @param listing the refs that the server has listed for the push
   */
  async begin(tenantId: string, sessionId: string, listing: Buffer): Promise<void> {
    const commit = (await readHead(this.#layout.workspace(sessionId)))?.commit ?? null;
    if (commit !== null && !listing.includes(commit)) await this.set(tenantId, sessionId, { reason: NOT_SENT });
  }

  /** Sets the outcome of a push. @param failure null if the server has accepted all of it */
  set(tenantId: string, sessionId: string, failure: PushFailure | null): Promise<void> {
    return this.#queue.run(sessionId, async () => {
      const turnId = await this.#turnOf(tenantId, sessionId);
      if (turnId === undefined || (await readFailedPush(this.#layout, sessionId, turnId))?.isFinal) return;
      const file = this.#layout.failedPush(sessionId);
      if (failure === null) await rm(file, { force: true });
      else await replaceFile(file, JSON.stringify({ ...failure, turnId }));
    });
  }
}
