import { createHmac } from "node:crypto";
import type { Config } from "../../core/config/environment.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { EncryptionKeys } from "../../core/security/encryption-keys.ts";

const LOCALHOST = "localhost";
const LABEL_LENGTH = 32;
/** Number of characters of a label that name the gateway of a cluster. */
const PREFIX_LENGTH = 12;
const BELOW_LOCALHOST = new RegExp(`^[\\da-f]{${LABEL_LENGTH}}\\.${LOCALHOST}$`);
const LOOPBACK_PAGES = ["http://localhost:*", "http://127.0.0.1:*"];

export interface PreviewHostsOptions extends Pick<Config, "devMode" | "previewDomain" | "allowedOrigins"> {
  readonly keys: Pick<EncryptionKeys, "current">;
  /** In a cluster, the ID of this gateway, which its host names reveal to the others. */
  readonly gatewayId?: string;
  readonly ownerOnly?: boolean;
}

/** Names the hosts of previews. The names cannot be guessed. They outlast a restart, so that browsers keep what an application has stored. */
export class PreviewHosts {
  readonly #options: PreviewHostsOptions;
  /** Null if the gateway has no previews. */
  readonly #domain: string | null;

  constructor(options: PreviewHostsOptions) {
    this.#options = options;
    this.#domain = options.previewDomain ?? (options.devMode ? LOCALHOST : null);
  }

  /** Source of a content security policy that matches all previews; null if there are none. */
  get frameSource(): string | null {
    if (this.#domain === null) return null;
    return this.#domain === LOCALHOST ? `http://*.${LOCALHOST}:*` : `https://*.${this.#domain}`;
  }

  /** Returns the sources of a content security policy for the pages that may frame a preview. */
  ancestorsFor(gatewayUrl: string): string[] {
    const { devMode, ownerOnly, allowedOrigins } = this.#options;
    const own = URL.parse(gatewayUrl)?.origin;
    return ["'self'", ...(own === undefined ? [] : [own]), ...allowedOrigins, ...(devMode && !ownerOnly ? LOOPBACK_PAGES : [])];
  }

  /**
   * Returns the origin for a port of a session, or for its files.
   *
   * @throws GatewayError INVALID_STATE if the gateway has no previews
   */
  async originOf(sessionId: string, port: number | null, gatewayUrl: string): Promise<string> {
    if (this.#domain === null) throw new GatewayError("INVALID_STATE", "Previews are not set up. Ask the operator to set PREVIEW_DOMAIN.");
    const { value: key } = await this.#options.keys.current();
    const hash = createHmac("sha256", key).update(`preview ${sessionId} ${port}`).digest("hex");
    const label = (prefixOf(this.#options.gatewayId ?? "") + hash).slice(0, LABEL_LENGTH);
    if (this.#domain !== LOCALHOST) return `https://${label}.${this.#domain}`;
    return new URL(`http://${label}.${LOCALHOST}:${URL.parse(gatewayUrl)?.port ?? ""}`).origin;
  }

  /** Returns the name in a `Host` header if it is reserved for previews; null otherwise. */
  nameOf(host: string | undefined): string | null {
    if (this.#domain === null || host === undefined) return null;
    const name = host.toLowerCase().replace(/\.?(?::\d*)?$/, "");
    // The gateway itself may have a name below `localhost`.
    return (this.#domain === LOCALHOST ? BELOW_LOCALHOST.test(name) : name.endsWith(`.${this.#domain}`)) ? name : null;
  }
}

/** Whether a gateway of a cluster has named a host. Pure. */
export function isHostOf(gatewayId: string, hostName: string): boolean {
  return hostName.startsWith(prefixOf(gatewayId));
}

function prefixOf(gatewayId: string): string {
  return gatewayId.slice(-PREFIX_LENGTH);
}
