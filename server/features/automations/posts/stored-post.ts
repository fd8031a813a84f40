import type { GithubPost } from "../../../../generated/gateway/types.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { omitUndefined } from "../../../core/util/objects.ts";

const MARKER = /^<!-- diminuendo automation=([0-9a-f-]{36}) run=([0-9a-f-]{36}) -->/;

/** The result of a run at GitHub, with what the gateway needs to post it once, and to recognize it in webhooks. */
export interface StoredPost extends Readonly<GithubPost> {
  /** `OWNER/NAME` */
  readonly repository?: string;
  /** Issue or pull request that gets the result. */
  readonly number?: number;
  /** For a pull request: the commit that is pushed. */
  readonly commit?: string;
  /** Time of the last request that GitHub may have carried out, in Unix milliseconds. */
  readonly sentAt?: number;
  /** Reason why the last attempt has failed. */
  readonly problem?: string;
}

/** Converts a result to the representation sent to clients. Pure. */
export function toPost({ status, url, labels = [], message, problem }: StoredPost): GithubPost {
  const added = status === "posted" && labels.length > 0 ? labels : undefined;
  return { status, ...omitUndefined({ url, labels: added, message: problem ?? message }) };
}

/** Returns the statement that replaces the result of a run. It fails its transaction unless the run still has `before`. */
export function setPost(runId: string, before: StoredPost, post: StoredPost): Statement {
  const sql = "UPDATE automation_runs SET github = ? WHERE id = ? AND github = ?";
  return { sql, params: [JSON.stringify(post), runId, JSON.stringify(before)], expectChanges: 1 };
}

/** Returns the statement that stores the first state of a result. */
export function addPost(runId: string, post: StoredPost): Statement {
  return { sql: "UPDATE automation_runs SET github = ? WHERE id = ?", params: [JSON.stringify(post), runId] };
}

/** Returns the statement that gives up a result. @param problem null to keep the reason of the last attempt */
export function failPost(runId: string, problem: string | null): Statement {
  const sql = `UPDATE automation_runs
    SET github = json_set(json_set(github, '$.status', 'failed'), '$.problem', coalesce(?, github ->> 'problem', 'The gateway has given up.'))
    WHERE id = ? AND github ->> 'status' IN ('pending', 'failed')`;
  return { sql, params: [problem, runId] };
}

/** A run that has posted something. */
export interface Poster {
  readonly automationId: string;
  readonly runId: string;
}

/** Returns the hidden comment with which each post begins. At the end, a block of code that is not closed would show it. */
export function postMarker({ automationId, runId }: Poster): string {
  return `<!-- diminuendo automation=${automationId} run=${runId} -->`;
}

/** Returns the run that has posted a text; null for other texts, also for those that quote a post. */
export function parseMarker(text: string): Poster | null {
  const [, automationId, runId] = MARKER.exec(text) ?? [];
  return automationId === undefined || runId === undefined ? null : { automationId, runId };
}
