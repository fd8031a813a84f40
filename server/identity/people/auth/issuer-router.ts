import { decodeJwt } from "jose";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Claims } from "../../../core/request/membership.ts";
import { truncate } from "../../../core/security/error-message.ts";
import type { TokenVerifier } from "./authenticator.ts";
import type { JwtVerifier } from "./jwt-verifier.ts";

/** Verifies the tokens of several issuers. Each has its own keys, cache and limits, so that one that is down does not affect the others. */
export class IssuerRouter implements TokenVerifier {
  readonly #first: JwtVerifier;
  readonly #named: ReadonlyMap<string, JwtVerifier>;

  /** @param named verifiers by the name of their issuer */
  constructor(first: JwtVerifier, named: ReadonlyMap<string, JwtVerifier>) {
    this.#first = first;
    this.#named = named;
  }

  async verify(token: string, address: string): Promise<Claims> {
    const issuer = unverifiedIssuer(token);
    // The first one also rejects tokens of unknown issuers, and counts them as failed attempts.
    return (this.#all.find((verifier) => verifier.isOf(issuer)) ?? this.#first).verify(token, address);
  }

  admit<T>(claims: Claims, enter: () => Promise<T>): Promise<T> {
    const { issuer } = claims;
    return ((issuer === undefined ? undefined : this.#named.get(issuer)) ?? this.#first).admit(claims, enter);
  }

  /** @throws GatewayError UPSTREAM_TIMEOUT with the problems of all issuers that are unavailable */
  async check(): Promise<void> {
    const checks = await Promise.allSettled(this.#all.map((verifier) => verifier.check()));
    const problems = checks.flatMap((check) => (check.status === "rejected" ? [(check.reason as Error).message] : []));
    if (problems.length > 0) throw new GatewayError("UPSTREAM_TIMEOUT", truncate(problems.join(" "), LIMITS.errorMessageLength));
  }

  close(): void {
    for (const verifier of this.#all) verifier.close();
  }

  get #all(): JwtVerifier[] {
    return [this.#first, ...this.#named.values()];
  }
}

/** Reads the issuer of a token that is not verified yet. */
function unverifiedIssuer(token: string): string {
  try {
    return String(decodeJwt(token).iss);
  } catch {
    return "";
  }
}
