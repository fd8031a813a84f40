import { once } from "node:events";
import { chmodSync, mkdirSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { getIP } from "better-auth/api";
import { getMigrations } from "better-auth/db/migration";
import { restrictedFetch } from "../../core/security/restricted-fetch.ts";
import { reportUnconfirmed } from "./address-claims.ts";
import { ApplicationStore } from "./applications/application-store.ts";
import { createAuth } from "./auth.ts";
import { keepingCookiePerPort } from "./cookies.ts";
import { IdentityDatabase } from "./database.ts";
import { GatewayLink } from "./gateway-link.ts";
import { httpHandler } from "./http-handler.ts";
import { AUTH_PATH, type IdentitySettings, type ToIdentity } from "./protocol.ts";
import { type CountShared, callers, RateLimits } from "./rate-limits.ts";
import { RefreshTokens } from "./refresh-tokens.ts";
import { parseSecrets, readSecrets, SECRETS_FILE } from "./secrets.ts";
import { SignInEvents } from "./sign-in-events.ts";
import { reachingServices } from "./social/services.ts";
import { BackchannelLogout } from "./sso/backchannel-logout.ts";
import { endAgedSessions, runCommand } from "./sso/directories.ts";
import { keepingPendingSignIns, readingUserInfo } from "./sso/library-adapters.ts";
import { isSsoSignIn, SsoRegistry } from "./sso/sso-registry.ts";
import type { AccountStore } from "./store/account-store.ts";
import { DATABASE_FILE } from "./store/sqlite-accounts.ts";
import { SqliteStore } from "./store/sqlite-store.ts";

const SWEEP_MS = 600_000;
const RETRY_MS = 5000;
/** Interval at which a process of a cluster reports what another one has left, or an operator has changed, in ms. */
const REPORT_MS = 1000;
/** Interval at which sessions beyond their maximum age are ended, in ms. Their tokens expire on time. */
const AGING_MS = 10_000;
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
      gateway.send({ type: "failed", reason: (error as Error).message });
    }
    await delay(RETRY_MS);
  }
}

async function start(settings: IdentitySettings): Promise<void> {
  const { folder, databaseUrl } = settings;
  mkdirSync(folder, { recursive: true });
  closeToOthers(folder);
  const store =
    databaseUrl === null
      ? new SqliteStore(join(folder, DATABASE_FILE))
      : new (await import("./store/postgres-store.ts")).PostgresStore(databaseUrl);
  try {
    await serve(settings, await store.starting((isNew) => setUp(settings, store, isNew)));
  } catch (error) {
    await store.close();
    throw error;
  }
}

/** Creates the secrets, the tables and the first signing key, as far as they do not exist. */
async function setUp(settings: IdentitySettings, store: AccountStore, isNew: boolean) {
  const path = join(settings.folder, SECRETS_FILE);
  const secrets = settings.asksForSecrets
    ? parseSecrets(path, await gateway.ask("secrets", { mayCreate: isNew }))
    : readSecrets(path, isNew);
  const database = new IdentityDatabase(store);
  const refreshTokens = new RefreshTokens(store);
  const events = new SignInEvents(store, gateway, onError);
  const companies = new SsoRegistry(store, gateway, settings.providerNetworks);
  // The library has no option for the requests that it sends to single sign-on providers. Nothing else in this process uses `fetch`.
  globalThis.fetch = reachingServices(settings.socialClients ?? [], readingUserInfo(companies, restrictedFetch(settings.providerNetworks)));
  const countShared: CountShared = (counting) =>
    gateway.ask("count", counting).catch((error: unknown) => {
      onError(error);
      return null;
    });
  const limits = new RateLimits({
    callers: callers(store, refreshTokens),
    now: Date.now,
    countShared: store.isShared ? countShared : undefined,
  });
  const auth = createAuth({ settings, secrets, database, refreshTokens, companies, events, gateway, onProblem: log });
  const { runMigrations, compileMigrations } = await getMigrations(auth.options);
  store.beforeMigration((await auth.$context).version, await compileMigrations());
  await runMigrations();
  await store.finish();
  await database.sweep(Date.now());
  await auth.api.signJWT({ body: { payload: {} } }).catch((error: Error) => {
    throw new Error(
      `The signing key cannot be decrypted with secrets.json. Restore the file from the backup of the database. ${error.message}`,
    );
  });
  return { auth, database, events, companies, limits };
}

async function serve(settings: IdentitySettings, parts: Awaited<ReturnType<typeof setUp>>): Promise<void> {
  const { publicUrl, proxyKey, providerNetworks } = settings;
  const { auth, database, events, companies, limits } = parts;
  const { store } = database;
  const report = reporter(store, events);
  const refreshCompanies = () => companies.refresh().then(report, onError);
  const logout = new BackchannelLogout(store, companies, restrictedFetch(providerNetworks));
  const { authCookies, createAuthCookie } = await auth.$context;
  const library = keepingPendingSignIns(createAuthCookie("state").name, auth.handler);
  const handle = keepingCookiePerPort(authCookies.sessionToken.name, publicUrl, async (request) => {
    const path = new URL(request.url).pathname.slice(new URL(`${publicUrl}${AUTH_PATH}`).pathname.length);
    return limits.limited({ request, path, address: getIP(request, auth.options) ?? "" }, async () => {
      // An operator may have confirmed or removed an email domain.
      if (isSsoSignIn(request)) await companies.refresh();
      return (await logout.handle(request)) ?? library(request);
    });
  });
  await reportUnconfirmed(store, gateway).catch(onError);
  const ended = await database.recentlyEnded(Date.now());
  // Only the gateway closes idle connections. A timer here can fire late, and reset a connection on which a request already waits.
  const server = createServer({ keepAliveTimeout: 0 }, httpHandler({ publicUrl, proxyKey, handle, onHandled: report, onError }));
  await once(server.listen({ host: LOOPBACK, port: 0 }), "listening");
  server.on("error", onError);
  gateway.send({ type: "ready", port: (server.address() as AddressInfo).port, ended });
  events.send();
  gateway.serve(
    {
      companiesChanged: refreshCompanies,
      nameOf: (userId) => database.nameOf(userId),
      applicationsOf: async (tenantId, userId) =>
        (await new ApplicationStore(store).ofPerson(userId, Date.now())).flatMap(({ id, name, tenantId: its }) =>
          its === tenantId ? { id, name } : [],
        ),
      command: (command) => runCommand(store, command).finally(report),
      erase: (tenantId, userIds) =>
        companies
          .refresh()
          .then(() => database.erase(tenantId, userIds))
          .finally(report),
    },
    onError,
  );
  await refreshCompanies();
  // The disk may be full.
  setInterval(() => database.sweep(Date.now()).catch(onError), SWEEP_MS).unref();
  void repeat(() => endAgedSessions(store, companies.all, Date.now()).then(report, onError), AGING_MS);
  if (store.isShared) void repeat(report, REPORT_MS);
}

/** Returns a function that reports ended sessions and events to the gateway. It never rejects: the next call reports what is left. */
function reporter(store: AccountStore, events: SignInEvents): () => Promise<void> {
  let isFailing = false;
  return async () => {
    try {
      await store.announceEnded(async (sessionIds) => {
        gateway.send({ type: "ended", sessionIds });
        if (store.isShared) await gateway.ask("announce", { sessionIds });
      });
      isFailing = false;
      events.send();
    } catch (error) {
      if (!isFailing) onError(error);
      isFailing = true;
    }
  };
}

async function repeat(task: () => Promise<void>, pauseMs: number): Promise<void> {
  for (;;) {
    await delay(pauseMs, undefined, { ref: false });
    await task();
  }
}

/** Makes the folder inaccessible to other users, for instance after it was copied from a backup. */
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
