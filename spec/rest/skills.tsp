using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Skills", #{ description: "Folders with instructions that agents follow when a task needs them." })
namespace Diminuendo;

/** Name of a skill: `name` in its `SKILL.md`, and the name of its folder. */
@minLength(1)
@maxLength(64)
@pattern("^[a-z0-9]+(-[a-z0-9]+)*$")
scalar SkillName extends string;

/** A correction that the gateway has made in a skill, as a sentence for people. */
@minLength(1)
@maxLength(500)
scalar SkillWarning extends string;

/**
 * A skill: a folder with instructions for agents, in the open Agent Skills format.
 *
 * Its `SKILL.md` requires `name` and `description`. The gateway only keeps `license`, `metadata` and `allowed-tools`, so the last one
 * permits nothing. Symlinks are rejected. Names in an archive may have backslashes, and are read as UTF-8, or else as CP437 with a warning.
 * If the gateway shortens a text, the complete text precedes the instructions, but agents choose the skill by the shortened description.
 *
 * The gateway places skills in `.claude/skills` for Claude Code, `.agents/skills` for Codex and Copilot CLI, `.opencode/skills` for
 * OpenCode, `.gemini/skills` for Gemini CLI and `.qwen/skills` for Qwen Code. For other agents, see `skillsFolder`. It does not replace a
 * skill whose `SKILL.md` was changed in the workspace.
 */
model Skill {
  id: SkillId;

  /** Unique in the tenant. */
  name: SkillName;

  /** Purpose of the skill, and when to use it. */
  @minLength(1)
  @maxLength(1024)
  description: string;

  /** Requirements of the skill, such as programs or network access. Empty if it names none. */
  @maxLength(500)
  compatibility: string;

  /** Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none. */
  @maxItems(10)
  warnings?: SkillWarning[];

  /** Total size of its files in bytes. */
  size: Count;

  /** SHA-256 hash of its ZIP archive. Changes with its files. */
  hash: ContentHash;

  /** Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names. */
  enabled: boolean;

  /**
   * Scope whose setting decides on `enabled`: the nearest one that has a setting. The setting of a session precedes that of its project,
   * and both precede that of the tenant.
   */
  enabledBy: "tenant" | "project" | "session";

  /** Time of the first upload. */
  createdAt: Instant;

  /** User who uploaded the skill first. */
  createdBy: UserId;

  /** Time of the last change. */
  updatedAt: Instant;
}

/** A page of skills, sorted by name. */
model SkillPage is Page<Skill>;

/** A file of a skill. */
model SkillFile {
  /** Path within the folder of the skill. */
  path: string;

  /** Size in bytes. */
  size: Count;
}

/** A skill with its instructions. */
model SkillContent {
  ...Skill;

  /** Content of its `SKILL.md`. */
  text: string;

  /** All files, sorted by path. */
  files: SkillFile[];
}

/** A project or session for which a skill is enabled or disabled; the whole tenant if neither is given. */
model SkillScope {
  projectId?: ProjectId;
  sessionId?: SessionId;
}

@route("/api/v1/skills")
@tag("Skills")
interface Skills {
  /** Lists the tenant's skills, sorted by name. At most one of `projectId` and `sessionId` can be given. */
  @summary("Lists skills")
  @get
  @permission(Permission.skillRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  list(
    ...PageRequest,

    /** Project whose agents `enabled` refers to. */
    @query projectId?: ProjectId,

    /** Session whose agent `enabled` refers to. */
    @query sessionId?: SessionId,
  ): SkillPage | Problem;

  /**
   * Uploads a skill. Agents get it once it is enabled. The body is a form (`multipart/form-data`) with a ZIP archive, or with the files
   * of the skill, whose names are their paths. The files can be in one folder. Another name of the folder and texts that are too long
   * are corrected, with `warnings`. Fails with `CONFLICT` if a skill of this name exists, and with `FILE_TOO_LARGE` beyond `skillBytes`,
   * `skillUnpackedBytes` or `skillTextBytes`.
   */
  @post
  @permission(Permission.skillWrite)
  @raises(ErrorCode.FILE_TOO_LARGE, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.OBJECTS_UNAVAILABLE)
  create(
    ...IdempotentRequest,
    @header contentType: "multipart/form-data",

    @multipartBody body: {
      /** A ZIP archive, or the files of the skill. The name of the field does not matter. */
      file: HttpPart<File>[];
    },
  ): Created<Skill> | Problem;

  /** Returns a skill with its instructions. */
  @get
  @route("/{skillId}")
  @permission(Permission.skillRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.OBJECTS_UNAVAILABLE)
  read(@path skillId: SkillId): Versioned<SkillContent> | NotModified | Problem;

  /**
   * Replaces the files of a skill. The body is the same as for an upload. Agents get the new files when they start the next time. If the
   * name changes, the skill keeps its ID and its settings.
   */
  @put
  @route("/{skillId}")
  @permission(Permission.skillWrite)
  @raises(
    ErrorCode.NOT_FOUND, ErrorCode.FILE_TOO_LARGE, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.OBJECTS_UNAVAILABLE
  )
  replace(
    @path skillId: SkillId,
    ...IdempotentRequest,
    ...VersionedRequest,
    @header contentType: "multipart/form-data",

    @multipartBody body: {
      /** A ZIP archive, or the files of the skill. The name of the field does not matter. */
      file: HttpPart<File>[];
    },
  ): Versioned<Skill> | Problem;

  /** Deletes a skill. It is removed from the workspace of a session when its agent starts the next time. */
  @delete
  @route("/{skillId}")
  @permission(Permission.skillManage)
  @raises(
    ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.OBJECTS_UNAVAILABLE
  )
  delete(@path skillId: SkillId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /** Downloads a skill as a ZIP archive with its folder. */
  @summary("Downloads a skill")
  @get
  @route("/{skillId}/content")
  @permission(Permission.skillRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.OBJECTS_UNAVAILABLE)
  content(@path skillId: SkillId): SkillArchive | Problem;

  /**
   * Enables a skill for a session, a project or the whole tenant. Agents get it when they start the next time. Requires `session:write`
   * for a session, `project:write` for a project, and `skill:manage` for the tenant.
   */
  @summary("Enables a skill")
  @post
  @route("/{skillId}/enable")
  @permission(Permission.skillWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  enable(@path skillId: SkillId, ...IdempotentRequest, @body body: SkillScope): Skill | Problem;

  /** Disables a skill for a session, a project or the whole tenant. Otherwise like `enable`. */
  @summary("Disables a skill")
  @post
  @route("/{skillId}/disable")
  @permission(Permission.skillWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  disable(@path skillId: SkillId, ...IdempotentRequest, @body body: SkillScope): Skill | Problem;

  /**
   * Removes the setting of a session or project, so that the one of its project or tenant applies again. Disables the skill if neither
   * is given. Otherwise like `enable`.
   */
  @summary("Resets the setting of a skill")
  @post
  @route("/{skillId}/reset")
  @permission(Permission.skillWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  reset(@path skillId: SkillId, ...IdempotentRequest, @body body: SkillScope): Skill | Problem;
}

/** A skill as a ZIP archive. */
model SkillArchive {
  @statusCode _: 200;

  /** Name of the archive. */
  @header("Content-Disposition") contentDisposition: string;

  @header contentType: "application/zip";

  @body body: bytes;
}
