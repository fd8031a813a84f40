import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { testIsolation, testSandbox } from "../testing/test-sandbox.ts";
import { SessionNetwork } from "./session-network.ts";

/** Returns the port of a new server on loopback. */
async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

const saying = (text: string) => serve((_request, response) => response.end(text));

test("a port of the machine is relayed only for the entry that names it, never for a credential or the gateway's own port", async () => {
  const [model, other, gatewayPort] = await Promise.all([saying("model"), saying("other"), saying("gateway")]);
  const env = { MODEL_URL: `http://localhost:${model}`, GATEWAY_URL: `http://127.0.0.1:${gatewayPort}` };
  const launchSettings = { gatewayPort, environment: { CREDENTIAL: `http://127.0.0.1:${other}` } };
  const isolation = { hosts: ["public"] };
  const named = await testSandbox({ entry: { runtime: "acp", command: "agent", env }, isolation, launchSettings });
  const script = `for port in ${model} ${other} ${gatewayPort}; do curl -sf localhost:$port; curl -sf --noproxy '' 127.0.0.1:$port; done`;
  expect((await named.run(script)).stdout).toBe("model");

  const second = await testSandbox({ isolation });
  expect((await second.run(script)).stdout).toBe("");
  const description = `It leads to the gateway's machine. The operator can permit it with SANDBOX_HOSTS=public,127.0.0.1:${model}`;
  expect(second.events[0]).toMatchObject({ code: "HOST_NOT_PERMITTED", host: `127.0.0.1:${model}`, description });
});

test("large bodies pass whole through a request, a tunnel and a relay", async () => {
  const body = randomBytes(8 * 2 ** 20);
  const hash = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");
  const port = await serve(async (request, response) => response.end(request.method === "GET" ? body : `${hash(await buffer(request))}\n`));
  const { run } = await testSandbox({ isolation: { hosts: [`127.0.0.1:${port}`] } });
  const ways = ["--noproxy ''", "--noproxy '' --proxytunnel", ""].map((way) => `curl -sf ${way} 127.0.0.1:${port}`);
  const { stdout } = await run(ways.map((curl) => `${curl} | ${curl} -T -`).join(";"));
  expect(stdout).toBe(`${hash(body)}\n`.repeat(3));
});

test("programs reach a host through the operator's proxy, without its address or credentials", async () => {
  const proxy = await serve(({ url, headers }, response) => response.end(`${url} ${headers["proxy-authorization"]}\n`));
  const env = { http_proxy: `http://me:secret@127.0.0.1:${proxy}`, no_proxy: "" };
  const network = new SessionNetwork({
    entry: { runtime: "acp", command: "agent", passEnv: Object.keys(env) },
    isolation: testIsolation({ hosts: ["far.invalid"] }),
    launchSettings: NO_LAUNCH_SETTINGS,
    gateway: env,
    resolve: async () => [],
    report: () => undefined,
    warn: () => undefined,
  });
  const { run } = await testSandbox({ parts: [network] });
  const { stdout } = await run(`curl -s http://far.invalid/a; curl -s 127.0.0.1:${proxy}; env | grep secret`, env);
  expect(stdout).toBe(`http://far.invalid/a Basic ${btoa("me:secret")}\n`);
});
