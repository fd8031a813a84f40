import { decodeJwt } from "jose";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { AuthenticationConfig, IssuerConfig } from "../../../core/config/authentication.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Claims } from "../../../core/request/membership.ts";
import { truncate } from "../../../core/security/error-message.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import type { SmallFiles } from "../../../core/util/small-files.ts";
import { mcpResource } from "../../provider/protocol.ts";
import { AudienceGuard } from "./audience-guard.ts";
import type { TokenVerifier } from "./authenticator.ts";
import { IssuerKeys } from "./issuer-keys.ts";
import { type IssuerBinding, JwtVerifier } from "./jwt-verifier.ts";

export interface TokenVerifierOptions extends Pick<ModuleContext, "logger" | "now"> {
  issuer: string;
  config: Omit<AuthenticationConfig, "authUrl"> & { readonly publicUrl?: string | null };
  /** Folder of the stored audiences: `Layout.files`. */
  dataDir: string;
  files?: SmallFiles | undefined;
  gateways?: Gateways;
  /** Whether to fetch the keys immediately, in the background. */
  isPrepared?: boolean;
  /** Returns monotonic time in ms. */
  clock?: () => number;
}

/** Creates the verifier for tokens of the configured issuers. @throws ConfigError if an audience is missing */
export async function openTokenVerifier(options: TokenVerifierOptions): Promise<JwtVerifier | IssuerRouter> {
  const { issuer, config } = options;
  const { namedIssuers } = config;
  const names = namedIssuers.map(({ name }) => name);
  const first = await openVerifier(options, issuer, config, { name: null, names, tenants: config.authTenants });
  if (namedIssuers.length === 0) return first;
  const named = namedIssuers.map((own) => openVerifier(options, own.authUrl, own, { name: own.name, names, tenants: own.authTenants }));
  return new IssuerRouter(first, await Promise.all(named));
}

async function openVerifier(
  {
    config: { publicUrl },
    dataDir,
    files,
    gateways,
    logger,
    isPrepared = false,
    now,
    clock = () => performance.now(),
  }: TokenVerifierOptions,
  issuer: string,
  config: IssuerConfig,
  binding: IssuerBinding,
): Promise<JwtVerifier> {
  const onProblem = (problem: string | null) => {
    if (problem === null) logger.info({ issuer }, "fetched the token issuer's keys");
    else logger.error({ issuer, reason: problem }, "failed to fetch the token issuer's keys");
  };
  const keys = new IssuerKeys({ issuer, jwksUrl: config.jwksUrl, onProblem, clock });
  const audience = await AudienceGuard.open({ configured: config.authAudience, issuer, dataDir, files, logger });
  if (isPrepared) void keys.prepare();
  return new JwtVerifier({
    issuer,
    keys,
    audience,
    resource: publicUrl ? mcpResource(publicUrl) : undefined,
    claimNames: { tenant: config.authTenantClaim, email: config.authEmailClaim },
    tenant: config.authTenant,
    binding,
    gateways,
    now,
  });
}

/** Verifies the tokens of several issuers. Each has its own keys, cache and limits, so that one that is down does not affect the others. */
export class IssuerRouter implements TokenVerifier {
  readonly #first: JwtVerifier;
  readonly #all: readonly JwtVerifier[];

  constructor(first: JwtVerifier, named: readonly JwtVerifier[]) {
    this.#first = first;
    this.#all = [first, ...named];
  }

  async verify(token: string, address: string): Promise<Claims> {
    const issuer = unverifiedIssuer(token);
    // The first one also rejects tokens of unknown issuers, and counts them as failed attempts.
    return (this.#all.find((verifier) => verifier.isOf(issuer)) ?? this.#first).verify(token, address);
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
}

/** Reads the issuer of a token that is not verified yet. */
function unverifiedIssuer(token: string): string {
  try {
    return String(decodeJwt(token).iss);
  } catch {
    return "";
  }
}
