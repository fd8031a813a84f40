import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { isResponsible } from "../../core/util/gateways.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { tenantsUsingRepository } from "../../sessions/session-store.ts";
import { readOnlyGit } from "../remotes/proxy/push-guard.ts";
import { SetupCommands } from "../setup/setup-commands.ts";
import type { RepositoryTrust } from "../trust/repository-trust.ts";
import { CloneQueue } from "./clone-queue.ts";
import { SessionClones, type SessionClonesOptions } from "./session-clones.ts";
import { WorkspaceFiller, type WorkspaceFillerOptions } from "./workspace-filler.ts";

/** Creates the service for the clones of sessions, and the hooks that its module has to call. */
export function createClones(
  { storage, gateways, config, logger }: ModuleContext,
  { directory, owners, launchSettings, catalogues, git }: SessionParts,
  given: { readonly trust: RepositoryTrust } & Pick<SessionClonesOptions, "remotes" | "mirrors" | "gitAccess" | "githubRepositories"> &
    Pick<WorkspaceFillerOptions, "store" | "pullRequests">,
) {
  const [{ layout }, { devMode }] = [storage, config];
  const filler = new WorkspaceFiller({ ...given, storage, sandboxes: git.sandboxes, devMode });
  const queue = new CloneQueue({ filler, directory, git, layout, logger });
  const setups = new SetupCommands({ storage, remotes: given.remotes, directory, catalogue: catalogues.operator, devMode, logger });
  const continueOnOwner = owners.define("session.clone", ({ record }, { tenantId }): void => clones.continueClone(tenantId, record));
  const clones = new SessionClones({
    ...given,
    storage,
    queue,
    setups,
    logger,
    devMode,
    ...(gateways.isCluster && { continueOnOwner }),
  });
  // Another gateway would begin a second clone in the same folder.
  directory.keepWhile((sessionId) => queue.has(sessionId) || setups.running.includes(sessionId));
  gateways.onGone(() => {
    const resumeAll = async () => {
      for (const tenantId of await tenantsUsingRepository(storage)) {
        if (directory.isActive(tenantId) && isResponsible(gateways, tenantId)) await clones.resume(tenantId);
      }
    };
    resumeAll().catch((error: unknown) => logger.warn({ error }, "continuing with repositories failed"));
  });
  launchSettings.add((starting) => clones.provide(starting));
  launchSettings.add(given.trust.provide);
  if (devMode) launchSettings.add(clones.provideFolder);
  launchSettings.add(readOnlyGit);
  launchSettings.addLast(clones.complete);
  launchSettings.addLast(given.trust.afterSetup);
  return {
    service: clones,
    filler,
    queue,
    stop: () => clones.close(),
    tenantsToStart: () => tenantsUsingRepository(storage),
    startTenant: (tenantId: string) => clones.resume(tenantId),
    async closeTenant(tenantId: string) {
      await Promise.all((await directory.ofTenant(tenantId)).map(({ record }) => clones.end(record.id)));
    },
  } satisfies Module & { service: SessionClones; filler: WorkspaceFiller; queue: CloneQueue };
}
