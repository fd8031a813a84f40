import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { expireFile } from "../../files/uploads/file-rows.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { GithubRepositories } from "../../repositories/github-repositories.ts";
import type { RepositoryRegistry } from "../../repositories/registration.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import type { Automations } from "../automations/automations.ts";
import type { RoomDirectory } from "../rooms/room-directory.ts";
import { RoomTransfer } from "../rooms/room-transfer.ts";
import type { Settings } from "../settings/settings-module.ts";
import type { SkillsService } from "../skills/skills-service.ts";
import { takeExportedState } from "./exported-checkpoints.ts";
import type { SessionStore } from "./session-store.ts";
import { TransferJobs } from "./transfer-jobs.ts";
import type { ExportedState, TransferServices } from "./transfer-services.ts";
import { expireArchive, exportIdsOf } from "./transfer-store.ts";
import { ExportsOperations, ImportsOperations } from "./transfers-operations.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly files: { readonly uploads: Uploads };
  readonly people: People;
  readonly settings: Settings;
  readonly automations: { readonly automations: Automations };
  readonly rooms: { readonly rooms: RoomDirectory };
  readonly skills: { readonly skills: SkillsService };
  readonly githubRepositories: GithubRepositories;
  readonly repositories: { readonly registry: RepositoryRegistry; readonly repositories: SessionRepositories };
  /** Loads the store of the cluster's sessions; null without a cluster. */
  readonly sharedStore: (() => Promise<SessionStore>) | null;
}

export function transfersModule({ storage, gateways, now }: ModuleContext, needs: Needs) {
  const { git, owners } = needs.parts;
  const { members, apiKeys, roles } = needs.people;
  const { configStore, defaultVisibility } = needs.settings;
  const { registry, repositories: clones } = needs.repositories;
  const services: TransferServices = {
    ...needs.parts,
    storage,
    gateways,
    sessionStore: needs.sharedStore ?? (async () => new (await import("./session-store.ts")).LocalSessionStore(storage)),
    uploads: needs.files.uploads,
    takeCheckpoint: owners.define<object, ExportedState>("exports.checkpoint", (session, { tenantId }, signal) =>
      session.isHeld && !storage.files.sessions.checkpointsWhileHeld
        ? { current: null, otherRefs: [] }
        : takeExportedState(git, tenantId, session, signal),
    ),
    configStore,
    defaultVisibility,
    members,
    apiKeys,
    roles,
    rooms: new RoomTransfer(gateways, needs.rooms.rooms),
    skills: needs.skills.skills,
    repositories: registry,
    githubRepositories: needs.githubRepositories,
    clones,
    automations: needs.automations.automations.stores,
    now,
  };
  const transfers = new TransferJobs(services);
  return {
    operations: { exports: new ExportsOperations(services), imports: new ImportsOperations(services) },
    jobs: [transfers.exporting, transfers.importing],
    // An archive would give somebody who joins again what they may not read any more.
    onMemberRemoval: async (tenantId, userId) =>
      (await exportIdsOf(storage, tenantId, userId)).flatMap((id) => [expireArchive(id, now()), expireFile(id, now())]),
    purge: { name: "imports", run: (tenantId) => transfers.purge(tenantId) },
    closeTenant: (tenantId) => transfers.stop(tenantId),
  } satisfies Module;
}
