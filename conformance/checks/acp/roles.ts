import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, callForResult, rpcErrorCode, verifyEqual } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { newSession, openAcp, textPrompt } from "./clients.ts";

/** Returns the rows of an access table of the spec: the required permissions by name. */
function needsOf(context: CheckContext, table: string): ReadonlyMap<string, readonly string[]> {
  const found = context.spec.gateway.accessTables.find(({ name }) => name === table);
  if (found === undefined) throw new Error(`The spec has no table "${table}".`);
  return new Map(found.rows.map(({ name, permissions }) => [name, permissions]));
}

/** Returns true if a role has all the permissions. */
function may(context: CheckContext, role: string, needed: readonly string[]): boolean {
  const granted = context.spec.gateway.roles.find(({ name }) => name === role)?.permissions ?? [];
  return needed.every((permission) => granted.includes(permission));
}

/** Returns parameters for a method. `sessionId` is a session that the owner created for the call. */
function paramsOf(method: string, sessionId: string): JsonObject {
  const opening = { cwd: "/x", mcpServers: [] };
  const params: Record<string, JsonObject> = {
    "session/new": { ...opening, _meta: { agentType: "echo" } },
    "session/load": { sessionId, ...opening },
    "session/resume": { sessionId, ...opening },
    "session/list": {},
    "session/set_title": { sessionId, title: "Renamed" },
    "session/set_mode": { sessionId, modeId: "auto" },
    "session/set_config_option": { sessionId, configId: "greeting", value: "good-day" },
    "session/prompt": { sessionId, prompt: textPrompt("/plan") },
  };
  return params[method] ?? { sessionId };
}

/** Checks that a role can call exactly the methods that the access table allows. */
async function methodsOf(context: CheckContext, role: string): Promise<void> {
  const [owner, connection] = [await openAcp(context, "ACP-ROLE-1"), await openAcp(context, "ACP-ROLE-1", role)];
  for (const [method, needed] of needsOf(context, "AcpMethod")) {
    if (!method.startsWith("session/") || method === "session/cancel") continue;
    const sessionId = await newSession(owner, "coding-agent", "ACP-ROLE-1");
    const allowed = may(context, role, needed);
    if (allowed && method === "session/prompt")
      await callForResult(connection, "session/resume", paramsOf("session/resume", sessionId), "ACP-ROLE-1");
    const answer = await connection.callMethod(method, paramsOf(method, sessionId), "ACP-ROLE-1");
    verifyEqual(rpcErrorCode(answer), allowed ? null : "FORBIDDEN", "ACP-ROLE-1", `Wrong result of \`${method}\` for the role ${role}.`);
    if (method === "session/delete") {
      const kept = rpcErrorCode(await owner.callMethod("session/resume", paramsOf("session/resume", sessionId), "ACP-ROLE-1")) === null;
      verifyEqual(kept, !allowed, "ACP-ROLE-1", "Wrong existence of the session after the call.");
    }
  }
  await cancelBy(context, { owner, connection, role });
}

/** Checks `session/cancel`, a notification without response, by its effect on the turn. */
async function cancelBy(
  context: CheckContext,
  { owner, connection, role }: { owner: Connection; connection: Connection; role: string },
): Promise<void> {
  const sessionId = await newSession(owner, "scripted", "ACP-ROLE-1");
  await callForResult(connection, "session/resume", paramsOf("session/resume", sessionId), "ACP-ROLE-1");
  owner.send({
    jsonrpc: "2.0",
    id: "turn",
    method: "session/prompt",
    params: { sessionId, prompt: textPrompt("say begun\npermission Continue?\nsay done") },
  });
  const asked = await owner.until({ method: "session/request_permission" }, "ACP-ROLE-1");
  connection.send({ jsonrpc: "2.0", method: "session/cancel", params: { sessionId } });
  await callForResult(connection, "session/list", {}, "ACP-ROLE-1");
  const allowed = may(context, role, needsOf(context, "AcpMethod").get("session/cancel") ?? []);
  if (!allowed) owner.send({ jsonrpc: "2.0", id: asked["id"] ?? null, result: { outcome: { outcome: "selected", optionId: "yes" } } });
  const { result } = await owner.until({ id: "turn" }, "ACP-ROLE-1");
  const stopReason = (result as JsonObject | undefined)?.["stopReason"];
  verifyEqual(stopReason, allowed ? "cancelled" : "end_turn", "ACP-ROLE-1", `Wrong effect of a cancellation by the role ${role}.`);
}

/** Checks that a role can read and write exactly the scopes that the access table allows. */
async function scopesOf(context: CheckContext, role: string): Promise<void> {
  const owner = await openAcp(context, "ACP-CONFIG-8");
  const sessionId = await newSession(owner, "echo", "ACP-CONFIG-8");
  const { body } = await context.request({ method: "POST", path: "/api/v1/projects", body: { name: "Project" } });
  const ids: Record<string, JsonObject> = {
    session: { sessionId },
    project: { projectId: (body as JsonObject)["id"] ?? null },
    device: { deviceId: "phone" },
  };
  const connection = await openAcp(context, "ACP-CONFIG-8", role);
  for (const [scope, [reading = "", writing = ""]] of needsOf(context, "ConfigScope")) {
    const target = { scope, ...ids[scope] };
    const key = `of-${role}`;
    const expected = (needed: readonly string[], otherwise: string | null) => (may(context, role, needed) ? otherwise : "FORBIDDEN");
    const writes = expected([reading, writing], null);
    const calls: [string, JsonObject, string | null][] = [
      ["config/set", { ...target, key, value: 1 }, writes],
      ["config/get", { ...target, key }, expected([reading], writes === null ? null : "NOT_FOUND")],
      ["config/list", target, expected([reading], null)],
      ["config/batch", { operations: [{ op: "set", ...target, key, value: 2 }] }, writes],
      ["config/delete", { ...target, key }, writes],
      ["config/subscribe", target, expected([reading], null)],
      ["config/unsubscribe", target, expected([reading], null)],
    ];
    for (const [method, params, code] of calls) {
      const answer = await connection.callMethod(method, params, "ACP-CONFIG-8");
      verifyEqual(rpcErrorCode(answer), code, "ACP-CONFIG-8", `Wrong result of \`${method}\` in the scope ${scope} for the role ${role}.`);
    }
  }
}

const ROLES = ["owner", "admin", "billing_admin", "member", "viewer"];

/** Checks of the permissions of every role. */
export const ROLE_CHECKS: Check[] = ROLES.flatMap((role): Check[] => [
  {
    id: `acp/roles/methods-${role}`,
    covers: ["ACP-ROLE-1"],
    about: `The role ${role} can call exactly the methods that the access table allows.`,
    needs: {},
    run: (context) => methodsOf(context, role),
  },
  {
    id: `acp/roles/scopes-${role}`,
    covers: ["ACP-CONFIG-8"],
    about: `The role ${role} can read and write exactly the scopes that the access table allows.`,
    needs: {},
    run: (context) => scopesOf(context, role),
  },
]);
