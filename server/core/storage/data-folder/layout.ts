import { createHash } from "node:crypto";
import { existsSync, lstatSync, readdirSync, realpathSync } from "node:fs";
import { join, resolve } from "node:path";

/** The data folder; for a gateway of a cluster, the folder of its databases and the folder that all gateways share. */
export type Folders =
  string | { readonly root: string; readonly shared: { readonly root: string; readonly gatewayId: string; readonly isCopy?: boolean } };

/** File in the shared folder with the ID of its cluster. */
export const CLUSTER_FILE = "cluster-id";
/** File in the data folder of a cluster's gateway with the ID of the last gateway that has used it. */
export const GATEWAY_FILE = "gateway-id";

/** Paths of all files of a gateway. */
export class Layout {
  /** For the layout of another thread or process. */
  readonly folders: Folders;
  /** Folder of the databases and the write-ahead log. */
  readonly root: string;
  /** Folder of all other files. It differs from `root` only in a cluster. */
  readonly files: string;
  /** Real path of `workspaces`; null if it does not exist. */
  #workspaces: string | null | undefined;

  constructor(folders: Folders) {
    this.folders = folders;
    // Absolute, because sandboxes have another working folder.
    this.root = resolve(typeof folders === "string" ? folders : folders.root);
    this.files = resolve(typeof folders === "string" ? folders : folders.shared.root);
  }

  /** Whether the databases are copies of what PostgreSQL holds. */
  get hasCopies(): boolean {
    return typeof this.folders !== "string";
  }

  /** Whether `files` has copies of what a bucket holds. Private, so that features use the operations of `FileStore`. */
  get #hasFileCopies(): boolean {
    return typeof this.folders !== "string" && this.folders.shared.isCopy === true;
  }

  /** Whether `files` is beside the databases, and therefore not on a network file system. */
  get hasLocalFiles(): boolean {
    return !this.hasCopies || this.#hasFileCopies;
  }

  /** Whether a session has a folder on any gateway; null if this disk cannot show that. */
  hasSessionFolder(sessionId: string): boolean | null {
    return this.#hasFileCopies ? null : existsSync(this.session(sessionId));
  }

  get journal(): string {
    return join(this.root, "journal");
  }

  /** List of the logs that get a new epoch if the machine crashes. */
  get openLogs(): string {
    return join(this.root, "open-logs");
  }

  /** Empty file that exists while a restore replaces the data. */
  get unfinishedRestore(): string {
    return join(this.root, "restore-unfinished");
  }

  /** Database of everything above tenants. */
  get platform(): string {
    return join(this.root, "platform.db");
  }

  /** Copy of the states of the tenants that are not active. A cluster has none. */
  get closedTenants(): string {
    return join(this.root, "closed-tenants.json");
  }

  get tenants(): string {
    return join(this.root, "tenants");
  }

  /** Lists the tenants that have a registry in this folder. */
  tenantIds(): string[] {
    return existsSync(this.tenants) ? readdirSync(this.tenants).filter((name) => existsSync(this.registry(name))) : [];
  }

  /** Folder with the databases of a tenant. */
  tenant(tenantId: string): string {
    return join(this.tenants, tenantId);
  }

  /** Folder with the other files of a tenant. */
  tenantFiles(tenantId: string): string {
    return join(this.files, "tenants", tenantId);
  }

  registry(tenantId: string): string {
    return join(this.tenant(tenantId), "registry.db");
  }

  /** Database with the events of a tenant's rooms. */
  rooms(tenantId: string): string {
    return join(this.tenant(tenantId), "rooms.db");
  }

  /** Events of rooms that could not be applied, because the database is corrupt. */
  parkedRoomEvents(tenantId: string): string {
    return join(this.tenant(tenantId), "rooms.parked.journal");
  }

  /** Search index of a tenant. It can be rebuilt from the other data. */
  searchIndex(tenantId: string): string {
    return join(this.tenant(tenantId), "search.db");
  }

  /** Folder for files about API keys that belong to no tenant. */
  get apiKeys(): string {
    return join(this.files, "api-keys");
  }

  /** Keys that encrypt stored secrets, unless `ENCRYPTION_KEYS` is set. */
  get encryptionKeys(): string {
    return join(this.files, "encryption-keys");
  }

  /** Record of the provider with which the gateway has offered the agent `assistant`. */
  get offeredAssistant(): string {
    return join(this.files, "assistant.json");
  }

  /** ID by which this folder marks the bucket of its uploads. */
  get folderId(): string {
    return join(this.files, "folder-id");
  }

  /** Folder with a note for each object of an upload that may have no file. */
  get looseObjects(): string {
    return join(this.files, "loose-objects");
  }

  /** Folder with a record of each instance on Podium. */
  get podiumInstances(): string {
    return join(this.files, "podium");
  }

  /** Port and secret of the proxy by which git reaches GitHub. It is beside the copies, because agents may outlive them. */
  get gitProxy(): string {
    return join(this.root, this.hasCopies ? ".." : "", "git-proxy");
  }

  /** This gateway's `SANDBOX_GRANTABLE_HOSTS`. Like `gitProxy`, it is beside the copies. */
  get grantableHosts(): string {
    return join(this.root, this.hasCopies ? ".." : "", "grantable-hosts");
  }

  /** Versions of the rows from which a gateway without `FILES_DIR` has copied key files. */
  get keyOrigins(): string {
    return join(this.files, "key-origins.json");
  }

  /** Hosts that members have permitted for the repositories of a tenant. */
  repositoryHostGrants(tenantId: string): string {
    return join(this.tenantFiles(tenantId), "host-grants.json");
  }

  /** Hosts that members have permitted for a session. */
  sessionHostGrants(sessionId: string): string {
    return join(this.session(sessionId), "host-grants.json");
  }

  /** The paired devices, and the port for their tunnel. */
  get pairedDevices(): string {
    return join(this.root, "paired-devices.json");
  }

  /** Key by which a client passes the check of the user in dev mode if its user is unknown. */
  get ownerKey(): string {
    return join(this.root, "owner-key");
  }

  /** Folder for uploads that this gateway is receiving. */
  get incoming(): string {
    return join(this.files, "incoming", typeof this.folders === "string" ? "" : this.folders.shared.gatewayId);
  }

  /** Folder with the content of uploaded files. */
  objects(tenantId: string): string {
    return join(this.tenantFiles(tenantId), "objects");
  }

  /** Content of uploaded files, by its hash. */
  object(tenantId: string, hash: string): string {
    return join(this.objects(tenantId), hash.slice(0, 2), hash);
  }

  /** Folder with the bytes of unfinished resumable uploads. */
  uploads(tenantId: string): string {
    return join(this.tenantFiles(tenantId), "uploads");
  }

  /** Folder with the skills of a tenant. */
  skills(tenantId: string): string {
    return join(this.tenantFiles(tenantId), "skills");
  }

  /** Archive with the files of a skill, by its hash. */
  skill(tenantId: string, hash: string): string {
    return join(this.skills(tenantId), `${hash}.zip`);
  }

  /** Folder with the mirrors of a tenant's repositories. */
  mirrors(tenantId: string): string {
    return join(this.tenantFiles(tenantId), "mirrors");
  }

  /** Bare repository from which the clones and stores of sessions borrow objects. */
  mirror(tenantId: string, name: string): string {
    return join(this.mirrors(tenantId), name);
  }

  /** Folder with the caches of package managers. It needs no backup. */
  get caches(): string {
    return join(this.files, "caches");
  }

  tenantCaches(tenantId: string): string {
    return join(this.caches, tenantId);
  }

  /** Folder with the versions of an agent program that the gateway has installed. It needs no backup. */
  program(programId: string): string {
    return join(this.files, "programs", programId);
  }

  /** Folder with the sign-ins of agents on the developer's own gateway. On a team's server, they are unused ones of 0.4.0 or earlier. */
  get signIns(): string {
    return join(this.files, "sign-ins");
  }

  /** Folder with the sign-ins of a member. It is named by a hash, because a user ID can be any text. */
  personalSignIns(tenantId: string, userId: string): string {
    return join(this.tenantFiles(tenantId), "sign-ins", createHash("sha256").update(userId).digest("hex").slice(0, 32));
  }

  get sessions(): string {
    return join(this.files, "sessions");
  }

  session(sessionId: string): string {
    return join(this.sessions, sessionId);
  }

  /** Folder with the database of a session. It differs from `session` only in a cluster. */
  sessionData(sessionId: string): string {
    return join(this.root, "sessions", sessionId);
  }

  /** All folders of a session, except `separateWorkspace`. */
  foldersOf(sessionId: string): string[] {
    return [...new Set([this.session(sessionId), this.sessionData(sessionId)])];
  }

  sessionDatabase(sessionId: string): string {
    return join(this.sessionData(sessionId), "session.db");
  }

  /** Optional folder, or symlink to one on the same disk, that takes the workspaces of new sessions. */
  get workspaces(): string {
    return join(this.files, "workspaces");
  }

  /** Place of a session's workspace in `workspaces`, without symlinks; null if there is no such folder. */
  separateWorkspace(sessionId: string): string | null {
    if (this.#workspaces === undefined) this.#workspaces = existsSync(this.workspaces) ? realpathSync(this.workspaces) : null;
    return this.#workspaces === null ? null : join(this.#workspaces, sessionId);
  }

  /** The session's own workspace. A session that works in place has another working folder: see `workspaceOf`. */
  workspace(sessionId: string): string {
    const [inside, separate] = [join(this.session(sessionId), "workspace"), this.separateWorkspace(sessionId)];
    return separate === null || lstatSync(inside, { throwIfNoEntry: false }) !== undefined ? inside : separate;
  }

  /** Bare repository with the checkpoints of a session. Only the gateway writes it. */
  checkpoints(sessionId: string): string {
    return join(this.session(sessionId), "checkpoints");
  }

  /** File with the tenant of a session that an import of a cluster has not registered yet. */
  importMark(sessionId: string): string {
    return join(this.session(sessionId), "importing");
  }

  /** Empty file that exists until the clone of an imported session is set up. */
  pendingSetup(sessionId: string): string {
    return join(this.session(sessionId), "pending-setup");
  }

  /** Folder with the uncommitted files of a user's folder, until the session's clone has them. */
  uncommitted(sessionId: string): string {
    return join(this.session(sessionId), "uncommitted");
  }

  /** State of the set-up command of a session. */
  setupRecord(sessionId: string): string {
    return join(this.session(sessionId), "setup.json");
  }

  /** Record of what the set-up command has written. */
  setupFiles(sessionId: string): string {
    return join(this.session(sessionId), "setup-files.json");
  }

  /** Record of the working files that a reduced workspace lacks. */
  reduction(sessionId: string): string {
    return join(this.session(sessionId), "reduced.json");
  }

  /** Exists while a workspace is reduced or restored in part. */
  unfinishedReduction(sessionId: string): string {
    return join(this.session(sessionId), "reducing");
  }

  /** Private home folder of the agent. */
  home(sessionId: string): string {
    return join(this.session(sessionId), "home");
  }

  /** Data of the gateway about that folder. */
  homeRecord(sessionId: string): string {
    return join(this.session(sessionId), "home.json");
  }

  /** Data that the agent of a session stores for its next process. */
  agentMemory(sessionId: string): string {
    return join(this.session(sessionId), "agent.json");
  }

  /** Usage that the key proxy has counted in a turn while no gateway committed it. */
  usageRecord(sessionId: string): string {
    return join(this.session(sessionId), "usage.json");
  }

  /** Random part of the placeholders that the programs of a session have in place of model keys. */
  keyPlaceholder(sessionId: string): string {
    return join(this.session(sessionId), "key-placeholder");
  }

  /** Folder with the messages that a model agent has exchanged with its provider. */
  transcripts(sessionId: string): string {
    return join(this.session(sessionId), "transcripts");
  }

  /** Messages of one turn of a model agent. */
  transcript(sessionId: string, turnId: string): string {
    return join(this.transcripts(sessionId), `${turnId}.jsonl`);
  }

  /** Cache of the settings that were chosen in the log of a session. */
  settingsCheckpoint(sessionId: string): string {
    return join(this.session(sessionId), "settings-checkpoint.json");
  }

  /** List of the skills that the gateway has placed in the workspace. */
  placedSkills(sessionId: string): string {
    return join(this.session(sessionId), "skills.json");
  }

  /** List of the branches that a session has created, one a line: the name, the commit that it wrote last, and the place. */
  createdBranches(sessionId: string): string {
    return join(this.session(sessionId), "branches");
  }

  /** Record that a backup or an export lacks changes of a session, until its log reports that. */
  lossRecord(sessionId: string): string {
    return join(this.session(sessionId), "lost-files.json");
  }

  /** Record of a push that has failed in a turn of a session. */
  failedPush(sessionId: string): string {
    return join(this.session(sessionId), "failed-push.json");
  }

  /** Folder for a restore of workspace files that is not complete. */
  restoring(sessionId: string): string {
    return join(this.session(sessionId), "restoring");
  }

  /** File with the change of the repository that a rewind has not completed. */
  rewindStep(sessionId: string): string {
    return join(this.session(sessionId), "rewind.json");
  }

  /** Folder with the workspace files that no event has reported. */
  baseline(sessionId: string): string {
    return join(this.session(sessionId), "baseline");
  }

  /** Folder for deleted sessions that have not been removed completely. */
  get trash(): string {
    return join(this.files, "trash");
  }

  /** Entry of a deleted session in the trash. The folder of the session is moved there. */
  trashed(tenantId: string, sessionId: string): string {
    return join(this.trash, `${sessionId}.${tenantId}`);
  }

  /** Stored file content, by its hash. */
  blob(sessionId: string, hash: string): string {
    return join(this.session(sessionId), "blobs", hash.slice(0, 2), hash);
  }
}

const TRASH_NAME = /^([0-9a-f-]{36})\.(.+)$/;

/** Returns the session of an entry in the trash; undefined for other files. */
export function trashedSession(name: string): { tenantId: string; sessionId: string } | undefined {
  const [, sessionId, tenantId] = TRASH_NAME.exec(name) ?? [];
  return sessionId === undefined || tenantId === undefined ? undefined : { tenantId, sessionId };
}

const SEGMENT_NAME = /^(\d{8})\.journal$/;

/** Returns the file name of a write-ahead log segment. */
export function segmentName(segment: number): string {
  return `${String(segment).padStart(8, "0")}.journal`;
}

/** Returns the number of a write-ahead log segment; undefined for other files. */
export function segmentNumber(name: string): number | undefined {
  const match = SEGMENT_NAME.exec(name);
  return match ? Number(match[1]) : undefined;
}

/** Returns the folder of the identity process within `DATA_DIR`, or within `FILES_DIR` of a cluster. */
export function identityFolder(root: string): string {
  return join(root, "identity");
}
