import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openForWriting } from "../../core/storage/sqlite/database-files.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { HttpListener } from "../../transports/http/http-listener.ts";
import { activate, setFallback } from "../commands/upgrade/links.ts";
import { prepareHolder } from "../handover/start-holder.ts";
import { entriesOf, OWN_ROOT } from "./installation.ts";
import { readTrial } from "./trial-state.ts";

/** A gateway that only takes over the held sockets. */
const PREVIOUS = `const server = require("node:http").createServer((_, response) => response.end('{"status":"previous"}'));
import(${JSON.stringify(join(OWN_ROOT, "server/app/handover/held-sockets.ts"))})
  .then(({ findHeldSockets }) => findHeldSockets({ dataDir: process.env.DATA_DIR, host: "127.0.0.1", port: Number(process.env.PORT) }))
  .then((held) => held.take(server))`;

/** Returns an installation that has just been switched to a copy of this version's bundle. */
async function switched(): Promise<{ installation: string; root: string; dataDir: string }> {
  const installation = realpathSync(await temporaryFolder());
  const root = join(installation, "versions/20260101000000-0123456789ab");
  cpSync(join(OWN_ROOT, "server/main.ts"), join(installation, "server/main.ts"));
  for (const entry of Object.values(entriesOf(installation))) {
    mkdirSync(dirname(entry), { recursive: true });
    writeFileSync(entry, PREVIOUS);
  }
  const filter = (path: string) => !/\.map$|dist\/(console|docs)$/.test(path);
  for (const path of ["package.json", "server/main.ts", "server/serve.js", "server/dist", "packages/bundle"]) {
    cpSync(join(OWN_ROOT, path), join(root, path), { recursive: true, filter });
  }
  writeFileSync(join(root, "server/dist/sources.json"), '{"sources":[],"times":""}');
  for (const path of ["node_modules", "generated", "server/core"]) symlinkSync(join(OWN_ROOT, path), join(root, path));
  await setFallback(installation, installation);
  await activate(installation, root);
  return { installation, root, dataDir: join(installation, "data") };
}

/** Sends a request while no gateway runs, and then starts one by the installation's path. */
async function requestAndStart(installation: string, dataDir: string): Promise<Response> {
  const listener = await HttpListener.open({ host: "127.0.0.1", port: 0 });
  const { port } = listener.address;
  await listener.leaveTo(await prepareHolder({ dataDir, host: "127.0.0.1", port }), 0);
  const response = fetch(`http://127.0.0.1:${port}/ready`);
  const env = { PATH: process.env["PATH"], HOST: "127.0.0.1", PORT: String(port), DATA_DIR: dataDir };
  const gateway = spawn(process.execPath, [entriesOf(installation).gateway], { env, stdio: "ignore" });
  const exited = once(gateway, "exit");
  onTestFinished(async () => void (gateway.kill("SIGKILL") && (await exited)));
  return response;
}

test("a new version answers the requests that have waited, and is not ready once its files are replaced", async () => {
  const { installation, root, dataDir } = await switched();
  const response = await requestAndStart(installation, dataDir);
  expect(await response.json()).toMatchObject({ status: "ok" });
  expect([await readTrial(dataDir, root), existsSync(join(dataDir, "before-upgrade"))]).toEqual(["started", false]);
  rmSync(join(root, "server/dist"), { recursive: true });
  expect((await fetch(response.url)).status).toBe(503);
});

test("if a migration fails, the previous version answers them", async () => {
  const { installation, root, dataDir } = await switched();
  openForWriting(join(dataDir, "tenants/acme/registry.db"), "registry", ["CREATE TABLE unexpected (id)"]).close();
  expect(await (await requestAndStart(installation, dataDir)).json()).toMatchObject({ status: "previous" });
  expect(await readTrial(dataDir, root)).toBe("failed");
});
