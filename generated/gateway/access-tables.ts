// Generated from spec/acp/*.tsp by `npm run generate`. Do not edit.

import type { Permission } from "./types.ts";

/** Permissions for which another one suffices in a session that the caller has created, on every interface. */
export const OWN_SESSION_NEEDS = {
  /** Deleting a session. For the session of somebody else, the call fails with `FORBIDDEN`. */
  "session:delete": ["session:delete_own"],
} as const satisfies Readonly<Record<string, readonly Permission[]>>;

/**
 * Permissions that stored API keys and custom roles can lack. A custom role counts as a predefined one without them. To assign a
 * role that has one, it suffices that the caller's member has the permissions listed here.
 */
export const LATER_PERMISSION_NEEDS = {
  /** Concerns only the holder's own sessions. */
  "session:delete_own": [],
  /** Concerns only the holder's own usage. */
  "billing:read_own": [],
  /** An API key does not need it itself, because no key can open a private session. */
  "session:manage": ["session:manage"],
  /** Has no effect until the operator sets `SANDBOX_GRANTABLE_HOSTS`. */
  "host:grant": ["session:write"],
} as const satisfies Readonly<Record<string, readonly Permission[]>>;

/** Methods of the Agent Client Protocol that clients can call, with the permissions that they require. */
export const ACP_METHOD_NEEDS = {
  /** Exchanges capabilities. A connection can be initialized only once. */
  initialize: [],
  /** Authenticates the connection with the access token in `_meta.token`. */
  authenticate: [],
  /** Logs the user out. The connection leaves its sessions and must authenticate again. Not available in dev mode. */
  logout: [],
  /** Creates a session and starts its agent. */
  "session/new": ["session:create"],
  /** Opens a session and replays its whole log. */
  "session/load": ["session:read"],
  /** Opens a session without a replay. With a cursor in `_meta`, replays the events after it. */
  "session/resume": ["session:read"],
  /** Lists the sessions of the tenant that are not archived, most recently updated first. */
  "session/list": ["session:read"],
  /** Deletes a session. Succeeds if the session does not exist. For its creator, `session:delete_own` suffices. */
  "session/delete": ["session:delete"],
  /**
   * Leaves a session and stops the turns started by this connection. The agent is shut down if it is idle and no other client
   * has joined.
   */
  "session/close": ["session:read"],
  /**
   * Renames a session, which does not have to be open. The response has the stored title: one line of at most 200 characters. An empty
   * title fails with `INVALID_MESSAGE`.
   */
  "session/set_title": ["session:write"],
  /** Changes the mode of a session's agent. Starts the agent if necessary. */
  "session/set_mode": ["session:write"],
  /** Changes an option of a session's agent. Starts the agent if necessary. */
  "session/set_config_option": ["session:write"],
  /**
   * Runs a turn. The response is sent once the turn has ended, after all of its updates. A `resource_link` whose `uri` is
   * `/api/v1/files/{fileId}` sends this uploaded file.
   */
  "session/prompt": ["session:write"],
  /** Stops the running turn and the queued turns of this connection. A notification without a response. */
  "session/cancel": ["session:write"],
} as const satisfies Readonly<Record<string, readonly Permission[]>>;

/**
 * Configuration scopes. Each scope is a namespace of the configuration store within the caller's tenant. User and tenant are
 * always those of the caller; the parameters `userId` and `tenantId` fail with `INVALID_MESSAGE`. Reading requires the first
 * permission, writing requires both.
 */
export const CONFIG_SCOPE_NEEDS = {
  /** Preferences of the caller. */
  user: ["config:read", "config:write"],
  /** Settings of the tenant. */
  tenant: ["config:read", "config:manage"],
  /** Configuration of the session given by `sessionId`. Deleted together with the session. */
  session: ["session:read", "config:write"],
  /** Configuration of the project given by `projectId`. Deleted together with the project. */
  project: ["project:read", "config:write"],
  /** Configuration of the caller's device given by `deviceId`. */
  device: ["config:read", "config:write"],
} as const satisfies Readonly<Record<string, readonly Permission[]>>;
