import type { RepositoryReference, SessionRepository } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { NotInstalledError } from "./app/app-errors.ts";
import type { GithubIntegration } from "./github-integration.ts";

type Github = Pick<GithubIntegration, "ask">;

/** Finds a repository at GitHub, and the branch or tag to check out. @throws GatewayError NOT_FOUND; errors of GitHub */
export async function findRepository(
  github: Github,
  tenantId: string,
  { owner, name, ref }: RepositoryReference,
): Promise<SessionRepository> {
  const found = await github
    .ask(tenantId, { owner, name }, (octokit) => octokit.request("GET /repos/{owner}/{repo}", { owner, repo: name }))
    .catch(inField("/repository"));
  // A repository that was renamed is found under its old name, too.
  const repository = { owner: found.owner.login, name: found.name };
  if (ref !== undefined && ref !== found.default_branch) await checkRef(github, tenantId, repository.owner, repository.name, ref);
  return { ...repository, ref: ref ?? found.default_branch, state: "cloning" };
}

async function checkRef(github: Github, tenantId: string, owner: string, repo: string, ref: string): Promise<void> {
  const matching = (kind: string) =>
    github.ask(tenantId, { owner, name: repo }, (octokit) =>
      octokit.request("GET /repos/{owner}/{repo}/git/matching-refs/{ref}", { owner, repo, ref: `${kind}/${ref}` }),
    );
  for (const kind of ["heads", "tags"]) {
    if ((await matching(kind)).some((found) => found.ref === `refs/${kind}/${ref}`)) return;
  }
  throw new GatewayError("NOT_FOUND", `${owner}/${repo} has no branch or tag ${ref}.`, {
    details: [{ path: "/repository/ref", message: "must be a branch or tag of the repository" }],
  });
}

/** Returns a handler that names the field of the request in a `NOT_FOUND`. */
function inField(path: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
    const details = [{ path, message: "must be a repository that the token has access to" }];
    if (error instanceof NotInstalledError) throw new GatewayError("NOT_FOUND", error.message, { details });
    throw new GatewayError("NOT_FOUND", "GitHub has no such repository, or the tenant's token has no access to it.", { details });
  };
}
