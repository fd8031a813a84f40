// Generated from spec/routes/*.tsp by `npm run generate`. Do not edit.

import type { AccessTokenRequest, AnswerForm, ApplicationMetadata, ApplicationToRevoke, ApplicationTokenRequest, ApplicationTokenToRevoke, Consent, ConsentRequest, DeviceCodeRequest, DeviceTokenRequest, InvitationToOpen, SignInProof, SignOutRequest, SocialLink, SocialSignInRequest } from "./types.ts";

/** JSON Schema of a request body, without references. */
export type BodySchema<Body> = Record<string, unknown> & { default?: Body };

export const CUSTOM_ROUTES = {
  signIn: {
    deviceCode: { method: "POST", path: "/auth/device/code", body: {"type":"object","properties":{"client_id":{"type":"string","const":"diminuendo-cli"}},"required":["client_id"]} as BodySchema<DeviceCodeRequest> },
    deviceToken: { method: "POST", path: "/auth/device/token", body: {"type":"object","properties":{"grant_type":{"type":"string","const":"urn:ietf:params:oauth:grant-type:device_code"},"client_id":{"type":"string","const":"diminuendo-cli"},"device_code":{"type":"string","format":"password"}},"required":["grant_type","client_id","device_code"]} as BodySchema<DeviceTokenRequest> },
    tenants: { method: "POST", path: "/auth/tenants", body: {"type":"object","properties":{"refreshToken":{"type":"string","maxLength":200,"format":"password"}},"required":[]} as BodySchema<SignInProof> },
    accessToken: { method: "POST", path: "/auth/access-token", body: {"type":"object","properties":{"tenantId":{"type":"string","maxLength":64},"refreshToken":{"type":"string","maxLength":200,"format":"password"}},"required":["tenantId"]} as BodySchema<AccessTokenRequest> },
    sessions: { method: "GET", path: "/auth/sessions" },
    endSessions: { method: "POST", path: "/auth/sessions/end", body: {"type":"object","properties":{"id":{"type":"string","maxLength":100},"others":{"type":"boolean","const":true},"refreshToken":{"type":"string","maxLength":200,"format":"password"}},"required":[]} as BodySchema<SignOutRequest> },
    openInvitation: { method: "POST", path: "/auth/invitation", body: {"type":"object","properties":{"token":{"type":"string","minLength":1,"maxLength":500,"format":"password"},"isNotMine":{"type":"boolean"}},"required":["token"]} as BodySchema<InvitationToOpen> },
    accept: { method: "POST", path: "/auth/accept", body: {"type":"object","properties":{},"required":[]} as BodySchema<{
}> },
    providers: { method: "GET", path: "/auth/providers" },
    linkedProviders: { method: "GET", path: "/auth/providers/linked" },
    services: { method: "GET", path: "/auth/services" },
    linkedServices: { method: "GET", path: "/auth/services/linked" },
    signInAtService: { method: "POST", path: "/auth/sign-in/social", body: {"type":"object","properties":{"provider":{"type":"string"},"callbackURL":{"type":"string","minLength":1,"maxLength":2000},"errorCallbackURL":{"type":"string","minLength":1,"maxLength":2000}},"required":["provider","callbackURL"]} as BodySchema<SocialSignInRequest> },
    linkService: { method: "POST", path: "/auth/services/link", body: {"type":"object","properties":{"provider":{"type":"string"},"callbackURL":{"type":"string","minLength":1,"maxLength":2000},"errorCallbackURL":{"type":"string","minLength":1,"maxLength":2000}},"required":["provider","callbackURL"]} as BodySchema<SocialSignInRequest> },
    unlinkService: { method: "POST", path: "/auth/services/unlink", body: {"type":"object","properties":{"provider":{"type":"string","enum":["github","google","microsoft"]}},"required":["provider"]} as BodySchema<SocialLink> },
  },
  mcpDiscovery: {
    resource: { method: "GET", path: "/.well-known/oauth-protected-resource/api/v1/mcp" },
    server: { method: "GET", path: "/.well-known/oauth-authorization-server/auth" },
  },
  applications: {
    register: { method: "POST", path: "/auth/oauth/register", body: {"type":"object","properties":{"client_name":{"anyOf":[{"type":"string"},{"type":"null"}]},"redirect_uris":{"type":"array","items":{"type":"string"}}},"required":["redirect_uris"]} as BodySchema<ApplicationMetadata> },
    token: { method: "POST", path: "/auth/oauth/token", body: {"type":"object","properties":{"grant_type":{"type":"string","enum":["authorization_code","refresh_token"]},"client_id":{"type":"string"},"code":{"type":"string","format":"password"},"code_verifier":{"type":"string","format":"password"},"redirect_uri":{"type":"string"},"refresh_token":{"type":"string","format":"password"},"scope":{"type":"string"},"resource":{"type":"string"}},"required":["grant_type","client_id"]} as BodySchema<ApplicationTokenRequest> },
    revokeToken: { method: "POST", path: "/auth/oauth/revoke", body: {"type":"object","properties":{"token":{"type":"string","format":"password"}},"required":["token"]} as BodySchema<ApplicationTokenToRevoke> },
    describe: { method: "POST", path: "/auth/applications/request", body: {"type":"object","properties":{"query":{"type":"string"}},"required":["query"]} as BodySchema<ConsentRequest> },
    allow: { method: "POST", path: "/auth/applications/allow", body: {"type":"object","properties":{"query":{"type":"string"},"tenantId":{"type":"string","maxLength":64},"scopes":{"type":"array","items":{"type":"string"}}},"required":["query","tenantId","scopes"]} as BodySchema<Consent> },
    list: { method: "GET", path: "/auth/applications" },
    revoke: { method: "POST", path: "/auth/applications/revoke", body: {"type":"object","properties":{"id":{"type":"string","maxLength":100}},"required":["id"]} as BodySchema<ApplicationToRevoke> },
  },
  incomingHooks: {
    automation: { method: "POST", path: "/hooks/:automationId/:secret" },
    slack: { method: "POST", path: "/hooks/slack/:tenantId" },
    linear: { method: "POST", path: "/hooks/linear/:tenantId" },
  },
  answerLinks: {
    show: { method: "GET", path: "/answer/:token" },
    answer: { method: "POST", path: "/answer/:token", body: {"type":"object","properties":{"choice":{"type":"string"},"text":{"type":"string"}},"required":[]} as BodySchema<AnswerForm> },
  },
} as const;
