import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import type { Automations } from "../automations/automations.ts";
import type { RepositoryRegistry } from "../repositories/registration.ts";
import type { RoomDirectory } from "../rooms/room-directory.ts";
import { RoomTransfer } from "../rooms/room-transfer.ts";
import type { Settings } from "../settings/settings-module.ts";
import type { SkillsService } from "../skills/skills-service.ts";
import { takeExportedState } from "./exported-checkpoints.ts";
import type { SessionStore } from "./session-store.ts";
import { TransferJobs } from "./transfer-jobs.ts";
import type { TransferServices } from "./transfer-services.ts";
import { ExportsOperations, ImportsOperations } from "./transfers-operations.ts";

/** @param sharedStore loads the store of the cluster's sessions; null without a cluster */
export function transfersModule(
  { storage, gateways, now }: ModuleContext,
  { uploads, directory, broadcaster, catalogue, git, owners, approvers }: SessionParts,
  { members, roles }: People,
  { configStore, defaultVisibility }: Settings,
  { automations }: { automations: Automations },
  { rooms }: { rooms: RoomDirectory },
  { skills }: { skills: SkillsService },
  { registry, repositories: clones }: { registry: RepositoryRegistry; repositories: SessionRepositories },
  sharedStore: (() => Promise<SessionStore>) | null,
) {
  const services: TransferServices = {
    storage,
    gateways,
    sessionStore: sharedStore ?? (async () => new (await import("./session-store.ts")).LocalSessionStore(storage)),
    uploads,
    catalogue,
    directory,
    git,
    takeCheckpoint: owners.define("exports.checkpoint", (session, { tenantId }, signal) =>
      takeExportedState(git, tenantId, session, signal),
    ),
    broadcaster,
    configStore,
    defaultVisibility,
    approvers,
    members,
    roles,
    rooms: new RoomTransfer(gateways, rooms),
    skills,
    repositories: registry,
    clones,
    automations: automations.stores,
    now,
  };
  const transfers = new TransferJobs(services);
  return {
    operations: { exports: new ExportsOperations(services), imports: new ImportsOperations(services) },
    jobs: [transfers.exporting, transfers.importing],
    purge: { name: "imports", run: (tenantId) => transfers.purge(tenantId) },
    closeTenant: (tenantId) => transfers.stop(tenantId),
  } satisfies Module;
}
