import { join } from "node:path";
import { type IssuerConfig, MISSING_AUDIENCE } from "../../../core/config/authentication.ts";
import { ConfigError } from "../../../core/config/environment.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { ON_DISK, type SmallFiles } from "../../../core/util/small-files.ts";
import { withoutSlash } from "../../../core/util/text.ts";
import { authFailed } from "./token-claims.ts";

/** Accepted audiences; `*` accepts any. An empty list accepts only tokens without an audience. */
type Audiences = NonNullable<IssuerConfig["authAudience"]>;

export interface AudienceGuardOptions extends Pick<ModuleContext, "logger"> {
  /** Null for the audiences that an earlier release has stored. */
  configured: Audiences | null;
  issuer: string;
  /** Folder of the stored audiences: `Layout.files`. */
  dataDir: string;
  /** Store of that folder's files; the disk by default. */
  files?: SmallFiles | undefined;
}

/** Rejects tokens that were issued for other applications. */
export class AudienceGuard {
  readonly #expected: Audiences;

  constructor(expected: Audiences) {
    this.#expected = expected;
  }

  /** @throws ConfigError if no audience is configured or stored */
  static async open({ configured, issuer, dataDir, files, logger }: AudienceGuardOptions): Promise<AudienceGuard> {
    if (configured !== null) return new AudienceGuard(configured);
    const audience = await storedAudiences(dataDir, issuer, files);
    if (audience === null) throw new ConfigError([MISSING_AUDIENCE]);
    const message = "only tokens for the stored audience are accepted; set AUTH_AUDIENCE to choose another, or * for any";
    logger.warn({ issuer, audience, variable: "AUTH_AUDIENCE" }, message);
    return new AudienceGuard(audience);
  }

  /** Whether a token is for a resource instead of the whole gateway. */
  isOnlyFor(resource: string, audiences: readonly string[]): boolean {
    return audiences.includes(resource) && !this.#accepts(audiences);
  }

  /** @throws GatewayError AUTH_FAILED when a token is for someone else */
  check(audiences: readonly string[]): void {
    if (!this.#accepts(audiences)) throw authFailed("The token's aud does not match the expected audience.");
  }

  #accepts(audiences: readonly string[]): boolean {
    const expected = this.#expected;
    if (expected === "*") return true;
    return expected.length === 0 ? audiences.length === 0 : audiences.some((one) => expected.includes(one));
  }
}

/** Returns the audiences that an earlier release has stored for an issuer; null if there are none, or if their file is damaged. */
export async function storedAudiences(dataDir: string, issuer: string, files: SmallFiles = ON_DISK): Promise<string[] | null> {
  const text = (await files.read(join(dataDir, "audiences.json"))) ?? "{}";
  try {
    const byIssuer: unknown = JSON.parse(text);
    const stored = isRecord(byIssuer) ? byIssuer[withoutSlash(issuer)] : null;
    return Array.isArray(stored) && stored.every((one) => typeof one === "string") ? stored : null;
  } catch {
    return null;
  }
}
