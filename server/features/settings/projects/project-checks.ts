import type { BatchResult, CheckOperation, Operation } from "#concordance-client";
import { LIMITS } from "../../../../generated/concordance/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { projectsNamespace } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";

/** A write to the configuration store. */
export type Write = Exclude<Operation, { op: "check" }>;

/** A project that is written to. It must exist when the write is applied. */
export interface WrittenProject {
  readonly id: string;
  /** JSON Pointer to the first operation in the message that names the project. */
  readonly at: string;
}

/** Number of attempts: the index entry of a project can be rewritten between its lookup and the write. */
const LOOKS = 2;

/**
 * Applies writes atomically, and only if all projects that they belong to exist. In a batch of the maximum size there is no room to
 * check all projects within the batch; the remaining ones are checked before it.
 *
 * @returns the result of each write
 * @throws GatewayError NOT_FOUND if a project does not exist; VERSION_CONFLICT, INVALID_MESSAGE, CONFIG_UNAVAILABLE
 */
export async function writeBesideProjects(
  tenant: TenantConfiguration,
  tenantId: string,
  projects: readonly WrittenProject[],
  writes: readonly Write[],
  actor: string,
): Promise<BatchResult["results"]> {
  for (let look = 1; ; look += 1) {
    const checks = (await checksOf(tenant, tenantId, projects, look === 1)).slice(0, LIMITS.batchOperations - writes.length);
    try {
      const { results } = await tenant.batch([...checks, ...writes], actor);
      return results.slice(checks.length);
    } catch (error) {
      if (!(error instanceof GatewayError) || error.code !== "VERSION_CONFLICT") throw error;
      const { operation, ...facts } = error.data;
      if (operation === undefined) throw error;
      const project = projects[operation];
      if (operation >= checks.length || project === undefined) {
        throw new GatewayError("VERSION_CONFLICT", error.message, { ...facts, operation: operation - checks.length });
      }
      if (look === LOOKS) throw noProject(project.at);
    }
  }
}

/** Whether a tenant has a project. @throws GatewayError CONFIG_UNAVAILABLE */
export async function hasProject(tenant: TenantConfiguration, tenantId: string, id: string): Promise<boolean> {
  return (await tenant.read(projectsNamespace(tenantId), id)).entry !== null;
}

/** Returns the error for work whose project is missing. It must not continue with the default agent and without its repository. */
export function deletedProject(user: "automation" | "integration"): GatewayError {
  return new GatewayError("NOT_FOUND", `The project of the ${user} does not exist. Choose another project, or none.`);
}

/** @param at JSON Pointer to the target in the message */
export function noProject(at: string): GatewayError {
  return new GatewayError("NOT_FOUND", "The project does not exist.", {
    details: [{ path: `${at}/projectId`, message: "names no project" }],
  });
}

/**
 * @param isKnown whether cached index entries may be used
 * @throws GatewayError NOT_FOUND, CONFIG_UNAVAILABLE
 */
async function checksOf(
  tenant: TenantConfiguration,
  tenantId: string,
  projects: readonly WrittenProject[],
  isKnown: boolean,
): Promise<CheckOperation[]> {
  const namespace = projectsNamespace(tenantId);
  const entries = isKnown
    ? await Promise.all(projects.map(async ({ id }) => (await tenant.read(namespace, id)).entry))
    : await tenant.readNow(projects.map(({ id }) => ({ namespace, key: id })));
  return projects.map(({ id, at }, index) => {
    const version = entries[index]?.version;
    if (version === undefined) throw noProject(at);
    return { op: "check", namespace, key: id, cas: version };
  });
}
