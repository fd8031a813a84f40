import { expect, test } from "vitest";
import { ACP_METHOD_NEEDS, CONFIG_SCOPE_NEEDS } from "../../generated/gateway/access-tables.ts";
import { CLOSE_CODES, RECONNECT } from "../../generated/gateway/close-codes.ts";
import { ERROR_CODES } from "../../generated/gateway/error-codes.ts";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { PERMISSIONS_OF, ROLES } from "../../generated/gateway/permissions.ts";
import { SOCKETS } from "../../generated/gateway/sockets.ts";
import { LIVE_SESSION_STATUS, SESSION_STATUS_MOVES } from "../../generated/gateway/state-machines.ts";
import { PROTOCOL_VERSION, SUBPROTOCOL_PREFIX, SUPPORTED_VERSIONS } from "../../generated/gateway/versions.ts";
import { GATEWAY } from "../../spec/test/gateway-model.ts";

/* The contract of the wire, sections 1, 1.3 to 1.6, 3 and 4, written down a second time on purpose. */

test("version 1 is spoken, and asked for as diminuendo.v1", () => {
  expect([PROTOCOL_VERSION, SUPPORTED_VERSIONS, `${SUBPROTOCOL_PREFIX}${PROTOCOL_VERSION}`]).toEqual([1, [1], "diminuendo.v1"]);
});

const STATUSES: Record<number, string> = {
  400: "INVALID_JSON INVALID_MESSAGE INVALID_REQUEST PROTOCOL_VERSION_MISMATCH PATH_OUTSIDE_WORKSPACE",
  401: "UNAUTHENTICATED AUTH_FAILED AUTH_TIMEOUT",
  402: "INSUFFICIENT_CREDITS BUDGET_EXCEEDED",
  403: "FORBIDDEN STEP_UP_REQUIRED",
  404: "METHOD_NOT_FOUND SESSION_NOT_FOUND QUESTION_NOT_FOUND FILE_NOT_FOUND ITERATION_NOT_FOUND AGENT_NOT_FOUND MEMBER_NOT_FOUND NOT_FOUND",
  409: "REQUEST_CANCELLED SESSION_ARCHIVED INVALID_STATE TURN_IN_PROGRESS NO_ACTIVE_TURN QUEUE_FULL TURN_NOT_QUEUED LAST_OWNER CONFLICT VERSION_CONFLICT INTEGRATION_NOT_CONNECTED INTEGRATION_REFUSED",
  410: "TENANT_ARCHIVED COMPACTED",
  412: "PRECONDITION_FAILED",
  413: "MESSAGE_TOO_LARGE FILE_TOO_LARGE QUOTA_EXCEEDED",
  415: "UNSUPPORTED_MEDIA_TYPE",
  416: "RANGE_NOT_SATISFIABLE",
  429: "AUTH_RATE_LIMITED RATE_LIMITED",
  500: "INTERNAL",
  502: "AGENT_FAILED OUTCOME_UNKNOWN",
  503: "TENANT_SUSPENDED OBJECTS_UNAVAILABLE AGENT_UNAVAILABLE GATEWAY_RESTARTED CONFIG_UNAVAILABLE SLOW_CONSUMER SHUTTING_DOWN OWNER_UNAVAILABLE INTEGRATION_UNAVAILABLE",
  504: "UPSTREAM_TIMEOUT",
};

const ROOM_STATUSES: Record<number, string> = {
  400: "EVENT_NOT_ALLOWED VALIDATION_FAILED",
  403: "JOIN_DENIED",
  404: "ROOM_NOT_FOUND",
  409: "ROOM_EXISTS ROOM_FULL",
};

test("the error codes and their statuses are those of the contract", () => {
  const statuses = [...Object.entries(STATUSES), ...Object.entries(ROOM_STATUSES)].flatMap(([status, codes]) =>
    codes.split(" ").map((code): [string, number] => [code, Number(status)]),
  );
  expect(new Map(Object.entries(ERROR_CODES).map(([code, { status }]) => [code, status]))).toEqual(new Map(statuses));
});

/** Of section 4 and of the Agent Client Protocol: the numbers of JSON-RPC that mean more than "it failed". */
const RPC_CODES: Record<string, number> = {
  INVALID_JSON: -32700,
  INVALID_REQUEST: -32600,
  METHOD_NOT_FOUND: -32601,
  INVALID_MESSAGE: -32602,
  PATH_OUTSIDE_WORKSPACE: -32602,
  INTERNAL: -32603,
  REQUEST_CANCELLED: -32800,
  UNAUTHENTICATED: -32000,
  AUTH_FAILED: -32000,
  AUTH_TIMEOUT: -32000,
  SESSION_NOT_FOUND: -32002,
  VERSION_CONFLICT: -32002,
  FORBIDDEN: -32003,
  NOT_FOUND: -32004,
  COMPACTED: -32006,
  CONFIG_UNAVAILABLE: -32007,
};

test.each(Object.entries(RPC_CODES))("%s is %i in JSON-RPC", (code, rpcCode) => {
  expect(ERROR_CODES[code as keyof typeof ERROR_CODES].rpcCode).toBe(rpcCode);
});

test("a number of JSON-RPC that one of the protocols has given a meaning is not used for another one", () => {
  const reserved = new Map([
    [-32700, ["INVALID_JSON"]],
    [-32600, ["INVALID_REQUEST"]],
    [-32601, ["METHOD_NOT_FOUND"]],
    [-32602, ["INVALID_MESSAGE", "PATH_OUTSIDE_WORKSPACE", "EVENT_NOT_ALLOWED", "VALIDATION_FAILED"]],
    [-32603, ["INTERNAL"]],
    [-32800, ["REQUEST_CANCELLED"]],
    [-32000, ["UNAUTHENTICATED", "AUTH_FAILED", "AUTH_TIMEOUT"]],
    [-32004, ["NOT_FOUND"]],
  ]);
  for (const [rpcCode, codes] of reserved) {
    expect(Object.keys(ERROR_CODES).filter((code) => ERROR_CODES[code as keyof typeof ERROR_CODES].rpcCode === rpcCode)).toEqual(codes);
  }
  // What is not the protocol's own stands in the range that JSON-RPC leaves to servers.
  const others = Object.values(ERROR_CODES).map(({ rpcCode }) => rpcCode);
  for (const rpcCode of others.filter((code) => !reserved.has(code))) expect(rpcCode >= -32099 && rpcCode <= -32000).toBe(true);
});

test("a rejection that the caller must mend is not worth repeating", () => {
  for (const [code, { status, retryable }] of Object.entries(ERROR_CODES)) {
    // A request whose outcome is unknown may have taken effect.
    if (status >= 500 || status === 429) expect([code, retryable]).toEqual([code, code !== "OUTCOME_UNKNOWN"]);
    if (status < 409) expect([code, retryable]).toEqual([code, false]);
  }
});

test("close codes say whether to reconnect", () => {
  expect(CLOSE_CODES).toEqual({
    SHUTDOWN: 1001,
    TOO_LARGE: 1009,
    PROTOCOL_ERROR: 4400,
    NOT_AUTHENTICATED: 4401,
    FORBIDDEN: 4403,
    PERMISSIONS_CHANGED: 4405,
    SLOW_CONSUMER: 4408,
    TENANT_ARCHIVED: 4410,
    TENANT_SUSPENDED: 4503,
    FLOODING: 4429,
  });
  expect(RECONNECT).toEqual({
    1001: "at-once",
    1009: "never",
    4400: "never",
    4401: "never",
    4403: "never",
    4405: "at-once",
    4408: "at-once",
    4410: "never",
    4429: "later",
    4503: "later",
  });
});

const SECOND = 1000;
const MIB = 1024 * 1024;

test("the numbers are those of the contract", () => {
  expect(LIMITS).toMatchObject({
    frameBytes: 16 * MIB,
    unauthenticatedFrameBytes: MIB,
    messagesPerWindow: 60,
    messageWindow: 10 * SECOND,
    limitedWindowsBeforeClose: 5,
    authenticateTimeout: 10 * SECOND,
    authenticationAttempts: 10,
    authenticationWindow: 60 * SECOND,
    jsonDepth: 64,
    joinedSessions: 1000,
    errorMessageLength: 500,
    queuedTurns: 20,
    heartbeatInterval: 30 * SECOND,
    silenceTimeout: 75 * SECOND,
    coalesceTime: 10,
    coalesceBytes: 4 * 1024,
    sendBufferBytes: 8 * MIB,
    shutdownTime: 10 * SECOND,
    openDatabases: 500,
    idempotencyTime: 24 * 60 * 60 * SECOND,
    acpFrameBytes: 16 * MIB,
    configPatchKeys: 100,
    mcpServersBytes: 256 * 1024,
    configTimeout: 5 * SECOND,
  });
});

test("what must fit together fits together", () => {
  const base64 = Math.ceil(LIMITS.fileBytes / 3) * 4;
  expect(base64).toBeLessThan(LIMITS.sendBufferBytes);
  expect(LIMITS.eventsPageBytes).toBeLessThan(LIMITS.sendBufferBytes);
  expect(LIMITS.eventBytes).toBeLessThanOrEqual(LIMITS.eventsPageBytes);
  expect(LIMITS.silenceTimeout).toBeGreaterThan(2 * LIMITS.heartbeatInterval);
  expect(LIMITS.agentStopTimeout).toBeLessThan(LIMITS.shutdownTime);
});

test("the limit of an error's message is that of its field", () => {
  expect(GATEWAY.$defs["ErrorMessage"]?.maxLength).toBe(LIMITS.errorMessageLength);
});

/** Section 1.6 as it stands there. Columns: create read write delete archive steer, read write delete, read write, admin. */
const ROLE_TABLE = `
owner         | ● ● ● ● ● ● | ● ● ● | ● ● | ●
admin         | ● ● ● ● ● ● | ● ● – | ● – | –
billing_admin | ● ● ● – ● ● | – – – | ● ● | –
member        | ● ● ● – ● ● | – – – | – – | –
viewer        | – ● – – – – | – – – | – – | –
`;
const COLUMNS = [
  ...["create", "read", "write", "delete", "archive", "steer"].map((name) => `session:${name}`),
  ...["read", "write", "delete"].map((name) => `member:${name}`),
  ...["read", "write"].map((name) => `billing:${name}`),
  "tenant:admin",
];
const GRANTS = ROLE_TABLE.trim()
  .split("\n")
  .map((line): [string, string[]] => {
    const [role = "", ...cells] = line.split("|");
    const marks = cells.join(" ").trim().split(/\s+/);
    return [role.trim(), COLUMNS.filter((_, index) => marks[index] === "●")];
  });

test("the roles are those of the contract, the mightiest first", () => {
  expect(ROLES).toEqual(GRANTS.map(([role]) => role));
});

test.each(GRANTS)("%s may do what the contract's table says", (role, permissions) => {
  const granted: readonly string[] = PERMISSIONS_OF[role as keyof typeof PERMISSIONS_OF];
  expect(granted.filter((permission) => COLUMNS.includes(permission)).sort()).toEqual([...permissions].sort());
});

test("the further permissions follow the pattern: read = viewer, write = member, manage = admin", () => {
  const further = GATEWAY.permissions.map(({ value }) => value).filter((value) => !COLUMNS.includes(value));
  expect(further.length).toBeGreaterThan(0);
  for (const permission of further) {
    // Credentials, integrations, settings and the audit log are the admins' alone.
    const kind = /^(credential|integration|audit):/.test(permission) ? "manage" : permission.split(":")[1];
    const least = kind === "read" ? "viewer" : kind === "write" || kind === "create" ? "member" : "admin";
    const allowed = ROLES.filter((role) => (PERMISSIONS_OF[role] as readonly string[]).includes(permission));
    const expected = least === "admin" ? ["owner", "admin"] : ROLES.slice(0, ROLES.indexOf(least) + 1);
    expect([permission, allowed]).toEqual([permission, expected]);
  }
});

test("every permission that is asked for is one that some role has", () => {
  const granted = new Set(ROLES.flatMap((role) => PERMISSIONS_OF[role]) as string[]);
  const asked = [
    ...GATEWAY.messages.flatMap(({ permission, permissionWhen }) => [permission, ...Object.values(permissionWhen?.byValue ?? {})]),
    ...GATEWAY.operations.map(({ permission }) => permission),
    ...GATEWAY.accessTables.flatMap(({ rows }) => rows.flatMap(({ permissions }) => permissions)),
  ].filter((permission) => permission !== null);
  expect(asked.filter((permission) => !granted.has(permission))).toEqual([]);
  expect(GATEWAY.permissions.map(({ value }) => value).filter((value) => !granted.has(value))).toEqual([]);
});

test("a session moves as the contract allows, and in no other way", () => {
  expect(SESSION_STATUS_MOVES).toEqual({
    inactive: ["activating"],
    activating: ["ready", "error", "inactive"],
    ready: ["running", "deactivating", "inactive", "error"],
    running: ["ready", "waiting", "error", "deactivating"],
    waiting: ["running", "ready", "error", "deactivating"],
    deactivating: ["inactive", "error"],
    error: ["inactive", "activating", "deactivating"],
  });
  expect([...LIVE_SESSION_STATUS].sort()).toEqual(["activating", "deactivating", "ready", "running", "waiting"]);
});

const ENDPOINTS: [operation: string, method: string, path: string, permission: string | null][] = [
  ["Audit.list", "GET", "/api/v1/audit", "audit:read"],
  ["Audit.export", "GET", "/api/v1/audit/export", "audit:read"],
  ["Journal.list", "GET", "/api/v1/journal", "session:read"],
  ["Sessions.list", "GET", "/api/v1/sessions", "session:read"],
  ["Sessions.create", "POST", "/api/v1/sessions", "session:create"],
  ["Sessions.read", "GET", "/api/v1/sessions/{sessionId}", "session:read"],
  ["Sessions.update", "PATCH", "/api/v1/sessions/{sessionId}", "session:write"],
  ["Sessions.delete", "DELETE", "/api/v1/sessions/{sessionId}", "session:delete"],
  ["Sessions.archive", "POST", "/api/v1/sessions/{sessionId}/archive", "session:archive"],
  ["Sessions.unarchive", "POST", "/api/v1/sessions/{sessionId}/unarchive", "session:archive"],
  ["Sessions.messages", "GET", "/api/v1/sessions/{sessionId}/messages", "session:read"],
  ["Sessions.runTurn", "POST", "/api/v1/sessions/{sessionId}/turns", "session:write"],
  ["Sessions.stop", "POST", "/api/v1/sessions/{sessionId}/stop", "session:write"],
  ["Sessions.steer", "POST", "/api/v1/sessions/{sessionId}/steer", "session:steer"],
  ["Sessions.answer", "POST", "/api/v1/sessions/{sessionId}/answers", "session:write"],
  ["Sessions.rewind", "POST", "/api/v1/sessions/{sessionId}/rewind", "session:write"],
  ["Sessions.restoreFile", "POST", "/api/v1/sessions/{sessionId}/files/restore", "session:write"],
  ["Sessions.events", "GET", "/api/v1/sessions/{sessionId}/events", "session:read"],
  ["Sessions.export", "GET", "/api/v1/sessions/{sessionId}/export", "session:read"],
  ["Sessions.fork", "POST", "/api/v1/sessions/{sessionId}/fork", "session:create"],
  ["Activity.list", "GET", "/api/v1/activity", "session:read"],
  ["SessionQueue.list", "GET", "/api/v1/sessions/{sessionId}/queue", "session:read"],
  ["SessionQueue.update", "PATCH", "/api/v1/sessions/{sessionId}/queue/{turnId}", "session:write"],
  ["SessionQueue.withdraw", "DELETE", "/api/v1/sessions/{sessionId}/queue/{turnId}", "session:write"],
  ["SessionSettings.read", "GET", "/api/v1/sessions/{sessionId}/settings", "session:read"],
  ["SessionSettings.update", "PATCH", "/api/v1/sessions/{sessionId}/settings", "session:write"],
  ["SessionFiles.list", "GET", "/api/v1/sessions/{sessionId}/files", "session:read"],
  ["SessionFiles.content", "GET", "/api/v1/sessions/{sessionId}/files/content", "session:read"],
  ["SessionFiles.history", "GET", "/api/v1/sessions/{sessionId}/files/history", "session:read"],
  ["SessionFiles.at", "GET", "/api/v1/sessions/{sessionId}/files/at/{iteration}", "session:read"],
  ["SessionFiles.kept", "GET", "/api/v1/sessions/{sessionId}/files/kept/{hash}", "session:read"],
  ["Files.list", "GET", "/api/v1/files", "file:read"],
  ["Files.usage", "GET", "/api/v1/files/usage", "file:read"],
  ["Files.create", "POST", "/api/v1/files", "file:write"],
  ["Files.read", "GET", "/api/v1/files/{fileId}", "file:read"],
  ["Files.delete", "DELETE", "/api/v1/files/{fileId}", "file:write"],
  ["Files.restore", "POST", "/api/v1/files/{fileId}/restore", "file:write"],
  ["Files.content", "GET", "/api/v1/files/{fileId}/content", "file:read"],
  ["Files.sign", "POST", "/api/v1/files/{fileId}/sign", "file:read"],
  ["FileLinks.content", "GET", "/api/v1/links/{token}", null],
  ["Uploads.list", "GET", "/api/v1/uploads", "file:write"],
  ["Uploads.create", "POST", "/api/v1/uploads", "file:write"],
  ["Uploads.read", "GET", "/api/v1/uploads/{uploadId}", "file:write"],
  ["Uploads.append", "PATCH", "/api/v1/uploads/{uploadId}", "file:write"],
  ["Uploads.delete", "DELETE", "/api/v1/uploads/{uploadId}", "file:write"],
  ["Agents.list", "GET", "/api/v1/agents", "session:read"],
  ["Agents.check", "POST", "/api/v1/agents/{agentType}/check", "session:create"],
  ["Me.read", "GET", "/api/v1/me", "session:read"],
  ["Me.readPreferences", "GET", "/api/v1/me/preferences", "config:read"],
  ["Me.updatePreferences", "PATCH", "/api/v1/me/preferences", "config:write"],
  ["Me.listDevices", "GET", "/api/v1/me/devices", "config:read"],
  ["Me.readDevice", "GET", "/api/v1/me/devices/{deviceId}", "config:read"],
  ["Me.writeDevice", "PUT", "/api/v1/me/devices/{deviceId}", "config:write"],
  ["Me.deleteDevice", "DELETE", "/api/v1/me/devices/{deviceId}", "config:write"],
  ["Notifications.read", "GET", "/api/v1/me/notifications", "config:read"],
  ["Notifications.replace", "PUT", "/api/v1/me/notifications", "config:write"],
  ["Notifications.channels", "GET", "/api/v1/me/notifications/channels", "config:read"],
  ["Notifications.test", "POST", "/api/v1/me/notifications/test", "config:write"],
  ["Inbox.list", "GET", "/api/v1/inbox", "session:read"],
  ["Inbox.read", "POST", "/api/v1/inbox/{itemId}/read", "session:read"],
  ["Inbox.archive", "POST", "/api/v1/inbox/{itemId}/archive", "session:read"],
  ["Inbox.readAll", "POST", "/api/v1/inbox/read-all", "session:read"],
  ["TenantSettings.read", "GET", "/api/v1/settings", "config:read"],
  ["TenantSettings.update", "PATCH", "/api/v1/settings", "config:manage"],
  ["Projects.list", "GET", "/api/v1/projects", "project:read"],
  ["Projects.create", "POST", "/api/v1/projects", "project:write"],
  ["Projects.read", "GET", "/api/v1/projects/{projectId}", "project:read"],
  ["Projects.update", "PATCH", "/api/v1/projects/{projectId}", "project:write"],
  ["Projects.delete", "DELETE", "/api/v1/projects/{projectId}", "project:manage"],
  ["Rooms.list", "GET", "/api/v1/rooms", "room:read"],
  ["Rooms.create", "POST", "/api/v1/rooms", "room:create"],
  ["Rooms.read", "GET", "/api/v1/rooms/{roomId}", "room:read"],
  ["Rooms.update", "PATCH", "/api/v1/rooms/{roomId}", "room:create"],
  ["Rooms.delete", "DELETE", "/api/v1/rooms/{roomId}", "room:create"],
  ["Rooms.invite", "PUT", "/api/v1/rooms/{roomId}/members/{userId}", "room:create"],
  ["Rooms.uninvite", "DELETE", "/api/v1/rooms/{roomId}/members/{userId}", "room:read"],
  ["Rooms.participants", "GET", "/api/v1/rooms/{roomId}/participants", "room:read"],
  ["Rooms.events", "GET", "/api/v1/rooms/{roomId}/events", "room:read"],
  ["Rooms.trigger", "POST", "/api/v1/rooms/{roomId}/events", "room:write"],
  ["ApiKeys.list", "GET", "/api/v1/api-keys", "config:read"],
  ["ApiKeys.create", "POST", "/api/v1/api-keys", "config:write"],
  ["ApiKeys.read", "GET", "/api/v1/api-keys/{apiKeyId}", "config:read"],
  ["ApiKeys.update", "PATCH", "/api/v1/api-keys/{apiKeyId}", "config:write"],
  ["ApiKeys.delete", "DELETE", "/api/v1/api-keys/{apiKeyId}", "config:write"],
  ["ApiKeys.rotate", "POST", "/api/v1/api-keys/{apiKeyId}/rotate", "config:write"],
  ["Roles.list", "GET", "/api/v1/roles", "member:read"],
  ["Roles.read", "GET", "/api/v1/roles/{name}", "member:read"],
  ["Roles.write", "PUT", "/api/v1/roles/{name}", "member:write"],
  ["Roles.delete", "DELETE", "/api/v1/roles/{name}", "member:write"],
  ["Jobs.list", "GET", "/api/v1/jobs", "automation:read"],
  ["Jobs.read", "GET", "/api/v1/jobs/{jobId}", "automation:read"],
  ["Jobs.cancel", "POST", "/api/v1/jobs/{jobId}/cancel", "automation:write"],
  ["Jobs.retry", "POST", "/api/v1/jobs/{jobId}/retry", "automation:write"],
  ["Jobs.retryAll", "POST", "/api/v1/jobs/retry", "automation:write"],
  ["Skills.list", "GET", "/api/v1/skills", "skill:read"],
  ["Skills.create", "POST", "/api/v1/skills", "skill:write"],
  ["Skills.read", "GET", "/api/v1/skills/{skillId}", "skill:read"],
  ["Skills.replace", "PUT", "/api/v1/skills/{skillId}", "skill:write"],
  ["Skills.delete", "DELETE", "/api/v1/skills/{skillId}", "skill:manage"],
  ["Skills.content", "GET", "/api/v1/skills/{skillId}/content", "skill:read"],
  ["Skills.enable", "POST", "/api/v1/skills/{skillId}/enable", "skill:write"],
  ["Skills.disable", "POST", "/api/v1/skills/{skillId}/disable", "skill:write"],
  ["Skills.reset", "POST", "/api/v1/skills/{skillId}/reset", "skill:write"],
  ["Search.find", "GET", "/api/v1/search", "session:read"],
  ["Search.suggest", "GET", "/api/v1/search/suggest", "session:read"],
  ["SignInProviders.list", "GET", "/api/v1/sign-in-providers", "tenant:admin"],
  ["SignInProviders.read", "GET", "/api/v1/sign-in-providers/{name}", "tenant:admin"],
  ["SignInProviders.write", "PUT", "/api/v1/sign-in-providers/{name}", "tenant:admin"],
  ["SignInProviders.delete", "DELETE", "/api/v1/sign-in-providers/{name}", "tenant:admin"],
  ["Credentials.list", "GET", "/api/v1/credentials", "credential:read"],
  ["Credentials.read", "GET", "/api/v1/credentials/{name}", "credential:read"],
  ["Credentials.write", "PUT", "/api/v1/credentials/{name}", "credential:manage"],
  ["Credentials.rotate", "POST", "/api/v1/credentials/rotate", "credential:manage"],
  ["Credentials.delete", "DELETE", "/api/v1/credentials/{name}", "credential:manage"],
  ["Invitations.list", "GET", "/api/v1/invitations", "member:write"],
  ["Invitations.create", "POST", "/api/v1/invitations", "member:write"],
  ["Invitations.delete", "DELETE", "/api/v1/invitations/{invitationId}", "member:write"],
  ["Invitations.accept", "POST", "/api/v1/invitations/{invitationId}/accept", null],
  ["Integrations.list", "GET", "/api/v1/integrations", "config:read"],
  ["Integrations.read", "GET", "/api/v1/integrations/{integration}", "config:read"],
  ["Integrations.write", "PUT", "/api/v1/integrations/{integration}", "integration:manage"],
  ["Integrations.delete", "DELETE", "/api/v1/integrations/{integration}", "integration:manage"],
  ["Webhooks.list", "GET", "/api/v1/webhooks", "integration:manage"],
  ["Webhooks.create", "POST", "/api/v1/webhooks", "integration:manage"],
  ["Webhooks.read", "GET", "/api/v1/webhooks/{webhookId}", "integration:manage"],
  ["Webhooks.update", "PATCH", "/api/v1/webhooks/{webhookId}", "integration:manage"],
  ["Webhooks.delete", "DELETE", "/api/v1/webhooks/{webhookId}", "integration:manage"],
  ["Webhooks.test", "POST", "/api/v1/webhooks/{webhookId}/test", "integration:manage"],
  ["Webhooks.rotateSecret", "POST", "/api/v1/webhooks/{webhookId}/rotate-secret", "integration:manage"],
  ["Webhooks.listDeliveries", "GET", "/api/v1/webhooks/{webhookId}/deliveries", "integration:manage"],
  ["Webhooks.redeliver", "POST", "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver", "integration:manage"],
  ["Tenants.list", "GET", "/api/v1/tenants", null],
  ["Tenants.create", "POST", "/api/v1/tenants", null],
  ["Tenants.read", "GET", "/api/v1/tenants/{tenantId}", null],
  ["Tenants.update", "PATCH", "/api/v1/tenants/{tenantId}", null],
  ["Tenants.invite", "POST", "/api/v1/tenants/{tenantId}/invitation", null],
  ["Tenants.suspend", "POST", "/api/v1/tenants/{tenantId}/suspend", null],
  ["Tenants.resume", "POST", "/api/v1/tenants/{tenantId}/resume", null],
  ["Tenants.archive", "POST", "/api/v1/tenants/{tenantId}/archive", null],
  ["Tenants.purge", "POST", "/api/v1/tenants/{tenantId}/purge", null],
  ["Tenants.readOperatorStatus", "GET", "/api/v1/me/operator", "session:read"],
  ["Flags.read", "GET", "/api/v1/flags", null],
  ["Flags.write", "PUT", "/api/v1/flags", null],
  ["Flags.readEnabled", "GET", "/api/v1/me/flags", "session:read"],
  ["Gateways.list", "GET", "/api/v1/gateways", null],
  ["Gateways.read", "GET", "/api/v1/gateways/{gatewayId}", null],
  ["Gateways.drain", "POST", "/api/v1/gateways/{gatewayId}/drain", null],
  ["Gateways.listClaims", "GET", "/api/v1/claims", null],
  ["Gateways.listTakeovers", "GET", "/api/v1/takeovers", null],
  ["Gateways.listMoves", "GET", "/api/v1/takeovers/{gatewayId}/moves", null],
  ["Billing.balance", "GET", "/api/v1/billing/balance", "billing:read"],
  ["Billing.ledger", "GET", "/api/v1/billing/ledger", "billing:read"],
  ["Billing.export", "GET", "/api/v1/billing/ledger/export", "billing:read"],
  ["Billing.usage", "GET", "/api/v1/billing/usage", "billing:read"],
  ["Billing.grant", "POST", "/api/v1/billing/grants", "billing:write"],
  ["Billing.readBudget", "GET", "/api/v1/billing/budget", "billing:read"],
  ["Billing.writeBudget", "PUT", "/api/v1/billing/budget", "billing:write"],
  ["Automations.list", "GET", "/api/v1/automations", "automation:read"],
  ["Automations.create", "POST", "/api/v1/automations", "automation:write"],
  ["Automations.preview", "POST", "/api/v1/automations/preview", "automation:read"],
  ["Automations.read", "GET", "/api/v1/automations/{automationId}", "automation:read"],
  ["Automations.update", "PATCH", "/api/v1/automations/{automationId}", "automation:write"],
  ["Automations.delete", "DELETE", "/api/v1/automations/{automationId}", "automation:write"],
  ["Automations.run", "POST", "/api/v1/automations/{automationId}/run", "automation:write"],
  ["Automations.pause", "POST", "/api/v1/automations/{automationId}/pause", "automation:write"],
  ["Automations.resume", "POST", "/api/v1/automations/{automationId}/resume", "automation:write"],
  ["Automations.rotateUrl", "POST", "/api/v1/automations/{automationId}/rotate-url", "automation:write"],
  ["Automations.next", "GET", "/api/v1/automations/{automationId}/next", "automation:read"],
  ["Automations.runs", "GET", "/api/v1/automations/{automationId}/runs", "automation:read"],
  ["AutomationRuns.read", "GET", "/api/v1/automation-runs/{runId}", "automation:read"],
  ["AutomationRuns.cancel", "POST", "/api/v1/automation-runs/{runId}/cancel", "automation:write"],
  ["AutomationRunSteps.decide", "POST", "/api/v1/automation-runs/{runId}/steps/{step}/decide", "automation:write"],
  ["Exports.list", "GET", "/api/v1/exports", "session:read"],
  ["Exports.create", "POST", "/api/v1/exports", "session:read"],
  ["Exports.read", "GET", "/api/v1/exports/{exportId}", "session:read"],
  ["Exports.problems", "GET", "/api/v1/exports/{exportId}/problems", "session:read"],
  ["Imports.list", "GET", "/api/v1/imports", "session:read"],
  ["Imports.create", "POST", "/api/v1/imports", "session:create"],
  ["Imports.read", "GET", "/api/v1/imports/{importId}", "session:read"],
  ["Imports.problems", "GET", "/api/v1/imports/{importId}/problems", "session:read"],
  ["Github.repositories", "GET", "/api/v1/github/repositories", "session:create"],
  ["Github.branches", "GET", "/api/v1/github/repositories/{owner}/{repository}/branches", "session:create"],
  ["Github.issues", "GET", "/api/v1/github/repositories/{owner}/{repository}/issues", "session:create"],
  ["Github.createIssue", "POST", "/api/v1/github/repositories/{owner}/{repository}/issues", "session:write"],
  ["Github.issue", "GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}", "session:create"],
  ["Github.comments", "GET", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", "session:create"],
  ["Github.comment", "POST", "/api/v1/github/repositories/{owner}/{repository}/issues/{number}/comments", "session:write"],
  ["Github.pullRequests", "GET", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", "session:create"],
  ["Github.createPullRequest", "POST", "/api/v1/github/repositories/{owner}/{repository}/pull-requests", "session:write"],
  ["Checkouts.read", "GET", "/api/v1/sessions/{sessionId}/repository", "session:read"],
  ["Checkouts.createPullRequest", "POST", "/api/v1/sessions/{sessionId}/pull-request", "session:write"],
  ["Operations.health", "GET", "/health", null],
  ["Operations.ready", "GET", "/ready", null],
  ["Operations.metrics", "GET", "/metrics", null],
  ["Operations.openapi", "GET", "/api/v1/openapi.json", null],
];

test("the endpoints are those of the contract", () => {
  const found = GATEWAY.operations.map(({ resource, name, method, path, permission }) => [`${resource}.${name}`, method, path, permission]);
  expect(found).toEqual(ENDPOINTS);
});

/** Their answers contain secrets, work once or change nothing, so none is stored for a repeated request. */
const WITHOUT_STORED_ANSWER = new Set([
  "Agents.check",
  "ApiKeys.create",
  "ApiKeys.rotate",
  "Files.sign",
  "Webhooks.create",
  "Webhooks.rotateSecret",
  "Automations.preview",
  "Automations.rotateUrl",
  "Invitations.create",
  "Invitations.accept",
  "Tenants.invite",
]);

test("every POST with an answer that may be stored takes an Idempotency-Key, and every list is a page of 1 to 200 items, 50 unless asked", () => {
  for (const { resource, name: operation, method, parameters, responses } of GATEWAY.operations) {
    const named = (name: string) => parameters.find(({ wireName }) => wireName === name);
    const isStored = method === "POST" && !WITHOUT_STORED_ANSWER.has(`${resource}.${operation}`);
    expect([operation, named("idempotency-key") !== undefined]).toEqual([operation, isStored]);
    const reference = responses[0]?.content["application/json"]?.$ref ?? "";
    const isPage = reference.endsWith("Page");
    expect(named("cursor") !== undefined).toBe(isPage);
    if (isPage) expect(named("limit")?.schema).toMatchObject({ type: "integer", minimum: 1, maximum: 200, default: 50 });
  }
});

test("what changes a record may name the version that it is based on", () => {
  const versioned = GATEWAY.operations.filter(({ parameters }) => parameters.some(({ wireName }) => wireName === "if-match"));
  expect(versioned.map(({ resource, name }) => `${resource}.${name}`)).toEqual([
    "Sessions.update",
    "Sessions.delete",
    "Files.delete",
    "Me.updatePreferences",
    "Me.writeDevice",
    "Me.deleteDevice",
    "Notifications.replace",
    "TenantSettings.update",
    "Projects.update",
    "Projects.delete",
    "Rooms.update",
    "Rooms.delete",
    "ApiKeys.update",
    "ApiKeys.delete",
    "Roles.write",
    "Roles.delete",
    "Skills.replace",
    "Skills.delete",
    "SignInProviders.write",
    "SignInProviders.delete",
    "Credentials.write",
    "Credentials.delete",
    "Integrations.write",
    "Integrations.delete",
    "Webhooks.update",
    "Webhooks.delete",
    "Tenants.update",
    "Flags.write",
    "Billing.writeBudget",
    "Automations.update",
    "Automations.delete",
  ]);
});

test("what can be changed under a condition tells its version where it is read", () => {
  const withTag = GATEWAY.operations.filter(({ responses }) => responses.some(({ headers }) => headers.includes("etag")));
  expect(withTag.map(({ resource, name }) => `${resource}.${name}`)).toEqual(
    expect.arrayContaining(["Sessions.read", "Me.readPreferences", "Me.readDevice", "TenantSettings.read", "Projects.read"]),
  );
});

test("there are two WebSockets", () => {
  expect(SOCKETS).toEqual({ ws: "/ws", acp: "/acp" });
});

/** Section 4: a call, its fields, those of its result, and when it may be sent again. */
const METHODS: [method: string, params: string, result: string, repeatable: string][] = [
  ["config/get", "key", "value version stale?", "read"],
  ["config/set", "key value cas? expiresAt?", "version", "cas"],
  ["config/delete", "key cas?", "deleted", "cas"],
  ["config/list", "prefix? limit? cursor?", "items revision nextCursor?", "read"],
  ["config/batch", "operations", "versions", "cas"],
  ["config/subscribe", "since?", "subscribed revision?", "read"],
  ["config/unsubscribe", "", "subscribed revision?", "read"],
];
const TARGET = ["scope", "sessionId?", "projectId?", "deviceId?"];

test("the calls of configuration are those of the contract", () => {
  const found = GATEWAY.methods.map(({ name, params, result, repeatable }) => [name, fieldsOf(params), fieldsOf(result), repeatable]);
  expect(found).toEqual(METHODS);
  for (const { params } of GATEWAY.methods) {
    const given = Object.keys(GATEWAY.$defs[params]?.properties ?? {});
    if (params !== "ConfigBatchParams") expect(given).toEqual(expect.arrayContaining(TARGET.map((name) => name.replace("?", ""))));
    for (const foreign of ["userId", "tenantId", "namespace"]) expect(given).not.toContain(foreign);
  }
});

test("a change of configuration is told with all that the contract names", () => {
  expect(GATEWAY.notifications.map(({ name, params }) => [name, fieldsOf(params)])).toEqual([
    ["config/update", "key value version revision op updatedBy"],
  ]);
});

test("whoever uses configuration needs what the contract says: to read, then to write", () => {
  expect(CONFIG_SCOPE_NEEDS).toEqual({
    user: ["config:read", "config:write"],
    tenant: ["config:read", "config:manage"],
    session: ["session:read", "config:write"],
    project: ["project:read", "config:write"],
    device: ["config:read", "config:write"],
  });
});

test("every call of the Agent Client Protocol that the gateway answers has its needs, those before authentication none", () => {
  expect(ACP_METHOD_NEEDS).toEqual({
    initialize: [],
    authenticate: [],
    logout: [],
    "session/new": ["session:create"],
    "session/load": ["session:read"],
    "session/resume": ["session:read"],
    "session/list": ["session:read"],
    "session/delete": ["session:delete"],
    "session/close": ["session:read"],
    "session/set_mode": ["session:write"],
    "session/set_config_option": ["session:write"],
    "session/prompt": ["session:write"],
    "session/cancel": ["session:write"],
  });
});

/** The fields of a type in order but those of its target, an optional one with a question mark. */
function fieldsOf(type: string): string {
  const { properties = {}, required = [] } = GATEWAY.$defs[type] ?? {};
  const fields = Object.keys(properties).map((field) => (required.includes(field) ? field : `${field}?`));
  return fields.filter((field) => !TARGET.includes(field)).join(" ");
}
