import { SealedSecretError, type SealedSecrets } from "../../../core/security/sealed-secrets.ts";
import type { StoredAutomation } from "../automation.ts";

/** Secrets of an automation's webhook trigger. */
export interface WebhookSecrets {
  /** Secret part of the URL. */
  readonly path: string;
  /** Secret with which the service signs its requests; absent if it does not. */
  readonly signing?: string;
}

/** Encrypts and decrypts the secrets of webhook triggers. */
export class SealedWebhooks {
  readonly #secrets: Pick<SealedSecrets, "seal" | "open">;

  constructor(secrets: Pick<SealedSecrets, "seal" | "open">) {
    this.#secrets = secrets;
  }

  seal(tenantId: string, automationId: string, secrets: WebhookSecrets): Promise<string> {
    return this.#secrets.seal(secretOwner(tenantId, automationId), JSON.stringify(secrets));
  }

  /** Returns null without a webhook trigger, and if the secrets cannot be decrypted, which the next `rotate-url` repairs. */
  async open(tenantId: string, { id, secrets }: Pick<StoredAutomation, "id" | "secrets">): Promise<WebhookSecrets | null> {
    if (secrets === null) return null;
    try {
      return JSON.parse(await this.#secrets.open(secretOwner(tenantId, id), secrets)) as WebhookSecrets;
    } catch (error) {
      if (error instanceof SealedSecretError) return null;
      throw error;
    }
  }
}

/** Returns the path of a webhook's URL. It names the tenant, because the request has no token that does. */
export function webhookPath(tenantId: string, automationId: string, secret: string): string {
  return `/hooks/${automationId}/${tenantId}~${secret}`;
}

function secretOwner(tenantId: string, automationId: string) {
  return { tenantId, name: `automations/${automationId}` };
}
