using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Roles", #{ description: "Predefined and custom roles." })
namespace Diminuendo;

/** Name of a role: a predefined one, such as `member`, or a custom one. */
@minLength(1)
@maxLength(64)
@pattern("^[a-z][a-z0-9_-]*$")
scalar RoleName extends string;

/** A role that members of the tenant can have. */
model RoleDefinition {
  name: RoleName;

  /** Purpose of the role. Empty if none was given. */
  @maxLength(2000)
  description: string;

  /** Permissions that the role grants. */
  permissions: Permission[];

  /** Whether the role is predefined. Predefined roles cannot be changed. */
  predefined: boolean;
}

/** A page of roles: the predefined ones from the most to the least privileged, then the custom ones by name. */
model RoleDefinitionPage is Page<RoleDefinition>;

/** Request body for creating or replacing a role. */
model NewRole {
  /** Purpose of the role. */
  @maxLength(2000)
  description?: string = "";

  /** Permissions that the role grants. The caller must have all of them. */
  @maxItems(100)
  permissions: Permission[];
}

/** Data of the journal's entries about roles. Their subject is `roles/{name}`. */
@journalEntries
model RoleEntries {
  /** A custom role was created. */
  `role.created`: {};

  /** A role was changed. */
  `role.changed`: {};

  /** A role was deleted. */
  `role.deleted`: {};
}

@route("/api/v1/roles")
@tag("Roles")
interface Roles {
  /** Lists the roles that members can have. */
  @get
  @permission(Permission.memberRead)
  list(...PageRequest): RoleDefinitionPage | Problem;

  /** Returns a role. Fails with `NOT_FOUND` if it does not exist. */
  @get
  @route("/{name}")
  @permission(Permission.memberRead)
  @raises(ErrorCode.NOT_FOUND)
  read(@path name: RoleName): Versioned<RoleDefinition> | NotModified | Problem;

  /**
   * Creates or replaces a custom role. Its members have the new permissions at once, also on open connections. Nobody can
   * grant a permission that they lack, or change a role with such a permission. Fails with `CONFLICT` for a predefined role, and beyond
   * `ownRoles`.
   */
  @put
  @route("/{name}")
  @permission(Permission.memberWrite)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED
  )
  write(
    @path name: RoleName,
    ...VersionedRequest,
    ...IdempotentRequest,
    @body body: NewRole,
  ): Versioned<RoleDefinition> | Created<RoleDefinition> | Problem;

  /** Deletes a custom role. Fails with `CONFLICT` if a member has it, and for a predefined role. */
  @delete
  @route("/{name}")
  @permission(Permission.memberWrite)
  @stepUp
  @raises(
    ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED
  )
  delete(@path name: RoleName, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}
