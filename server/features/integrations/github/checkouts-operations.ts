import type * as rest from "../../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import type { GithubJournal } from "./github-journal.ts";
import { created } from "./github-operations.ts";
import type { GithubRepositories } from "./github-repositories.ts";

/** REST endpoints about the repository in a session's workspace. */
export class CheckoutsOperations implements rest.CheckoutsOperations<SessionCall> {
  readonly #repositories: GithubRepositories;
  readonly #journal: GithubJournal;

  constructor(repositories: GithubRepositories, journal: GithubJournal) {
    this.#repositories = repositories;
    this.#journal = journal;
  }

  async read(_input: rest.CheckoutsReadInput, { session }: SessionCall) {
    return { status: 200, body: await this.#repositories.checkout(session.record) } as const;
  }

  async createPullRequest({ body }: rest.CheckoutsCreatePullRequestInput, call: SessionCall) {
    const { session, membership, http } = call;
    const { owner, name } = await this.#repositories.checkout(session.record);
    const pullRequest = await this.#repositories.createPullRequest(membership.tenantId, session.record, body, http.closed);
    await this.#journal.created(call, "pull_request.created", { owner, repository: name, number: pullRequest.number });
    return created(pullRequest);
  }
}
