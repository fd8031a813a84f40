import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import { VISITOR, type Visit, VisitorAccess } from "../../../core/request/visitor.ts";
import { SignedTokens } from "../../../core/security/signed-tokens.ts";
import { eventEntry } from "../../../core/storage/journal-entry.ts";
import type { Signer } from "../../../files/uploads/file-links.ts";
import { ACCESS_ENDS, type Authenticated, type OpenAccess } from "../access/open-access.ts";
import type { ApiKeyDirectory } from "../api-keys/api-key-directory.ts";
import { ROOM_TOKEN } from "../auth/authenticator.ts";
import { authFailed } from "../auth/token-claims.ts";

export interface RoomTokensOptions extends Pick<ModuleContext, "storage" | "encryptionKeys" | "gate" | "now"> {
  readonly apiKeys: Pick<ApiKeyDirectory, "accessOf">;
  readonly access: Pick<OpenAccess, "end">;
  /** Returns the ID of the log of each room; null for a room that does not exist. */
  readonly roomLogIds: (tenantId: string, roomIds: readonly string[]) => Promise<(string | null)[]>;
}

interface RoomClaims {
  readonly issuer: Signer;
  readonly visit: Visit;
  /** The `logPrefix` of each room of `visit`, joined by commas to keep the token small. Absent in the tokens of version 0.3.0. */
  readonly logs?: string;
  /** Unix milliseconds. */
  readonly expiresAt: number;
}

/** Number of characters of a log's ID that distinguish a room from later ones with the same ID. */
const LOG_PREFIX_LENGTH = 8;

/** Reads the last revocation of a visitor by its subject. The journal is its only record, and keeps it longer than any token is valid. */
export const LAST_REVOCATION = "SELECT sequence FROM journal WHERE subject = ? ORDER BY sequence DESC LIMIT 1";

/**
 * Issues, verifies and revokes room tokens. They are signed and not stored. Each names the last revocation of its visitor, and is invalid
 * once there is a later one, so the order of the two depends on no clock.
 */
export class RoomTokens implements rest.RoomTokensOperations<Call> {
  readonly #options: RoomTokensOptions;
  readonly #tokens: SignedTokens<RoomClaims>;

  constructor(options: RoomTokensOptions) {
    this.#options = options;
    this.#tokens = new SignedTokens("room", options.encryptionKeys, options.now);
  }

  async create({ body: { visitorId, rooms, expiresInSeconds } }: rest.RoomTokensCreateInput, { membership }: Call) {
    const { apiKeys, roomLogIds, now } = this.#options;
    const { tenantId, userId, key } = membership;
    const repeated = rooms.findIndex(({ roomId }, index) => rooms.findIndex((other) => other.roomId === roomId) < index);
    if (repeated !== -1) throw invalidField(`/rooms/${repeated}/roomId`, "must be unique");
    if (rooms.some(({ send }) => send.length > 0)) requirePermission(membership, "room:write");
    const roomIds = rooms.map(({ roomId }) => roomId);
    const logs = (await roomLogIds(tenantId, roomIds)).map((logId) => logId?.slice(0, LOG_PREFIX_LENGTH) ?? "").join();
    const issuer = { tenantId, userId, keyId: key?.id ?? null };
    const grants = rooms.map(({ roomId, send, receive, presence }) => ({ roomId, send, receive, ...(presence && { presence }) }));
    const visit = { visitorId, rooms: grants, generation: await this.#generation(tenantId, visitorId) };
    const access = await apiKeys.accessOf(issuer);
    const issuedAt = now();
    const expiresAt = earliest(issuedAt + expiresInSeconds * 1000, access);
    // The expiry of the signature is rounded down to seconds.
    const token = ROOM_TOKEN + (await this.#tokens.sign({ issuer, visit, logs, expiresAt }, expiresInSeconds + 1)).token;
    if (token.length > LIMITS.roomTokenBytes) throw invalidField("/rooms", `must fit into a token of ${LIMITS.roomTokenBytes} bytes`);
    const lifetime = { expiresAt: new Date(expiresAt).toISOString(), expiresInMs: Math.max(expiresAt - issuedAt, 0) };
    return { status: 200, body: { token, userId: VISITOR + visitorId, ...lifetime } } as const;
  }

  async revoke({ body: { visitorId } }: rest.RoomTokensRevokeInput, { membership: { tenantId }, actor }: Call) {
    const { storage, access } = this.#options;
    const entry = eventEntry(actor, {
      type: "visitor.revoked",
      subject: subjectOf(visitorId),
      data: { visitorId },
      before: {},
      after: null,
    });
    await storage.transact({ kind: "registry", tenantId }, [entry]);
    endVisits(access, tenantId, visitorId, await this.#generation(tenantId, visitorId));
    return { status: 204 } as const;
  }

  /**
   * Authenticates a visitor. Failures do not count as attempts: a signature cannot be guessed, and expired tokens must not lock out the
   * members at the same address.
   *
   * @throws GatewayError AUTH_FAILED, TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async authenticate(token: string): Promise<Authenticated> {
    const { apiKeys, gate, now } = this.#options;
    const claims = await this.#tokens.read(token.slice(ROOM_TOKEN.length));
    if (claims === null || claims.expiresAt <= now()) throw authFailed("The room token is invalid or has expired. Ask for a new one.");
    const { issuer } = claims;
    const prefixes = claims.logs?.split(",") ?? [];
    const visit = { ...claims.visit, rooms: claims.visit.rooms.map((grant, index) => ({ ...grant, logPrefix: prefixes[index] ?? "" })) };
    gate.check(issuer.tenantId);
    const access = await apiKeys.accessOf(issuer);
    const membership = access && new VisitorAccess(access.membership, visit);
    if (!membership?.may("room:read") || visit.generation < (await this.#generation(issuer.tenantId, visit.visitorId))) {
      throw authFailed(ACCESS_ENDS.visitRevoked.reason);
    }
    return { membership, expiresAt: earliest(claims.expiresAt, access) };
  }

  async #generation(tenantId: string, visitorId: string): Promise<number> {
    const { storage } = this.#options;
    const [last] = await storage.query<{ sequence: number }>({ kind: "registry", tenantId }, LAST_REVOCATION, [subjectOf(visitorId)]);
    return last?.sequence ?? 0;
  }
}

/** Closes all that a visitor has open with tokens from before a revocation. */
export function endVisits(access: Pick<OpenAccess, "end">, tenantId: string, visitorId: string, generation: number): void {
  const isRevoked = (visit: Visit) => visit.visitorId === visitorId && visit.generation < generation;
  access.end((held) => held instanceof VisitorAccess && held.tenantId === tenantId && isRevoked(held.visit), ACCESS_ENDS.visitRevoked);
}

/** Returns the field by which a visitor learns when to renew their token; nothing for other callers. */
export function lifetimeOf({ membership, expiresAt }: Authenticated, now: number): { expiresInMs?: number } {
  return membership instanceof VisitorAccess && expiresAt !== null ? { expiresInMs: Math.max(expiresAt - now, 0) } : {};
}

function subjectOf(visitorId: string): string {
  return `visitors/${visitorId}`;
}

function earliest(expiresAt: number, issuer: Authenticated | null): number {
  return Math.min(expiresAt, issuer?.expiresAt ?? expiresAt);
}
