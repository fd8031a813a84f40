import type { JsonObject } from "../../trace/format.ts";
import type { Mutant, PassedAnswer } from "../mutant.ts";
import {
  changed,
  confusingIdentities,
  JSON_TYPE,
  onAnswer,
  onBody,
  onHttp,
  onRequest,
  onServerFrame,
  withError,
  withoutHeader,
} from "../tamper.ts";

const KEY = /^\/api\/v1\/api-keys\/[^/]+$/;
const ROLE = /^\/api\/v1\/roles\/[^/]+$/;
const MEMBER = /^\/api\/v1\/members\/[^/]+$/;
const INVITATION = /^\/api\/v1\/invitations\/[^/]+$/;
const OWN_USAGE = "/api/v1/billing/usage/own";
const INVITED = {
  id: "5e2f7c1a-9b3d-4f60-8a7e-1c2d3e4f5a6b",
  role: "owner",
  createdBy: "maria.keller",
  createdAt: "2026-03-12T09:22:00.000Z",
  expiresAt: "2026-03-19T09:22:00.000Z",
  token: "acme.token",
  link: "https://agents.acme.example/join#acme.token",
  mailed: false,
};
const DELETED: PassedAnswer = { status: 204, headers: {}, body: null };

/** Servers that violate the requirements for API keys, roles, invitations and rate limits. */
export const ACCESS_MUTANTS: readonly Mutant[] = [
  onAnswer(
    { name: "keys-may-everything", rule: "REST-KEY-1", about: "API keys have all permissions of their owner." },
    ({ path, headers }, answer) =>
      path === "/api/v1/me" && answer.status === 200 && headers["authorization"]?.startsWith("Bearer dim_")
        ? { ...answer, body: { ...(answer.body as object), permissions: ["session:read", "session:write", "tenant:admin"] } }
        : answer,
  ),
  onHttp({ name: "own-session-stays", rule: "REST-OWN-SESSION-1", about: "Members seem to delete every session, and delete none." }, () => {
    let isUsageRead = false;
    return {
      request(request) {
        isUsageRead ||= request.path.startsWith(OWN_USAGE);
        return isUsageRead && request.method === "DELETE" && request.path.startsWith("/api/v1/sessions/") ? DELETED : request;
      },
    };
  }),
  onAnswer({ name: "own-usage-of-all", rule: "REST-OWN-USAGE-1", about: "The own usage contains turns of others." }, ({ path }, answer) => {
    if (!path.startsWith(OWN_USAGE) || answer.status !== 200) return answer;
    const { items } = answer.body as { items: JsonObject[] };
    return { ...answer, body: { items: items.map((item) => ({ ...item, turns: 2 })), nextCursor: null } };
  }),
  onRequest({ name: "everybody-approves", rule: "REST-APPROVER-1", about: "Ignores the setting `sessions.approvers`." }, (request) => ({
    ...request,
    body: Buffer.from(request.body.toString("latin1").replace("sessions.approvers", "sessions.approverz"), "latin1"),
  })),
  onRequest(
    { name: "removed-member-stays", rule: "REST-MEMBER-1", about: "Confirms the removal of a member, and keeps them." },
    (request) => (MEMBER.test(request.path) && request.method === "DELETE" ? DELETED : request),
  ),
  onHttp({ name: "me-needs-a-permission", rule: "REST-MEMBER-2", about: "Requires `session:read` to read the caller." }, () => {
    let isDemoted = false;
    return {
      request(request) {
        isDemoted ||= request.method === "PATCH" && MEMBER.test(request.path);
        return isDemoted && request.path === "/api/v1/me" ? { ...request, path: "/api/v1/sessions" } : request;
      },
    };
  }),
  onRequest({ name: "deleted-key-works", rule: "REST-KEY-2", about: "Accepts deleted API keys." }, (request) =>
    KEY.test(request.path) && request.method === "DELETE" ? DELETED : request,
  ),
  onHttp({ name: "role-change-ignored", rule: "REST-OWN-ROLE-1", about: "Members keep the earlier permissions of their role." }, () => {
    let written = 0;
    return {
      request(request) {
        if (!ROLE.test(request.path) || request.method !== "PUT" || ++written === 1) return request;
        const body = { name: "support", description: "", permissions: ["session:read"], predefined: false };
        return { status: 200, headers: { ...JSON_TYPE, etag: '"2"' }, body };
      },
    };
  }),
  onRequest({ name: "role-in-use-deleted", rule: "REST-OWN-ROLE-2", about: "Deletes roles that members have." }, (request) =>
    ROLE.test(request.path) && request.method === "DELETE" ? DELETED : request,
  ),
  onServerFrame(
    { name: "members-demote-admins", rule: "REST-OWN-ROLE-3", about: "Lets members change others who have more permissions." },
    (frame) =>
      frame["messageType"] === "manage_members" && String(frame["message"]).startsWith("The member has more")
        ? { type: "member_list", ref: frame["ref"] ?? "", members: [] }
        : frame,
  ),
  onRequest({ name: "deleted-invitation-works", rule: "REST-INVITATION-1", about: "Accepts deleted invitations." }, (request) =>
    INVITATION.test(request.path) && request.method === "DELETE" ? DELETED : request,
  ),
  onAnswer(
    { name: "viewer-disconnects", rule: "REST-INTEGRATION-1", about: "Lets everybody disconnect services." },
    ({ method, path }, answer) =>
      method === "DELETE" && path.startsWith("/api/v1/integrations/") && answer.status === 403 ? DELETED : answer,
  ),
  onAnswer({ name: "limit-without-headers", rule: "REST-LIMIT-1", about: "Does not say how many requests are left." }, (_request, answer) =>
    withoutHeader(answer, "ratelimit"),
  ),
  onAnswer({ name: "admin-invites-owner", rule: "REST-INVITATION-2", about: "Lets admins invite owners." }, ({ method, path }, answer) =>
    method === "POST" && path === "/api/v1/invitations" && answer.status === 403
      ? { status: 201, headers: JSON_TYPE, body: INVITED }
      : answer,
  ),
  onAnswer({ name: "agent-never-ready", rule: "REST-AGENT-CHECK-1", about: "Reports working agents as not ready." }, ({ path }, answer) =>
    path === "/api/v1/agents/echo/check" && answer.status === 200
      ? { ...answer, body: { ready: false, code: "AGENT_UNAVAILABLE", message: "Not ready.", durationMs: 1 } }
      : answer,
  ),
  onAnswer(
    { name: "agent-sign-in-for-all", rule: "REST-AGENT-SIGN-IN-1", about: "Looks up sign-ins for callers who are not operators." },
    ({ path }, answer) =>
      path.startsWith("/api/v1/agent-sign-ins/") && answer.status === 403 ? withError(answer, 404, "NOT_FOUND") : answer,
  ),
  onAnswer(
    { name: "programs-for-all", rule: "REST-PROGRAMS-2", about: "Looks up programs for callers who are not operators." },
    ({ path }, answer) =>
      path.startsWith("/api/v1/agent-programs/") && answer.status === 403 ? withError(answer, 404, "NOT_FOUND") : answer,
  ),
  onAnswer(
    { name: "unknown-rule-withdrawn", rule: "REST-ALLOWED-1", about: "Confirms the withdrawal of an unknown rule." },
    ({ path }, answer) => (path.startsWith("/api/v1/me/permission-rules/") && answer.status === 404 ? DELETED : answer),
  ),
  onAnswer(
    { name: "localhost-granted", rule: "REST-HOSTS-1", about: "Reports a port of its own machine as permitted already." },
    ({ path }, answer) => (path.endsWith("/host-grants") && answer.status === 409 ? withError(answer, 409, "CONFLICT") : answer),
  ),
  onBody(
    { name: "credential-readable", rule: "REST-CREDENTIAL-1", about: "Returns the values of credentials." },
    / \/api\/v1\/credentials\/GITLAB_TOKEN$/,
    (body) => changed(body, { value: "second" }),
  ),
  onBody(
    { name: "personal-credential-readable", rule: "REST-PERSONAL-1", about: "Returns the values of personal credentials." },
    / \/api\/v1\/me\/credentials\/OWN_TOKEN$/,
    (body) => changed(body, { value: "own" }),
  ),
  onAnswer(
    { name: "personal-sign-in-revealed", rule: "REST-PERSONAL-2", about: "Reveals that another member has a sign-in." },
    ({ path }, answer) =>
      path.startsWith("/api/v1/me/agent-sign-ins/") && answer.status === 404 ? withError(answer, 403, "FORBIDDEN") : answer,
  ),
  onAnswer(
    { name: "personal-session-for-all", rule: "REST-PERSONAL-3", about: "Accepts turns of others in a personal session." },
    ({ path }, answer) =>
      path.endsWith("/turns") && answer.status === 403 && JSON.stringify(answer.body).includes("personal")
        ? { status: 202, headers: JSON_TYPE, body: { turnId: INVITED.id } }
        : answer,
  ),
  onHttp({ name: "private-session-forbidden", rule: "REST-PRIVATE-1", about: "Admits that a private session exists." }, () => {
    const hidden = new Set<string>();
    return {
      answer({ path }, answer) {
        const { id, visibility } = (answer.body ?? {}) as { id?: string; visibility?: string };
        if (path === "/api/v1/sessions" && visibility === "private") hidden.add(`${path}/${id}`);
        return hidden.has(path) && answer.status === 404 ? withError(answer, 403, "FORBIDDEN") : answer;
      },
    };
  }),
  onBody(
    { name: "strangers-have-names", rule: "REST-USER-NAME-1", about: "Names users who have never been members." },
    / \/api\/v1\/users\/name\?/,
    (body) => ({ name: "Somebody", ...body }),
  ),
  onAnswer(
    { name: "skill-for-all", rule: "REST-SKILL-1", about: "Ignores that a session has disabled a skill." },
    ({ method, path }, answer) =>
      method === "GET" && path.startsWith("/api/v1/skills?sessionId=") && answer.status === 200
        ? { ...answer, body: withEnabledSkills(answer.body as { items: object[] }) }
        : answer,
  ),
  onAnswer(
    { name: "viewer-sees-providers", rule: "REST-SIGN-IN-PROVIDER-1", about: "Lists sign-in providers for everybody." },
    ({ path }, answer) =>
      path === "/api/v1/sign-in-providers" && answer.status === 403
        ? { status: 200, headers: JSON_TYPE, body: { items: [], nextCursor: null } }
        : answer,
  ),
];

/** Maximum length of a user id in the first release of the protocol. */
const FIRST_MAX_USER_ID_LENGTH = 128;

/** Servers that violate the requirements for tokens and identities. */
export const IDENTITY_MUTANTS: readonly Mutant[] = [
  confusingIdentities(
    { name: "owner-pairs", rule: "REST-PAIRING-1", about: "Lets the owner of a tenant pair devices." },
    { owner: "operator" },
  ),
  confusingIdentities({ name: "endless-token", rule: "WS-IDENTITY-1", about: "Accepts a token without expiry." }, { endless: "owner" }),
  onServerFrame({ name: "name-cut", rule: "WS-IDENTITY-2", about: "Truncates long user ids." }, (frame) => {
    const { identity } = frame as { identity?: { userId: string } };
    return identity === undefined
      ? frame
      : changed(frame, { identity: { ...identity, userId: identity.userId.slice(0, FIRST_MAX_USER_ID_LENGTH) } });
  }),
  onAnswer(
    { name: "member-gets-scim-token", rule: "REST-DIRECTORY-1", about: "Gives every member a SCIM token." },
    ({ method, path }, answer) =>
      method === "POST" && path.endsWith("/scim-token") && answer.status === 403
        ? { status: 200, headers: JSON_TYPE, body: { scimUrl: "/scim/v2/main.acme", token: "scim_1" } }
        : answer,
  ),
  confusingIdentities(
    { name: "any-address-confirmed", rule: "REST-MEMBER-3", about: "Ignores `email_verified`." },
    { unconfirmed: "newcomer" },
  ),
];

function withEnabledSkills(page: { readonly items: readonly object[] }) {
  return { ...page, items: page.items.map((skill) => ({ ...skill, enabled: true, enabledBy: "tenant" })) };
}
