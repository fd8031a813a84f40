import type { RepositoryReference } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { NotInstalledError } from "./app/app-errors.ts";
import type { GithubIntegration } from "./github-integration.ts";
import type { Repository } from "./github-login.ts";
import { repositoryRequest } from "./repository-request.ts";

/** Returns the present name of a repository at GitHub, and checks its branch or tag. @throws GatewayError NOT_FOUND; errors of GitHub */
export async function findRepository(
  github: Pick<GithubIntegration, "ask">,
  tenantId: string,
  { owner, name, ref }: RepositoryReference,
): Promise<Repository> {
  const at = (owner: string, name: string) =>
    repositoryRequest((request) => github.ask(tenantId, { owner, name }, request), { owner, repo: name });
  const found = await at(owner, name)("GET .", {}).catch(namingRepository);
  // A repository that was renamed is found under its old name, too.
  const repository = { owner: found.owner.login, name: found.name };
  if (ref === undefined || ref === found.default_branch) return repository;
  for (const kind of ["heads", "tags"]) {
    const matching = await at(repository.owner, repository.name)("GET ./git/matching-refs/{ref}", { ref: `${kind}/${ref}` });
    if (matching.some((each) => each.ref === `refs/${kind}/${ref}`)) return repository;
  }
  throw new GatewayError("NOT_FOUND", `${repository.owner}/${repository.name} has no branch or tag ${ref}.`, {
    details: [{ path: "/repository/ref", message: "must be a branch or tag of the repository" }],
  });
}

/** Names the field of the request in a `NOT_FOUND`. */
function namingRepository(error: unknown): never {
  if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
  const details = [{ path: "/repository", message: "must be a repository that the token has access to" }];
  if (error instanceof NotInstalledError) throw new GatewayError("NOT_FOUND", error.message, { details });
  throw new GatewayError("NOT_FOUND", "GitHub has no such repository, or the tenant's token has no access to it.", { details });
}
