import { isAbsolute } from "node:path";
import { list, type Variables } from "./variables.ts";

/** A folder below which a tenant may use folders of the machine. */
export interface RepositoryRoot {
  /** Null for every tenant. */
  readonly tenantId: string | null;
  /** Absolute path. */
  readonly path: string;
}

export function readRepositoryRoots(env: Variables, problems: string[]): RepositoryRoot[] {
  const roots = list(env, "REPOSITORY_ROOTS").map((entry) => {
    const [, tenant = "", path = ""] = /^([^\s=/]+)\s*=\s*(.+)$/.exec(entry) ?? [];
    return { tenantId: tenant === "*" ? null : tenant, path };
  });
  if (!roots.every(({ path }) => isAbsolute(path))) {
    problems.push("REPOSITORY_ROOTS: must be a comma-separated list of tenants with absolute paths, like acme=/srv/acme,*=/srv/shared.");
  }
  return roots;
}
