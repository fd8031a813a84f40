import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { testIsolation, testSandbox } from "../testing/test-sandbox.ts";
import { SessionNetwork, type SessionNetworkOptions } from "./session-network.ts";

/** Returns the port of a new server on loopback. */
async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

const saying = (text: string) => serve((_request, response) => response.end(text));

/** Opens a sandbox in which each name of `.example` leads to this machine, and others are unknown. */
async function withNames(hosts: string[], options: Partial<SessionNetworkOptions> = {}) {
  const [rejected, lookedUp]: [unknown[], Set<string>] = [[], new Set()];
  const network = new SessionNetwork({
    entry: undefined,
    isolation: testIsolation({ hosts }),
    launchSettings: NO_LAUNCH_SETTINGS,
    gateway: {},
    resolve: async (name) => (lookedUp.add(name) && name.endsWith(".example") ? [{ address: "127.0.0.1", family: 4 }] : []),
    report: (event) => void rejected.push("host" in event ? event.host : event),
    warn: () => undefined,
    ...options,
  });
  return { ...(await testSandbox({ parts: [network] })), rejected, lookedUp };
}

test("a port of the machine is relayed only for the entry that names it, never for a credential or the gateway's own port", async () => {
  const [model, other, gatewayPort] = await Promise.all([saying("model"), saying("other"), saying("gateway")]);
  const env = { MODEL_URL: `http://localhost:${model}`, GATEWAY_URL: `http://127.0.0.1:${gatewayPort}` };
  const launchSettings = { ...NO_LAUNCH_SETTINGS, gatewayPort, environment: { CREDENTIAL: `http://127.0.0.1:${other}` } };
  const { run, rejected } = await withNames(["public"], { entry: { runtime: "acp", command: "agent", env }, launchSettings });
  const { stdout } = await run(`curl -sf {localhost,198.18.0.1}:{${model},${other},${gatewayPort}} a.example:${gatewayPort}
    # What the packet rules would have made of a connection to the gateway.
    curl -sf 127.53.${gatewayPort >> 8}.${gatewayPort & 255}:53`);
  expect(stdout).toBe("model");
  expect(rejected).toEqual([`a.example:${gatewayPort}`, expect.stringMatching(/^127\.53\./)]);
});

test("the network takes no random port, which a relay could need", async () => {
  const { run } = await withNames([]);
  const { stdout } = await run("cat /proc/net/tcp*");
  const ports = [...stdout.matchAll(/:(\w{4}) 0+:0000 0A/g)].map(([, hex = ""]) => Number.parseInt(hex, 16));
  expect(ports.sort()).toEqual([53, 54]);
});

test("any protocol reaches a permitted name without proxy variables, and large bodies pass whole", async () => {
  const body = randomBytes(4 * 2 ** 20);
  const hash = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");
  const web = await serve(async (request, response) => response.end(request.method === "GET" ? body : `${hash(await buffer(request))}\n`));
  const greeter = createTcpServer((socket) => socket.end("SSH-2.0\n")).listen(0, "127.0.0.1");
  onTestFinished(() => void greeter.close());
  await once(greeter, "listening");
  const { port } = greeter.address() as AddressInfo;
  const { run } = await withNames(["site.example", `127.0.0.1:${web}`, `127.0.0.1:${port}`]);
  const { stdout } = await run(`env | grep -iE 'proxy|java_tool'; cat </dev/tcp/site.example/${port}
    for url in {site.example,localhost}:${web}; do curl -sf $url | curl -sf $url -T -; done`);
  expect(stdout).toBe(`SSH-2.0\n${`${hash(body)}\n`.repeat(2)}`);
});

test("other names, ports, addresses and protocols are rejected, without a look-up, and programs cannot change that", async () => {
  const { run, rejected, lookedUp } = await withNames(["site.example:1", "unknown.invalid"]);
  const { stdout } = await run(`exec 2>&1; echo 1 >/proc/sys/net/ipv4/ip_forward || echo unchanged
    curl -sS secret.example https://site.example unknown.invalid; cat </dev/tcp/192.0.2.1/65535; echo >/dev/udp/192.0.2.1/123
    if grep -q lo /proc/net/if_inet6; then curl -s [2001:db8::1]:8080; else echo '[2001:db8::1]:8080 was rejected'; fi`);
  for (const text of ["secret.example:80 was rejected", "access denied", "Could not resolve host", "[2001:db8::1]:8080 was rejected"])
    expect(stdout).toContain(text);
  expect(stdout).toMatch(/unchanged.*write error: Operation not permitted/s);
  expect(rejected.slice(0, 3)).toEqual(["secret.example:80", "site.example:443", "192.0.2.1:65535"]);
  expect([...lookedUp]).toEqual(["site.example", "unknown.invalid"]);
});

test("programs reach a host through the operator's proxy, without its address or credentials, and its failure is shown once", async () => {
  const proxy = await serve(({ url, headers }, response) => response.end(`${url} ${headers["proxy-authorization"]}\n`));
  const address = `http://me:secret@127.0.0.1:${proxy}`;
  const env = { http_proxy: address, https_proxy: address, no_proxy: "" };
  const { run, rejected } = await withNames(["far.invalid"], { gateway: env });
  const { stdout } = await run(`curl -s {http,https,https}://far.invalid/a 127.0.0.1:${proxy}; env | grep secret`, env);
  expect(stdout).toBe(`http://far.invalid/a Basic ${btoa("me:secret")}\n`);
  expect(rejected).toMatchObject([{ title: expect.stringContaining("The operator's proxy cannot be reached") }]);
});
