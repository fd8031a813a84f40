import type { AuthorizationServerMetadata, OAuthClientInformationMixed } from "@modelcontextprotocol/client";
import type { McpConnection, McpOAuthConfig } from "../../../generated/gateway/types.ts";
import type { JobType } from "../../core/jobs/job.ts";
import type { Person } from "../../core/request/membership.ts";
import type { Statement } from "../../core/storage/requests.ts";

/** An MCP server of the tenant at which members sign in. */
export interface OAuthServer {
  readonly url: string;
  readonly oauth: McpOAuthConfig;
}

/** The results of discovery and registration. They are kept, so that a server cannot direct a code or refresh token elsewhere later. */
export interface Registration {
  /** See `bindingOf`. */
  readonly binding: string;
  readonly issuer: string;
  readonly metadata: AuthorizationServerMetadata;
  readonly resource?: string;
  /** Without the secret that an administrator has entered, which can change. */
  readonly client: OAuthClientInformationMixed;
}

/** A sign-in from which the member has not returned yet. */
export interface PendingSignIn {
  readonly registration: Registration;
  readonly state: string;
  readonly codeVerifier: string;
  readonly redirectUri: string;
  /** Unix milliseconds. */
  readonly expiresAt: number;
}

export interface Tokens {
  readonly access: string;
  readonly refresh: string | null;
  /** Unix milliseconds shortly before the access token expires; null if that is unknown. */
  readonly renewAt: number | null;
}

/** A member's access to a server. */
export interface Grant {
  readonly registration: Registration;
  /** Null once they cannot be renewed. */
  readonly tokens: Tokens | null;
}

/** One encrypted value for each member and name of a server. */
export interface ServerSecrets<Value> {
  /** Returns null if there is none. `value` is null if it cannot be decrypted; `id` changes with each write. */
  read(person: Person, name: string): Promise<{ readonly id: string; readonly value: Value | null } | null>;
  /** Returns the values of all members that can be decrypted, the least recently written first. */
  readAll(tenantId: string, name: string): Promise<Value[]>;
  /** @param others run in the same transaction */
  write(person: Person, name: string, value: Value, others: readonly Statement[]): Promise<void>;
  /** Replaces a value. Returns false if it was replaced or deleted since it was read. */
  replace(tenantId: string, id: string, value: Value): Promise<boolean>;
  /** Returns the statement that deletes the value of a member, by default those of all. */
  deletion(name: string, userId?: string): Statement;
}

export interface OAuthSecrets {
  readonly pending: ServerSecrets<PendingSignIn>;
  readonly grants: ServerSecrets<Grant>;
}

/** The grant of a removed member for the server `name`. Until it is revoked, it is stored under `holder`, which is not a user ID. */
export interface EndedGrant {
  readonly userId: string;
  readonly holder: string;
  readonly name: string;
}

export const REVOCATION_JOB: JobType<EndedGrant> = "member.revoke_mcp_connection";

/** Returns the settings of a server to which a member consents. A grant is valid only while they stay the same. Pure. */
export function bindingOf({ url, oauth: { clientId, scope } }: OAuthServer): string {
  return JSON.stringify([url, clientId, scope]);
}

/** Whether an access token has expired, or is about to. Pure. */
export function isDue({ renewAt }: Tokens, now: number): boolean {
  return renewAt !== null && now >= renewAt;
}

/** Returns the status of a connection that has a grant. Pure. */
export function statusOf(tokens: Tokens | null, now: number): McpConnection["status"] {
  return tokens === null || (tokens.refresh === null && isDue(tokens, now)) ? "expired" : "connected";
}
