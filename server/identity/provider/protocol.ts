import { PATHS } from "../../../generated/gateway/paths.ts";
import type { AcceptedInvitation, SignInMethod } from "../../../generated/gateway/types.ts";
import type { BuiltinIdentityConfig } from "../../core/config/identity.ts";
import type { CounterIncrement, WindowCount } from "../../core/util/gateways.ts";

/*
 * Messages between the gateway and its identity process, over the IPC channel of Node.js. The process knows who people are, the
 * gateway what they may do.
 */

/** Responses of a gateway that has invited everybody by address, for programs that run the process alone. */
export const WITHOUT_CLAIMS: ClaimAnswers = {
  confirmed: async () => true,
  unconfirmed: async () => true,
  "invited-address": async () => null,
  "take-address": async () => false,
  disown: async () => false,
};

/** Path of back-channel logout below `AUTH_PATH`. The ID of the provider follows. */
export const LOGOUT_PATH = "/sso/logout";

export const SSO_REQUIRED = { code: "SSO_REQUIRED", message: "This tenant requires single sign-on. Sign in with your company." } as const;

/** Responses of a gateway whose tenants have no directories, for programs that run the process alone. */
export const WITHOUT_DIRECTORIES: DirectoryAnswers = {
  "admit-arrival": async () => ({ rejection: null, userId: null }),
  arrived: async () => true,
  "sign-in-rules": async () => ({ isAllowed: true, maxAgeMs: null }),
};

/** Settings of the identity process. The first message that it receives. */
export interface IdentitySettings extends BuiltinIdentityConfig {
  readonly type: "start";
  /** Folder of the secrets, and of the database unless there is `databaseUrl`. */
  readonly folder: string;
  /** Whether the gateway has the secrets, in place of the folder. */
  readonly asksForSecrets?: boolean;
  /** Database of the cluster, which has the accounts of all its gateways; null if the gateway is alone. */
  readonly databaseUrl: string | null;
  /** Value of the header `PROXY_KEY_HEADER` in requests of the gateway. All others are rejected. */
  readonly proxyKey: string;
}

/** A single sign-on provider of a tenant. */
export interface SsoProvider {
  /** Tenant and name, as in the redirect URL. */
  readonly id: string;
  readonly tenantId: string;
  /** Name for people. */
  readonly company: string;
  readonly issuer: string;
  readonly clientId: string;
  /** Null if it cannot be decrypted. */
  readonly clientSecret: string | null;
  readonly endpoints: ProviderEndpoints;
  /** Email domains that were confirmed for the tenant. */
  readonly domains: readonly string[];
  /** Time after which its sessions end. */
  readonly maxAgeMs: number;
  /** Claim with the groups of a person. */
  readonly groupsClaim: string;
  /** Further scopes that a sign-in requests. */
  readonly scopes: readonly string[];
}

/** Endpoints of an OpenID Connect provider. */
export interface ProviderEndpoints {
  readonly authorization: string;
  readonly token: string;
  readonly keys: string;
  readonly userInfo: string | null;
  readonly authentication: "client_secret_basic" | "client_secret_post";
}

/** A person who has signed in. */
export interface SignedInPerson {
  readonly userId: string;
  readonly email: string;
  /** Whether the person has confirmed the address, or their company has. */
  readonly isVerified: boolean;
  /** Provider at which the session began; null if the person signed in at the gateway. Such a session opens only the provider's tenant. */
  readonly provider: string | null;
  /** Token of the invitation whose link the browser has opened. */
  readonly invitation?: string | null;
}

/** Questions that the process asks the gateway, with their answers. */
export interface IdentityQuestions extends DirectoryQuestions, ClaimQuestions {
  /** Whether an invitation is valid, and for an address unless that is null. */
  readonly "may-join": { readonly question: { readonly email: string | null; readonly invitation: string }; readonly answer: boolean };
  /** Adds a person to the tenant of an invitation. The answer is null if the invitation is not valid. */
  readonly accept: {
    readonly question: Pick<SignedInPerson, "userId" | "email" | "isVerified"> & { readonly invitation: string };
    readonly answer: AcceptedInvitation | null;
  };
  /** The role of a person in a tenant; null if there is none. With `storesAddress`, the member gets the person's address. */
  readonly membership: {
    readonly question: SignedInPerson & { readonly tenantId: string; readonly storesAddress: boolean };
    readonly answer: string | null;
  };
  /** Records an event in the journals of the person's tenants. */
  readonly record: { readonly question: { readonly event: SignInEvent }; readonly answer: true };
  /** Notifies the other gateways of a cluster that sessions have ended. Once it is answered, none of them accepts their tokens. */
  readonly announce: { readonly question: { readonly sessionIds: readonly string[] }; readonly answer: true };
  /** Adds to the count of a rate limit for all gateways of a cluster. The result is null if PostgreSQL does not respond. */
  readonly count: { readonly question: CounterIncrement; readonly answer: WindowCount | null };
  /** The text of the file with the secrets; null if there is none. */
  readonly secrets: { readonly question: { readonly mayCreate: boolean }; readonly answer: string | null };
  /** The tenants of a person. */
  readonly tenants: { readonly question: SignedInPerson; readonly answer: readonly TenantOfPerson[] };
  /** The single sign-on providers. */
  readonly companies: { readonly question: object; readonly answer: SsoProviders };
}

/** A change of the ways in which a person signs in. */
export type AccountChange = "password_changed" | "passkey_added" | "passkey_removed" | "two_factor_enabled" | "two_factor_disabled";

/** Something that happened to the account of a person. */
export interface SignInEvent {
  readonly kind: "signed_in" | "signed_out" | "expired" | "failed" | AccountChange;
  readonly userId: string;
  /** Session that began or ended; null for other events. */
  readonly sessionId: string | null;
  /** IP address; null if nobody asked for it. */
  readonly address: string | null;
  /** Whether a second factor was used, or was wrong. */
  readonly secondFactor: boolean;
  /** Method by which a session began; null for other events. */
  readonly method: SignInMethod | null;
  /** Single sign-on provider at which a session began; null otherwise. */
  readonly provider: string | null;
  /** Unix milliseconds. */
  readonly time: number;
}

export interface SsoProviders {
  readonly providers: readonly SsoProvider[];
  /** Tenants whose providers could not be read. */
  readonly unreadable: readonly string[];
  /** IDs of the providers that the sign-in page offers to everybody. */
  readonly offered: readonly string[];
}

export interface TenantOfPerson {
  readonly tenantId: string;
  readonly role: string;
}

export type IdentityQuestion = {
  [Kind in keyof IdentityQuestions]: { readonly type: Kind; readonly id: number } & IdentityQuestions[Kind]["question"];
}[keyof IdentityQuestions];

/** Functions that answer questions. */
export type Answers<Kinds extends keyof IdentityQuestions> = {
  readonly [Kind in Kinds]: (question: IdentityQuestions[Kind]["question"]) => Promise<IdentityQuestions[Kind]["answer"]>;
};

/** Functions of the process that the gateway calls; see `OwnIdentity`. */
export interface IdentityCalls {
  companiesChanged(): Promise<void>;
  nameOf(userId: string): Promise<string | null>;
  /** Lists the applications that a person has allowed in a tenant. */
  applicationsOf(tenantId: string, userId: string): Promise<{ id: string; name: string }[]>;
  command(command: AccountCommand): Promise<boolean>;
  erase(tenantId: string | null, userIds: readonly string[]): Promise<void>;
}

/** Messages of the process. */
export type FromIdentity =
  | IdentityQuestion
  /** The process listens. `ended` are the sessions that ended recently, which a restarted gateway does not know. */
  | { readonly type: "ready"; readonly port: number; readonly ended: readonly string[] }
  /** Sessions ended. Their tokens must not be accepted any more. */
  | { readonly type: "ended"; readonly sessionIds: readonly string[] }
  /** Outcome of a call. */
  | { readonly type: "result"; readonly id: number; readonly result: unknown }
  | { readonly type: "no-result"; readonly id: number; readonly reason: string }
  /** The process cannot start. It tries again. */
  | { readonly type: "failed"; readonly reason: string };

/** Messages of the gateway. */
export type ToIdentity =
  | IdentitySettings
  | { readonly type: "call"; readonly id: number; readonly name: keyof IdentityCalls; readonly parameters: readonly unknown[] }
  | { readonly type: "answer"; readonly id: number; readonly answer: unknown }
  /** The gateway could not respond. */
  | { readonly type: "no-answer"; readonly id: number };

export const PROXY_KEY_HEADER = "x-diminuendo-proxy";
/** Header with the caller's address, which the gateway sets. */
export const ADDRESS_HEADER = "x-diminuendo-address";
/** Path of all endpoints, below the public URL. */
export const AUTH_PATH = "/auth";
/** Path of the key set, below `AUTH_PATH`. */
export const KEYS_PATH = "/.well-known/jwks.json";
/** Audience of the access tokens. */
export const AUDIENCE = "diminuendo";
/** Lifetime of an access token, in seconds. */
export const TOKEN_LIFETIME_S = 600;
/** Time for which the gateway has to remember an ended session: its tokens have expired afterwards, whatever the clocks say. */
export const ENDED_MS = (TOKEN_LIFETIME_S + 60) * 1000;

/* OAuth for applications, which are clients of the MCP endpoint. */

/** Path of the authorization endpoint, below the public URL. */
export const CONSENT_PAGE = "/authorize";
/** Paths of the other endpoints, below `AUTH_PATH`. */
export const OAUTH_PATHS = { registration: "/oauth/register", token: "/oauth/token", revocation: "/oauth/revoke" } as const;
export const GRANT_TYPES: readonly string[] = ["authorization_code", "refresh_token"];

export function issuerUrl(publicUrl: string): string {
  return new URL(publicUrl + AUTH_PATH).href;
}

/** Returns the audience of the tokens of applications. */
export function mcpResource(publicUrl: string): string {
  return new URL(publicUrl.replace(/(?<!\/)\/+$/, "") + PATHS["Mcp.send"]).href;
}

/* Messages about addresses that nobody has confirmed. */

/** Grounds for a new account: the token of an invitation, or the single sign-on provider that has verified the address. */
export type Grounds = { readonly invitation: string } | { readonly provider: string };

/** Returns the address that an account gets when it loses its own. */
export function placeholderAddress(userId: string): string {
  return `${userId.toLowerCase()}@released.invalid`;
}

/** Questions of the process; see `IdentityQuestions`. */
interface ClaimQuestions {
  /** Reports that a person has confirmed their address by email. */
  readonly confirmed: { readonly question: { readonly userId: string; readonly email: string }; readonly answer: true };
  /** Reports all accounts that have not confirmed their address. */
  readonly unconfirmed: { readonly question: { readonly userIds: readonly string[] }; readonly answer: true };
  /** Address that an open invitation is for; null if it is for anybody. */
  readonly "invited-address": { readonly question: { readonly invitation: string }; readonly answer: string | null };
  /** Whether a newcomer gets the address of the account `userId`, which has not confirmed it. If so, its member gets the placeholder. */
  readonly "take-address": { readonly question: Grounds & { readonly userId: string; readonly email: string }; readonly answer: boolean };
  /**
   * Deletes the API keys and personal data of a person in the tenants in which their address is unconfirmed. The answer is false if there is
   * no such tenant, and another one has confirmed the address.
   */
  readonly disown: { readonly question: { readonly userId: string }; readonly answer: boolean };
}

export type ClaimAnswers = Answers<keyof ClaimQuestions>;

/* Messages about what the directories of companies decide. */

/** A person who has signed in at a single sign-on provider. */
export interface Arrival {
  readonly provider: string;
  readonly sub: string;
  /** In lower case. */
  readonly email: string;
  /** Whether the provider has verified the address; null if it does not report that. */
  readonly isVerified: boolean | null;
}

/** The decision of a directory about an arrival. */
export interface Admission {
  readonly rejection: "DEACTIVATED" | "ADDRESS_UNVERIFIED" | null;
  /** ID for a new account, because a member waits under it; null for any. */
  readonly userId: string | null;
}

/** Demands of a tenant on a sign-in. */
export interface SignInRules {
  /** False if the person has to use single sign-on instead. */
  readonly isAllowed: boolean;
  /** Null if the sign-in does not end by its age. */
  readonly maxAgeMs: number | null;
}

/** Questions of the process; see `IdentityQuestions`. */
interface DirectoryQuestions {
  readonly "admit-arrival": { readonly question: Arrival; readonly answer: Admission };
  /** Reports the account and the groups of an arrival. The answer is false if the directory has deactivated the person. */
  readonly arrived: {
    readonly question: Arrival & { readonly userId: string; readonly groups: readonly string[] };
    readonly answer: boolean;
  };
  /** The rules of a tenant for one of its members. */
  readonly "sign-in-rules": {
    readonly question: { readonly tenantId: string; readonly userId: string; readonly provider: string | null };
    readonly answer: SignInRules;
  };
}

export type DirectoryAnswers = Answers<keyof DirectoryQuestions>;

/** Commands of the gateway. Each has a boolean result. */
export type AccountCommand = { readonly userId: string } & (
  | { readonly kind: "has-own-sign-in" }
  /** Ends the sessions that began at the providers of a tenant, or all sessions if that is null. */
  | { readonly kind: "end-sign-ins"; readonly tenantId: string | null }
  /** Revokes the applications that were allowed in a tenant until a time, in Unix milliseconds. */
  | { readonly kind: "end-applications"; readonly tenantId: string; readonly before: number }
  /** Changes an account that can sign in only at a provider. The result is whether the account has the address then. */
  | { readonly kind: "describe"; readonly provider: string; readonly name: string | null; readonly email: string }
);

/** The accounts, as directories use them. */
export interface DirectoryAccounts {
  /** @throws GatewayError SHUTTING_DOWN while the process is not ready, UPSTREAM_TIMEOUT */
  command(command: AccountCommand): Promise<boolean>;
}
