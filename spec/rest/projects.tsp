using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Projects", #{ description: "Projects group sessions." })
namespace Diminuendo;

/** Display name of a project. */
@minLength(1)
@maxLength(200)
scalar ProjectName extends string;

/** A project groups sessions. Stored as the entry `project` in the project's configuration scope. */
model Project {
  id: ProjectId;
  name: ProjectName;

  /** Description of the project. Empty if none was given. */
  @maxLength(2000)
  description: string;

  /** Custom data of the client. The gateway only stores it. */
  metadata: Record<unknown>;

  /** Agent type of new sessions, unless they name another one. */
  agentType?: AgentType;

  /** Registered repository of new sessions, unless they name another one. */
  source?: SourceReference;

  /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. */
  settings?: SettingValues;

  /** Creation time. */
  createdAt: Instant;

  /** User who created the project. */
  createdBy: UserId;

  /** Time of the last change. */
  updatedAt: Instant;
}

/** A page of projects, sorted by ID. */
model ProjectPage is Page<Project>;

/** Request body for creating a project. */
model NewProject {
  name: ProjectName;

  /** Description of the project. */
  @maxLength(2000)
  description?: string = "";

  /** Custom data of the client. The gateway only stores it. Empty by default. */
  @maxJsonBytes(16384)
  metadata?: Record<unknown>;

  /** Agent type of new sessions, unless they name another one. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it. */
  agentType?: AgentType;

  /** Short form of `source` for a repository at GitHub. */
  repository?: RepositoryReference;

  /** Registered repository of new sessions, unless they name another one. Excludes `repository`. */
  source?: SourceReference;

  /** Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. */
  @maxJsonBytes(32768)
  settings?: SettingValues;
}

/** Request body for changing a project. Omitted fields stay unchanged. */
model ProjectPatch {
  name?: ProjectName;

  /** New description of the project. */
  @maxLength(2000)
  description?: string;

  /** Custom data of the client. Replaces the previous data as a whole. */
  @maxJsonBytes(16384)
  metadata?: Record<unknown>;

  /** New agent type of new sessions; null for none. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it. */
  agentType?: AgentType | null;

  /** Short form of `source` for a repository at GitHub; null for none. */
  repository?: RepositoryReference | null;

  /** New registered repository of new sessions; null for none. Excludes `repository`. */
  source?: SourceReference | null;

  /** New mode, model and other options of new sessions; null for none. Replaces the previous ones as a whole. */
  @maxJsonBytes(32768)
  settings?: SettingValues | null;
}

@route("/api/v1/projects")
@tag("Projects")
interface Projects {
  /** Lists the tenant's projects, sorted by ID. */
  @summary("Lists projects")
  @get
  @permission(Permission.projectRead)
  @raises(ErrorCode.CONFIG_UNAVAILABLE)
  list(...PageRequest): ProjectPage | Problem;

  /** Creates a project. */
  @post
  @permission(Permission.projectWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE
  )
  create(...IdempotentRequest, @body body: NewProject): Created<Project> | Problem;

  /** Returns a project. Fails with `NOT_FOUND` if it does not exist. */
  @get
  @route("/{projectId}")
  @permission(Permission.projectRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  read(@path projectId: ProjectId): Versioned<Project> | NotModified | Problem;

  /** Updates a project. Omitted fields stay unchanged. Fails with `NOT_FOUND` if the project does not exist. */
  @patch(#{ implicitOptionality: false })
  @route("/{projectId}")
  @permission(Permission.projectWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.INTEGRATION_REFUSED,
    ErrorCode.INTEGRATION_UNAVAILABLE
  )
  update(@path projectId: ProjectId, ...VersionedRequest, ...IdempotentRequest, @body body: ProjectPatch): Versioned<Project> | Problem;

  /**
   * Deletes a project and its configuration. Its sessions are kept, including their `projectId`. While automations or integrations use it,
   * the request fails with `CONFLICT`, which names them.
   */
  @delete
  @route("/{projectId}")
  @permission(Permission.projectManage)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE)
  delete(@path projectId: ProjectId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}
