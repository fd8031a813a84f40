import { hash, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { DEV_KEYS } from "../config/options.ts";
import { ConcordanceError } from "../errors.ts";

/** Access level of an API key. */
export type Grant = "read" | "write";

/** The API keys of a node. Compared in constant time. */
export class Keys {
  readonly #full: Secret;
  readonly #readOnly: Secret | null;
  readonly #peer: Secret;

  constructor({ apiKey, agentKey, peerKey }: { readonly apiKey: string; readonly agentKey: string | null; readonly peerKey: string }) {
    this.#full = new Secret(apiKey);
    this.#readOnly = agentKey === null ? null : new Secret(agentKey);
    this.#peer = new Secret(peerKey);
  }

  /** Returns the access level for an `Authorization` header, or null if its key is not valid. */
  grantOf(authorization: string | undefined): Grant | null {
    const key = bearer(authorization);
    if (key === null) return null;
    if (this.#full.equals(key)) return "write";
    return this.#readOnly?.equals(key) === true ? "read" : null;
  }

  /** Whether an `Authorization` header has the peer key of this cluster. */
  isPeer(authorization: string | undefined): boolean {
    const key = bearer(authorization);
    return key !== null && this.#peer.equals(key);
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
