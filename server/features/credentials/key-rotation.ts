import type { UnreadableSecret } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { OperatorAuthority } from "../../core/platform/operator-authority.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { SealedSecretError, type SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { type Actor, eventEntry } from "../../core/storage/journal-entry.ts";
import { onAllGateways, Unreachable } from "../../core/util/gateways.ts";
import type { SealedRecord, SealedRecords } from "../../core/util/sealed-record.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";

/** Result of a rotation. */
export interface RotationResult {
  /** Number of secrets that were re-encrypted. */
  readonly reencrypted: number;
  readonly unreadable: readonly UnreadableSecret[];
}

/** Number of passes over the secrets of a tenant. Only a secret that changes all the time needs more than two. */
const MAX_PASSES = 10;

/**
 * Encrypts stored secrets with the current key while they are in use. Each secret is replaced by itself, and only if nobody has changed it,
 * so that a rotation can be interrupted and repeated at any time.
 */
export class KeyRotation {
  readonly #secrets: SealedSecrets;
  readonly #sources: readonly SealedRecords[];

  /** @param sources all places with encrypted secrets */
  constructor(secrets: SealedSecrets, sources: readonly SealedRecords[]) {
    this.#secrets = secrets;
    this.#sources = sources;
  }

  /** Returns the ID of the current key. */
  currentKeyId(): Promise<string> {
    return this.#secrets.currentKeyId();
  }

  /**
   * Encrypts all secrets of a tenant that have another key than the current one.
   *
   * @param signal ends the rotation after the secret that is being replaced
   */
  async rotate(tenantId: string, signal: AbortSignal, sources = this.#sources): Promise<RotationResult> {
    const unreadable = new Map<string, UnreadableSecret>();
    let reencrypted = 0;
    for (const source of sources) {
      for (let pass = 0; pass < MAX_PASSES; pass += 1) {
        const old = (await this.#outdated(await source(tenantId))).filter(({ owner }) => !unreadable.has(owner.name));
        if (old.length === 0) break;
        for (const record of old) {
          signal.throwIfAborted();
          try {
            if (await record.replace(await this.#reencrypt(record))) reencrypted += 1;
          } catch (error) {
            if (!(error instanceof SealedSecretError)) throw error;
            unreadable.set(record.owner.name, { tenantId, subject: record.owner.name, message: error.message });
          }
        }
      }
    }
    return { reencrypted, unreadable: [...unreadable.values()] };
  }

  async #outdated(records: readonly SealedRecord[]): Promise<SealedRecord[]> {
    const rings = [...new Set(records.map(({ secrets = this.#secrets }) => secrets))];
    const keyIds = await Promise.all(rings.map((secrets) => secrets.currentKeyId()));
    return records.filter(({ sealed, secrets = this.#secrets }) => secrets.keyIdOf(sealed) !== keyIds[rings.indexOf(secrets)]);
  }

  async #reencrypt({ owner, sealed, secrets = this.#secrets }: SealedRecord): Promise<string> {
    return secrets.seal(owner, await secrets.open(owner, sealed));
  }
}

interface TenantsRotationOptions extends Pick<ModuleContext, "storage" | "gateways"> {
  readonly rotation: KeyRotation;
  readonly operators: Pick<OperatorAuthority, "includes">;
  readonly sessions: Pick<SessionDirectory, "openTenant" | "storedTenants" | "isActive">;
}

/** Rotates the encryption key of several tenants, and records it in their journals. */
export class TenantsRotation {
  readonly #options: TenantsRotationOptions;
  readonly #requireKeyAtAll: (keyId: string) => Promise<void>;

  constructor(options: TenantsRotationOptions) {
    this.#options = options;
    this.#requireKeyAtAll = onAllGateways(options.gateways, "credentials.require-key", (keyId: string) => this.#requireKey(keyId));
  }

  /** Returns all tenants, including suspended and archived ones, for an operator. @throws GatewayError FORBIDDEN for anybody else */
  async tenantsOf(caller: Membership): Promise<readonly string[]> {
    const { operators, sessions } = this.#options;
    if (await operators.includes(caller)) return sessions.storedTenants();
    throw new GatewayError("FORBIDDEN", "Only operators can rotate the key of all tenants. Leave out allTenants to rotate that of yours.");
  }

  /**
   * @param signal ends the rotation. What is encrypted until then stays so
   * @param isAll whether the result includes the key files of no tenant. They are always rotated, because there may be no operator
   * @throws GatewayError CONFLICT if another gateway has another current key
   */
  async rotate(
    tenantIds: readonly string[],
    actor: Actor,
    signal: AbortSignal,
    isAll = false,
  ): Promise<RotationResult & { readonly keyId: string }> {
    const { rotation, sessions, storage } = this.#options;
    const keyId = await rotation.currentKeyId();
    await this.#requireKeyAtAll(keyId).catch((error: unknown) => {
      throw error instanceof Unreachable ? new GatewayError("CONFLICT", "Another gateway does not respond. Retry later.") : error;
    });
    const ofCluster = await rotation.rotate("", signal, [storage.files.keys.sealedRecords]);
    const results: RotationResult[] = isAll ? [ofCluster] : [];
    for (const tenantId of tenantIds) {
      if (sessions.isActive(tenantId)) await sessions.openTenant(tenantId);
      const result = await rotation.rotate(tenantId, signal);
      results.push(result);
      if (result.reencrypted === 0) continue;
      const entry = { type: "credential.key_rotated", subject: "credentials", data: { keyId, count: result.reencrypted } } as const;
      await storage.transact({ kind: "registry", tenantId }, [eventEntry(actor, entry)]);
    }
    return {
      keyId,
      reencrypted: results.reduce((sum, { reencrypted }) => sum + reencrypted, 0),
      unreadable: results.flatMap(({ unreadable }) => unreadable),
    };
  }

  /** A gateway with another current key may be unable to read the rotated secrets, and would store new ones with its own key. */
  async #requireKey(keyId: string): Promise<void> {
    const own = await this.#options.rotation.currentKeyId();
    if (own === keyId) return;
    const advice = "Give all gateways the same ENCRYPTION_KEYS first.";
    throw new GatewayError("CONFLICT", `Gateways encrypt with different keys, "${keyId}" and "${own}". ${advice}`);
  }
}
