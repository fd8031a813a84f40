import type * as rest from "../../../generated/gateway/operations.ts";
import type { Checkout } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { isRegistered } from "../../sessions/clone-source.ts";
import { readHead } from "../../sessions/git/read-head.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { GithubJournal } from "../hosts/github/github-journal.ts";
import { created } from "../hosts/github/github-operations.ts";
import type { PullRequests } from "./pull-requests.ts";

/** REST operations for sessions that began with a `repository` of the GitHub integration. */
export class CheckoutsOperations implements rest.CheckoutsOperations<SessionCall> {
  readonly #pullRequests: PullRequests;
  readonly #storage: Pick<Storage, "transact" | "layout">;

  constructor(pullRequests: PullRequests, storage: Pick<Storage, "transact" | "layout">) {
    this.#pullRequests = pullRequests;
    this.#storage = storage;
  }

  async read(_input: rest.CheckoutsReadInput, { session }: SessionCall) {
    return { status: 200, body: await this.#checkout(session.record) } as const;
  }

  async createPullRequest({ body: { title, body, base, draft } }: rest.CheckoutsCreatePullRequestInput, call: SessionCall) {
    const { record } = call.session;
    const { owner, name, branch = null, commit } = await this.#checkout(record);
    if (record.archived) throw new GatewayError("INVALID_STATE", "The session is archived.");
    if (commit === undefined) {
      throw new GatewayError("INVALID_STATE", "The workspace has no commit yet. Ask the agent to commit its changes.");
    }
    // The defaults of `body` and `draft` must not overwrite an open pull request.
    const proposal = { commit, title, ...(base !== undefined && { base }), ...(body && { body }), ...(draft && { draft }) };
    const proposed = await this.#pullRequests.propose(proposal, call, { branch }).catch((error: unknown) => {
      throw error instanceof GatewayError ? withoutCommitFields(error) : error;
    });
    const { commit: _, revision: _revision, ...pullRequest } = proposed.hosted;
    const item = { owner, repository: name, number: pullRequest.number };
    if (proposed.isNew) await new GithubJournal(this.#storage).created(call, "pull_request.created", item);
    else await this.#pullRequests.recordProposal(call, proposed);
    return created(pullRequest);
  }

  async #checkout({ id, source }: Readonly<SessionRecord>): Promise<Checkout> {
    if (source === null || isRegistered(source)) {
      const other = "The session began with a registered repository. Use its changes, and PUT for its pull request.";
      throw new GatewayError("NOT_FOUND", source === null ? "The session began without a repository." : other);
    }
    const { owner, name, ref } = source;
    const head = await readHead(this.#storage.layout.workspace(id));
    const [branch, commit] = [head?.branch ?? null, head?.commit ?? null];
    return { owner, name, ref, ...(branch === null ? {} : { branch }), ...(commit === null ? {} : { commit }) };
  }
}

/** Converts the errors about `commit` and `replaces`, which this request does not have. */
function withoutCommitFields(error: GatewayError): GatewayError {
  const isAboutCommit = error.code === "CONFLICT" || error.data.details?.[0]?.path === "/commit";
  return isAboutCommit ? new GatewayError("INVALID_STATE", error.message) : error;
}
