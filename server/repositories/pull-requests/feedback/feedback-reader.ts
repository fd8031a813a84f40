import { LRUCache } from "lru-cache";
import type { FailedCheck, PullRequestFeedback, SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { OBJECT_ID } from "../../../sessions/git/checkpoint.ts";
import type { Checkpoints } from "../../../sessions/git/checkpoints.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { nullIfUnusable, orElse } from "../../failures.ts";
import type { CodeHost, HostedCheck, HostedThread } from "../../hosts/code-host.ts";
import { failureLines } from "./failure-lines.ts";
import { checkId, relocate, type Thread, toThreadView, visibleThreads } from "./feedback.ts";

/** Number of failed checks whose logs are read. In a matrix of jobs, the others mostly repeat them. */
const MAX_LOGS = 10;
const MAX_ANNOTATIONS = 10;
const MAX_CACHED_LOGS = 500;
/** Number of versions of files that are read to locate the threads of a pull request. */
const MAX_FILES = 50;

/** Feedback, with what its summary is computed from. */
export interface ReadFeedback {
  readonly feedback: PullRequestFeedback;
  readonly threads: readonly Thread[];
}

/** Reads the comments on a pull request with their present lines, and its failed checks with their logs. */
export class FeedbackReader {
  readonly #checkpoints: Pick<Checkpoints, "storeOf">;
  readonly #logs = new LRUCache<string, string>({ max: MAX_CACHED_LOGS });

  constructor(checkpoints: Pick<Checkpoints, "storeOf">) {
    this.#checkpoints = checkpoints;
  }

  /** Throws like a `CodeHost`. @param needsWriter whether an approval settles earlier comments only if its author has write access */
  async read(
    tenantId: string,
    record: SessionRecord,
    host: CodeHost,
    pullRequest: SessionPullRequest,
    author: string,
    needsWriter = false,
  ): Promise<ReadFeedback> {
    const sent = pullRequest.feedback?.sent ?? [];
    const counted: HostedThread[] = [];
    for (const thread of await host.threads(pullRequest).catch(orElse([], "INTEGRATION_REFUSED"))) {
      const approver = needsWriter && thread.review === "approved" ? thread.comments[0]?.author : undefined;
      if (approver === undefined || (await host.canWrite(approver).catch(orElse(false, "INTEGRATION_REFUSED")))) counted.push(thread);
    }
    const threads = visibleThreads(counted, author);
    const failed = pullRequest.checks.filter(({ state }) => state === "failed");
    const hosted = failed.length === 0 ? [] : (await host.checks(pullRequest)).checks;
    const checks = failed.map(async (check, index): Promise<FailedCheck> => {
      const id = checkId(pullRequest, check);
      const source = index < MAX_LOGS ? hosted.find((each) => checkId(pullRequest, each) === id) : undefined;
      const log = source && (await this.#log(`${record.id} ${id}`, source));
      return { id, name: check.name, status: sent.includes(id) ? "sent" : "new", ...omitUndefined({ url: check.url, log }) };
    });
    const [located, withLogs] = await Promise.all([this.#locate(tenantId, record, pullRequest.commit, threads), Promise.all(checks)]);
    return { threads, feedback: { threads: located.map((thread) => toThreadView(thread, sent)), checks: withLogs } };
  }

  /** Removes the logs of checks from the cache. */
  forgetLogs(sessionId: string, ids: readonly string[]): void {
    for (const id of ids) this.#logs.delete(`${sessionId} ${id}`);
  }

  async #log(key: string, { readLog, readAnnotations, description }: HostedCheck): Promise<string | undefined> {
    const known = this.#logs.get(key);
    if (known !== undefined) return known;
    // Logs expire, and a token need not have access to them.
    const [log, annotations] = await Promise.all([readLog?.().catch(orElse(null)), readAnnotations?.().catch(orElse(null))]);
    const parts = [...[...new Set(annotations)].slice(0, MAX_ANNOTATIONS), log?.trim() || description || ""];
    const text = parts.map(failureLines).join("\n").trim();
    if (log?.trim() && annotations !== null) this.#logs.set(key, text);
    return text || undefined;
  }

  /** Moves threads to the lines that they have in a commit. They stay as they are if the session lacks the commit or the file. */
  async #locate(tenantId: string, record: SessionRecord, head: string, threads: readonly Thread[]): Promise<Thread[]> {
    const files = new Map<string, string[] | null>();
    const linesOf = async (commit: string | null | undefined, path: string) => {
      const name = `${commit}:${path}`;
      if (!files.has(name) && files.size < MAX_FILES && OBJECT_ID.test(commit ?? ""))
        files.set(name, await this.#file(tenantId, record, name));
      return files.get(name) ?? null;
    };
    const located: Thread[] = [];
    for (const thread of threads) {
      const { path, lines, isResolved } = thread;
      if (path === undefined || lines?.side !== "new" || isResolved) {
        located.push(thread);
        continue;
      }
      const quoted = { ...lines, quote: lines.quote ?? (await linesOf(lines.commit, path))?.[lines.line - 1] };
      const file = await linesOf(head, path);
      located.push({ ...thread, lines: file === null ? quoted : relocate(quoted, file) });
    }
    return located;
  }

  async #file(tenantId: string, record: SessionRecord, name: string): Promise<string[] | null> {
    try {
      const { git } = await this.#checkpoints.storeOf(tenantId, record);
      return name.includes("\0") ? null : (await git.text(["cat-file", "blob", name])).split(/\r?\n|\r$/);
    } catch (error) {
      return nullIfUnusable(error);
    }
  }
}
