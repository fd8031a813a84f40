import type { Catalogues } from "../../agents/catalogue.ts";
import type { JobContext } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { ApiKeyDirectory } from "../../identity/people/api-keys/api-key-directory.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { RoleStore } from "../../identity/people/roles/role-store.ts";
import type { GithubRepositories } from "../../repositories/github-repositories.ts";
import type { RepositoryRegistry } from "../../repositories/registration.ts";
import type { Approvers } from "../../sessions/approvers.ts";
import type { SessionOperation } from "../../sessions/directory/owner-calls.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { StoreFiles } from "../../sessions/directory/store-files.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import type { SessionGit } from "../../sessions/session-git.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import type { Automations } from "../automations/automations.ts";
import type { RoomTransfer } from "../rooms/room-transfer.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import type { Settings } from "../settings/settings-module.ts";
import type { SkillsService } from "../skills/skills-service.ts";
import type { ArchiveThreadOptions } from "./archive/archive-thread.ts";
import type { StoredRefs } from "./repository-refs.ts";
import type { SessionStore } from "./session-store.ts";

/** State of the repository of a session when it is exported. */
export interface ExportedState extends StoredRefs {
  /** ID of the checkpoint; null if the workspace is not a repository. */
  readonly current: string | null;
}

/** The parts of the gateway that exports read and imports write. */
export interface TransferServices extends Pick<ModuleContext, "storage" | "gateways" | "now"> {
  /** Loads its code on first use. */
  readonly sessionStore: () => Promise<SessionStore>;
  readonly uploads: Pick<Uploads, "find" | "rows" | "list" | "store" | "purge" | "withLocalFile" | "usage" | "quota">;
  readonly catalogues: Catalogues;
  readonly directory: Pick<SessionDirectory, "find" | "findFor" | "openTenant" | "recovery">;
  readonly git: SessionGit;
  /** Takes a checkpoint on the gateway that owns a session. */
  readonly takeCheckpoint: SessionOperation<object, ExportedState>;
  readonly storeFiles: StoreFiles;
  readonly broadcaster: Pick<Broadcaster, "announceEverywhere">;
  readonly configStore: Pick<ConfigStore, "tenant" | "mayHaveEntries">;
  readonly defaultVisibility: Settings["defaultVisibility"];
  readonly approvers: Pick<Approvers, "admit">;
  readonly members: Pick<MemberDirectory, "current" | "list">;
  readonly apiKeys: Pick<ApiKeyDirectory, "accessOf">;
  readonly roles: Pick<RoleStore, "list" | "read" | "write">;
  readonly rooms: RoomTransfer;
  readonly skills: Pick<SkillsService, "list" | "archiveOf" | "create" | "enable">;
  readonly repositories: RepositoryRegistry;
  readonly githubRepositories: GithubRepositories;
  readonly clones: Pick<SessionRepositories, "findSource" | "branchNaming">;
  readonly automations: Pick<Automations["stores"], "automations" | "webhooks">;
}

/** One attempt of an export or import. */
export interface TransferRun extends TransferServices, JobContext, ArchiveThreadOptions {
  /** Access of the caller. */
  readonly membership: Membership;
  /** An empty folder, which is removed afterwards. */
  readonly folder: string;
  /** Layout of `folder`, in which imported sessions wait until they are added. In a cluster, their databases are on the local disk. */
  readonly staging: Layout;
}
