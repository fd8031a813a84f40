import type { SignInMethod } from "../../../generated/gateway/types.ts";
import type { SocialClient } from "../../core/config/social-sign-in.ts";
import type { CounterIncrement, WindowCount } from "../../core/util/gateways.ts";
import type { ClaimQuestions } from "./claim-protocol.ts";
import type { AccountCommand, DirectoryQuestions } from "./directory-protocol.ts";

/*
 * Messages between the gateway and its identity process, over the IPC channel of Node.js. The process knows who people are, the
 * gateway what they may do.
 */

/** Settings of the identity process. The first message that it receives. */
export interface IdentitySettings {
  readonly type: "start";
  /** URL at which people reach the gateway, without a trailing slash. */
  readonly publicUrl: string;
  /** Folder of the secrets, and of the database unless there is `databaseUrl`. */
  readonly folder: string;
  /** Database of the cluster, which has the accounts of all its gateways; null if the gateway is alone. */
  readonly databaseUrl: string | null;
  /** Value of the header `PROXY_KEY_HEADER` in requests of the gateway. All others are rejected. */
  readonly proxyKey: string;
  /** Mail server; null to send no email. */
  readonly smtpUrl: string | null;
  /** Sender of email. */
  readonly mailFrom: string;
  /** Whether people may create an account without an invitation. */
  readonly isOpen: boolean;
  /** Private addresses and ranges in which single sign-on providers may be. */
  readonly providerNetworks: readonly string[];
  /** Registrations at GitHub, Google and Microsoft; by default none. */
  readonly socialClients?: readonly SocialClient[];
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
    readonly answer: TenantOfPerson | null;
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
  /** Adds to the count of a rate limit for all gateways of a cluster. The answer is null if PostgreSQL does not answer. */
  readonly count: { readonly question: CounterIncrement; readonly answer: WindowCount | null };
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

/** Messages of the process. */
export type FromIdentity =
  | IdentityQuestion
  /** The process listens. `ended` are the sessions that ended recently, which a restarted gateway does not know. */
  | { readonly type: "ready"; readonly port: number; readonly ended: readonly string[] }
  /** Sessions ended. Their tokens must not be accepted any more. */
  | { readonly type: "ended"; readonly sessionIds: readonly string[] }
  /** Answer to `erase`. `failure` is null if it has succeeded. */
  | { readonly type: "erased"; readonly failure: string | null }
  /** Answer to `find-name`. `name` is null if the account does not exist or cannot be read. */
  | { readonly type: "name"; readonly id: number; readonly name: string | null }
  /** Answer to `command`. `result` is null if it has failed. */
  | { readonly type: "commanded"; readonly id: number; readonly result: boolean | null }
  /** The process cannot start. It tries again. */
  | { readonly type: "failed"; readonly reason: string };

/** Messages of the gateway. */
export type ToIdentity =
  | IdentitySettings
  /** Single sign-on providers have changed. */
  | { readonly type: "companies-changed" }
  /** Removes accounts. With a tenant, which is being purged, also what is stored about its providers. */
  | { readonly type: "erase"; readonly tenantId: string | null; readonly userIds: readonly string[] }
  /** Asks for the name of an account. */
  | { readonly type: "find-name"; readonly id: number; readonly userId: string }
  | { readonly type: "command"; readonly id: number; readonly command: AccountCommand }
  | { readonly type: "answer"; readonly id: number; readonly answer: unknown }
  /** The gateway could not answer. */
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
