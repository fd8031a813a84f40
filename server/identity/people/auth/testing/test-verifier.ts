import { join } from "node:path";
import { onTestFinished } from "vitest";
import { readAuthentication } from "../../../../core/config/authentication.ts";
import { createLogger } from "../../../../core/observability/logger.ts";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import type { JwtVerifier } from "../jwt-verifier.ts";
import type { IssuerRouter } from "../token-verifier.ts";
import { openTokenVerifier } from "../token-verifier.ts";

export interface TestVerifierOptions {
  /** Variables about tokens. */
  env?: Readonly<Record<string, string>>;
  dataDir?: string;
  /** Unix milliseconds. */
  now?: () => number;
  /** Receives the lines of the log. */
  lines?: Record<string, unknown>[];
}

/** A verifier of an issuer's tokens as the gateway builds it, that ends with the test. */
export async function testVerifier(issuer: string, options: TestVerifierOptions = {}): Promise<JwtVerifier | IssuerRouter> {
  const { env = {}, lines = [], now = Date.now } = options;
  const problems: string[] = [];
  const config = {
    ...readAuthentication({ AUTH_URL: issuer, AUTH_AUDIENCE: "*", ...env }, problems),
    publicUrl: env["PUBLIC_URL"] ?? null,
  };
  if (problems.length > 0) throw new Error(problems.join("\n"));
  const dataDir = options.dataDir ?? join(await temporaryFolder(), "data");
  const logger = createLogger("trace", { write: (line) => void lines.push(JSON.parse(line) as Record<string, unknown>) });
  const verifier = await openTokenVerifier({ issuer: config.authUrl ?? issuer, config, dataDir, logger, now });
  onTestFinished(() => verifier.close());
  return verifier;
}
