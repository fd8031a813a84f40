// Generated from spec/routes/*.tsp by `npm run generate`. Do not edit.

import type { AcceptedInvitation, AccessToken, AccessTokenRequest, AccountAddress, AccountPasskey, AccountProviders, AccountSessions, AccountTenants, AllowedApplication, AnswerForm, ApplicationMetadata, ApplicationToRevoke, ApplicationTokenRequest, ApplicationTokenToRevoke, ApplicationTokens, Consent, ConsentQuestion, ConsentRequest, CurrentPassword, CurrentSignIn, DeviceCodeRequest, DeviceCodes, DeviceToken, DeviceTokenRequest, DeviceUserCode, InvitationToOpen, NewAccount, OneTimeCode, OpenedInvitation, PasskeyProof, PasskeyReference, PasswordAccepted, PasswordChange, PasswordReset, PasswordSignIn, ProviderSignInRequest, RegisteredApplication, SignInProof, SignOutRequest, SignOutResult, SocialLink, SocialServices, SocialSignInPage, SocialSignInRequest, TwoFactorEnrolment } from "./types.ts";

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
  accountPages: {
    currentSignIn: { method: "GET", path: "/auth/get-session" },
    signUp: { method: "POST", path: "/auth/sign-up/email", body: {"type":"object","properties":{"name":{"type":"string"},"email":{"type":"string"},"password":{"type":"string","format":"password"}},"required":["name","email","password"]} as BodySchema<NewAccount> },
    signInWithPassword: { method: "POST", path: "/auth/sign-in/email", body: {"type":"object","properties":{"email":{"type":"string"},"password":{"type":"string","format":"password"}},"required":["email","password"]} as BodySchema<PasswordSignIn> },
    signInAtProvider: { method: "POST", path: "/auth/sign-in/sso", body: {"type":"object","properties":{"providerId":{"type":"string"},"email":{"type":"string"},"callbackURL":{"type":"string","minLength":1,"maxLength":2000},"errorCallbackURL":{"type":"string","minLength":1,"maxLength":2000}},"required":["callbackURL"]} as BodySchema<ProviderSignInRequest> },
    signOut: { method: "POST", path: "/auth/sign-out", body: {"type":"object","properties":{},"required":[]} as BodySchema<{
}> },
    sendConfirmation: { method: "POST", path: "/auth/send-verification-email", body: {"type":"object","properties":{"email":{"type":"string"}},"required":["email"]} as BodySchema<AccountAddress> },
    confirmAddress: { method: "GET", path: "/auth/verify-email" },
    requestReset: { method: "POST", path: "/auth/request-password-reset", body: {"type":"object","properties":{"email":{"type":"string"}},"required":["email"]} as BodySchema<AccountAddress> },
    resetPassword: { method: "POST", path: "/auth/reset-password", body: {"type":"object","properties":{"token":{"type":"string","format":"password"},"newPassword":{"type":"string","format":"password"}},"required":["token","newPassword"]} as BodySchema<PasswordReset> },
    changePassword: { method: "POST", path: "/auth/change-password", body: {"type":"object","properties":{"currentPassword":{"type":"string","format":"password"},"newPassword":{"type":"string","format":"password"}},"required":["currentPassword","newPassword"]} as BodySchema<PasswordChange> },
    enableCodes: { method: "POST", path: "/auth/two-factor/enable", body: {"type":"object","properties":{"password":{"type":"string","format":"password"}},"required":["password"]} as BodySchema<CurrentPassword> },
    disableCodes: { method: "POST", path: "/auth/two-factor/disable", body: {"type":"object","properties":{"password":{"type":"string","format":"password"}},"required":["password"]} as BodySchema<CurrentPassword> },
    verifyCode: { method: "POST", path: "/auth/two-factor/verify-totp", body: {"type":"object","properties":{"code":{"type":"string","format":"password"}},"required":["code"]} as BodySchema<OneTimeCode> },
    verifyBackupCode: { method: "POST", path: "/auth/two-factor/verify-backup-code", body: {"type":"object","properties":{"code":{"type":"string","format":"password"}},"required":["code"]} as BodySchema<OneTimeCode> },
    passkeys: { method: "GET", path: "/auth/passkey/list-user-passkeys" },
    beginPasskey: { method: "GET", path: "/auth/passkey/generate-register-options" },
    addPasskey: { method: "POST", path: "/auth/passkey/verify-registration", body: {"type":"object","properties":{"response":{},"name":{"type":"string"}},"required":["response"]} as BodySchema<PasskeyProof> },
    deletePasskey: { method: "POST", path: "/auth/passkey/delete-passkey", body: {"type":"object","properties":{"id":{"type":"string"}},"required":["id"]} as BodySchema<PasskeyReference> },
    beginPasskeySignIn: { method: "GET", path: "/auth/passkey/generate-authenticate-options" },
    signInWithPasskey: { method: "POST", path: "/auth/passkey/verify-authentication", body: {"type":"object","properties":{"response":{},"name":{"type":"string"}},"required":["response"]} as BodySchema<PasskeyProof> },
    openDevice: { method: "GET", path: "/auth/device" },
    approveDevice: { method: "POST", path: "/auth/device/approve", body: {"type":"object","properties":{"userCode":{"type":"string"}},"required":["userCode"]} as BodySchema<DeviceUserCode> },
    denyDevice: { method: "POST", path: "/auth/device/deny", body: {"type":"object","properties":{"userCode":{"type":"string"}},"required":["userCode"]} as BodySchema<DeviceUserCode> },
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

/** Arguments and responses of the endpoints below `/auth/`, by path. */
export interface AuthCalls {
  "device/code": { request: [body: DeviceCodeRequest]; response: DeviceCodes };
  "device/token": { request: [body: DeviceTokenRequest]; response: DeviceToken };
  "tenants": { request: [body: SignInProof]; response: AccountTenants };
  "access-token": { request: [body: AccessTokenRequest]; response: AccessToken };
  "sessions": { request: []; response: AccountSessions };
  "sessions/end": { request: [body: SignOutRequest]; response: SignOutResult };
  "invitation": { request: [body: InvitationToOpen]; response: OpenedInvitation };
  "accept": { request: [body: {
}]; response: AcceptedInvitation };
  "providers": { request: []; response: AccountProviders };
  "providers/linked": { request: []; response: AccountProviders };
  "services": { request: []; response: SocialServices };
  "services/linked": { request: []; response: SocialServices };
  "sign-in/social": { request: [body: SocialSignInRequest]; response: SocialSignInPage };
  "services/link": { request: [body: SocialSignInRequest]; response: SocialSignInPage };
  "services/unlink": { request: [body: SocialLink]; response: {
  success: true;
} };
  "get-session": { request: []; response: CurrentSignIn | null };
  "sign-up/email": { request: [body: NewAccount]; response: Record<string, unknown> };
  "sign-in/email": { request: [body: PasswordSignIn]; response: PasswordAccepted };
  "sign-in/sso": { request: [body: ProviderSignInRequest]; response: SocialSignInPage };
  "sign-out": { request: [body: {
}]; response: Record<string, unknown> };
  "send-verification-email": { request: [body: AccountAddress]; response: Record<string, unknown> };
  "verify-email": { request: [body: undefined, query: { token: string }]; response: Record<string, unknown> };
  "request-password-reset": { request: [body: AccountAddress]; response: Record<string, unknown> };
  "reset-password": { request: [body: PasswordReset]; response: Record<string, unknown> };
  "change-password": { request: [body: PasswordChange]; response: Record<string, unknown> };
  "two-factor/enable": { request: [body: CurrentPassword]; response: TwoFactorEnrolment };
  "two-factor/disable": { request: [body: CurrentPassword]; response: Record<string, unknown> };
  "two-factor/verify-totp": { request: [body: OneTimeCode]; response: Record<string, unknown> };
  "two-factor/verify-backup-code": { request: [body: OneTimeCode]; response: Record<string, unknown> };
  "passkey/list-user-passkeys": { request: []; response: AccountPasskey[] };
  "passkey/generate-register-options": { request: []; response: Record<string, unknown> };
  "passkey/verify-registration": { request: [body: PasskeyProof]; response: Record<string, unknown> };
  "passkey/delete-passkey": { request: [body: PasskeyReference]; response: Record<string, unknown> };
  "passkey/generate-authenticate-options": { request: []; response: Record<string, unknown> };
  "passkey/verify-authentication": { request: [body: PasskeyProof]; response: Record<string, unknown> };
  "device": { request: [body: undefined, query: { user_code: string }]; response: Record<string, unknown> };
  "device/approve": { request: [body: DeviceUserCode]; response: Record<string, unknown> };
  "device/deny": { request: [body: DeviceUserCode]; response: Record<string, unknown> };
  "oauth/register": { request: [body: ApplicationMetadata]; response: RegisteredApplication };
  "oauth/token": { request: [body: ApplicationTokenRequest]; response: ApplicationTokens };
  "oauth/revoke": { request: [body: ApplicationTokenToRevoke]; response: unknown };
  "applications/request": { request: [body: ConsentRequest]; response: ConsentQuestion };
  "applications/allow": { request: [body: Consent]; response: {
  /** Address that passes the code to the application. */
  url: string;
} };
  "applications": { request: []; response: {
  /** The applications, the most recently used first. */
  applications: AllowedApplication[];
} };
  "applications/revoke": { request: [body: ApplicationToRevoke]; response: SignOutResult };
}
