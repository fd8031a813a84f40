using Protocol;

namespace Diminuendo;

// The console shows these comments as labels, so each names all that its permission allows.
/** Permissions that roles grant to the members of a tenant. */
@permissions
enum Permission {
  /** Create, fork and import sessions, test agents, store personal keys and sign-ins, and read repositories and issues at GitHub. */
  sessionCreate: "session:create",

  /** Read sessions, their events and their files, search and export them, read the journal, repositories and agents, and delete the caller's own permission rules and personal keys. */
  sessionRead: "session:read",

  /** Change sessions, run and stop turns, answer questions, use terminals, and commit, push, land and propose their work. */
  sessionWrite: "session:write",

  /** Delete the sessions of any user, also through a retention policy. */
  sessionDelete: "session:delete",

  /** Delete the sessions that the caller has created. */
  sessionDeleteOwn: "session:delete_own",

  /** Archive and unarchive sessions, and free the disk space of idle ones. */
  sessionArchive: "session:archive",

  /** Send guidance to a running turn. */
  sessionSteer: "session:steer",

  /** List and open the private sessions of others, change who can see their sessions, and see and free their disk space. */
  sessionManage: "session:manage",

  /** Permit further hosts in the sandboxes of sessions, as far as the operator allows. */
  hostGrant: "host:grant",

  /** Read the tenant's members and roles. */
  memberRead: "member:read",

  /** Add and invite members, change their roles, define and delete custom roles, and list and revoke the API keys of others. */
  memberWrite: "member:write",

  /** Remove members, list what they hold, and erase their data. */
  memberDelete: "member:delete",

  /** Read the balance, the ledger, the budget and everybody's usage. */
  billingRead: "billing:read",

  /** Read the usage of the caller's own turns. */
  billingReadOwn: "billing:read_own",

  /** Set and remove the budget's limits and the prices of agents, and grant credits if the operator allows it. */
  billingWrite: "billing:write",

  /** Set up single sign-on and directories, which decide who is a member with which role, and keep the authors of imported data. */
  tenantAdmin: "tenant:admin",

  /** Read projects. */
  projectRead: "project:read",

  /** Create and change projects. */
  projectWrite: "project:write",

  /** Delete projects. */
  projectManage: "project:manage",

  /** Read automations, their runs, and the caller's jobs. */
  automationRead: "automation:read",

  /** Create, change, run and delete the caller's own automations, decide approval steps, and cancel and retry the caller's jobs. */
  automationWrite: "automation:write",

  /** Pause and delete the automations of other users, cancel their runs, and read, cancel and retry their jobs. */
  automationManage: "automation:manage",

  /** Read skills. */
  skillRead: "skill:read",

  /** Create and change skills, and enable them for sessions and projects. */
  skillWrite: "skill:write",

  /** Delete skills, and make changes to them that affect the whole tenant. */
  skillManage: "skill:manage",

  /** Read and download files, and create links that download them without a sign-in. */
  fileRead: "file:read",

  /** Upload files, and delete and restore the caller's own. */
  fileWrite: "file:write",

  /** Delete and restore files of other users, and list and cancel their uploads. */
  fileManage: "file:manage",

  /** List and join rooms, and read their events. */
  roomRead: "room:read",

  /** Send events to rooms, and direct messages. */
  roomWrite: "room:write",

  /** Create rooms, and change, delete and invite to the caller's own. */
  roomCreate: "room:create",

  /** Enter all private rooms, issue and revoke room tokens, send events that are reserved for the backend, and change and delete rooms of other users. */
  roomManage: "room:manage",

  /** Read the names of credentials, and what uses them. */
  credentialRead: "credential:read",

  /** Store, replace and delete credentials, add and delete agents and MCP servers, give repositories a login, and merge pull requests and land work at a server. */
  credentialManage: "credential:manage",

  /** Set up and remove integrations, webhooks and repositories, set the commands that repositories run, and revoke permitted hosts. */
  integrationManage: "integration:manage",

  /** Read configuration, the tenant's settings and integrations, and the caller's own API keys. */
  configRead: "config:read",

  /** Write the caller's own configuration and that of sessions and projects, and create, rotate and revoke the caller's API keys. */
  configWrite: "config:write",

  /** Write the tenant's settings, such as retention and approvers, and set the MCP servers of agents. */
  configManage: "config:manage",

  /** Read and export the audit log, and send the tenant's events to webhooks. */
  auditRead: "audit:read",
}

/** Permissions for which another one suffices in a session that the caller has created, on every interface. */
@accessTable
enum OwnSession {
  /** Deleting a session. For the session of somebody else, the call fails with `FORBIDDEN`. */
  @needs(Permission.sessionDeleteOwn) sessionDelete: "session:delete",
}

/**
 * Permissions that stored API keys and custom roles can lack. A custom role counts as a predefined one without them. To assign a
 * role that has one, it suffices that the caller's member has the permissions listed here.
 */
@accessTable
enum LaterPermission {
  /** Concerns only the holder's own sessions. */
  @needs() sessionDeleteOwn: "session:delete_own",

  /** Concerns only the holder's own usage. */
  @needs() billingReadOwn: "billing:read_own",

  /** An API key does not need it itself, because no key can open a private session. */
  @needs(Permission.sessionManage) sessionManage: "session:manage",

  /** Has no effect until the operator sets `SANDBOX_GRANTABLE_HOSTS`. */
  @needs(Permission.sessionWrite) hostGrant: "host:grant",
}

/** Role of a member in a tenant. */
@roles
enum Role {
  /** Has every permission. A tenant must keep at least one owner. */
  @grants(
    Permission.sessionCreate, Permission.sessionRead, Permission.sessionWrite, Permission.sessionDelete, Permission.sessionArchive, Permission.sessionSteer,
    Permission.memberRead, Permission.memberWrite, Permission.memberDelete,
    Permission.billingRead, Permission.billingWrite,
    Permission.tenantAdmin,
    Permission.sessionDeleteOwn, Permission.billingReadOwn, Permission.hostGrant,
    Permission.projectRead, Permission.projectWrite, Permission.projectManage,
    Permission.automationRead, Permission.automationWrite, Permission.automationManage,
    Permission.skillRead, Permission.skillWrite, Permission.skillManage,
    Permission.fileRead, Permission.fileWrite, Permission.fileManage,
    Permission.roomRead, Permission.roomWrite, Permission.roomCreate, Permission.roomManage,
    Permission.credentialRead, Permission.credentialManage, Permission.integrationManage,
    Permission.configRead, Permission.configWrite, Permission.configManage,
    Permission.sessionManage,
    Permission.auditRead
  )
  owner,

  /** Manages the tenant. Cannot add, demote or remove owners. */
  @grants(
    Permission.sessionCreate, Permission.sessionRead, Permission.sessionWrite, Permission.sessionDelete, Permission.sessionArchive, Permission.sessionSteer,
    Permission.memberRead, Permission.memberWrite,
    Permission.billingRead,
    Permission.sessionDeleteOwn, Permission.billingReadOwn, Permission.hostGrant,
    Permission.projectRead, Permission.projectWrite, Permission.projectManage,
    Permission.automationRead, Permission.automationWrite, Permission.automationManage,
    Permission.skillRead, Permission.skillWrite, Permission.skillManage,
    Permission.fileRead, Permission.fileWrite, Permission.fileManage,
    Permission.roomRead, Permission.roomWrite, Permission.roomCreate, Permission.roomManage,
    Permission.credentialRead, Permission.credentialManage, Permission.integrationManage,
    Permission.configRead, Permission.configWrite, Permission.configManage,
    Permission.sessionManage,
    Permission.auditRead
  )
  admin,

  /** Has the permissions of a member, and manages billing. */
  @grants(
    Permission.sessionCreate, Permission.sessionRead, Permission.sessionWrite, Permission.sessionArchive, Permission.sessionSteer,
    Permission.billingRead, Permission.billingWrite,
    Permission.sessionDeleteOwn, Permission.billingReadOwn, Permission.hostGrant,
    Permission.projectRead, Permission.projectWrite,
    Permission.automationRead, Permission.automationWrite,
    Permission.skillRead, Permission.skillWrite,
    Permission.fileRead, Permission.fileWrite,
    Permission.roomRead, Permission.roomWrite, Permission.roomCreate,
    Permission.configRead, Permission.configWrite
  )
  billing_admin,

  /** Works with agents: creates sessions and runs turns. */
  @grants(
    Permission.sessionCreate, Permission.sessionRead, Permission.sessionWrite, Permission.sessionArchive, Permission.sessionSteer,
    Permission.sessionDeleteOwn, Permission.billingReadOwn, Permission.hostGrant,
    Permission.projectRead, Permission.projectWrite,
    Permission.automationRead, Permission.automationWrite,
    Permission.skillRead, Permission.skillWrite,
    Permission.fileRead, Permission.fileWrite,
    Permission.roomRead, Permission.roomWrite, Permission.roomCreate,
    Permission.configRead, Permission.configWrite
  )
  member,

  /** Read-only access. */
  @grants(
    Permission.sessionRead,
    Permission.projectRead,
    Permission.automationRead,
    Permission.skillRead,
    Permission.fileRead,
    Permission.roomRead,
    Permission.configRead
  )
  viewer,
}
