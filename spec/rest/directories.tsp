using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** A rule that gives the people in a group of the company a role. */
model GroupRole {
  /** The group as the provider's claim names it, or its `displayName` or `externalId` in SCIM. Case does not matter. */
  @minLength(1)
  @maxLength(256)
  group: string;

  role: RoleName;
}

/** Rules by which the directory behind a single sign-on provider decides about members. */
model DirectoryRules {
  /** Whether members must use single sign-on. It needs `emergencyOwner`. API keys are not affected. By default false. */
  required?: boolean;

  /**
   * ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
   * group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID.
   */
  emergencyOwner?: UserId;

  /** Time after which a sign-in to the tenant ends, however much it is used. By default, `singleSignOnAge` limits single sign-ons. */
  @minValue(5)
  @maxValue(43200)
  maxAgeMinutes?: safeint;

  /** Roles of groups. The first rule that matches applies. */
  @maxItems(100)
  groupRoles?: GroupRole[];

  /** Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default `groups`. */
  @minLength(1)
  @maxLength(256)
  groupsClaim?: string;

  /** Further scope that a sign-in requests, if the provider sends groups only then. */
  @minLength(1)
  @maxLength(256)
  @pattern("^[!#-\\[\\]-~]+$")
  groupsScope?: string;

  /**
   * ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
   * cannot run them, it is the owner who joined first. Responses have the ID.
   */
  successor?: UserId;
}

/** The directory behind a single sign-on provider: its rules, and the URLs at which it reaches the gateway. */
model ProviderDirectory {
  ...DirectoryRules;

  /** URL to register at the provider for OpenID Connect Back-Channel Logout. */
  logoutUrl: string;

  /** Base URL of the SCIM 2.0 endpoints. */
  scimUrl: string;

  /** Whether the SCIM endpoints accept a token. */
  hasScimToken: boolean;
}

/**
 * The token by which a directory calls the SCIM endpoints, which RFC 7644 defines. Every request below `scimUrl` needs it, and it is valid
 * nowhere else. Any other token gets the status 401 there, or 429 beyond `authenticationAttempts`.
 */
model ScimToken {
  /** Base URL of the SCIM 2.0 endpoints. */
  scimUrl: string;

  /** Bearer token. It is returned only once. */
  @secret token: string;
}

/**
 * Data of the journal's entries about what a directory sends by SCIM. Their subject is `directory-users/{id}` or `directory-groups/{id}`,
 * their actor `directory:{name}`, with the name of the provider.
 */
@journalEntries
model DirectoryEntries {
  /** The directory has created a user. */
  `directory_user.created`: {};

  /** The directory has changed, deactivated or reactivated a user. */
  `directory_user.changed`: {};

  /** The directory has deleted a user. */
  `directory_user.deleted`: {};

  /** The directory has created a group. */
  `directory_group.created`: {};

  /** The directory has changed a group or its members. */
  `directory_group.changed`: {};

  /** The directory has deleted a group. */
  `directory_group.deleted`: {};
}

@route("/api/v1/sign-in-providers/{name}")
@tag("Sign-in providers")
interface Directories {
  /** Returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider. */
  @summary("Returns the rules of a directory")
  @get
  @route("/directory")
  @permission(Permission.tenantAdmin)
  @raises(ErrorCode.NOT_FOUND)
  read(@path name: SignInProviderName): Versioned<ProviderDirectory> | NotModified | Problem;

  /**
   * Replaces the rules of the directory behind a single sign-on provider. They apply at once, also to open connections. Only owners can
   * do this.
   *
   * Requiring single sign-on does not affect a person's other tenants, and members with a password keep their account. `maxAgeMinutes` also
   * limits other kinds of sign-in. The age counts from the provider's `auth_time`, and for a command line from the sign-in that approved
   * it. A back-channel logout ends the sign-ins of its session at the provider, and the command lines that they approved. If it names no
   * session, it ends all of the person's sign-ins from that provider.
   *
   * - For a group that SCIM manages, the claim is ignored.
   * - A group does not admit somebody who was removed. Members who were never in a listed group keep their role.
   * - Groups change the role of a member who joined with a password only after their first single sign-on, because nothing else proves
   *   their address.
   * - No group changes the role of the last owner or the emergency owner.
   */
  @summary("Stores the rules of a directory")
  @put
  @route("/directory")
  @permission(Permission.tenantAdmin)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT,
    ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED
  )
  write(
    @path name: SignInProviderName,
    ...VersionedRequest,
    ...IdempotentRequest,
    @body body: DirectoryRules,
  ): Versioned<ProviderDirectory> | Problem;

  /**
   * Creates the token by which a directory manages members with SCIM 2.0. An earlier token stops working. Only owners can do this.
   *
   * A user needs an address in a confirmed domain, in `emails` or as `userName`. A sign-in finds its user by `externalId` if that is the
   * `sub`, or else by the address, which the provider must not report as unverified.
   *
   * - Creating a user adds a member with the provider's role, or else `member`. If a member has the address, the user stands for them.
   * - Changing a user changes the name and the address of the account, unless it has a password, a passkey or another provider.
   * - Deactivating or deleting a user removes the member, unless that is the last owner. Other members and open invitations with the user's
   *   address or `userName` are removed too, unless another active user has it.
   * - Reactivating a user restores the member with the role of their groups, or else their former role, but never as an owner.
   * - A member who was removed by hand stays out until the directory deactivates and reactivates them. Erasing a former member also deletes
   *   their user.
   *
   * The gateway serves `Users` and `Groups` with `PATCH`, filters and paging, and stores all attributes except `password`. It does not
   * support bulk requests, searches by `POST`, `/Me`, sorting, ETags or groups within groups. SCIM has its own limits, and the rate limits
   * for REST do not apply.
   */
  @summary("Creates a SCIM token")
  @post
  @route("/scim-token")
  @permission(Permission.tenantAdmin)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND)
  createToken(@path name: SignInProviderName): {
    @body body: ScimToken;
  } | Problem;

  /** Deletes the SCIM token. Members, and what the directory has sent, stay. Fails with `NOT_FOUND` if there is none. Only owners can do this. */
  @summary("Deletes a SCIM token")
  @delete
  @route("/scim-token")
  @permission(Permission.tenantAdmin)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND)
  deleteToken(@path name: SignInProviderName, ...IdempotentRequest): Deleted | Problem;
}

/** Directories of companies. */
@requirements("rest")
enum DirectoryAccessRules {
  /**
   * Without `tenant:admin`, requests for the directory or the SCIM token of a sign-in provider fail with `FORBIDDEN`, whether or not the
   * provider exists. With it, they fail with `NOT_FOUND` if the provider does not exist, and create nothing.
   */
  `REST-DIRECTORY-1`,
}
