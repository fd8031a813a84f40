import type { AuthenticationConfig, IssuerConfig } from "../../../core/config/authentication.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import { audienceFile } from "./audience-file.ts";
import { AudienceGuard } from "./audience-guard.ts";
import type { IssuerBinding } from "./issuer-binding.ts";
import { IssuerKeys } from "./issuer-keys.ts";
import { IssuerRouter } from "./issuer-router.ts";
import { JwtVerifier } from "./jwt-verifier.ts";

export interface TokenVerifierOptions extends Pick<ModuleContext, "log" | "now"> {
  issuer: string;
  config: Omit<AuthenticationConfig, "authUrl">;
  /** Folder of the stored audiences: `FILES_DIR` in a cluster. */
  dataDir: string;
  gateways?: Gateways;
  /** Whether to fetch the keys immediately, in the background. */
  isPrepared?: boolean;
  /** Returns monotonic time in ms. */
  clock?: () => number;
}

/** Creates the verifier for tokens of the configured issuers. */
export async function openTokenVerifier(options: TokenVerifierOptions): Promise<JwtVerifier | IssuerRouter> {
  const { issuer, config } = options;
  const { namedIssuers } = config;
  const names = namedIssuers.map(({ name }) => name);
  const first = await openVerifier(options, issuer, config, { name: null, names, tenants: config.authTenants });
  if (namedIssuers.length === 0) return first;
  const named = namedIssuers.map(async (own) => {
    const binding = { name: own.name, names, tenants: own.authTenants };
    return [own.name, await openVerifier(options, own.authUrl, own, binding)] as const;
  });
  return new IssuerRouter(first, new Map(await Promise.all(named)));
}

async function openVerifier(
  { dataDir, gateways, log, isPrepared = false, now, clock = () => performance.now() }: TokenVerifierOptions,
  issuer: string,
  config: IssuerConfig,
  binding: IssuerBinding,
): Promise<JwtVerifier> {
  const onProblem = (problem: string | null) => {
    if (problem === null) log.info({ issuer }, "fetched the token issuer's keys");
    else log.error({ issuer, reason: problem }, "failed to fetch the token issuer's keys");
  };
  const keys = new IssuerKeys({ issuer, jwksUrl: config.jwksUrl, onProblem, clock });
  if (isPrepared) void keys.prepare();
  return new JwtVerifier({
    issuer,
    keys,
    audience: await AudienceGuard.open({ configured: config.authAudience, issuer, file: audienceFile(dataDir), gateways, log, clock }),
    claimNames: { tenant: config.authTenantClaim, email: config.authEmailClaim },
    tenant: config.authTenant,
    binding,
    gateways,
    now,
  });
}
