import { randomUUID } from "node:crypto";
import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import type { CheckContext } from "../../runner/check-context.ts";
import type { Json } from "../../trace/format.ts";
import type { HttpResponse } from "../../wire/peer.ts";

/** Ids to fill into the path of a request. */
export interface PathIds {
  sessionId: string;
  projectId: string;
  deviceId: string;
}

const UNKNOWN = "00000000-0000-4000-8000-000000000001";
/** Valid values for path parameters that are not in `PathIds`. */
const OTHERS: Readonly<Record<string, string>> = {
  iteration: "1",
  hash: "0".repeat(64),
  turnId: UNKNOWN,
  fileId: UNKNOWN,
  uploadId: UNKNOWN,
  token: "none",
  skillId: UNKNOWN,
  jobId: UNKNOWN,
  exportId: UNKNOWN,
  importId: UNKNOWN,
  itemId: UNKNOWN,
  apiKeyId: "0".repeat(8),
  name: "nobody",
  roomId: "no-such-room",
  userId: "nobody",
  agentType: "nobody",
  invitationId: UNKNOWN,
  automationId: UNKNOWN,
  runId: UNKNOWN,
  step: "work",
  tenantId: "nobody",
  gatewayId: UNKNOWN,
  webhookId: UNKNOWN,
  deliveryId: UNKNOWN,
  integration: "nothing",
  owner: "nobody",
  repository: "nothing",
  number: "1",
};

/** Returns ids of resources that do not exist. */
export function unknownIds(): PathIds {
  return { sessionId: randomUUID(), projectId: randomUUID(), deviceId: "no-such-device" };
}

/** Minimal request bodies by type. */
const BODIES: Readonly<Record<string, Json>> = {
  NewSession: { agentType: "scripted", name: "Changed" },
  SessionPatch: { name: "Changed" },
  NewTurn: { text: "say Changed" },
  Guidance: { content: "Changed" },
  NewAnswer: { requestId: "none", dismissed: true },
  Fork: { name: "Changed" },
  Rewind: { turnId: UNKNOWN },
  FileVersion: { path: "a.txt", iteration: 1 },
  QueuedTurnPatch: { text: "say Changed" },
  AgentSettingsPatch: { modeId: "changed" },
  PreferencesPatch: { preferences: { changed: true } },
  NewDevice: { name: "Changed" },
  NotificationSettings: {},
  NotificationTest: { channel: "inbox" },
  SettingsPatch: { settings: { changed: true } },
  NewProject: { name: "Changed" },
  ProjectPatch: { name: "Changed" },
  NewRoom: { id: "changed", name: "Changed" },
  RoomPatch: { name: "Changed" },
  NewRoomEvent: { event: "changed" },
  NewApiKey: { name: "Changed", permissions: ["session:read"] },
  ApiKeyPatch: { name: "Changed" },
  ApiKeyRotation: { overlapMinutes: 0 },
  NewAutomation: { name: "Changed", prompt: "say Changed" },
  AutomationPatch: { name: "Changed" },
  TriggerPreview: { triggers: [] },
  StepDecision: { approved: false },
  NewWebhook: { url: "https://hooks.invalid/", types: ["turn."] },
  WebhookPatch: { description: "Changed" },
  NewRole: { permissions: ["session:read"] },
  NewInvitation: { role: "viewer" },
  NewGrant: { amount: "1" },
  Budget: {},
  InvitationToken: { token: "conformance.none" },
  NewGithubIssue: { title: "Changed" },
  NewGithubComment: { body: "Changed" },
  NewGithubPullRequest: { title: "Changed", head: "changed", base: "main" },
  NewSessionPullRequest: { title: "Changed" },
  NewIntegration: { token: "changed" },
  NewSignInProvider: { issuer: "https://issuer.invalid", clientId: "changed", clientSecret: "changed" },
  NewFileLink: {},
  SkillScope: {},
  NewExport: { what: "session", sessionId: UNKNOWN },
  NewImport: { fileId: UNKNOWN },
  JobRetry: { type: "test.changed" },
  NewCredential: { value: "changed" },
  NewKeyRotation: {},
  NewTenant: { id: "changed" },
  TenantPatch: { name: "Changed" },
  TenantPurge: { name: "nobody" },
  FlagSet: { flags: [] },
};

/** Returns the endpoints for the members of a tenant. */
export function authenticatedOperations({ spec }: CheckContext): OperationModel[] {
  return spec.gateway.operations.filter(({ authenticated, forOperators }) => authenticated && !forOperators);
}

/**
 * Sends a well-formed request to an endpoint. @throws RuleBroken if the response does not match the spec; Error if `BODIES` lacks
 * the type of the body
 */
export async function callEndpoint(
  context: CheckContext,
  { method, path, parameters, body }: OperationModel,
  place: PathIds,
  as: string | null,
  headers: Record<string, string> = {},
): Promise<HttpResponse> {
  const filled = path.replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(place[name as keyof PathIds] ?? OTHERS[name] ?? ""));
  const query = parameters.filter(({ in: where, required }) => where === "query" && required).map(({ wireName }) => `${wireName}=a.txt`);
  const counts = parameters.filter(({ in: where, required }) => where === "header" && required).map(({ wireName }) => [wireName, "1"]);
  return context.request({
    method,
    path: query.length === 0 ? filled : `${filled}?${query.join("&")}`,
    as,
    headers: { ...Object.fromEntries(counts), ...headers },
    ...(body === null ? {} : { body: bodyOf(body.$ref ?? "") }),
  });
}

function bodyOf(reference: string): Json {
  const body = BODIES[reference.split("/").at(-1) ?? ""];
  if (body === undefined) throw new Error(`No sample body for ${reference}: add one to BODIES.`);
  return body;
}
