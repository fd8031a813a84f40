using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata(
  "Export and import",
  #{ description: "Archives of a tenant or of sessions, and conversations from other products." }
)
namespace Diminuendo;

const TransferStates = #{ property: "state", running: #["queued", "running"], final: #["done", "failed", "cancelled"] };

/** State of an export or import. */
enum TransferState {
  /** Waits for its turn, or for another attempt. */
  queued,

  /** Runs. */
  running,

  /** Has ended. Single items may have failed: see `report`. */
  done,

  /** Has failed as a whole: see `error`. */
  failed,

  /** Its job was cancelled. Items that were imported until then stay. */
  cancelled,
}

/** Kind of the items that are exported or imported. New versions of the gateway add kinds. */
union TransferKind {
  string,
  sessions: "sessions",
  projects: "projects",
  files: "files",
  skills: "skills",
  automations: "automations",
  settings: "settings",
  roles: "roles",
  rooms: "rooms",
  repositories: "repositories",
}

/** Numbers of the items of one kind. */
model TransferCount {
  kind: TransferKind;

  /** Items that were exported or imported. In a dry run, those that would be. */
  done: Count;

  /** Items that were not imported because the tenant has them already. */
  existing: Count;

  /** Items that were left out because of an error. */
  failed: Count;
}

/** Result of an export. */
model TransferReport {
  /** Numbers of items, for each kind of which there are any. */
  counts: TransferCount[];

  /** Size of the content before compression, in bytes. */
  bytes: Count;

  /**
   * Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
   * Absent for conversations of other products.
   */
  contentHash?: ContentHash;

  /** Number of problems with the severity `error`. */
  errors: Count;

  /** Number of problems with the severity `warning`. */
  warnings: Count;
}

/** Origin of an imported file. New versions of the gateway add formats. */
union ImportFormat {
  string,
  diminuendo: "diminuendo",
  chatgpt: "chatgpt",
  claude: "claude",
  claudeCode: "claude-code",
  codex: "codex",
}

/** Result of an import. */
model ImportReport {
  ...TransferReport;
  format: ImportFormat;

  /** The first 100 sessions that were imported. Empty in a dry run. */
  sessionIds: SessionId[];

  /** Members of the exported tenant who are not members here. The import invites nobody. */
  suggestedInvitations: ArchivedMember[];

  /** Credentials of the exported tenant that are missing here. An archive never contains their values. */
  missingCredentials: CredentialName[];

  /** Parts of other products' conversations that have no counterpart in a session. */
  omitted: OmittedParts[];
}

/** Parts of conversations that were omitted for one reason. */
model OmittedParts {
  /** Kind of the parts, for example `messages of other branches`. */
  reason: string;

  /** Number of parts. */
  count: Count;
}

/** A bad entry of an archive, or an item that needs attention. */
model TransferProblem {
  /** `error` if something was left out, `warning` otherwise. */
  severity: "error" | "warning";

  /** Name of the entry in the archive, or of the imported file. */
  entry: string;

  /** Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry. */
  position?: Count;

  /** Description of the problem. */
  message: string;
}

/** A page of problems, in the order in which they were found. */
model TransferProblemPage is Page<TransferProblem>;

/** Fields that exports and imports share. */
model Transfer {
  /** ID of the export or import, and of its job. Cancel the job to stop it. */
  id: JobId;

  state: TransferState;

  /** Finished share of the work, from 0 to 1. */
  @minValue(0)
  @maxValue(1)
  progress: float64;

  /** Current step of the work. Absent unless the state is `queued` or `running`. */
  message?: string;

  /** Reason for which it has failed, or for which it waits for another attempt. */
  error?: string;

  /** Time of the request. */
  createdAt: Instant;

  /** Time at which it ended. */
  endedAt?: Instant;
}

/** Extent of an export. */
enum ExportExtent {
  /** Sessions, repositories, projects, files, skills, automations, settings, roles, rooms, and the names of members and credentials. */
  tenant,

  /** All sessions, with their events, workspaces, versions of files and settings. */
  sessions,

  /** One session. */
  session,
}

/** Request body for an export. */
model NewExport {
  what: ExportExtent;

  /** The session to export. Required if `what` is `session`, and not allowed otherwise. */
  sessionId?: SessionId;
}

/** An export into a ZIP archive. */
model Export {
  ...Transfer;
  ...NewExport;

  /** The archive: an uploaded file that only the caller can read. Present when the state is `done`. */
  file?: UploadedFile;

  /** Time at which the archive is deleted, or was deleted because the caller has `keptExports` newer ones. */
  expiresAt?: Instant;

  /** Present when the state is `done`. */
  report?: TransferReport;
}

/** A page of exports, newest first. */
model ExportPage is Page<Export>;

/**
 * Request body for an import.
 *
 * Logs of Claude Code and Codex, and tar archives of them, may be compressed with gzip or Zstandard. The logs of the gateway's own sessions
 * are skipped, and a fork in a log becomes another session. A session includes what precedes a compaction. It lacks tokens and costs,
 * rewound turns, context that the program added, encrypted reasoning, long output that is stored beside the log, and lines that are damaged
 * or above 64 MiB.
 *
 * A log without a title is named after its first request, or after the heading of the plan that it implements. `metadata.importedFrom` has
 * the product, the original ID, the folder and the branch. The session's `instructions` name the changed files, and contain the summary of
 * the last compaction and the first request of a long session. It can use the caller's personal keys and sign-ins, unless an API key has
 * imported it.
 *
 * The session gets the registered repository that contains the agent's folder, which may be one of its worktrees. Otherwise it gets the one
 * at the remote that a log of Codex names, or else the only one with the name of that folder. The next turn clones the log's branch if that
 * existed at the import, else the branch of its worktree, else the default branch.
 */
model NewImport {
  /**
   * An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
   * or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
   * dry run.
   */
  fileId: FileId;

  /** Whether to check everything and change nothing. */
  dryRun?: boolean = false;

  /** Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped. */
  copyExisting?: boolean = false;

  /**
   * Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
   * sessions which are created without one.
   */
  agentType?: AgentType;

  /**
   * Audience of the imported sessions. By default `private` for conversations of ChatGPT and Claude and for logs of Claude Code and
   * Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private.
   */
  visibility?: SessionVisibility;
}

/** An import of an uploaded file. */
model Import {
  ...Transfer;

  /** The imported file. */
  fileId: FileId;

  /** Name of the imported file. */
  fileName: string;

  /** Whether nothing is changed. */
  dryRun: boolean;

  /** Present when the state is `done`. */
  report?: ImportReport;
}

/** A page of imports, newest first. */
model ImportPage is Page<Import>;

/** Data of the journal's entries about exports and imports. Their subject is `exports/{id}` or `imports/{id}`. */
@journalEntries
model TransferEntries {
  /** An export was requested. */
  `export.created`: NewExport;

  /** The archive of an export is ready. */
  `export.completed`: TransferEntryData;

  /** An export has failed because it exceeds a limit, or because its caller has lost a permission. */
  `export.failed`: {};

  /** An import was requested. */
  `import.created`: {
    fileId: FileId;

    /** Whether nothing is changed. */
    dryRun: boolean;
  };

  /** An import has ended. */
  `import.completed`: TransferEntryData;

  /** An import has failed because its file cannot be read, or because its caller has lost a permission. */
  `import.failed`: {};
}

/** Data of entries about completed exports and imports. */
model TransferEntryData {
  /** Number of problems with the severity `error`. */
  errors: Count;
}

/** Exports of the caller. They run as jobs, and are listed for 30 days. */
@route("/api/v1/exports")
@tag("Export and import")
interface Exports {
  /** Lists the exports of the caller, newest first. */
  @summary("Lists exports")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): ExportPage | Problem;

  /**
   * Starts an export. A whole tenant also requires the permissions to read files, configuration, projects, skills, automations, members
   * and credentials. Fails with `CONFLICT` if the caller has `openTransfers` exports and imports that have not ended.
   *
   * Downloading the archive requires `file:read`, and that of a tenant also the permissions to export it. The export fails if it would
   * exceed a limit. A gateway runs one export at a time, and retries it later if less than 256 MiB are free on the disk.
   *
   * - A workspace keeps its symlinks, executable bits, private permissions and read-only files. Other permissions, such as `0666`, are reset.
   * - The export warns of sockets, pipes, unreadable files, names with a backslash, and names or targets of symlinks that are not UTF-8. It
   *   leaves them out unless the checkpoint has them.
   * - A repository is exported as a checkpoint with HEAD, branch, index and files, and with its other branches, tags and stash. The
   *   content hash covers all of these. Of a submodule, the archive has only the files, and of git's settings only the author and the
   *   remotes. A checkpoint with more than 500,000 files or 2 GiB is left out and reported.
   * - Folders that the set-up command or a build creates again are left out. Without a set-up command, nothing could rebuild dependencies
   *   such as `node_modules`, so the archive has them.
   * - A running turn is ended in the archive, and continues in the original. The provider's messages of a model agent are left out.
   * - Uploaded files that only private sessions use are left out, and so are the secrets and URLs of automations' webhooks.
   */
  @post
  @expensive
  @permission(Permission.sessionRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT)
  create(...IdempotentRequest, @body body: NewExport): Created<Export> | Problem;

  /** Returns an export with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user. */
  @get
  @route("/{exportId}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(TransferStates)
  read(@path exportId: JobId): Versioned<Export> | NotModified | Problem;

  /** Lists the items that an export has left out, at most `transferProblems`. The list is empty until the export is done. */
  @summary("Lists the problems of an export")
  @get
  @route("/{exportId}/problems")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  problems(@path exportId: JobId, ...PageRequest): TransferProblemPage | Problem;
}

/** Imports of the caller. They run as jobs, and are listed for 30 days. */
@route("/api/v1/imports")
@tag("Export and import")
interface Imports {
  /** Lists the imports of the caller, newest first. */
  @summary("Lists imports")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): ImportPage | Problem;

  /**
   * Starts the import of an uploaded file. It adds what the tenant lacks and replaces nothing. Each item requires the permissions of the
   * request that would create it; bad and forbidden items are reported and left out. Without `tenant:admin`, the caller becomes the author
   * of everything. The file of another user requires `file:read`. Fails with `CONFLICT` if the caller has `openTransfers` exports and
   * imports that have not ended.
   *
   * An archive that is truncated, has no usable manifest or exceeds a limit as a whole fails before anything is imported. The import
   * validates every event and git pack. It rejects entries that are symlinks, that the manifest does not list, or whose names are absolute,
   * contain `..` or have more than 100 parts. An archive may be packed again on macOS or Windows. Names that are not Unicode are
   * read as CP437; an entry whose name then differs from the manifest is reported and left out.
   *
   * The uploaded archive counts against the quota until it is removed, and members with `file:manage` can list and delete it. Gateways that
   * share a database run one import at a time, and retry it later if less than 256 MiB are free on the disk. What a cancelled or failed
   * import has added stays.
   *
   * - A session appears whole or not at all, and sends no notifications. It gets a new ID only if a tenant of this gateway has or had a
   *   session with its ID, or if an earlier import has chosen its ID.
   * - The session's next turn repeats the set-up, and gives the agent the earlier conversation. The session can push or deliver only in a
   *   tenant that has its repository.
   * - Automations and the agents of rooms act for the caller. An automation arrives paused if another user wrote it, its agent is missing,
   *   or its webhook needs a secret.
   * - A repository must be at a location that the tenant may register. One that is registered already stays as it is.
   * - Skills are enabled for the tenant only with `skill:manage`. Roles require a recent sign-in and every permission that they grant, so
   *   an API key cannot import them.
   *
   * Neither ChatGPT nor Claude guarantees the format of its export. The JSON may be an array or have one conversation per line, in UTF-8 or
   * UTF-16 with a byte order mark. Archives within the archive, as OpenAI's privacy portal sends them, are opened.
   *
   * - A session has the branch of the conversation that the product showed last, with citations, reasoning and tool calls, but without
   *   hidden messages. Its `metadata.importedFrom` names the product and the original ID.
   * - Canvas documents, artifacts and the files of Claude's file tools keep their versions. Changes that a person typed into a document, or
   *   that a command made, are missing. A later edit that depends on them stays only in its tool call.
   * - Pasted text, and text that Claude extracted from an upload, become attachments of the prompt. Uploads, images and recordings in
   *   ChatGPT's ZIP file become attachments or media, up to 100 MiB each.
   */
  @post
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.FILE_NOT_FOUND, ErrorCode.AGENT_NOT_FOUND, ErrorCode.CONFLICT)
  create(...IdempotentRequest, @body body: NewImport): Created<Import> | Problem;

  /** Returns an import with its progress. Fails with `NOT_FOUND` if it does not exist or belongs to another user. */
  @get
  @route("/{importId}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(TransferStates)
  read(@path importId: JobId): Versioned<Import> | NotModified | Problem;

  /** Lists the bad entries and the warnings of an import, at most `transferProblems`. The list is empty until the import is done. */
  @summary("Lists the problems of an import")
  @get
  @route("/{importId}/problems")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  problems(@path importId: JobId, ...PageRequest): TransferProblemPage | Problem;
}
