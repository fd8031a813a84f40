import type { ModuleContext } from "../../core/modules/module.ts";
import type { OperatorAuthority } from "../../core/platform/operator-authority.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { type Actor, eventEntry } from "../../core/storage/journal-entry.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import { onAllGateways } from "../../core/util/on-all-gateways.ts";
import type { SessionDirectory } from "../../sessions/session-directory.ts";
import type { KeyRotation, RotationResult } from "./key-rotation.ts";

export interface TenantsRotationOptions extends Pick<ModuleContext, "storage" | "gateways"> {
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
   * @throws GatewayError CONFLICT if another gateway has another current key
   */
  async rotate(tenantIds: readonly string[], actor: Actor, signal: AbortSignal): Promise<RotationResult & { readonly keyId: string }> {
    const { rotation, sessions, storage } = this.#options;
    const keyId = await rotation.currentKeyId();
    await this.#requireKeyAtAll(keyId).catch((error: unknown) => {
      throw error instanceof Unreachable ? new GatewayError("CONFLICT", "Another gateway does not respond. Retry later.") : error;
    });
    const results: RotationResult[] = [];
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
