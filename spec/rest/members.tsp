using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata(
  "Members",
  #{
    description: "Members of the tenant. Requests name a member by user ID or by email address, in any case. An address that several members have, or that nobody has confirmed, fails with `CONFLICT`.",
  }
)
namespace Diminuendo;

/** A page of members, sorted by user ID. */
model MemberPage is Page<Member>;

/** Request body for adding a member. */
model NewMember {
  /** ID of the user, or the email address of a former member. */
  userId: UserId;

  /** Predefined or custom role. */
  role: RoleName;
}

/** Request body for changing a member. */
model MemberPatch {
  /** Predefined or custom role. */
  role: RoleName;
}

/** Kind of thing that acts in a member's name. */
union HoldingKind {
  string,

  /** A running or queued turn. */
  turn: "turn",

  /** A terminal, or a command that runs in the background. */
  terminal: "terminal",

  /** An automation, with its open runs. */
  automation: "automation",

  /** A webhook. */
  webhook: "webhook",

  /** An API key. */
  apiKey: "apiKey",

  /** An open invitation by the member, or for their address. */
  invitation: "invitation",

  /** A personal credential. */
  credential: "credential",

  /** A personal sign-in of an agent. */
  agentSignIn: "agentSignIn",

  /** A connection to an MCP server. */
  mcpConnection: "mcpConnection",

  /** An application that the member has allowed to use the tenant's MCP endpoint. Only with built-in accounts. */
  application: "application",

  /** An integration that the member has connected. It belongs to the tenant, but may use a token of the member. */
  integration: "integration",

  /** An integration in which people who are not members act with the member's permissions. */
  strangers: "strangers",

  /** A room whose agents answer in the member's name. */
  roomAgents: "roomAgents",

  /** An open landing that the member has approved last. */
  landing: "landing",

  /** The automatic merge of a session's pull request, which the member has turned on. Its ID is that of the session. */
  autoMerge: "autoMerge",

  /** An MCP server of a session, an agent or the tenant that the member has written last. */
  mcpServer: "mcpServer",

  /** A host that the member has permitted for a session or a repository. */
  hostGrant: "hostGrant",

  /** A private session that the member can see. It stays, but they lose access to it, also as its creator. */
  privateSession: "privateSession",

  /** A private room that the member has created or is invited to. It stays, but they lose access to it. */
  privateRoom: "privateRoom",
}

/** Something that acts in a member's name. */
model Holding {
  kind: HoldingKind;

  /** Identifies it among those of its kind. */
  @minLength(1)
  id: string;

  /** Name for people. Absent if it has none besides its ID. */
  name?: string;

  /** Session that it belongs to, if there is one. */
  sessionId?: SessionId;

  /**
   * Effect of the removal of the member. Something that is `transferred` stays switched off until somebody switches it on. A landing that
   * is `stopped` does not end: it is held until somebody else approves it.
   */
  outcome: "stopped" | "deleted" | "transferred" | "kept";
}

/** A page of what acts in a member's name, sorted by kind. */
model HoldingPage is Page<Holding>;

/** Data of the journal's entries about former members. Their subject is `members/{userId}`. */
@journalEntries
model FormerMemberEntries {
  /** The personal data of a former member was erased. */
  `member.erased`: {};
}

/**
 * Only an owner can add, change, remove or erase an owner. An API key, or a member with a custom role, must have all permissions of the role that
 * is assigned, and of the member who is changed.
 */
@route("/api/v1/members")
@tag("Members")
interface Members {
  /** Lists the members of the tenant. */
  @get
  @permission(Permission.memberRead)
  list(...PageRequest): MemberPage | Problem;

  /** Adds a member without an invitation. Fails with `CONFLICT` if the user is a member already. */
  @summary("Adds a member")
  @post
  @permission(Permission.memberWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT)
  create(...IdempotentRequest, @body body: NewMember): {
    @statusCode _: 201;

    @body body: Member;
  } | Problem;

  /** Returns a member. */
  @get
  @route("/{userId}")
  @permission(Permission.memberRead)
  @raises(ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT)
  read(@path userId: UserId): {
    @body body: Member;
  } | Problem;

  /** Gives a member another role. It applies at once, also to open connections. */
  @patch(#{ implicitOptionality: false })
  @route("/{userId}")
  @permission(Permission.memberWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.LAST_OWNER)
  update(@path userId: UserId, ...IdempotentRequest, @body body: MemberPatch): {
    @body body: Member;
  } | Problem;

  /** Lists what acts in the name of a current or former member, and what a removal does to it. */
  @summary("Lists what acts in a member's name")
  @get
  @route("/{userId}/holdings")
  @permission(Permission.memberDelete)
  @raises(ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.OWNER_UNAVAILABLE, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.UPSTREAM_TIMEOUT)
  listHoldings(@path userId: UserId, ...PageRequest): HoldingPage | Problem;

  /**
   * Removes a member. Closes their connections, and stops, deletes or transfers everything that acts in their name. Turns and terminals end
   * within seconds, also if the gateway is restarted meanwhile. Sessions and files stay.
   *
   * The same happens when the company's directory removes a member:
   *
   * - Their turns, runs of automations and terminals are stopped, also in the sessions of others.
   * - Landings that they have approved are held until somebody else approves them. A merge that was sent already can still succeed.
   * - Automatic merges that they have turned on are turned off, and hosts that they have permitted are revoked. A job does both within
   *   seconds, and retries while the server of a pull request is unreachable.
   * - MCP servers that they have written last are deleted. To keep one, another member writes it again before the removal.
   * - They lose access to private sessions, also to their own, and do not regain it by joining again. Other readers keep theirs.
   * - A job takes them out of private rooms, also out of their own, within seconds. Predefined rooms keep the members that their file names.
   * - The archives of their exports expire.
   * - Their automations are paused and their webhooks are disabled. The successor gets both, and needs `automation:write`, `session:create`
   *   and `session:write`. Resumed automations act in the successor's name.
   * - Their API keys, personal credentials, sign-ins of agents and "always allow" rules are deleted. So are open invitations by them, or
   *   for their confirmed address.
   * - Their connections to MCP servers are deleted and revoked at the provider, and the applications that they have allowed are revoked.
   * - Their messages in Slack and Linear count as those of a stranger. If strangers acted with their permissions, strangers are rejected.
   * - Agents that they have added to rooms stop answering until somebody changes the room's agents.
   * - Integrations, the tenant's credentials, projects and skills stay. All members still see which prompts and answers the person wrote.
   * - Their built-in account stays until it is erased. They can sign in, but not to this tenant.
   */
  @delete
  @route("/{userId}")
  @permission(Permission.memberDelete)
  @raises(ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.LAST_OWNER)
  delete(
    @path userId: UserId,

    /**
     * Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
     * else the owner who joined first.
     */
    @query successor?: UserId,
    ...IdempotentRequest,
  ): Deleted | Problem;

  /**
   * Erases the personal data of a former member. The tenant forgets their email address at once. A job deletes their preferences, devices and
   * notifications, and their built-in account unless they are an operator or another tenant still knows them. What they wrote stays under their
   * user ID. Fails with `CONFLICT` for a current member.
   *
   * The audit log keeps their IP addresses. Earlier values of their preferences remain in the history of the configuration store, and their
   * address remains in the registry's `-wal` file until that is overwritten. Backups are not changed.
   */
  @summary("Erases a former member")
  @delete
  @route("/{userId}/account")
  @permission(Permission.memberDelete)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.MEMBER_NOT_FOUND, ErrorCode.CONFLICT)
  erase(@path userId: UserId, ...IdempotentRequest): Deleted | Problem;
}

/** Members as a resource. */
@requirements("rest")
enum MemberResourceRules {
  /** A member can be read until they are removed, and erased only afterwards. */
  `REST-MEMBER-1`,

  /** `GET /api/v1/me` answers a member whose role has no permissions. */
  `REST-MEMBER-2`,

  /**
   * A member whose token reports their address as unverified has `emailUnverified`. Until the address is confirmed, a request that names
   * them by it fails with `CONFLICT`.
   */
  `REST-MEMBER-3`,
}
