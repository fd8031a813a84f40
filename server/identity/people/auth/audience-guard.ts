import { join } from "node:path";
import type { AuthenticationConfig } from "../../../core/config/authentication.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { ALONE, type Gateways } from "../../../core/util/gateways.ts";
import { isRecord } from "../../../core/util/objects.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { ON_DISK, type SmallFiles } from "../../../core/util/small-files.ts";
import { withoutSlash } from "../../../core/util/text.ts";
import { authFailed } from "./token-claims.ts";

export interface AudienceGuardOptions extends Pick<ModuleContext, "logger"> {
  /** Accepted audiences; `*` accepts any; null accepts those of the first accepted token. */
  configured: AuthenticationConfig["authAudience"];
  issuer: string;
  /** Path of the file that stores the learned audiences. */
  file: string;
  /** Store of the file; the disk by default. */
  files?: SmallFiles | undefined;
  /** Gateways that share the file; `ALONE` by default. */
  gateways?: Gateways | undefined;
  /** Returns monotonic time in ms. */
  clock: () => number;
}

const VARIABLE = "AUTH_AUDIENCE";
/** Minimum time between attempts to write the file, and between log lines about rejected tokens, in ms. */
const PAUSE_MS = 30_000;
/**
 * Audiences that providers add to the tokens of every application: the default clients of a Keycloak realm, and Auth0's userinfo
 * endpoint.
 */
const COMMON = /^(?:account|broker|realm-management)$|^https?:\/\/.+\/userinfo$/;

/**
 * Rejects tokens that were issued for other applications. If no audience is configured, stores the audience of the first accepted
 * token and requires it from then on.
 */
export class AudienceGuard {
  readonly #options: AudienceGuardOptions;
  readonly #queue: Queue;
  #remembered: RememberedAudiences;
  /** Accepted audiences; null until the first token is accepted. */
  #expected: readonly string[] | "*" | null;
  /** The admission that determines the audience. */
  #learning: Promise<void> | undefined;
  #isSaved = true;
  #saveAgainAt = 0;
  #warnAgainAt = 0;

  private constructor(options: AudienceGuardOptions, remembered: RememberedAudiences) {
    this.#options = options;
    this.#queue = (options.gateways ?? ALONE).queue("audiences");
    this.#remembered = remembered;
    this.#expected = options.configured ?? remembered[withoutSlash(options.issuer)] ?? null;
  }

  /** Reads the stored audiences and logs the accepted ones. The next admission replaces a damaged file. */
  static async open(options: AudienceGuardOptions): Promise<AudienceGuard> {
    const { configured, logger } = options;
    if (configured !== null) return new AudienceGuard(options, {});
    const guard = new AudienceGuard(options, await readOrNone(options));
    if (guard.#expected === null) logger.warn({ variable: VARIABLE }, "AUTH_AUDIENCE is not set: the first accepted token decides");
    else guard.#announce();
    return guard;
  }

  /** Whether a token is for a resource instead of the whole gateway. Such a token must not decide the audience. */
  isOnlyFor(resource: string, audiences: readonly string[]): boolean {
    if (!audiences.includes(resource)) return false;
    return this.#expected === null ? audiences.every((one) => one === resource || COMMON.test(one)) : !this.#accepts(audiences);
  }

  #accepts(audiences: readonly string[]): boolean {
    const expected = this.#expected;
    if (expected === null || expected === "*") return true;
    // Tokens without an audience are compared like one with its own audience.
    return expected.length === 0 ? audiences.length === 0 : audiences.some((one) => expected.includes(one));
  }

  /** @throws GatewayError AUTH_FAILED when a token is for someone else */
  check(audiences: readonly string[]): void {
    if (this.#accepts(audiences)) return;
    this.#warn(audiences);
    throw authFailed("The token's aud does not match the expected audience.");
  }

  /**
   * Admits the bearer of a token if the audience is accepted. Until an audience is stored, admissions run one at a time.
   *
   * @param enter admits the bearer
   * @throws GatewayError AUTH_FAILED, and the errors of `enter`
   */
  async admit<T>(audiences: readonly string[], enter: () => Promise<T>): Promise<T> {
    while (this.#learning !== undefined) await this.#learning;
    if (this.#expected !== null) {
      this.check(audiences);
      if (!this.#isSaved) await this.#save();
      return enter();
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#learning = promise;
    try {
      return await this.#queue.run("", () => this.#learn(audiences, enter));
    } finally {
      this.#learning = undefined;
      resolve();
    }
  }

  /** Admits the first bearer, unless another gateway has stored another audience meanwhile. */
  async #learn<T>(audiences: readonly string[], enter: () => Promise<T>): Promise<T> {
    const { issuer, gateways } = this.#options;
    if (gateways?.isCluster) {
      this.#remembered = await readOrNone(this.#options);
      this.#expected = this.#remembered[withoutSlash(issuer)] ?? null;
    }
    this.check(audiences);
    const entered = await enter();
    if (this.#expected === null) await this.#remember(audiences);
    return entered;
  }

  async #remember(audiences: readonly string[]): Promise<void> {
    const own = audiences.filter((one) => !COMMON.test(one));
    const expected = own.length > 0 ? own : audiences;
    this.#expected = expected;
    this.#remembered = { ...this.#remembered, [withoutSlash(this.#options.issuer)]: expected };
    this.#isSaved = false;
    this.#announce();
    await this.#save();
  }

  /** Writes the file. If that fails, the audience is still required, and the file is written later. */
  async #save(): Promise<void> {
    const { file, files = ON_DISK, logger, clock } = this.#options;
    if (clock() < this.#saveAgainAt) return;
    this.#saveAgainAt = clock() + PAUSE_MS;
    try {
      await files.write(file, `${JSON.stringify(this.#remembered, null, 2)}\n`);
      this.#isSaved = true;
    } catch (error) {
      logger.error({ error, file }, "failed to store the audience");
    }
  }

  #announce(): void {
    const { issuer, logger } = this.#options;
    const message = `only tokens for the remembered audience are accepted; set ${VARIABLE} to choose another, or * for any`;
    logger.warn({ issuer, audience: this.#expected, variable: VARIABLE }, message);
  }

  #warn(audience: readonly string[]): void {
    const { configured, logger, clock } = this.#options;
    if (configured !== null || clock() < this.#warnAgainAt) return;
    this.#warnAgainAt = clock() + PAUSE_MS;
    logger.warn({ audience, expected: this.#expected, variable: VARIABLE }, "rejected a token for another audience");
  }
}

function readOrNone({ file, files, logger }: AudienceGuardOptions): Promise<RememberedAudiences> {
  return readAudiences(file, files).catch((error: unknown) => {
    logger.error({ error, file }, "failed to read the stored audiences");
    return {};
  });
}

/** Stored audiences by issuer, without a trailing slash: providers write their issuer with or without one. */
type RememberedAudiences = Readonly<Record<string, readonly string[]>>;

/** Returns the path of the file in a data folder. */
export function audienceFile(dataDir: string): string {
  return join(dataDir, "audiences.json");
}

/**
 * Reads the file. Returns no audiences if it does not exist.
 *
 * @throws Error if it cannot be read or is damaged
 */
export async function readAudiences(path: string, files: SmallFiles = ON_DISK): Promise<RememberedAudiences> {
  const text = (await files.read(path)) ?? "{}";
  const value: unknown = JSON.parse(text);
  if (!isRemembered(value)) throw new Error("The file does not contain audiences by issuer.");
  return value;
}

function isRemembered(value: unknown): value is RememberedAudiences {
  return isRecord(value) && Object.values(value).every((list) => Array.isArray(list) && list.every((one) => typeof one === "string"));
}
