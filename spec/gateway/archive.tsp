using Protocol;

namespace Diminuendo;

/**
 * The JSON in an exported ZIP archive. Each list is an entry with one item per line, such as `projects.jsonl`, unless its description
 * names other entries.
 */
@published
model Archive {
  /** The entry `manifest.json`. */
  manifest: ArchiveManifest;

  /**
   * The entries `sessions/{id}/session.json`. Beside each are `workspace/{path}`, `versions/{hash}`, `baseline`, `checkpoints.pack` and
   * `lfs/{hash}`.
   */
  sessions?: ArchivedSession[];

  /** The lines of the entries `sessions/{id}/events.jsonl`. */
  events?: DurableEvent[];

  /** Projects. */
  projects?: ArchivedProject[];

  /** Registered repositories. */
  repositories?: ArchivedRepository[];

  /** Uploaded files. Their content is in the entries `files/{hash}`. */
  files?: ArchivedFile[];

  /** Skills. Their files are in the entries `skills/{id}.zip`. */
  skills?: ArchivedSkill[];

  /** Automations. */
  automations?: ArchivedAutomation[];

  /** Configuration of the tenant, of projects and of sessions. */
  settings?: ArchivedSetting[];

  /** Custom roles. */
  roles?: ArchivedRole[];

  /** Definitions of rooms. */
  rooms?: ArchivedRoom[];

  /** The lines of the entries `rooms/{id}.jsonl`: the stored events of a room, oldest first. */
  roomEvents?: RoomEvent[];

  /** Members of the tenant. */
  members?: ArchivedMember[];

  /** Credentials, without their values. */
  credentials?: ArchivedCredential[];
}

/** List of all other entries of an archive. */
model ArchiveManifest {
  /** Identifies an archive of a gateway. */
  format: "diminuendo";

  /** Version of the format. A gateway rejects versions that it does not know. */
  @minValue(1)
  version: int32;

  /** The entries, in the order of the archive. */
  entries: ArchiveEntry[];
}

/** An entry of an archive. */
model ArchiveEntry {
  /** Path in the archive. */
  name: string;

  /** Size before compression, in bytes. */
  size: Count;

  hash: ContentHash;

  /** Present for a workspace file that can be executed. */
  executable?: true;

  /**
   * For `session.json`: the files and folders of the workspace that not everybody may read, including deleted ones, and its read-only
   * files. An import gives all others the default permissions. They are not part of the content hash, because they depend on the umask.
   */
  privatePaths?: ArchivedPrivatePaths[];
}

/** A session in an archive. Its status and its usage follow from its events. */
model ArchivedSession {
  id: SessionId;
  name: SessionName;
  agentType: AgentType;

  /** Project that the session belongs to. */
  projectId?: ProjectId;

  /** Custom data of the client. */
  @maxJsonBytes(16384)
  metadata: Record<unknown>;

  /** Instructions that the session was created with. Absent if it has none. */
  instructions?: SessionInstructions;

  /** Limits that an automation has set for the session. Absent if it has none. */
  restrictions?: SessionRestrictions;

  /** Audience of the session. Absent if it is `tenant`. */
  visibility?: SessionVisibility;

  /** Users who are invited. Absent if there are none. An import keeps them only if it keeps the authors. */
  members?: SessionMembers;

  /** True if the creator has lost access to the private session. An import keeps it only if it keeps the authors. */
  excludesCreator?: boolean;

  /** True if the session accepts no turns. */
  archived: boolean;

  /** Folder on the client's machine for which the session was opened. */
  @maxLength(4096)
  cwd?: string;

  /** Repository at GitHub that was not registered. An import registers it, and an export never has this field. */
  repository?: ArchivedGithubRepository;

  /** Registered repository that the session began with. An import keeps it only if the tenant has that repository. */
  source?: SessionSource;

  /** Contents of the entry `checkpoints.pack`. If one of them is `current`, the folder `.git` of the workspace may be incomplete. */
  checkpoints?: ArchivedCheckpoints;

  /** Symbolic links of the workspace. Absent if there are none. */
  links?: ArchivedLink[];

  /** User who created the session. */
  createdBy: UserId;

  /** Creation time. */
  createdAt: Instant;

  /** Time of the last change. */
  updatedAt: Instant;

  /** Folders of the workspace that contain no entry. */
  emptyFolders: string[];

  /** Versions of workspace files that no event has reported. */
  baseline: ArchivedBaselineFile[];
}

/** The checkpoints of a session. Their pack of git objects is self-contained. */
model ArchivedCheckpoints {
  /** IDs of all checkpoints. */
  ids: GitObjectId[];

  /** Checkpoint that an import restores. Absent if the workspace is not a repository any more. */
  current?: GitObjectId;

  /** Commit with which the changes of the session are compared. */
  base?: GitObjectId;

  /** Branches, tags and other refs of the repository, by name. Omits the branch of `current`, the stash and remote-tracking branches. */
  refs?: ArchivedRef[];

  /** Entries of the stash, oldest first. The last one can be the changes that an unfinished merge or rebase has set aside. */
  stash?: ArchivedStashEntry[];
}

/** A ref of a repository. The pack of the checkpoints has its objects. */
model ArchivedRef {
  /** Full name, such as `refs/heads/main`. */
  @pattern("^refs/[^\\u0000-\\u0020]+$")
  name: string;

  /** The commit, or another object such as an annotated tag. */
  target: GitObjectId;
}

/** An entry of a repository's stash. The pack of the checkpoints has its objects. */
model ArchivedStashEntry {
  /** The commit that `git stash` has made. */
  commit: GitObjectId;

  /** Author, time and message, as in git's reflog: `NAME <EMAIL> SECONDS ZONE`, a tab, and the message. */
  @pattern("^[^\\u0000\\n]+$")
  log: string;
}

/** A symbolic link of a workspace. */
model ArchivedLink {
  /** Path in the workspace. */
  path: string;

  /** Content of the symlink. */
  @minLength(1)
  @maxLength(4095)
  target: string;
}

/** Files and folders of a workspace that have the same permissions. */
model ArchivedPrivatePaths {
  /** Paths in the workspace. That of a folder ends with a slash. */
  paths: string[];

  /** Permission bits, such as 384 for `0600`. */
  @minValue(0)
  @maxValue(511)
  permissions: int32;
}

/** A version of a workspace file that no event has reported. */
model ArchivedBaselineFile {
  /** Path in the workspace. */
  path: string;

  iteration: Iteration;

  /** Size in bytes. */
  size: Count;

  hash: ContentHash;

  /** Whether the file was removed. */
  deleted: boolean;

  mode?: FileMode;

  /** Position of the content in the session's entry `baseline`; null if the content is not stored. */
  offset: Count | null;
}

/** A project in an archive. */
model ArchivedProject {
  ...Project;

  /** Repository at GitHub that was not registered. An import registers it, and an export never has this field. */
  repository?: RepositoryReference;
}

/** The repository at GitHub that a session in an archive began with. */
model ArchivedGithubRepository {
  owner: RepositoryOwner;
  name: RepositoryName;

  /** Branch or tag that was checked out. */
  ref: GitReference;

  /** Unless it is `ready`, the next turn clones the repository. */
  state: "cloning" | "ready" | "failed";
}

/** A registered repository in an archive, without its mirror and its credential. */
model ArchivedRepository {
  id: RepositoryId;
  ...OmitProperties<NewRepository, "credential">;
  autoReview?: AutoReview;

  /** User who registered the repository. */
  createdBy: UserId;

  /** Time of the registration. */
  createdAt: Instant;
}

/** An uploaded file in an archive. */
model ArchivedFile {
  id: FileId;

  /** File name. */
  @minLength(1)
  @maxLength(255)
  name: string;

  /** Media type. */
  @maxLength(127)
  mimeType: string;

  hash: ContentHash;

  /** User who uploaded the file. */
  createdBy: UserId;

  /** Time of the upload. */
  createdAt: Instant;
}

/** A skill in an archive. */
model ArchivedSkill {
  id: SkillId;

  /** Name of the skill, for people who read the archive. An import takes it from the files. */
  name: string;

  /** Whether the skill is enabled for the tenant. */
  enabled: boolean;

  /** User who added the skill. */
  createdBy: UserId;

  /** Corrections that were made when the skill was uploaded. */
  @maxItems(10)
  warnings?: SkillWarning[];
}

/** An automation in an archive, without its runs and secrets. */
model ArchivedAutomation {
  id: AutomationId;

  /** Name, prompt, triggers and policies. */
  definition: NewAutomation;

  state: AutomationState;

  /** Session in which all runs work. */
  sessionId?: SessionId;

  /** User for whom the automation acts. */
  createdBy: UserId;

  /** Creation time. */
  createdAt: Instant;
}

/** An entry of the configuration in an archive. */
model ArchivedSetting {
  /** Owner of the entry. */
  scope: "tenant" | "project" | "session";

  /** ID of the project or session. */
  id?: Uuid;

  key: ConfigKey;

  /** Value of the entry. */
  value: unknown;

  /** Time at which the entry is removed. */
  expiresAt?: UnixMillis;
}

/** A custom role in an archive. */
model ArchivedRole {
  name: RoleName;
  ...NewRole;
}

/** The definition of a room in an archive. */
model ArchivedRoom {
  ...NewRoom;

  /** User who created the room. */
  createdBy: UserId;
}

/** A member of an exported tenant. */
model ArchivedMember {
  userId: UserId;

  /** Email address. Absent if the gateway does not know it, or nobody has confirmed it. */
  @maxLength(320)
  email?: string;

  role: RoleName;
}

/** A credential of an exported tenant. */
model ArchivedCredential {
  name: CredentialName;
}
