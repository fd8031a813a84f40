import { invalidField } from "../../../core/request/gateway-error.ts";
import type { Definition } from "../automation.ts";

/** Whether the webhooks of an automation are known to come from GitHub. Pure. */
export function hasGithubWebhook({ triggers }: Definition): boolean {
  return triggers.some((trigger) => trigger.type === "webhook" && trigger.scheme === "github");
}

/** Checks that the results of an automation have a place at GitHub. @throws GatewayError INVALID_MESSAGE */
export function checkGithubResults(definition: Definition): void {
  const { github, projectId, session, steps } = definition;
  if (github === undefined) return;
  const { post, labels, repository, number } = github;
  if (post === undefined && labels === undefined) throw invalidField("/github", "must have post or labels");
  if (steps?.every(({ type }) => type !== "agent")) throw invalidField("/github", "must be omitted if no step has an agent");
  if (post === "pullRequest") {
    const other = Object.entries({ labels, repository, number }).find(([, value]) => value !== undefined);
    if (other !== undefined) throw invalidField(`/github/${other[0]}`, "must be omitted for a pull request");
    if (projectId === undefined) throw invalidField("/projectId", "is required for a pull request: name a project with a repository");
    if (session === "own" && steps === undefined) throw invalidField("/session", "must be new for a pull request");
  } else if (number === undefined) {
    if (!hasGithubWebhook(definition)) throw invalidField("/github/number", "is required without a webhook trigger of the scheme github");
  } else if (repository === undefined) {
    throw invalidField("/github/repository", "is required with a number");
  }
}
