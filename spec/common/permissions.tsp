using Protocol;

namespace Diminuendo;

/** Permissions that roles grant to the members of a tenant. */
@permissions
enum Permission {
  /** Create and fork sessions. */
  sessionCreate: "session:create",

  /** Read sessions, their events and their files. */
  sessionRead: "session:read",

  /** Change sessions, run and stop turns, answer questions, and use terminals. */
  sessionWrite: "session:write",

  /** Delete sessions. */
  sessionDelete: "session:delete",

  /** Delete the sessions that the caller has created. */
  sessionDeleteOwn: "session:delete_own",

  /** Archive and unarchive sessions. */
  sessionArchive: "session:archive",

  /** Send guidance to a running turn. */
  sessionSteer: "session:steer",

  /** List and open the private sessions of others, and change who can see a session of another user. */
  sessionManage: "session:manage",

  /** Permit further hosts in the sandboxes of sessions, as far as the operator allows. */
  hostGrant: "host:grant",

  /** Read the tenant's members. */
  memberRead: "member:read",

  /** Add members and change their roles. */
  memberWrite: "member:write",

  /** Remove members. */
  memberDelete: "member:delete",

  /** Read the balance, the ledger and the usage. */
  billingRead: "billing:read",

  /** Read the usage of the caller's own turns. */
  billingReadOwn: "billing:read_own",

  /** Grant credits. */
  billingWrite: "billing:write",

  /** Administer the tenant. */
  tenantAdmin: "tenant:admin",

  /** Read projects. */
  projectRead: "project:read",

  /** Create and change projects. */
  projectWrite: "project:write",

  /** Delete projects. */
  projectManage: "project:manage",

  /** Read automations and their runs. */
  automationRead: "automation:read",

  /** Create, change and run automations. */
  automationWrite: "automation:write",

  /** Delete automations of other users. */
  automationManage: "automation:manage",

  /** Read skills. */
  skillRead: "skill:read",

  /** Create and change skills. */
  skillWrite: "skill:write",

  /** Delete skills, and enable them for the whole tenant. */
  skillManage: "skill:manage",

  /** Read and download files. */
  fileRead: "file:read",

  /** Upload files. */
  fileWrite: "file:write",

  /** Delete files of other users. */
  fileManage: "file:manage",

  /** List and join rooms, and read their events. */
  roomRead: "room:read",

  /** Send events to rooms, and direct messages. */
  roomWrite: "room:write",

  /** Create rooms, and change and delete the caller's own. */
  roomCreate: "room:create",

  /** Enter all private rooms, issue and revoke room tokens, send events that are reserved for the backend, and change and delete rooms of other users. */
  roomManage: "room:manage",

  /** Read the names of credentials, and what uses them. */
  credentialRead: "credential:read",

  /** Store, replace and delete credentials. */
  credentialManage: "credential:manage",

  /** Set up and remove integrations. */
  integrationManage: "integration:manage",

  /** Read configuration. */
  configRead: "config:read",

  /** Write the caller's own configuration and that of sessions and projects. */
  configWrite: "config:write",

  /** Write the tenant's settings. */
  configManage: "config:manage",

  /** Read the audit log. */
  auditRead: "audit:read",
}

/** Permissions for which another one suffices in a session that the caller has created, on every interface. */
@accessTable
enum OwnSession {
  /** Deleting a session. For the session of somebody else, the call fails with `FORBIDDEN`. */
  @needs(Permission.sessionDeleteOwn) sessionDelete: "session:delete",
}

/**
 * Permissions that API keys and custom roles of earlier versions lack. A custom role counts as a predefined one without them. To assign a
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
