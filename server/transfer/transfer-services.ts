import type { AgentCatalogue } from "../agents/catalogue.ts";
import type { Automations } from "../automations/automations.ts";
import type { ConfigStore } from "../configuration/config-store.ts";
import type { JobContext } from "../jobs/job.ts";
import type { MemberDirectory } from "../people/members/member-directory.ts";
import type { RoleStore } from "../people/roles/role-store.ts";
import type { Membership } from "../request/membership.ts";
import type { RoomTransfer } from "../rooms/room-transfer.ts";
import type { Broadcaster } from "../sessions/log/broadcaster.ts";
import type { SessionDirectory } from "../sessions/session-directory.ts";
import type { SkillsService } from "../skills/skills-service.ts";
import type { Storage } from "../storage/storage.ts";
import type { Uploads } from "../uploads/uploads.ts";
import type { ArchiveThreadOptions } from "./archive/archive-thread.ts";

/** The parts of the gateway that exports read and imports write. */
export interface TransferServices {
  readonly storage: Storage;
  readonly uploads: Pick<Uploads, "find" | "rows" | "list" | "store" | "purge" | "withLocalFile" | "usage">;
  readonly catalogue: Pick<AgentCatalogue, "check" | "defaultType">;
  readonly directory: Pick<SessionDirectory, "find" | "openTenant">;
  readonly broadcaster: Pick<Broadcaster, "announceEverywhere">;
  readonly configStore: Pick<ConfigStore, "tenant" | "mayHaveEntries">;
  readonly members: Pick<MemberDirectory, "current" | "list">;
  readonly roles: Pick<RoleStore, "list" | "read" | "write">;
  readonly rooms: RoomTransfer;
  readonly skills: Pick<SkillsService, "list" | "archiveOf" | "create" | "enable">;
  readonly automations: Pick<Automations["stores"], "automations" | "webhooks">;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** One attempt of an export or import. */
export interface TransferRun extends TransferServices, JobContext, ArchiveThreadOptions {
  /** Access of the caller. */
  readonly membership: Membership;
  /** An empty folder, which is removed afterwards. */
  readonly folder: string;
}
