import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type {
  ChangeTotals,
  Cost,
  FailedTurn,
  LandingState,
  LandingStatus,
  ReviewState,
  Session,
  SessionPullRequest,
  SessionRestrictions,
  SessionSource,
  SessionStatus,
  SessionVisibility,
} from "../../generated/gateway/types.ts";
import type { Layout } from "../core/storage/data-folder/layout.ts";
import { omitNull, omitUndefined } from "../core/util/objects.ts";
import { projectFolder } from "../files/workspace/project-folder.ts";

/** The repository that a session began with, and the state of its clone. */
export interface StoredSource extends SessionSource {
  /** Name of the mirror from which its clone and checkpoints borrow objects, if that is not the repository's own. Forks inherit it. */
  readonly mirror?: string;
}

/**
 * Owner of the keys and sign-ins that a session's agent uses. `shared`: the tenant and the operator. `personal`: its creator before them.
 * `undecided`: it can still become either. See `CredentialScopeGuard`.
 */
export type CredentialScope = "shared" | "undecided" | "personal";

/**
 * Origin of the work in a session. `creator`: only its creator has directed it, in person. `inherited`: likewise, but it is a fork of work
 * that others have directed. `others`: another member, an API key or an automation has directed it, or that is unknown.
 */
export type Authorship = "creator" | "inherited" | "others";

/** Properties that decide whose keys and sign-ins a session and its attempts use. */
export type ScopeState = Pick<SessionRecord, "credentialScope" | "authorship">;

/** A session's row in its tenant's registry. */
export interface SessionRecord {
  readonly id: string;
  name: string;
  /** Changes only with `conversation.started`. */
  agentType: string;
  projectId: string | null;
  metadata: Record<string, unknown>;
  /** Instructions for the agent; null if there are none. */
  readonly instructions: string | null;
  /** Limits that an automation has set; null if there are none. */
  readonly restrictions: SessionRestrictions | null;
  archived: boolean;
  /** Folder on the client's machine that the session was opened for; null if there is none. */
  readonly cwd: string | null;
  /** Real path of `cwd`, if that folder is the session's workspace; null if the session has its own. See `workspaceOf`. */
  readonly inPlaceFolder: string | null;
  /** Set when the session is loaded if its tenant may no longer use `inPlaceFolder`. Not stored. */
  readonly isProjectDenied?: boolean;
  /** Whether the warning of `files_unstored` applies. Only the log stores it. */
  hasUnstoredFiles?: boolean;
  /** Whether the agent is open in a terminal. Not stored. */
  isInTerminal?: boolean;
  /** The repository that the session began with; null if there is none. */
  source: StoredSource | null;
  changes: ChangeTotals | null;
  pullRequest: SessionPullRequest | null;
  /** State of the review that is running; null if none is. */
  reviewState: ReviewState | null;
  /** Status of the latest landing; null if there is none. */
  landing: LandingStatus | null;
  /** See `failureAfter`. */
  failure: FailedTurn | null;
  readonly createdBy: string;
  visibility: SessionVisibility;
  /** IDs of the users who are invited. */
  members: readonly string[];
  /** Session whose comparison has created this one; null if it is not an attempt. See `AttemptAccess`. */
  attemptOf: string | null;
  /** Whether an attempt was restricted separately. It then gains no readers from its session. */
  hasOwnAccess: boolean;
  /** Whether a private session is hidden from its creator. */
  excludesCreator: boolean;
  credentialScope: CredentialScope;
  authorship: Authorship;
  /** Unix milliseconds. */
  readonly createdAt: number;
  /** Unix milliseconds. */
  updatedAt: number;
  /** Incremented when a user changes the session. Used as the ETag. */
  version: number;
  epoch: string;
  status: SessionStatus;
  lastSeq: number;
  queuedTurns: number;
  inputTokens: number;
  outputTokens: number;
  cost: Cost | null;
}

/** Properties that decide who sees a session. */
export type AccessState = Pick<SessionRecord, "visibility" | "members" | "attemptOf" | "hasOwnAccess" | "excludesCreator">;

/** Properties given when a session is created. */
export type NewSession = Pick<SessionRecord, "agentType" | "name" | "projectId" | "metadata" | "cwd" | "createdBy"> &
  Partial<Pick<SessionRecord, "id" | "source" | "inPlaceFolder" | "instructions" | "restrictions" | keyof AccessState | keyof ScopeState>>;

/** Properties of a session that follow from the state of its repository. */
export type GitFields = Partial<Pick<SessionRecord, "source" | "changes" | "pullRequest" | "reviewState" | "landing">>;

/** Creates the record of a new session. */
export function newRecord(id: string, session: NewSession, now: number): SessionRecord {
  return {
    id,
    instructions: null,
    restrictions: null,
    inPlaceFolder: null,
    source: null,
    changes: null,
    pullRequest: null,
    reviewState: null,
    landing: null,
    failure: null,
    credentialScope: "shared",
    authorship: "others",
    visibility: "tenant",
    members: [],
    attemptOf: null,
    hasOwnAccess: false,
    excludesCreator: false,
    ...session,
    archived: false,
    createdAt: now,
    updatedAt: now,
    version: 1,
    epoch: randomUUID(),
    status: "inactive",
    lastSeq: 0,
    queuedTurns: 0,
    inputTokens: 0,
    outputTokens: 0,
    cost: null,
  };
}

/** Converts a record to the representation sent to clients. */
export function toSession(record: SessionRecord): Session {
  const { attemptOf, instructions, restrictions, cwd, source, changes, pullRequest, failure, reviewState, landing } = record;
  return {
    id: record.id,
    name: record.name,
    agentType: record.agentType,
    status: record.status,
    projectId: record.projectId,
    metadata: record.metadata,
    archived: record.archived,
    createdAt: new Date(record.createdAt).toISOString(),
    updatedAt: new Date(record.updatedAt).toISOString(),
    lastSeq: record.lastSeq,
    createdBy: record.createdBy,
    usage: { inputTokens: record.inputTokens, outputTokens: record.outputTokens, cost: record.cost },
    ...accessFields(record),
    ...omitNull({ attemptOf, instructions, restrictions, cwd, source: source && withoutMirror(source), changes, pullRequest, failure }),
    ...omitNull({ reviewState, landing }),
    ...(record.inPlaceFolder === null ? {} : { inPlace: true }),
    ...(record.credentialScope === "personal" ? { isPersonal: true } : {}),
    ...(record.hasUnstoredFiles ? { hasUnstoredFiles: true } : {}),
    ...(record.isInTerminal ? { isInTerminal: true } : {}),
  };
}

/** Returns the fields about the audience of a session, without those that have their defaults. */
export function accessFields({
  visibility,
  members,
  excludesCreator,
}: SessionRecord): Pick<Session, "visibility" | "members" | "excludesCreator"> {
  return {
    ...(visibility === "tenant" ? {} : { visibility }),
    ...(members.length === 0 ? {} : { members: [...members] }),
    ...(excludesCreator && { excludesCreator }),
  };
}

/** Whether the audience of a session differs, or the users who are invited. */
export function changesAccess(before: SessionRecord, after: SessionRecord): boolean {
  return !isDeepStrictEqual(accessFields(before), accessFields(after));
}

/** Properties of a session that users can change. */
export type SessionChange = Partial<Pick<SessionRecord, "name" | "projectId" | "metadata" | "archived" | "visibility" | "members">>;

/** Applies a change to the record. Ignores all other properties, which a request may contain. */
export function applyChange(record: SessionRecord, change: SessionChange, now: number): void {
  const { name, projectId, metadata, archived, visibility, members } = change;
  const before = { ...record };
  Object.assign(record, omitUndefined({ name, projectId, metadata, archived, visibility, members }));
  if (changesAccess(before, record)) {
    record.hasOwnAccess = record.attemptOf !== null && record.visibility === "private";
    record.excludesCreator &&= record.visibility === "private";
  }
  record.updatedAt = now;
  record.version++;
}

/**
 * Returns the working folder of a session's agent. Never create or remove it if it is the user's: see `inPlaceFolder`.
 *
 * @throws GatewayError see `projectFolder`
 */
export function workspaceOf(layout: Layout, record: Pick<SessionRecord, "id" | "inPlaceFolder" | "isProjectDenied">): string {
  return projectFolder(record) ?? layout.workspace(record.id);
}

function withoutMirror({ mirror: _mirror, ...source }: StoredSource): SessionSource {
  return source;
}

export function isFinalLandingState(state: LandingState): boolean {
  return state === "landed" || state === "ready" || state === "stopped";
}
