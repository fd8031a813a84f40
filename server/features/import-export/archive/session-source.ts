import type { ArchivedCheckpoints, ArchivedGithubRepository, SessionVisibility } from "../../../../generated/gateway/types.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import type { SessionIds } from "./session-ids.ts";
import type { ThreadContext } from "./thread-context.ts";

/** Decisions of an import that its thread needs. */
export interface ImportRules {
  readonly tenantId: string;
  /** The caller. */
  readonly userId: string;
  /** Whether the users named in the archive stay the authors. Otherwise the caller is. */
  readonly keepsAuthors: boolean;
  /** Whether sessions keep a mode that was chosen for them. */
  readonly keepsModes: boolean;
  /** Agent type of conversations from other products. */
  readonly agentType: string;
  /** Audience of new sessions in the tenant. */
  readonly visibility: SessionVisibility;
  /** Audience that the caller has asked for; null if they have named none. */
  readonly chosenVisibility: SessionVisibility | null;
  /** Time of the import, in Unix milliseconds. */
  readonly now: number;
  /** Its only element is the index of the archive's next session. The threads of an import share it. */
  readonly next: Int32Array;
}

/** Context of the code that reads sessions from a file. */
export interface ImportContext extends ThreadContext, ImportRules {
  /** Layout of the folder in which sessions wait until they are added. */
  readonly staging: Layout;
  readonly ids: SessionIds;
}

/** A session that was read from a file. */
export interface ReadSession {
  /** Its ID in the archive; null for a conversation of another product. */
  readonly originalId: string | null;
  readonly id: string;
  /** Null if the tenant has the session already. Otherwise its folder waits to be added. */
  readonly record: SessionRecord | null;
  /** Contents of the pack that waits in that folder. */
  readonly checkpoints?: ArchivedCheckpoints | undefined;
  /** Its repository at GitHub, if the archive has no `source`. */
  readonly repository?: ArchivedGithubRepository | undefined;
  /** Whether an earlier attempt of the import has added it, so that its omitted parts belong in the report. */
  readonly isRecounted?: boolean;
  readonly log?: LogOrigin;
}

export type LogProduct = "claude-code" | "codex";

/** Location at which an agent worked. Unknown values are empty. */
export interface Checkout {
  folder: string;
  branch: string;
  remote: string;
}

/** The log of a coding agent from which a session was read. */
export interface LogOrigin {
  readonly product: LogProduct;
  readonly entry: string;
  readonly checkout: Checkout;
  /** Time of its last message, in Unix milliseconds. */
  readonly updatedAt: number | null;
}

/** Yields after each session or bad element of a file, with the share of the file that is read. */
export type SessionSource = AsyncGenerator<{ session: ReadSession | null; fraction: number }>;

/** Last millisecond that an `Instant` can express. */
export const LAST_TIME = Date.UTC(10_000, 0) - 1;
