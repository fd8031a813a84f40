import { hash, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import type { Duplex } from "node:stream";
import { DEV_KEYS, type NodeOptions } from "../config/options.ts";
import { ConcordanceError } from "../errors.ts";
import { Usage } from "../observability/usage.ts";

/** Access level of an API key. */
export type Grant = "read" | "write";

type KeyOptions = Pick<NodeOptions, "apiKey" | "agentKey" | "peerKey"> &
  Partial<Pick<NodeOptions, "oldApiKey" | "oldAgentKey" | "oldPeerKey">>;

/** The API keys of a node. Compared in constant time. */
export class Keys {
  readonly #full: RotatingKey;
  readonly #readOnly: RotatingKey;
  readonly #peer: RotatingKey;

  constructor({ apiKey, agentKey, peerKey, oldApiKey, oldAgentKey, oldPeerKey }: KeyOptions) {
    this.#full = new RotatingKey(apiKey, oldApiKey);
    this.#readOnly = new RotatingKey(agentKey, oldAgentKey);
    this.#peer = new RotatingKey(peerKey, oldPeerKey);
  }

  /** Uses of the old keys. */
  get oldUsage(): Readonly<Record<"api" | "agent" | "peer", Usage>> {
    return { api: this.#full.oldUsage, agent: this.#readOnly.oldUsage, peer: this.#peer.oldUsage };
  }

  /**
   * Returns the access level for an `Authorization` header, or null if its key is not valid.
   *
   * @param connection given if the header authenticates a whole connection
   */
  grantOf(authorization: string | undefined, connection?: Duplex): Grant | null {
    const key = bearer(authorization);
    if (key === null) return null;
    if (this.#full.accepts(key, connection)) return "write";
    return this.#readOnly.accepts(key, connection) ? "read" : null;
  }

  /** Whether an `Authorization` header has a peer key of this cluster. */
  isPeer(authorization: string | undefined, connection?: Duplex): boolean {
    const key = bearer(authorization);
    return key !== null && this.#peer.accepts(key, connection);
  }
}

/** A key, and the one that it replaces. */
class RotatingKey {
  readonly oldUsage = new Usage();
  readonly #current: Secret | null;
  readonly #old: Secret | null;

  constructor(current: string | null, old: string | null = null) {
    this.#current = current === null ? null : new Secret(current);
    this.#old = old === null ? null : new Secret(old);
  }

  accepts(key: string, connection: Duplex | undefined): boolean {
    if (this.#current?.equals(key)) return true;
    if (!this.#old?.equals(key)) return false;
    this.oldUsage.count(connection);
    return true;
  }
}

/**
 * A key that others are compared with. The time of a comparison depends on the given key only. Keys of usual length are compared
 * directly, because hashing one takes as long as the rest of a read.
 */
class Secret {
  static readonly #DIRECT_BYTES = 128;
  /** The given key of the current comparison. Allocating a buffer would take longer than the rest. */
  static readonly #given = Buffer.alloc(Secret.#DIRECT_BYTES);
  readonly #padded: Buffer;
  readonly #hash: Buffer;

  constructor(key: string) {
    this.#padded = Buffer.from(Secret.#pad(Buffer.byteLength(key) < Secret.#DIRECT_BYTES ? key : ""));
    this.#hash = hash("sha256", key, "buffer");
  }

  equals(key: string): boolean {
    if (key.length === 0 || Buffer.byteLength(key) >= Secret.#DIRECT_BYTES)
      return timingSafeEqual(hash("sha256", key, "buffer"), this.#hash);
    return timingSafeEqual(Secret.#pad(key), this.#padded);
  }

  /** Fills a key up to a fixed length, in a buffer that the next call reuses. Marks the end, so that different keys stay different. */
  static #pad(key: string): Buffer {
    const end = Secret.#given.write(key);
    return Secret.#given.fill(0, end).fill(1, end, end + 1);
  }
}

/** Returns the key of an `Authorization` header. */
export function bearer(authorization: string | undefined): string | null {
  return /^Bearer +(\S+) *$/i.exec(authorization ?? "")?.[1] ?? null;
}

/** @throws ConcordanceError READ_ONLY */
export function checkAccess(grant: Grant, access: "none" | "read" | "write"): void {
  if (access === "write" && grant !== "write") throw new ConcordanceError("READ_ONLY", "The API key permits read access only.");
}

export function unauthorized(): ConcordanceError {
  return new ConcordanceError("UNAUTHORIZED", "The API key is missing or invalid. Send it as: Authorization: Bearer <key>.");
}

/**
 * Rejects a development key that is sent to a foreign host name. These keys are public, so a web page could point the name of its site at
 * this machine and use them (DNS rebinding). Pages of other origins cannot send a key at all.
 *
 * @param names host names of the node, in lower case
 * @throws ConcordanceError UNAUTHORIZED
 */
export function checkDevKeyHost({ authorization, host = "localhost" }: IncomingHttpHeaders, names: readonly string[]): void {
  const name = hostNameOf(host);
  if (names.includes(name) || isIP(name) !== 0 || !DEV_KEYS.includes(bearer(authorization) ?? "")) return;
  throw new ConcordanceError(
    "UNAUTHORIZED",
    "The development keys are not valid for this host. Use localhost, or set CONCORDANCE_API_KEY and CONCORDANCE_AGENT_API_KEY.",
  );
}

/** Returns the host of `host:port` in lower case, without brackets. */
export function hostNameOf(address: string): string {
  return address
    .replace(/:\d*$/, "")
    .replace(/^\[(.+)\]$/, "$1")
    .toLowerCase();
}
