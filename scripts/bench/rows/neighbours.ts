import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { loadavg } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { SMTPServer } from "smtp-server";
import { TestIssuer } from "../../../server/test/fixtures/test-issuer.ts";
import { mainThreadTime } from "../cpu-time.ts";
import { PER_CONNECTION } from "../echo-turns.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { EMAIL_FILE, REPOSITORIES } from "../neighbours/content-inputs.ts";
import { INPUTS } from "../neighbours/inputs.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, report } from "../result.ts";

/* The slowest echo turn of one tenant while another one sends each of `INPUTS`, or those whose name contains `NEIGHBOURS`. */

const SENDER = fileURLToPath(new URL("../programs/expensive-sender.ts", import.meta.url));
const AGENT = fileURLToPath(new URL("../programs/expensive-agent.ts", import.meta.url));
const AUDIENCE = "bench";
/** Time between two turns, in ms. A figure can miss that much of a stall. */
const PAUSE_MS = 5;

/** Maximum times of a turn, in ms. */
interface Slowest {
  elapsed: number;
  /** CPU time of the gateway's main thread, which depends less on the load of the machine. */
  cpu: number;
}

/** Runs echo turns until some work has ended. Reconnecting counts, so that it hides no stall. */
async function slowestTurn(
  pid: number,
  connect: () => Promise<GatewayClient>,
  sessionId: string,
  work: Promise<unknown>,
): Promise<Slowest> {
  const slowest = { elapsed: 0, cpu: 0 };
  let isDone = false;
  void Promise.allSettled([work]).then(() => {
    isDone = true;
  });
  while (!isDone) {
    let [start, used] = [performance.now(), mainThreadTime(pid)];
    const client = await connect();
    await client.request({ type: "join_session", sessionId });
    for (let turn = 0; turn < PER_CONNECTION; turn++) {
      await client.runTurn(sessionId, "Hello.");
      slowest.elapsed = Math.max(slowest.elapsed, performance.now() - start);
      slowest.cpu = Math.max(slowest.cpu, (mainThreadTime(pid) - used) / 1000);
      await delay(PAUSE_MS);
      [start, used] = [performance.now(), mainThreadTime(pid)];
    }
    client.close();
  }
  return slowest;
}

/** Starts an SMTP server that writes each email to a file, and returns its URL. */
async function receiveEmail(path: string): Promise<string> {
  const server = new SMTPServer({
    disabledCommands: ["AUTH", "STARTTLS"],
    disableReverseLookup: true,
    onData: (stream, _session, done) => void writeFile(path, stream).then(() => done(), done),
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return `smtp://127.0.0.1:${(server.server.address() as AddressInfo).port}`;
}

await inTemporaryFolder(async (folder) => {
  const issuer = await TestIssuer.startWithoutEnd({ path: "" });
  const tokenOf = (tenant: string) => issuer.token({ tenant_id: tenant, aud: AUDIENCE });
  const agents = join(folder, "agents.json");
  // Tenants also share the agent host, but echo turns would not show its stalls. So the gateway reads this agent's output itself.
  await writeFile(
    agents,
    JSON.stringify({ expensive: { runtime: "acp", command: process.execPath, args: [AGENT], outlivesGateway: false } }),
  );
  const access = { DEV_MODE: "false", HOST: "127.0.0.1", AUTH_URL: issuer.url, AUTH_AUDIENCE: AUDIENCE };
  const email = { SMTP_URL: await receiveEmail(join(folder, EMAIL_FILE)), PUBLIC_URL: "https://gateway.example" };
  await mkdir(join(folder, REPOSITORIES));
  const gateway = await startGateway(join(folder, "data"), 0, {
    ...access,
    ...email,
    REPOSITORY_ROOTS: `*=${join(folder, REPOSITORIES)}`,
    AGENTS_FILE: agents,
    SANDBOX: "off",
  });
  const { pid = 0 } = gateway.child;
  const token = await tokenOf("neighbour");
  const connect = () => GatewayClient.connect(gateway.port, token);
  const figures: Figure[] = [];
  for (const name of Object.keys(INPUTS).filter((one) => one.includes(process.env["NEIGHBOURS"] ?? ""))) {
    const client = await connect();
    const sessionId = await client.createSession("echo");
    client.close();
    await slowestTurn(pid, connect, sessionId, delay(0));
    const sent = promisify(execFile)(process.execPath, [SENDER, String(gateway.port), await tokenOf(`tenant-${figures.length}`), name], {
      cwd: folder,
    });
    const slowest = await slowestTurn(pid, connect, sessionId, sent);
    const failure = (await sent).stdout.trim();
    const note = failure || `CPU time ${Math.round(slowest.cpu)} ms, load ${loadavg()[0]?.toFixed(1)}`;
    figures.push({ name, value: failure === "" ? slowest.elapsed : null, unit: "ms", target: { at: "most", value: 100 }, note });
  }
  await gateway.end("SIGTERM");
  await issuer.stop();
  report({ row: "neighbours", figures });
});
process.exit(0);
