import { GatewayError } from "../../../../core/request/gateway-error.ts";
import type { FoundRepository } from "../github-views.ts";
import { notInstalledAnywhere } from "./app-errors.ts";
import type { Installation } from "./installation.ts";

/** Number of items that GitHub is asked for at once. */
export const PER_PAGE = 100;
/** Number of installations that are read at the same time. */
const CONCURRENT_INSTALLATIONS = 8;

type PushedRepository = FoundRepository & { readonly pushed_at: string | null };

/**
 * Returns the repositories of installations, those with the latest pushes first. GitHub cannot sort them, so all are read. An installation
 * that GitHub rejects, for example a suspended one, fails the list only if all do.
 */
export async function installedRepositories(installations: readonly Installation[]): Promise<FoundRepository[]> {
  const refusals: GatewayError[] = [];
  const withoutRefusal = (error: unknown) => {
    if (!(error instanceof GatewayError) || error.code === "INTEGRATION_UNAVAILABLE") throw error;
    refusals.push(error.code === "INTEGRATION_REFUSED" ? error : notInstalledAnywhere());
    return [];
  };
  const lists: PushedRepository[][] = [];
  for (let start = 0; start < installations.length; start += CONCURRENT_INSTALLATIONS) {
    lists.push(
      ...(await Promise.all(
        installations.slice(start, start + CONCURRENT_INSTALLATIONS).map((each) => readRepositories(each).catch(withoutRefusal)),
      )),
    );
  }
  if (refusals.length === installations.length) throw refusals[0] ?? notInstalledAnywhere();
  return lists.flat().sort((one, other) => (other.pushed_at ?? "").localeCompare(one.pushed_at ?? ""));
}

async function readRepositories(installation: Installation): Promise<PushedRepository[]> {
  const read = async (page: number) => {
    const { total_count: total, repositories } = await installation.ask((octokit) =>
      octokit.request("GET /installation/repositories", { page, per_page: PER_PAGE }),
    );
    return { total, items: repositories.map(essentialsOf) };
  };
  const { total, items } = await read(1);
  const rest = await Promise.all(Array.from({ length: Math.ceil(total / PER_PAGE) - 1 }, (_, index) => read(index + 2)));
  return [...items, ...rest.flatMap((page) => page.items)];
}

/** GitHub describes a repository in kilobytes, and long lists are kept. */
function essentialsOf({ owner, name, description, default_branch, html_url, pushed_at, ...found }: PushedRepository): PushedRepository {
  return { owner: { login: owner.login }, name, description, private: found.private, default_branch, html_url, pushed_at };
}
