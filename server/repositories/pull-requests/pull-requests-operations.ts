import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { cancelAutoMerge, deleteBranch, merge, reply, requestReview, rerunChecks } from "./pull-request-actions.ts";
import type { PullRequests } from "./pull-requests.ts";

/** REST operations that push the work of a session, propose it, and merge it. */
export class PullRequestsOperations implements rest.SessionPullRequestsOperations<SessionCall> {
  readonly #pullRequests: PullRequests;

  constructor(pullRequests: PullRequests) {
    this.#pullRequests = pullRequests;
  }

  async push({ body }: rest.SessionPullRequestsPushInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.push(body, call) } as const;
  }

  async read(_input: rest.SessionPullRequestsReadInput, { membership, session }: SessionCall) {
    return { status: 200, body: await this.#pullRequests.refresh(membership.tenantId, session) } as const;
  }

  async propose({ body }: rest.SessionPullRequestsProposeInput, call: SessionCall) {
    const proposed = await this.#pullRequests.propose(body, call);
    await this.#pullRequests.recordProposal(call, proposed);
    return { status: 200, body: proposed.pullRequest } as const;
  }

  async feedback(_input: rest.SessionPullRequestsFeedbackInput, { membership, session }: SessionCall) {
    return { status: 200, body: await this.#pullRequests.feedback(membership.tenantId, session) } as const;
  }

  async sendFeedback({ body }: rest.SessionPullRequestsSendFeedbackInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.sendFeedback(body.ids, call) } as const;
  }

  async merge({ body }: rest.SessionPullRequestsMergeInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.change(call, (change) => merge(change, body)) } as const;
  }

  async cancelAutoMerge(_input: rest.SessionPullRequestsCancelAutoMergeInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.change(call, cancelAutoMerge) } as const;
  }

  async reply({ body }: rest.SessionPullRequestsReplyInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.change(call, (change) => reply(change, body)) } as const;
  }

  async requestReview({ body }: rest.SessionPullRequestsRequestReviewInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.change(call, (change) => requestReview(change, body.reviewers)) } as const;
  }

  async rerunChecks({ body }: rest.SessionPullRequestsRerunChecksInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.change(call, (change) => rerunChecks(change, body.names)) } as const;
  }

  async deleteBranch(_input: rest.SessionPullRequestsDeleteBranchInput, call: SessionCall) {
    return { status: 200, body: await this.#pullRequests.change(call, deleteBranch, { allowArchived: true }) } as const;
  }
}
