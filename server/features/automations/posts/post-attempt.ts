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
import { type AskGithub, unconfirmed } from "../../../repositories/hosts/github/github-client.ts";
import type { GithubIntegration } from "../../../repositories/hosts/github/github-integration.ts";
import { PER_PAGE } from "../../../repositories/hosts/github/github-pages.ts";
import type { UnattendedProposals } from "../../../repositories/pull-requests/unattended-proposals.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import { WITHOUT_OWNER } from "../run-job.ts";
import type { StepStore } from "../steps/step-store.ts";
import type { PostInput } from "./post-result.ts";
import { parseMarker, type StoredPost, setPost } from "./stored-post.ts";

/** GitHub accepts 2500 comments on an issue. */
const MAX_PAGES = 30;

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
const REFUSALS: readonly ErrorCode[] = ["INTEGRATION_NOT_CONNECTED", "INTEGRATION_REFUSED", "INVALID_MESSAGE", "NOT_FOUND"];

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
    const thread = new GithubThread(this.#options.github, tenantId, repository, number, signal);
    const url = this.#post.url ?? (kind === undefined ? await thread.url() : await this.#writeOnce(thread, kind));
    if (labels.length > 0) {
      await this.store({ sentAt: this.#options.now(), ...(kind !== undefined && { url }) });
      await thread.label(labels);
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
  async #writeOnce(thread: GithubThread, kind: "comment" | "review"): Promise<string> {
    const { now } = this.#options;
    const { run, input } = this.#posting;
    const { sentAt } = this.#post;
    if (sentAt !== undefined) {
      const isSettled = now() >= sentAt + SETTLE_MS;
      const found = await thread.find(kind, run.id);
      if (found !== null) return found;
      if (!isSettled) throw new LaterError(sentAt + SETTLE_MS, "GitHub may still be working on the last request.");
    }
    const body = await this.#body(input.text);
    await this.store({ sentAt: now() });
    try {
      return await (kind === "comment" ? thread.comment(body) : thread.review(body, input.reviewed));
    } catch (error) {
      if (isRefusal(error)) await this.store({ sentAt: undefined });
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
function isRefusal(error: unknown): boolean {
  if (!(error instanceof GatewayError)) return false;
  return error.code === "INTEGRATION_UNAVAILABLE" ? error.data.retryAfterMs !== undefined : REFUSALS.includes(error.code);
}

/** An issue or pull request at GitHub. Its methods throw like `GithubIntegration.ask`. */
class GithubThread {
  readonly #ask: AskGithub;
  readonly #place: { readonly owner: string; readonly repo: string; readonly request: { readonly signal: AbortSignal } };
  readonly #number: number;

  /** @param repository `OWNER/NAME` */
  constructor(github: Pick<GithubIntegration, "ask">, tenantId: string, repository: string, number: number, signal: AbortSignal) {
    const [owner = "", name = ""] = repository.split("/");
    this.#ask = (request) => github.ask(tenantId, { owner, name }, request);
    this.#place = { owner, repo: name, request: { signal } };
    this.#number = number;
  }

  /** Returns the URL of the comment or review that a run has posted; null if there is none. */
  async find(kind: "comment" | "review", runId: string): Promise<string | null> {
    for (let page = 1; page <= MAX_PAGES; page++) {
      const query = { ...this.#place, page, per_page: PER_PAGE };
      const posts = await this.#ask<readonly { body?: string | null; html_url: string }[]>((octokit) =>
        kind === "comment"
          ? octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}/comments", { ...query, issue_number: this.#number })
          : octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews", { ...query, pull_number: this.#number }),
      );
      const found = posts.find(({ body }) => parseMarker(body ?? "")?.runId === runId);
      if (found !== undefined) return found.html_url;
      if (posts.length < PER_PAGE) return null;
    }
    throw new GatewayError("NOT_FOUND", "There are too many comments to check whether GitHub has the result.");
  }

  /** Returns the URL of the new comment. */
  async comment(body: string): Promise<string> {
    const comment = { ...this.#place, issue_number: this.#number, body };
    return (await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/issues/{issue_number}/comments", comment))).html_url;
  }

  /** Returns the URL of the new review. @param commit the one that was reviewed; by default the latest */
  async review(body: string, commit?: string): Promise<string> {
    const review = { ...this.#place, pull_number: this.#number, body, event: "COMMENT", ...(commit && { commit_id: commit }) } as const;
    try {
      return (await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls/{pull_number}/reviews", review))).html_url;
    } catch (error) {
      // A forced push has removed the commit from the pull request.
      const isGone = error instanceof GatewayError && error.code === "INVALID_MESSAGE" && /commit/i.test(error.message);
      if (commit === undefined || !isGone) throw error;
      return this.review(body);
    }
  }

  /** Adds labels, and keeps those that it has. */
  async label(labels: readonly string[]): Promise<void> {
    const added = { ...this.#place, issue_number: this.#number, labels: [...labels] };
    const all = await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/issues/{issue_number}/labels", added));
    if (!labels.every((label) => all.some(({ name }) => name.toLowerCase() === label.toLowerCase()))) throw unconfirmed(200);
  }

  async url(): Promise<string> {
    const issue = { ...this.#place, issue_number: this.#number };
    return (await this.#ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}", issue))).html_url;
  }
}
