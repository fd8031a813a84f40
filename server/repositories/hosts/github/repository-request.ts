import type { Endpoints } from "@octokit/types";
import type { AskGithub, RepositoryPath } from "./github-client.ts";

/** GitHub's endpoints of a repository, with a dot in place of `/repos/{owner}/{repo}`. */
type Routes = {
  [Route in keyof Endpoints as Route extends `${infer Method} /repos/{owner}/{repo}${infer Rest}`
    ? `${Method} .${Rest}`
    : never]: Endpoints[Route];
};

/** Sends a request to an endpoint of a repository, and returns the body of the response. The parameters may name another repository. */
export type RepositoryRequest = <Route extends keyof Routes>(
  route: Route,
  parameters: Omit<Routes[Route]["parameters"], keyof RepositoryPath> & Partial<RepositoryPath>,
) => Promise<Routes[Route]["response"]["data"]>;

export function repositoryRequest(ask: AskGithub, repository: RepositoryPath, signal?: AbortSignal): RepositoryRequest {
  return (route: string, parameters: object) =>
    ask((octokit) =>
      octokit.request(route.replace(" .", " /repos/{owner}/{repo}"), {
        ...repository,
        ...parameters,
        ...(signal && { request: { signal } }),
      }),
    );
}
