import type { ErrorCode } from "../../../../generated/gateway/types.ts";
import { LaterError } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Member } from "../../../core/request/membership.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import { orElse } from "../../../repositories/failures.ts";
import { findRepository } from "../../../repositories/hosts/github/find-repository.ts";
import type { GithubIntegration } from "../../../repositories/hosts/github/github-integration.ts";
import { GithubIssue } from "../../../repositories/hosts/github/github-issue.ts";
import type { UnattendedProposals } from "../../../repositories/pull-requests/unattended-proposals.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import { WITHOUT_OWNER } from "../run-job.ts";
import type { StepStore } from "../steps/step-store.ts";
import type { PostInput } from "./post-result.ts";
import { parseMarker, type StoredPost, setPost } from "./stored-post.ts";

export interface PostAttemptOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly steps: Pick<StepStore, "list">;
  readonly github: Pick<GithubIntegration, "ask">;
  readonly proposals: UnattendedProposals;
  readonly members: Pick<MemberDirectory, "current">;
}

/** A result to be posted. */
export interface Posting {
  readonly tenantId: string;
  readonly automation: StoredAutomation;
  readonly run: StoredRun;
  readonly post: StoredPost;
  readonly input: PostInput;
  readonly signal: AbortSignal;
}

type Changes = { readonly [Name in keyof StoredPost]?: StoredPost[Name] | undefined };

/** Time after which a request has had its effect or will have none, in ms. GitHub ends requests after 10 s. */
const SETTLE_MS = 15_000;
const REJECTIONS: readonly ErrorCode[] = ["INTEGRATION_NOT_CONNECTED", "INTEGRATION_REFUSED", "INVALID_MESSAGE", "NOT_FOUND"];

/**
 * One attempt to post the result of a run. GitHub has no keys for repeated requests. So the time of each request is stored before it is sent,
 * and an attempt that finds one looks for the run's marker first.
 */
export class PostAttempt {
  readonly #options: PostAttemptOptions;
  readonly #posting: Posting;
  /** As it is stored. */
  #post: StoredPost;

  constructor(options: PostAttemptOptions, posting: Posting) {
    this.#options = options;
    this.#posting = posting;
    this.#post = posting.post;
  }

  /** Returns the outcome, and the statement that stores it. @throws GatewayError, LaterError */
  async run(): Promise<{ post: StoredPost; statement: Statement }> {
    const { tenantId, automation, run, input } = this.#posting;
    const owner = await this.#options.members.current(tenantId, automation.createdBy);
    if (owner === null) throw new GatewayError("FORBIDDEN", WITHOUT_OWNER);
    requirePermission(owner, "session:write", "An automation acts for its creator. ");
    const outcome = input.kind === "pullRequest" ? await this.#propose(owner) : await this.#answer(input.kind);
    const post = this.#changed({ ...outcome, problem: undefined });
    return { post, statement: setPost(run.id, this.#post, post) };
  }

  /** Stores changes. Fails if another attempt has changed the result, which then is the only one that continues. */
  async store(changes: Changes): Promise<void> {
    const { tenantId, run } = this.#posting;
    const post = this.#changed(changes);
    await this.#options.storage.transact({ kind: "registry", tenantId }, [setPost(run.id, this.#post, post)]);
    this.#post = post;
  }

  async #answer(kind: "comment" | "review" | undefined): Promise<Changes> {
    const { tenantId, run, input, signal } = this.#posting;
    if (input.subject !== undefined) {
      if ((await this.#currentName()).toLowerCase() !== input.subject.repository.toLowerCase())
        return { status: "skipped", message: `The webhook is not about ${this.#post.repository}.` };
      await this.store(input.subject);
    } else if (run.definition.github?.number !== undefined && this.#post.labels?.length) {
      // The gateway recognizes the webhooks of its own labels by this name.
      await this.store({ repository: await this.#currentName() });
    }
    const { repository = "", number = 0, labels = [] } = this.#post;
    const issue = new GithubIssue(this.#options.github, tenantId, repository, number, signal);
    const url = this.#post.url ?? (kind === undefined ? await issue.url() : await this.#writeOnce(issue, kind));
    if (labels.length > 0) {
      await this.store({ sentAt: this.#options.now(), ...(kind !== undefined && { url }) });
      await issue.label(labels);
    }
    return { status: "posted", url };
  }

  /** Returns the name that webhooks have for the repository of the result, which may have been renamed or transferred. */
  #currentName(): Promise<string> {
    const { repository = "" } = this.#post;
    const [owner = "", name = ""] = repository.split("/");
    const lookup = findRepository(this.#options.github, this.#posting.tenantId, { owner, name });
    return lookup.then((found) => `${found.owner}/${found.name}`, orElse(repository, "NOT_FOUND"));
  }

  /** Returns the URL of the comment or review. */
  async #writeOnce(issue: GithubIssue, kind: "comment" | "review"): Promise<string> {
    const { now } = this.#options;
    const { run, input } = this.#posting;
    const { sentAt } = this.#post;
    if (sentAt !== undefined) {
      const isSettled = now() >= sentAt + SETTLE_MS;
      const found = await issue.find(kind, (text) => parseMarker(text)?.runId === run.id);
      if (found !== null) return found;
      if (!isSettled) throw new LaterError(sentAt + SETTLE_MS, "GitHub may still be working on the last request.");
    }
    const body = await this.#body(input.text);
    await this.store({ sentAt: now() });
    try {
      return await (kind === "comment" ? issue.comment(body) : issue.review(body, input.reviewed));
    } catch (error) {
      if (isRejection(error)) await this.store({ sentAt: undefined });
      throw error;
    }
  }

  async #propose(owner: Member): Promise<Changes> {
    const { proposals, steps, now } = this.#options;
    const { tenantId, automation, run, input, signal } = this.#posting;
    const sessionId = run.sessionId ?? (await steps.list(tenantId, run.id)).findLast((step) => step.sessionId !== null)?.sessionId ?? "";
    const { splitTitle } = await import("./post-text.ts");
    const { title, rest } = splitTitle(input.text || automation.name);
    const work = { tenantId, sessionId, userId: owner.userId, correlationId: run.id, title };
    const commit = this.#post.commit ?? (await proposals.commit(work, signal));
    if (commit === null) return { status: "skipped", message: "The agent has changed no files." };
    await this.store({ commit, sentAt: now() });
    return { status: "posted", url: await proposals.propose({ ...work, commit, body: await this.#body(rest) }, signal) };
  }

  async #body(text: string): Promise<string> {
    // Loaded when first needed, with its parser.
    const { postBody } = await import("./post-text.ts");
    return postBody(this.#posting.tenantId, text, { automationId: this.#posting.automation.id, runId: this.#posting.run.id });
  }

  #changed(changes: Changes): StoredPost {
    return omitUndefined({ ...this.#post, ...changes }) as StoredPost;
  }
}

/** Whether a request is known to have had no effect. After a timeout or a status of 500 and above, GitHub may have carried it out. */
function isRejection(error: unknown): boolean {
  if (!(error instanceof GatewayError)) return false;
  return error.code === "INTEGRATION_UNAVAILABLE" ? error.data.retryAfterMs !== undefined : REJECTIONS.includes(error.code);
}
