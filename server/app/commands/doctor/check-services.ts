import { ConcordanceClient } from "#concordance-client";
import { MISSING_AUDIENCE } from "../../../core/config/authentication.ts";
import type { Config } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { storedAudiences } from "../../../identity/people/auth/audience-guard.ts";
import { IssuerKeys } from "../../../identity/people/auth/issuer-keys.ts";

/** Time limit of the configuration store, in ms. */
const STORE_MS = 3000;

/** Checks whether the configuration store responds. */
export async function checkStore({ concordance }: Pick<Config, "concordance">): Promise<Finding> {
  if (concordance === null) return { check: "store", status: "ok", message: "The gateway starts a configuration store of its own." };
  const { addresses } = concordance;
  const client = new ConcordanceClient({ ...concordance, timeoutMs: STORE_MS });
  try {
    await client.status({ consistency: "linearizable" });
    return { check: "store", status: "ok", message: `The configuration store at ${addresses.join(", ")} answers.` };
  } catch (error) {
    const message = `The configuration store at ${addresses.join(", ")} cannot be used: ${(error as Error).message}`;
    return {
      check: "store",
      status: "warning",
      message,
      remedy: "Start it, or correct CONCORDANCE_URL, CONCORDANCE_API_KEY or CONCORDANCE_TLS_CA.",
    };
  } finally {
    client.close();
  }
}

/** Configuration of how people sign in. */
type SignInConfig = Pick<Config, "devMode" | "checksUser" | "authUrl" | "jwksUrl" | "namedIssuers" | "builtinIdentity">;

/** Checks whether the keys of each token issuer can be fetched. Without another issuer than the gateway, there is nothing to check. */
export async function checkIssuers(config: SignInConfig): Promise<Finding[]> {
  const { devMode, checksUser, authUrl, jwksUrl, namedIssuers, builtinIdentity } = config;
  if (devMode || authUrl === null) {
    const message =
      builtinIdentity === null
        ? `Development mode: ${checksUser ? "only your system user" : "everyone on this machine"} is the owner, without a token.`
        : `People have their accounts at the gateway, and sign in at ${builtinIdentity.publicUrl}.`;
    return [{ check: "sign-in", status: "ok", message }];
  }
  return Promise.all([{ authUrl, jwksUrl }, ...namedIssuers].map(checkIssuer));
}

async function checkIssuer({ authUrl, jwksUrl }: { authUrl: string; jwksUrl: string | null }): Promise<Finding> {
  try {
    await new IssuerKeys({ issuer: authUrl, jwksUrl, onProblem: () => undefined, clock: () => performance.now() }).check();
    return { check: "sign-in", status: "ok", message: `The keys of the token issuer ${authUrl} can be fetched.` };
  } catch (error) {
    const remedy = "Correct AUTH_URL or JWKS_URL. docs/operate/sign-in.md has the values of common providers.";
    return { check: "sign-in", status: "failed", message: (error as Error).message, remedy };
  }
}

type AudienceConfig = Pick<Config, "devMode" | "authUrl" | "authAudience" | "dataDir" | "cluster">;

/** Checks that an external issuer has an audience. */
export async function checkAudience({ devMode, authUrl, authAudience, dataDir, cluster }: AudienceConfig): Promise<Finding[]> {
  if (devMode || authUrl === null || authAudience !== null) return [];
  if ((await storedAudiences(cluster?.filesDir ?? dataDir, authUrl).catch(() => null)) !== null) return [];
  // A cluster may have stored one in its database.
  return [{ check: "sign-in", status: cluster === null ? "failed" : "warning", message: MISSING_AUDIENCE }];
}
