import { errors, type JWTPayload, jwtVerify } from "jose";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { codePoints } from "../../../../generated/runtime/validation.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Claims } from "../../../core/request/membership.ts";
import { truncate } from "../../../core/security/error-message.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import { withoutSlash } from "../../../core/util/text.ts";
import { AttemptLimiter } from "./attempt-limiter.ts";
import type { AudienceGuard } from "./audience-guard.ts";
import type { TokenVerifier } from "./authenticator.ts";
import type { IssuerKeys } from "./issuer-keys.ts";
import { TokenCache } from "./token-cache.ts";
import { audiencesOf, authFailed, CLOCK_TOLERANCE_S, type ClaimNames, readClaims, readScopes, readSignIn } from "./token-claims.ts";

/** Separates the name of an issuer from its user ID. */
const ISSUER_SEPARATOR = ":";

/** Binding of the only issuer. */
const UNBOUND: IssuerBinding = { name: null, names: [], tenants: "*" };

export interface JwtVerifierOptions extends Pick<ModuleContext, "now"> {
  issuer: string;
  keys: IssuerKeys;
  audience: AudienceGuard;
  /** URL of the MCP endpoint. A token for it that `audience` does not accept is that of an application. */
  resource?: string | undefined;
  claimNames: ClaimNames;
  /** Tenant of all tokens; null if each token has its own tenant claim. */
  tenant: string | null;
  /** Users that the issuer may authenticate; all by default. */
  binding?: IssuerBinding;
  /** Whether the tokens state how and when the user signed in, and in which session. */
  hasSignIn?: boolean;
  /** The gateways on which failed attempts count together. */
  gateways?: Gateways | undefined;
}

/** Accepted signature algorithms: asymmetric ones only. */
const ALGORITHMS = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA", "Ed25519"];
const SWEEP_MS = 60_000;

/** Verifies JSON Web Tokens against the keys of their issuer. */
export class JwtVerifier implements TokenVerifier {
  readonly #options: JwtVerifierOptions;
  readonly #issuers: string[];
  readonly #cache = new TokenCache();
  readonly #attempts: AttemptLimiter;
  readonly #sweep: NodeJS.Timeout;

  constructor(options: JwtVerifierOptions) {
    this.#options = options;
    this.#attempts = new AttemptLimiter(() => performance.now(), options.gateways, options.issuer);
    this.#issuers = spellings(options.issuer);
    this.#sweep = setInterval(() => this.#cache.sweep(options.now()), SWEEP_MS).unref();
  }

  /** Whether tokens with this `iss` are of its issuer. */
  isOf(issuer: string): boolean {
    return this.#issuers.includes(issuer);
  }

  async verify(token: string, address: string): Promise<Claims> {
    const known = this.#cache.get(token, this.#options.now());
    if (known !== undefined) return known;
    const verified = async () => {
      const { audience, resource, claimNames, tenant, binding = UNBOUND, hasSignIn = false, now } = this.#options;
      const payload = await this.#payload(token);
      const audiences = audiencesOf(payload);
      const isApplication = resource !== undefined && audience.isOnlyFor(resource, audiences);
      if (!isApplication) audience.check(audiences);
      const claims = {
        ...bindClaims(readClaims(payload, claimNames, tenant), binding),
        ...(hasSignIn ? readSignIn(payload) : {}),
        ...(isApplication ? { scopes: readScopes(payload) } : {}),
      };
      this.#cache.set(token, claims, now());
      return claims;
    };
    return this.#attempts.run(address, verified);
  }

  /**
   * Fetches the issuer's keys unless they are fresh.
   *
   * @throws GatewayError UPSTREAM_TIMEOUT with the URLs that were tried
   */
  async check(): Promise<void> {
    try {
      await this.#options.keys.check();
    } catch (error) {
      throw new GatewayError("UPSTREAM_TIMEOUT", truncate((error as Error).message, LIMITS.errorMessageLength));
    }
  }

  /** Stops the background timer. */
  close(): void {
    clearInterval(this.#sweep);
  }

  async #payload(token: string): Promise<JWTPayload> {
    const { keys, now } = this.#options;
    try {
      const { payload } = await jwtVerify(token, keys.find, {
        issuer: this.#issuers,
        algorithms: ALGORITHMS,
        requiredClaims: ["exp"],
        clockTolerance: CLOCK_TOLERANCE_S,
        currentDate: new Date(now()),
      });
      return payload;
    } catch (error) {
      throw toRejection(error);
    }
  }
}

/** Returns the accepted forms of the issuer: with and without a trailing slash, and without `https://`, as Google writes it. */
function spellings(issuer: string): string[] {
  const plain = withoutSlash(issuer);
  return [issuer, plain, `${plain}/`, plain.replace(/^https?:\/\//i, "")];
}

/** Converts a verification error. Unavailable keys are not the caller's fault and do not count as a failed attempt. */
function toRejection(error: unknown): GatewayError {
  if (!(error instanceof errors.JOSEError))
    return new GatewayError("UPSTREAM_TIMEOUT", "The issuer's keys cannot be fetched. Retry later.", { retryAfterMs: 5000 });
  if (error instanceof errors.JWTExpired) return authFailed("The token has expired.");
  if (error instanceof errors.JWTClaimValidationFailed) {
    const problem = error.reason === "missing" ? "missing" : "not what it should be";
    return authFailed(`The token's ${error.claim} is ${problem}.`);
  }
  if (error instanceof errors.JOSEAlgNotAllowed) return authFailed(`The token must be signed with one of ${ALGORITHMS.join(", ")}.`);
  return authFailed("The token is not valid.");
}

/** Users that an issuer may authenticate. */
export interface IssuerBinding {
  /** Prefix of its user IDs; null for the first issuer. */
  readonly name: string | null;
  /** Names of all issuers, which the user IDs of the first one must not begin with. */
  readonly names: readonly string[];
  readonly tenants: readonly string[] | "*";
}

/**
 * Restricts the claims of a token to what its issuer may assert. Pure.
 *
 * @throws GatewayError AUTH_FAILED
 */
export function bindClaims(claims: Claims, { name, names, tenants }: IssuerBinding): Claims {
  if (tenants !== "*" && !tenants.includes(claims.tenantId)) throw authFailed("The issuer of the token is not accepted for this tenant.");
  if (name === null) {
    if (names.some((other) => claims.userId.startsWith(other + ISSUER_SEPARATOR)))
      throw authFailed("The user id in sub begins with the name of another issuer.");
    return claims;
  }
  const userId = name + ISSUER_SEPARATOR + claims.userId;
  if (codePoints(userId) > SCALARS.UserId.maxLength) throw authFailed("The token has no valid user id in sub.");
  return { ...claims, userId };
}
