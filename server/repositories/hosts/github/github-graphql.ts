import { isRecord } from "../../../core/util/objects.ts";
import { limited } from "../code-host.ts";
import { type AskGithub, GithubRejection, invalidRequest, unconfirmed } from "./github-client.ts";

/** By the client of a token: the time at which its used-up quota for GraphQL returns. The REST API has its own quota. */
const resets = new WeakMap<object, number>();
const MIN_WAIT_MS = 60_000;

interface GraphqlFailure extends Error {
  readonly errors?: readonly { readonly type?: string; readonly message: string }[];
  readonly data?: (Pick<GraphqlFailure, "errors"> & { readonly repository?: { readonly pullRequest: unknown } | null }) | null;
  readonly headers?: Readonly<Record<string, string>>;
  readonly response?: Pick<GraphqlFailure, "headers">;
}

/** Reads fields of a pull request. Those to which the token has no access are null. */
export async function queryPullRequest<Answer>(
  ask: AskGithub,
  fields: string,
  variables: { owner: string; repo: string; number: number; after?: string | null },
): Promise<Answer> {
  const query = `query ($owner: String!, $repo: String!, $number: Int!${"after" in variables ? ", $after: String" : ""}) {
    repository(owner: $owner, name: $repo) { pullRequest(number: $number) { ${fields} } } }`;
  return (await send<{ repository: { pullRequest: Answer } }>(ask, query, variables)).repository.pullRequest;
}

/** Runs a mutation. @param field that a rejection is about */
export async function mutate(ask: AskGithub, name: string, input: object, field?: string): Promise<void> {
  const type = `${name.charAt(0).toUpperCase()}${name.slice(1)}Input`;
  await send(ask, `mutation ($input: ${type}!) { ${name}(input: $input) { clientMutationId } }`, { input }, field);
}

/** Sends a request to the GraphQL API, which reports errors with the status 200. */
function send<Answer>(ask: AskGithub, query: string, variables: Record<string, unknown>, field?: string): Promise<Answer> {
  return ask(async (octokit) => {
    const wait = (resets.get(octokit) ?? 0) - Date.now();
    if (wait > 0) throw limited("GitHub", wait);
    const data = await octokit.graphql(query, variables).catch((error: GraphqlFailure) => {
      // The plugin for throttling throws its own error, but not for GitHub Enterprise Server.
      const errors = error.errors ?? error.data?.errors;
      const headers = error.headers ?? error.response?.headers ?? {};
      if (errors === undefined) throw error;
      if (errors.some(({ type }) => type?.startsWith("RATE_LIMIT"))) {
        const duration = Math.max((Number(headers["x-ratelimit-reset"]) * 1000 || 0) - Date.now(), MIN_WAIT_MS);
        resets.set(octokit, Date.now() + duration);
        throw limited("GitHub", duration);
      }
      const isForbidden = errors.every(({ type }) => type === "FORBIDDEN" || type === "INSUFFICIENT_SCOPES");
      if (isForbidden && error.data?.repository?.pullRequest) return error.data;
      const reason = errors.map(({ message }) => message).join("; ");
      throw isForbidden ? new GithubRejection(403, reason, headers) : invalidRequest(reason, field);
    });
    if (!isRecord(data) || Object.values(data).includes(null)) throw unconfirmed(200);
    return { data: data as Answer };
  });
}
