import { once } from "node:events";
import { chmodSync, mkdirSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { getMigrations } from "better-auth/db/migration";
import { restrictedFetch } from "../server/security/restricted-fetch.ts";
import { createAuth } from "./auth.ts";
import { Companies, isCompanySignIn } from "./companies.ts";
import { IdentityDatabase } from "./database.ts";
import { GatewayLink } from "./gateway-link.ts";
import { httpHandler } from "./http-handler.ts";
import type { IdentitySettings, ToIdentity } from "./protocol.ts";
import { RateLimits } from "./rate-limits.ts";
import { RefreshTokens } from "./refresh-tokens.ts";
import { readSecrets } from "./secrets.ts";
import { SignInEvents } from "./sign-in-events.ts";

const SWEEP_MS = 600_000;
const RETRY_MS = 5000;
const LOOPBACK = "127.0.0.1";

// Nobody else on this machine may read the accounts and their secrets.
process.umask(0o077);
process.report.excludeEnv = true;

const gateway = new GatewayLink();
// The process ends with the gateway, even if that is killed.
process.on("disconnect", () => process.exit(0));
process.on("message", (message: ToIdentity) => {
  if (message.type === "start") void startAtLast(message);
});

/** Starts, and tries again as long as it fails: the disk may have room later, or somebody restores a file. */
async function startAtLast(settings: IdentitySettings): Promise<void> {
  for (;;) {
    try {
      await start(settings);
      return;
    } catch (error) {
      gateway.tell({ type: "failed", reason: (error as Error).message });
    }
    await delay(RETRY_MS);
  }
}

async function start(settings: IdentitySettings): Promise<void> {
  const { folder } = settings;
  mkdirSync(folder, { recursive: true });
  closeToOthers(folder);
  const database = new IdentityDatabase(join(folder, "identity.db"));
  try {
    await serve(settings, database);
  } catch (error) {
    database.sqlite.close();
    throw error;
  }
}

async function serve(settings: IdentitySettings, database: IdentityDatabase): Promise<void> {
  const { folder, publicUrl, proxyKey } = settings;
  const secrets = readSecrets(join(folder, "secrets.json"), database.isNew);
  const refreshTokens = new RefreshTokens(database.sqlite);
  const events = new SignInEvents(database.sqlite, gateway, onError);
  // The library has no option for the requests that it sends to the providers of companies. Nothing else in this process uses `fetch`.
  globalThis.fetch = restrictedFetch(settings.providerNetworks);
  const companies = new Companies(database.sqlite, gateway, settings.providerNetworks);
  const limits = new RateLimits(Date.now);
  const auth = createAuth({ settings, secrets, database, refreshTokens, companies, events, limits, gateway, onProblem: log });
  const { runMigrations, compileMigrations } = await getMigrations(auth.options);
  database.keepBefore((await auth.$context).version, await compileMigrations());
  await runMigrations();
  database.finish();
  events.finish();
  database.sweep(Date.now());
  await auth.api.signJWT({ body: { payload: {} } }).catch((error: Error) => {
    throw new Error(
      `The signing key cannot be decrypted with secrets.json. Restore the file from the backup of the database. ${error.message}`,
    );
  });
  const report = () => {
    const sessionIds = database.takeEnded(Date.now());
    if (sessionIds.length > 0) gateway.tell({ type: "ended", sessionIds });
    events.send();
  };
  const refreshCompanies = () => companies.refresh().then(report, onError);
  const handle = async (request: Request) => {
    // An operator may have confirmed or removed a mail domain.
    if (isCompanySignIn(request)) await companies.refresh();
    return limits.reported(() => auth.handler(request));
  };
  const server = createServer(httpHandler({ publicUrl, proxyKey, handle, onHandled: report, onError }));
  await once(server.listen({ host: LOOPBACK, port: 0 }), "listening");
  server.on("error", onError);
  gateway.tell({ type: "ready", port: (server.address() as AddressInfo).port, ended: database.takeEnded(Date.now()) });
  events.send();
  gateway.onCompaniesChanged = refreshCompanies;
  gateway.onErase = (userIds) => {
    const erasing = companies
      .refresh()
      .then(() => database.erase(userIds))
      .finally(report);
    erasing.then(
      () => gateway.tell({ type: "erased", failure: null }),
      (error: Error) => gateway.tell({ type: "erased", failure: error.message }),
    );
  };
  await refreshCompanies();
  setInterval(() => {
    try {
      database.sweep(Date.now());
    } catch (error) {
      // The disk may be full.
      onError(error);
    }
  }, SWEEP_MS).unref();
}

/** Takes the folder away from other users, for instance after it was copied from a backup. */
function closeToOthers(folder: string): void {
  try {
    chmodSync(folder, 0o700);
  } catch (error) {
    log("warn", `Other users may be able to read the accounts: ${(error as Error).message}`);
  }
}

function onError(error: unknown): void {
  log("error", String((error as Error).stack));
}

/** Writes a line that the gateway takes over into its log. */
function log(level: string, msg: string): void {
  process.stderr.write(`${JSON.stringify({ level, msg })}\n`);
}
