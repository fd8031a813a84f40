import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { WITHOUT_CLAIMS, WITHOUT_DIRECTORIES } from "../provider/protocol.ts";
import { OwnIdentity } from "./own-identity.ts";

test("a killed process comes back, also if its port is taken meanwhile, and answers nobody but the gateway", async () => {
  const folder = await mkdtemp(join(tmpdir(), "own-identity-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const answers = {
    ...WITHOUT_DIRECTORIES,
    ...WITHOUT_CLAIMS,
    "may-join": async () => false,
    accept: async () => null,
    membership: async () => null,
    announce: async () => true as const,
    count: async () => null,
    record: async () => true as const,
    tenants: async () => [],
    companies: async () => ({ providers: [], unreadable: [], offered: [] }),
  };
  const logger = createLogger("silent");
  const options = {
    publicUrl: "http://localhost:1",
    folder,
    databaseUrl: null,
    smtpUrl: null,
    mailFrom: "",
    isOpen: false,
    providerNetworks: [],
    answers,
    onEnded: () => undefined,
    logger,
  };
  const identity = new OwnIdentity(options);
  onTestFinished(() => identity.close());
  const ready = () => until("the process is ready", () => identity.url !== null);
  await ready();
  const status = async (path: string, headers = {}) => (await fetch(`${identity.url}/auth/${path}`, { headers })).status;
  const check = async () =>
    expect([
      await status(".well-known/jwks.json"),
      await status("get-session"),
      await status("get-session", { "x-diminuendo-proxy": "x" }),
      await status("get-session", { "x-diminuendo-proxy": identity.proxyKey }),
    ]).toEqual([200, 403, 403, 200]);
  await check();
  const port = Number(new URL(identity.url ?? "").port);
  const { pid = 0 } = identity;
  process.kill(pid, "SIGKILL");
  await until("the gateway has noticed", () => identity.url === null);
  const other = createServer().listen(port, "127.0.0.1");
  await once(other, "listening");
  onTestFinished(() => void other.close());
  await ready();
  expect(identity.pid).not.toBe(pid);
  await check();
});
