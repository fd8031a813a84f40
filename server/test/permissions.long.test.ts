import { randomUUID } from "node:crypto";
import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { ACP_METHOD_NEEDS, CONFIG_SCOPE_NEEDS } from "../../generated/gateway/access-tables.ts";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { PERMISSIONS_OF, ROLES } from "../../generated/gateway/permissions.ts";
import type { Identity, Permission, ProblemDetails } from "../../generated/gateway/types.ts";
import { onlyChanged } from "../../scripts/test/only-changed.ts";
import { EXAMPLES, parsed } from "../../spec/test/example-files.ts";
import { GATEWAY, refName, resolved } from "../../spec/test/gateway-model.ts";
import type { Claims } from "../core/request/membership.ts";
import type { TokenVerifier } from "../identity/people/auth/authenticator.ts";
import { RawClient } from "../transports/acp/testing/raw-client.ts";
import { readRows, registryPath } from "./fixtures/disk-state.ts";
import type { TestClient } from "./fixtures/test-client.ts";
import { startTestGateway, type TestGateway } from "./fixtures/test-gateway.ts";

/** One thing that a client can ask for. */
interface Ask {
  readonly name: string;
  readonly needs: readonly Permission[];
  /** Whether it is about a session. */
  readonly isScoped: boolean;
  readonly isOpenToAll?: boolean;
  /** Whether API keys cannot be used for it. */
  readonly isForPeople?: boolean;
  readonly needsRecentSignIn?: boolean;
  /** Asks as the bearer of a token, and returns the error code, or `ok`. */
  readonly send: (gateway: TestGateway, token: string, sessionId: string, hear?: Hear) => Promise<string>;
}

/** Receives the text of an answer. */
type Hear = (text: string) => void;

/** Takes `tenant~user~session` for a token of that session. The sign-in of the session `old` was too long ago for some requests. */
const verifier: TokenVerifier = {
  async verify(token): Promise<Claims> {
    const [tenantId = "", userId = "", sessionId = "usual"] = token.split("~");
    const authenticatedAt = Date.now() - (sessionId === "old" ? LIMITS.stepUpTime + 1 : 0);
    return { tenantId, userId, email: "", expiresAt: null, sessionId, authenticatedAt };
  },
};

/** Codes of a caller who is stopped before the handler. */
const STOPPED = new Set(["FORBIDDEN", "UNAUTHENTICATED", "AUTH_FAILED", "SESSION_NOT_FOUND", "STEP_UP_REQUIRED"]);

const permissions = (...needed: readonly (string | null | undefined)[]) => needed.filter((one) => one != null) as Permission[];

/** The plainest valid example of a type, about a certain session. */
function exampleOf(type: string, sessionId: string): Record<string, unknown> {
  const valid = EXAMPLES.filter((example) => example.type === type && example.valid);
  const example = valid.find(({ name }) => name === "valid-minimal") ?? valid[0];
  if (example === undefined) throw new Error(`There is no valid example of ${type}.`);
  const value = parsed(example) as Record<string, unknown>;
  return "sessionId" in value ? { ...value, sessionId } : value;
}

/** Values that suit the parameters of endpoints. */
const VALUES = ["a1", "1", "a1b2c3d4", "00000000-0000-4000-8000-000000000000", "0".repeat(64), "0".repeat(40)];

/** The first value that a parameter may have. */
function parameterOf(schema: JsonSchema): string {
  const { pattern = "", enum: values, minLength = 0 } = resolved(schema) as { pattern?: string; enum?: unknown[]; minLength?: number };
  const isNumber = ["integer", "number"].includes(String(resolved(schema)["type"]));
  if (values !== undefined || isNumber) return String(values?.[0] ?? 1);
  const value = VALUES.find((one) => one.length >= minLength && new RegExp(pattern).test(one));
  if (value === undefined) throw new Error(`Add a value to VALUES that matches ${pattern}.`);
  return value;
}

/** Returns the code of an error. A handler may also reject what the table permits, for example an invitation of somebody else. */
function codeOf({ code, message }: { code: string; message: string }): string {
  return code === "FORBIDDEN" && !/does not include|API keys cannot|the gateway can do this/.test(message)
    ? "FORBIDDEN by its handler"
    : code;
}

const ENDPOINTS: readonly Ask[] = GATEWAY.operations.map((operation) => {
  const { method, path, permission, authenticated, sessionParameter, parameters, body, takesFiles, stepUp = false } = operation;
  return {
    name: `${method} ${path}`,
    // No role has the authority of an operator.
    needs: permissions(operation.forOperators ? "operator" : permission, ...(operation.furtherPermissions ?? [])),
    isScoped: sessionParameter !== null,
    isOpenToAll: !authenticated,
    // A write that needs no permission is for people who are no members yet.
    isForPeople: stepUp || (permission === null && method !== "GET"),
    needsRecentSignIn: stepUp,
    async send(gateway, token, sessionId, hear) {
      const url = new URL(gateway.url);
      url.pathname = path.replace(/\{(\w+)\}/g, (_whole, name: string) => {
        const schema = parameters.find((parameter) => parameter.name === name)?.schema ?? {};
        return name === sessionParameter ? sessionId : parameterOf(schema);
      });
      const headers: Record<string, string> = {};
      for (const { wireName, in: place, required, schema } of parameters) {
        if (place === "header" && required) headers[wireName] = parameterOf(schema);
        if (place === "query" && required) url.searchParams.set(wireName, parameterOf(schema));
      }
      const response = await gateway.request(method, url.pathname + url.search, {
        token,
        headers,
        ...(takesFiles ? { body: "", headers: { "content-type": "multipart/form-data; boundary=b" } } : {}),
        ...(body === null ? {} : { body: exampleOf(refName(String(body.$ref)), sessionId) }),
      });
      const text = await response.text();
      hear?.(text);
      if (response.ok) return "ok";
      const { code, detail = "" } = JSON.parse(text) as ProblemDetails;
      return codeOf({ code, message: detail });
    },
  };
});

/** Codes of requests that have left their connection as it was. */
const WITHOUT_EFFECT = new Set(["FORBIDDEN", "SESSION_NOT_FOUND"]);

/** Connections that have only had requests without effect. The next request of their caller takes one, which saves opening it. */
class Connections<Client extends TestClient | RawClient> {
  readonly #open: (gateway: TestGateway, token: string) => Promise<Client>;
  /** By the gateway's folder and the token. */
  readonly #spare = new Map<string, Client>();

  constructor(open: (gateway: TestGateway, token: string) => Promise<Client>) {
    this.#open = open;
  }

  /** Returns the code that `ask` returns on an authenticated connection. */
  async ask(gateway: TestGateway, token: string, hear: Hear | undefined, ask: (client: Client) => Promise<string>): Promise<string> {
    const key = `${gateway.dataDir} ${token}`;
    const spare = this.#spare.get(key);
    this.#spare.delete(key);
    const known = spare?.heard.length ?? 0;
    const client = spare ?? (await this.#open(gateway, token));
    const code = await ask(client);
    hear?.(JSON.stringify(client.heard.slice(known)));
    if (WITHOUT_EFFECT.has(code) && client.heard.length < LIMITS.messagesPerWindow / 2) this.#spare.set(key, client);
    else client.socket.terminate();
    return code;
  }
}

const WS = new Connections(async (gateway, token) => {
  const client = await gateway.open();
  await client.ask({ type: "authenticate", token });
  return client;
});

const ACP = new Connections(async (gateway, token) => {
  const client = await RawClient.initialized(gateway.url);
  await client.call("authenticate", { methodId: "token", _meta: { token } });
  return client;
});

const MESSAGES: readonly Ask[] = GATEWAY.messages.flatMap(
  ({ type, model, permission, furtherPermissions = [], permissionWhen, sessionProperty, beforeAuthentication }) => {
    const ask = (needed: string | null, fields: Record<string, unknown>): Ask => ({
      name: `${type} ${Object.values(fields).join()}`.trim(),
      needs: permissions(needed, ...furtherPermissions),
      isScoped: sessionProperty !== null,
      isOpenToAll: beforeAuthentication,
      send: (gateway, token, sessionId, hear) =>
        WS.ask(gateway, token, hear, async (client) => {
          const reply = await client.ask({ ...exampleOf(model, sessionId), ...fields, ...(beforeAuthentication ? { token } : {}) });
          return reply.type === "error" ? codeOf(reply) : "ok";
        }),
    });
    if (permissionWhen === null) return [ask(permission, {})];
    return Object.entries(permissionWhen.byValue).map(([value, needed]) => ask(needed, { [permissionWhen.property]: value }));
  },
);

/** Calls a method on `/acp`. */
function callMethod(gateway: TestGateway, token: string, method: string, params: object, hear?: Hear): Promise<string> {
  return ACP.ask(gateway, token, hear, async (client) => {
    const { error } = await client.call(method, params);
    return error === undefined ? "ok" : codeOf({ code: error.data.code, message: error.message });
  });
}

/** Sends a notification on `/acp`. It has no answer, but the journal says whether it was rejected. */
async function notify(gateway: TestGateway, token: string, method: string, params: object): Promise<string> {
  const client = await RawClient.initialized(gateway.url);
  const { error } = await client.call("authenticate", { methodId: "token", _meta: { token } });
  client.send(JSON.stringify({ jsonrpc: "2.0", method, params }));
  // Reads from the same database, so that the entry is written before.
  if (error === undefined) await client.result("session/list");
  client.socket.terminate();
  if (error !== undefined) return error.data.code;
  const { tenantId, userId } = (await (await gateway.request("GET", "/api/v1/me", { token })).json()) as Identity;
  const actor = token.startsWith("dim_") ? `key:${token.slice(4, 12)}` : `user:${userId}`;
  const denied = `SELECT 1 FROM journal WHERE type = 'access.denied' AND actor = '${actor}' AND data ->> '$.action' = '${method}'`;
  return readRows(registryPath(gateway.dataDir, tenantId), denied).length > 0 ? "FORBIDDEN" : "ok";
}

/** Parameters that suit every method of the Agent Client Protocol. */
const ANY_PARAMS = {
  cwd: "/",
  mcpServers: [],
  prompt: [{ type: "text", text: "hi" }],
  modeId: "a",
  configId: "a",
  value: "a",
  methodId: "token",
};

const ACP_METHODS: readonly Ask[] = Object.entries(ACP_METHOD_NEEDS).map(([method, needs]) => ({
  name: method,
  needs,
  isOpenToAll: ["initialize", "authenticate"].includes(method),
  isScoped: method.startsWith("session/") && !["session/new", "session/list"].includes(method),
  send(gateway, token, sessionId, hear) {
    const params = { ...ANY_PARAMS, sessionId, _meta: { token } };
    return method === "session/cancel" ? notify(gateway, token, method, params) : callMethod(gateway, token, method, params, hear);
  },
}));

const CONFIG_METHODS: readonly Ask[] = GATEWAY.methods.flatMap(({ name, params, access }) =>
  Object.entries(CONFIG_SCOPE_NEEDS).map(([scope, [read, write]]) => ({
    name: `${name} ${scope}`,
    needs: access === "none" ? [] : access === "read" ? [read] : [read, write],
    isScoped: scope === "session" && access !== "none",
    send(gateway, token, sessionId, hear) {
      const ids = { session: { sessionId }, project: { projectId: randomUUID() }, device: { deviceId: "a1" } }[scope] ?? {};
      const { sessionId: _session, projectId: _project, deviceId: _device, operations, ...rest } = exampleOf(params, sessionId);
      const place = { ...rest, scope, ...ids };
      return callMethod(
        gateway,
        token,
        name,
        operations === undefined ? place : { operations: [{ op: "delete", key: "a", scope, ...ids }] },
        hear,
      );
    },
  })),
);

const ALL = onlyChanged([...ENDPOINTS, ...MESSAGES, ...ACP_METHODS, ...CONFIG_METHODS], ({ name }) => name);

/** Creates a session over REST, which has no limit of messages. */
async function newSession(gateway: TestGateway): Promise<string> {
  const response = await gateway.request("POST", "/api/v1/sessions", { token: "acme~ada", body: { agentType: "echo" } });
  return ((await response.json()) as { id: string }).id;
}

const start = () => startTestGateway({ withTokens: true, verifier });

/** Permissions of the API key, which belongs to an owner. */
const KEY_PERMISSIONS: readonly Permission[] = ["session:read", "session:create", "file:write", "member:read", "config:read"];
/** Permissions of the custom role. */
const OWN_PERMISSIONS: readonly Permission[] = ["session:read", "session:steer", "audit:read", "config:read", "config:manage"];

interface Caller {
  readonly name: string;
  readonly token: string;
  readonly permissions: readonly Permission[];
}

/** One member in each role, an owner who has signed in long ago, and an API key. */
async function callersIn(gateway: TestGateway, tenantId: string): Promise<Caller[]> {
  const token = `${tenantId}~ada`;
  const ada = await gateway.connect(token);
  await gateway.request("PUT", "/api/v1/roles/own", { token, body: { permissions: OWN_PERMISSIONS } });
  await ada.request({ type: "manage_members", action: "add", userId: "own", customRole: "own" }, "member_list");
  for (const role of ROLES) await ada.request({ type: "manage_members", action: "add", userId: role, role }, "member_list");
  const body = { name: "Walk", permissions: KEY_PERMISSIONS };
  const { key } = (await (await gateway.request("POST", "/api/v1/api-keys", { token, body })).json()) as { key: string };
  return [
    ...ROLES.map((role) => ({ name: role, token: `${tenantId}~${role}`, permissions: PERMISSIONS_OF[role] })),
    { name: "own role", token: `${tenantId}~own`, permissions: OWN_PERMISSIONS },
    { name: "old sign-in", token: `${tenantId}~owner~old`, permissions: PERMISSIONS_OF.owner },
    { name: "key", token: key, permissions: KEY_PERMISSIONS },
  ];
}

test("every endpoint, message and method does for each caller what the table of permissions says", async () => {
  const gateway = await start();
  const callers = await callersIn(gateway, "acme");
  const wrong: string[] = [];
  /** The session of each caller, until a request may have deleted or archived it. */
  const sessions = new Map<string, string>();
  for (const { name, needs, isScoped, isOpenToAll = false, isForPeople = false, needsRecentSignIn = false, send } of ALL) {
    const as = async ({ name: caller, token, permissions: had }: Caller) => {
      const may = isOpenToAll || (needs.every((permission) => had.includes(permission)) && !(isForPeople && caller === "key"));
      const refusal = !may ? "FORBIDDEN" : needsRecentSignIn && caller === "old sign-in" ? "STEP_UP_REQUIRED" : null;
      if (isScoped && may && !sessions.has(caller)) sessions.set(caller, await newSession(gateway));
      // Members may delete their own sessions, so a refusal needs that of somebody else.
      const other = !may && needs.includes("session:delete") ? await newSession(gateway) : randomUUID();
      const code = await send(gateway, token, (isScoped && may ? sessions.get(caller) : undefined) ?? other);
      if (isScoped && may && /delete|archive/i.test(name)) sessions.delete(caller);
      if (refusal === null ? STOPPED.has(code) : code !== refusal) wrong.push(`${name} as ${caller}: ${code}`);
    };
    await Promise.all(callers.map(as));
  }
  expect(wrong).toEqual([]);
});

test("a session of another tenant is answered like one that does not exist, and stays as it is", async () => {
  const gateway = await start();
  const ada = await gateway.connect("acme~ada");
  const strangers = await callersIn(gateway, "globex");
  const sessionId = await ada.createSession();
  const before = await ada.request({ type: "list_sessions" }, "session_list");
  const wrong: string[] = [];
  for (const { name, send } of ALL.filter(({ isScoped }) => isScoped)) {
    const as = async ({ name: caller, token }: Caller) => {
      const [foreign, missing] = [await send(gateway, token, sessionId), await send(gateway, token, randomUUID())];
      if (foreign !== missing) wrong.push(`${name} as ${caller}: ${foreign}, but ${missing} if there is none`);
    };
    await Promise.all(strangers.map(as));
  }
  expect(wrong).toEqual([]);
  expect((await ada.request({ type: "list_sessions" }, "session_list")).sessions).toEqual(before.sessions);
});

/** Words in the name, the metadata, the prompt and the attachment of a private session. Searches ask for their beginning. */
const SECRET = "a1confidential";
/** Permissions of those who learn the IDs of private sessions. */
const KNOW_OF_PRIVATE: readonly Permission[] = ["session:manage", "audit:read", "billing:read"];

/** Creates a private session with a turn and an uploaded file. Returns its ID. */
async function privateSession(gateway: TestGateway, token: string): Promise<string> {
  const body = new FormData();
  body.append("file", new Blob([SECRET], { type: "text/plain" }), `${SECRET}.txt`);
  const uploaded = await fetch(`${gateway.url}/api/v1/files`, { method: "POST", headers: { authorization: `Bearer ${token}` }, body });
  const { id: fileId } = (await uploaded.json()) as { id: string };
  const creator = await gateway.connect(token);
  const sessionId = await creator.createSession("echo", { visibility: "private", name: SECRET, metadata: { SECRET } });
  const { turnId = "" } = await creator.request({ type: "run_turn", sessionId, text: SECRET, attachments: [{ fileId }] }, "ack");
  await creator.join(sessionId, { afterSeq: 0 });
  await creator.turnEnd(turnId);
  return sessionId;
}

test("a private session is answered like one that does not exist, and no answer to any call contains anything of it", async () => {
  const gateway = await start();
  const callers = await callersIn(gateway, "acme");
  const listeners = await Promise.all(callers.map(({ token }) => gateway.connect(token)));
  for (const listener of listeners) await listener.request({ type: "watch_sessions" }, "ack");
  const sessionId = await privateSession(gateway, "acme~pia");
  const read = async () => (await gateway.request("GET", `/api/v1/sessions/${sessionId}`, { token: "acme~pia" })).json();
  const before = await read();
  const wrong: string[] = [];
  for (const { name, isScoped, send } of ALL) {
    const as = async ({ name: caller, token, permissions: had }: Caller) => {
      let heard = "";
      const hidden = await send(gateway, token, sessionId, (text) => (heard += text));
      const missing = isScoped ? await send(gateway, token, randomUUID()) : hidden;
      if (hidden !== missing) wrong.push(`${name} as ${caller}: ${hidden}, but ${missing} if there is none`);
      // Administrators see that it exists, and an error repeats the ID.
      const mayKnow = isScoped || hidden === "SESSION_NOT_FOUND" || had.some((one) => KNOW_OF_PRIVATE.includes(one));
      const leaked = [SECRET, ...(mayKnow ? [] : [sessionId])].find((text) => heard.includes(text));
      if (leaked !== undefined) wrong.push(`${name} as ${caller} contains ${leaked}`);
    };
    await Promise.all(callers.map(as));
  }
  expect(wrong).toEqual([]);
  expect(JSON.stringify(listeners.map(({ heard }) => heard))).not.toContain(sessionId);
  expect(await read()).toEqual(before);
});

test("nothing can be asked for with the token of an ended session", async () => {
  const gateway = await start();
  const ada = await gateway.connect("acme~ada");
  const sessionId = await ada.createSession();
  await gateway.connect("acme~ada~lost");
  gateway.app.access.endSession("lost");
  const wrong: string[] = [];
  for (const { name, isOpenToAll = false, send } of ALL) {
    const code = await send(gateway, "acme~ada~lost", sessionId);
    if (!isOpenToAll && code !== "AUTH_FAILED" && code !== "UNAUTHENTICATED") wrong.push(`${name}: ${code}`);
  }
  expect(wrong).toEqual([]);
});
