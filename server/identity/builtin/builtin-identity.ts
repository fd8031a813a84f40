import type { BuiltinIdentityConfig } from "../../core/config/identity.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Claims } from "../../core/request/membership.ts";
import { identityFolder } from "../../core/storage/data-folder/layout.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import type { SmallFiles } from "../../core/util/small-files.ts";
import { AudienceGuard } from "../people/auth/audience-guard.ts";
import type { TokenVerifier } from "../people/auth/authenticator.ts";
import { IssuerKeys } from "../people/auth/issuer-keys.ts";
import { JwtVerifier } from "../people/auth/jwt-verifier.ts";
import type { AccountCommand } from "../provider/protocol.ts";
import { AUDIENCE, AUTH_PATH, KEYS_PATH, mcpResource } from "../provider/protocol.ts";
import { type IdentityAnswers, OwnIdentity } from "./own-identity.ts";

export interface BuiltinIdentityOptions extends Pick<ModuleContext, "gateways" | "logger" | "now"> {
  readonly config: BuiltinIdentityConfig;
  /** Folder of the files that all gateways share. */
  readonly filesDir: string;
  /** Store of these files; undefined if the gateway is alone. */
  readonly files: SmallFiles | undefined;
  /** Database of the cluster; null if the gateway is alone. */
  readonly databaseUrl: string | null;
}

/** Dependencies that exist only after the verifier. */
export interface IdentityStart {
  readonly answers: Omit<IdentityAnswers, "announce" | "count">;
  readonly onEnded: (sessionId: string) => void;
}

/** Address and key of the identity process. */
export interface IdentityAddress {
  readonly url: string;
  readonly proxyKey: string;
}

/** Suggested delay before a request is retried while the process starts, in ms. */
const RETRY_MS = 2000;
/** Average minimum time between searches for unknown keys, in ms. They cost little, as the process is on the same machine. */
const SEARCH_PAUSE_MS = 500;
/** Notification of sessions that have ended. */
const ENDED = "identity/ended";

/** The gateway as the issuer of its own tokens. Verifies them, and knows where the identity process is. */
export class BuiltinIdentity implements TokenVerifier {
  readonly #options: BuiltinIdentityOptions;
  readonly #verifier: JwtVerifier;
  #process: OwnIdentity | null = null;
  /** End of the last `erase`, as they must not overlap. */
  #erasing: Promise<void> = Promise.resolve();

  constructor(options: BuiltinIdentityOptions) {
    const { config, now } = options;
    const issuer = `${config.publicUrl}${AUTH_PATH}`;
    const process = () => this.#process;
    const keys = new IssuerKeys({
      issuer,
      // The port may change with a restart.
      get jwksUrl() {
        return `${process()?.url}${AUTH_PATH}${KEYS_PATH}`;
      },
      onProblem: () => undefined,
      searchPauseMs: SEARCH_PAUSE_MS,
      clock: () => performance.now(),
    });
    this.#options = options;
    this.#verifier = new JwtVerifier({
      issuer,
      keys,
      audience: new AudienceGuard([AUDIENCE]),
      resource: mcpResource(config.publicUrl),
      claimNames: { tenant: "tenant_id", email: "email" },
      tenant: null,
      hasSignIn: true,
      gateways: options.gateways,
      now,
    });
  }

  get publicUrl(): string {
    return this.#options.config.publicUrl;
  }

  /** See `OwnIdentity.hasStarted`. */
  get hasStarted(): boolean {
    return this.#process?.hasStarted ?? false;
  }

  /** See `OwnIdentity.settled`. */
  async settled(): Promise<void> {
    await this.#process?.settled;
  }

  /** Starts the process. */
  start({ answers, onEnded }: IdentityStart): void {
    const { config, filesDir, files, databaseUrl, gateways, logger } = this.#options;
    // Subscribe first: the process then reads the sessions that have ended before.
    gateways.subscribe<readonly string[]>(ENDED, (sessionIds) => {
      for (const sessionId of sessionIds) onEnded(sessionId);
    });
    const announce: IdentityAnswers["announce"] = ({ sessionIds }) => gateways.publish(ENDED, sessionIds).then(() => true);
    const count: IdentityAnswers["count"] = (counting) => gateways.count(counting);
    const folder = identityFolder(filesDir);
    this.#process = new OwnIdentity({
      ...config,
      folder,
      files,
      databaseUrl,
      answers: { ...afterSync(answers, gateways), announce, count },
      onEnded,
      logger,
    });
  }

  /** Reports that single sign-on providers have changed. */
  companiesChanged(): void {
    this.#process?.companiesChanged();
  }

  /** See `OwnIdentity.nameOf`. */
  async nameOf(userId: string): Promise<string | null> {
    return (await this.#process?.nameOf(userId)) ?? null;
  }

  /** See `DirectoryAccounts.command`. */
  command(command: AccountCommand): Promise<boolean> {
    return this.#ask((process) => process.command(command));
  }

  /** See `IdentityCalls.applicationsOf`. Fails like `command`. */
  applicationsOf(tenantId: string, userId: string): Promise<{ id: string; name: string }[]> {
    return this.#ask((process) => process.applicationsOf(tenantId, userId));
  }

  async #ask<Result>(call: (process: OwnIdentity) => Promise<Result | null>): Promise<Result> {
    this.address();
    const result = this.#process === null ? null : await call(this.#process);
    if (result !== null) return result;
    throw new GatewayError("UPSTREAM_TIMEOUT", "The identity service does not respond. Retry later.", { retryAfterMs: RETRY_MS });
  }

  /** See `OwnIdentity.erase`. @throws GatewayError SHUTTING_DOWN while the process is not ready */
  async erase(tenantId: string | null, userIds: readonly string[]): Promise<void> {
    this.address();
    const erasing = this.#erasing.then(() => this.#process?.erase(tenantId, userIds));
    this.#erasing = erasing.catch(() => undefined);
    await erasing;
  }

  /** @throws GatewayError SHUTTING_DOWN while the process is not ready */
  address(): IdentityAddress {
    const { url = null, proxyKey = "" } = this.#process ?? {};
    if (url === null) {
      throw new GatewayError("SHUTTING_DOWN", "People's accounts are not available yet. Retry later.", { retryAfterMs: RETRY_MS });
    }
    return { url, proxyKey };
  }

  async verify(token: string, address: string): Promise<Claims> {
    // Until then, the gateway does not know which sessions have ended.
    this.address();
    return this.#verifier.verify(token, address);
  }

  /** @throws GatewayError UPSTREAM_TIMEOUT, SHUTTING_DOWN while the process is not ready */
  async check(): Promise<void> {
    const failure = this.#process?.failure ?? null;
    if (failure !== null)
      throw new GatewayError("UPSTREAM_TIMEOUT", "The identity service cannot start. The reason is in the gateway's log.");
    this.address();
  }

  async close(): Promise<void> {
    this.#verifier.close();
    await this.#process?.close();
  }
}

/** Lets each answer wait for the tenants, providers and members that other gateways have changed before the question. */
function afterSync(answers: IdentityStart["answers"], gateways: Gateways): IdentityStart["answers"] {
  const synced = (answer: (question: never) => unknown) => (question: never) => gateways.sync().then(() => answer(question));
  return { ...answers, ...Object.fromEntries(Object.entries(answers).map(([type, answer]) => [type, synced(answer)])) };
}
