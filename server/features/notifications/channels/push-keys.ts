import { createECDH } from "node:crypto";
import type { VapidKeys } from "web-push";
import { addFact, readFact } from "../../../core/platform/gateway-facts.ts";
import type { PlatformDatabase } from "../../../core/platform/platform-database.ts";

const PRIVATE_KEY_BYTES = 32;

/** The gateway's key pair for push services (VAPID). Browsers that have registered accept only messages that are signed with it. */
export class PushKeys {
  readonly #platform: PlatformDatabase;
  #keys: Promise<VapidKeys> | null = null;

  constructor(platform: PlatformDatabase) {
    this.#platform = platform;
  }

  /** Returns the keys. The first start of the gateway creates them. */
  get(): Promise<VapidKeys> {
    this.#keys ??= this.#readOrCreate();
    this.#keys.catch(() => {
      this.#keys = null;
    });
    return this.#keys;
  }

  async #readOrCreate(): Promise<VapidKeys> {
    const stored = await readFact(this.#platform, "pushKeys");
    if (stored !== null) return withFullLength(JSON.parse(stored) as VapidKeys);
    const pair = createECDH("prime256v1");
    const keys = withFullLength({ publicKey: pair.generateKeys("base64url"), privateKey: pair.getPrivateKey("base64url") });
    return withFullLength(JSON.parse(await addFact(this.#platform, "pushKeys", JSON.stringify(keys))) as VapidKeys);
  }
}

/**
 * Restores the leading zero bytes of the private key, which Node.js omits and VAPID requires. Stored keys may lack them. The key stays the
 * same number, so browsers stay registered.
 */
function withFullLength({ publicKey, privateKey }: VapidKeys): VapidKeys {
  const bytes = Buffer.from(privateKey, "base64url");
  return { publicKey, privateKey: Buffer.concat([Buffer.alloc(PRIVATE_KEY_BYTES - bytes.length), bytes]).toString("base64url") };
}
