import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { findOperation } from "../../monitors/rest-shape.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { objectMembers } from "../../trace/match.ts";
import { neededPermissions } from "../needed-permissions.ts";

/** Effect of a message or a request on a gateway. */
export interface Action {
  /** Whether it concerns at most one session, which it names or creates. False if that is not known. */
  readonly isConfined: boolean;
  readonly permissions: readonly string[];
  /** Whether it creates a session, which its response names. */
  readonly creates?: true;
  /** Agent of the new session; null for the default one. */
  readonly agentType?: Json | undefined;
  /** Token with which it authenticates. */
  readonly token?: Json | undefined;
}

const HARMLESS: Action = { isConfined: true, permissions: [] };
const TENANT_WIDE: Action = { isConfined: false, permissions: [] };
/** Endpoints without a session that change nothing, and whose responses do not depend on the data of a tenant. */
const NEUTRAL_ENDPOINTS: ReadonlySet<string> = new Set(["GET /api/v1/me", "GET /api/v1/links/{token}"]);

/** Classifies a message of `/ws`. */
export function actionOfMessage({ messages }: ProtocolModel, message: JsonObject): Action {
  const model = messages.find(({ type }) => type === message["type"]);
  if (model === undefined || model.type === "ping") return HARMLESS;
  if (model.type === "authenticate") return { ...HARMLESS, token: message["token"] };
  const conditional = model.permissionWhen?.byValue[String(message[model.permissionWhen.property])];
  const permissions = neededPermissions({ ...model, permission: conditional ?? model.permission });
  if (model.type !== "create_session") return { isConfined: model.sessionProperty !== null, permissions };
  // Without a `ref`, the reply looks like the announcement of somebody else's session.
  return { isConfined: "ref" in message, permissions, creates: true, agentType: message["agentType"] ?? null };
}

/** Classifies a message of `/acp`. */
export function actionOfCall(message: JsonObject): Action {
  const { method } = message;
  const params = objectMembers(message["params"]);
  const meta = objectMembers(params["_meta"]);
  if (typeof method !== "string") return HARMLESS;
  if (method === "authenticate") return { ...HARMLESS, token: meta["token"] };
  // With a `folderId`, the agent works in a folder of the gateway's machine.
  if (method === "session/list" || method.startsWith("config/") || "folderId" in meta) return TENANT_WIDE;
  if (method === "session/new")
    return { ...HARMLESS, permissions: ["session:create"], creates: true, agentType: meta["agentType"] ?? null };
  if (!method.startsWith("session/")) return HARMLESS;
  return { ...HARMLESS, permissions: ["session:read", "session:write"] };
}

/** Classifies an HTTP request other than a message of `/acp`. */
export function actionOfRequest(protocol: ProtocolModel, method: string, path: string, body: Json | undefined): Action {
  const operation = findOperation(protocol, method, path);
  if (operation === undefined) return HARMLESS;
  const endpoint = `${method} ${operation.path}`;
  const permissions = neededPermissions(operation);
  if (endpoint === "POST /api/v1/sessions") {
    return { isConfined: true, permissions, creates: true, agentType: objectMembers(body)["agentType"] ?? null };
  }
  if (endpoint === "POST /api/v1/sessions/{sessionId}/fork") return { isConfined: true, permissions, creates: true };
  const isPublic = method === "GET" && !operation.authenticated;
  return { isConfined: operation.sessionParameter !== null || isPublic || NEUTRAL_ENDPOINTS.has(endpoint), permissions };
}
