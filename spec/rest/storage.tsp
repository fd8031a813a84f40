using TypeSpec.Http;
using Protocol;

@OpenAPI.tagMetadata("Storage", #{ description: "The disk space that sessions and tenants take." })
namespace Diminuendo;

/** Whether the space of a workspace can be freed, or why not. */
enum WorkspaceState {
  /** Has all of its files, and can be reduced. */
  full,

  /**
   * Has only what cannot be rebuilt. Submodules, files of Git LFS, symlinks and the agent's history stay, and so do ignored folders below
   * 64 KiB that are not dependencies. Restoring fails if the files would fill the disk. It repeats the set-up command with which the
   * session began. If that fails, the turn starts anyway, and each later start of the agent tries the repository's present command until it
   * succeeds.
   */
  reduced,

  /** Is reduced, but keeps its dependencies, because no set-up command has succeeded in it. */
  noSetup,

  /** Is not a git repository, so nothing could restore its files. */
  noGit,

  /** Is a folder of the user, which the gateway neither counts nor reduces. */
  inPlace,

  /** Was not reduced, because it is in use. Only in `FreedStorage`. */
  busy,

  /** Could not be reduced; the gateway's log has the reason. Only in `FreedStorage`. */
  failed,
}

/**
 * Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
 * only the files of sessions, as `history`.
 */
model StorageKinds {
  /** Working files of sessions, with their dependencies and repositories. */
  workspaces: Count;

  /** Conversations, checkpoints, file versions and the home folders of agents. */
  history: Count;

  /** Mirrors of repositories. Only for a whole tenant. */
  mirrors?: Count;

  /** Caches of package managers. Only for a whole tenant. */
  caches?: Count;

  /** Uploaded files, skills, rooms, the search index and other data. Only for a whole tenant. */
  other?: Count;
}

/** The disk space of a session. */
model SessionSize {
  ...PickProperties<Session, "id" | "createdBy" | "archived" | "updatedAt">;

  /** Null for a private session that the caller cannot see. */
  name: string | null;

  /** Size of its workspace and its history. */
  totalBytes: Count;

  state: WorkspaceState;
}

/**
 * The disk space of a tenant, or of the sessions of one member. Sizes are reused for 10 seconds to 10 minutes, depending on how long
 * measuring took, and those of idle sessions for up to a day. They omit the targets of symlinks, and the rest of a session that takes over
 * five minutes to measure.
 */
model StorageUsage {
  /** `tenant` for a caller with `session:manage`. Others get only the sessions that they have created. */
  scope: "tenant" | "own";

  /** Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false. */
  measuring: boolean;

  /** Sum of `bytes`. */
  totalBytes: Count;

  bytes: StorageKinds;

  /** The sessions that take the most space, largest first. */
  sessions: SessionSize[];
}

/** The disk space of a tenant. */
model TenantSize {
  id: TenantId;

  /** Size of its sessions and its other data. */
  totalBytes: Count;
}

/** The file system that holds the workspaces. */
model DiskSpace {
  /** Capacity. */
  sizeBytes: Count;

  /** Space that the gateway can still use. */
  freeBytes: Count;
}

/** The disk space of all tenants. */
model StorageOverview {
  ...PickProperties<StorageUsage, "measuring">;

  /** The disk of the workspaces; the fullest one if there are several. Null if the file system has not answered yet. */
  disk: DiskSpace | null;

  /** The tenants that take the most space, largest first. */
  tenants: TenantSize[];
}

/** The sessions whose space is to be freed. */
model StorageToFree {
  /**
   * A session that the caller can see; with `session:manage`, any of the tenant. By default, all sessions in the caller's `scope`, except
   * those that a client has open.
   */
  sessionId?: SessionId;
}

/** Number of the workspaces in one state. */
model WorkspaceCount {
  state: WorkspaceState;

  /** At least 1. */
  count: Count;
}

/** Result of freeing space. */
model FreedStorage {
  /** Bytes by which the workspaces have shrunk. */
  freedBytes: Count;

  /** States of the selected workspaces afterwards. */
  workspaces: WorkspaceCount[];
}

/** Length of a list of the largest items. */
model LargestRequest {
  /** Maximum number of items to list. */
  @query
  @minValue(1)
  @maxValue(200)
  limit?: safeint = 20;
}

/** Entries about disk space. */
@journalEntries
model StorageEntries {
  /** Somebody asked to free space. The subject is the session, or `storage` for all. */
  @withoutContent
  `storage.freed`: {
    /** Bytes by which the workspaces have shrunk. */
    freedBytes: Count;
  };
}

@route("/api/v1/storage")
@tag("Storage")
interface Storage {
  /** Returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored. */
  @get
  @permission(Permission.sessionRead)
  read(...LargestRequest): StorageUsage | Problem;

  /**
   * Frees the space of idle sessions. Stops their idle agents, and reduces their workspaces to what cannot be rebuilt. A workspace is
   * restored when it is needed. Turns, terminals and the background work of agents are never interrupted.
   */
  @post
  @route("/free")
  @permission(Permission.sessionArchive)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT)
  free(...SlowRequest, @body body: StorageToFree): FreedStorage | InProgress | Problem;

  /** Returns the disk space of all tenants. */
  @get
  @route("/tenants")
  @forOperators
  overview(...LargestRequest): StorageOverview | Problem;
}

/** Disk space. */
@requirements("rest")
enum StorageRules {
  /** `StorageUsage` lists sessions of other users only for a caller with `session:manage`, and names none that the caller cannot see. */
  `REST-STORAGE-1`,

  /** After its space was freed, a workspace has the same working files for its next use. */
  `REST-STORAGE-2`,

  /** Freeing the space of a repository in which a turn runs frees nothing, and reports it as `busy`. */
  `REST-STORAGE-3`,
}
