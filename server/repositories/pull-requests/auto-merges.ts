import type { SessionPullRequest } from "../../../generated/gateway/types.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { memberBehind } from "../../sessions/former-members.ts";

/** A member's request to merge an open pull request, which the gateway has not cancelled. */
export interface AutoMerge {
  readonly sessionId: string;
  readonly number: number;
  readonly userId: string;
  /** Unix milliseconds. */
  readonly time: number;
  /** Whether the automatic merge was on when the pull request was last read. */
  readonly isShown: boolean;
}

interface Entry {
  readonly type: string;
  readonly actor: string;
  readonly time: number;
  readonly data: string;
}

/** @reads sessions: only open pull requests can be merged. */
const OPEN = `SELECT id, pull_request FROM sessions WHERE pull_request LIKE '%"open"%'`;
/** The host knows only the gateway's token, so only the journal has the member. */
const ENTRIES = `SELECT type, actor, time, data FROM journal WHERE subject = ?
  AND type IN ('pull_request.merge_requested', 'pull_request.auto_merge_enabled', 'pull_request.auto_merge_cancelled') ORDER BY sequence`;

/** Lists the pull requests of a tenant that their hosts may merge in a member's name. */
export async function readAutoMerges(storage: Pick<Storage, "query">, tenantId: string): Promise<AutoMerge[]> {
  const registry = { kind: "registry", tenantId } as const;
  const found: AutoMerge[] = [];
  for (const { id, pull_request } of await storage.query<{ id: string; pull_request: string }>(registry, OPEN, [])) {
    const { state, number, merge } = JSON.parse(pull_request) as SessionPullRequest;
    if (state !== "open") continue;
    const entry = standingRequest(await storage.query<Entry>(registry, ENTRIES, [`sessions/${id}`]), number);
    const userId = entry && (await memberBehind(storage, tenantId, entry.actor));
    if (entry && userId) found.push({ sessionId: id, number, userId, time: entry.time, isShown: merge?.autoMerge === "enabled" });
  }
  return found;
}

/** Returns the entry that has turned the automatic merge on, or else a request that the host may have granted late. Pure. */
function standingRequest(entries: readonly Entry[], number: number): Entry | undefined {
  const own = entries.filter(({ data }) => (JSON.parse(data) as { number: number }).number === number);
  const standing = own.slice(own.findLastIndex(({ type }) => type === "pull_request.auto_merge_cancelled") + 1);
  return standing.findLast(({ type }) => type === "pull_request.auto_merge_enabled") ?? standing.at(-1);
}
