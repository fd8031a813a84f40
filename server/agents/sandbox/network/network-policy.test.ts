import { expect, onTestFinished, test, vi } from "vitest";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { type Endpoint, formatEndpoint, parseEndpoint } from "../../../../packages/network/endpoint.ts";
import { operatorProxyFor } from "../../../../packages/network/operator-proxy.ts";
import { namedEndpoints } from "./named-endpoints.ts";
import { HostLookup, LOOKUP_MS, NetworkPolicy, type NetworkPolicyOptions } from "./network-policy.ts";
import { withProxy } from "./proxy-variables.ts";

const PUBLIC = "93.184.215.14";
const NAMES: Record<string, string[]> = {
  "www.example": [PUBLIC],
  "mixed.example": ["10.0.0.1", PUBLIC],
  "inner.example": ["10.0.0.1"],
  "mapped.example": ["::ffff:127.0.0.1"],
};
const PROXIED = { proxySources: [{ HTTPS_PROXY: "proxy.example:3128" }] };
const at = (text: string) => parseEndpoint(text) as Endpoint;
const serversAt = (...urls: string[]) => urls.map((url) => ({ type: "http" as const, name: url, url, headers: [] }));

/** The policy only decides. Nothing in this file connects. */
function policyOf(options: Partial<NetworkPolicyOptions>, asked: string[] = []): NetworkPolicy {
  const resolve = async (host: string) => {
    asked.push(host);
    return (NAMES[host] ?? []).map((address) => ({ address, family: 0 }));
  };
  return new NetworkPolicy({ hosts: ["public"], servers: [], proxySources: [], resolve, ...options });
}

test.each<[string, Partial<NetworkPolicyOptions>, string]>([
  ["www.example:443", {}, `direct ${PUBLIC}`],
  ["mixed.example:443", {}, `direct ${PUBLIC}`],
  ["unknown.example:443", {}, "is unknown"],
  ["inner.example:443", {}, "private network. The operator can permit it with SANDBOX_HOSTS=public,inner.example:443"],
  ["inner.example:443", { hosts: ["public", "inner.example:443"] }, "direct 10.0.0.1"],
  ["mapped.example:80", {}, "SANDBOX_HOSTS=public,127.0.0.1:80"],
  ["0x7f.1:80", {}, "SANDBOX_HOSTS=public,127.0.0.1:80"],
  ["app.localhost:80", {}, "gateway's machine"],
  ["169.254.1.1:80", {}, "reserved address"],
  ["www.example:443", { hosts: ["none"] }, "with SANDBOX_HOSTS=www.example"],
  ["www.example:22", { hosts: ["a.example"] }, "by adding www.example:22 to SANDBOX_HOSTS."],
  ["www.example:443", { hosts: ["none"], hasOwnHosts: true }, 'with ["www.example"] as sandbox.hosts'],
  ["inner.example:443", { hosts: ["none"], named: [at("inner.example:443")] }, "direct 10.0.0.1"],
  ["inner.example:22", { named: [at("inner.example:443")] }, "rejected"],
  ["www.example:443", { hosts: ["none"], named: [at("www.example:443")] }, "rejected"],
  ["inner.example:443", { servers: serversAt("https://inner.example"), networks: ["10.0.0.0/8"] }, "direct 10.0.0.1"],
  ["inner.example:22", { servers: serversAt("https://inner.example"), networks: ["10.0.0.0/8"] }, "rejected"],
  ["inner.example:443", { servers: serversAt("https://inner.example") }, "rejected"],
  ["www.example:443", { hosts: ["none"], servers: serversAt("https://www.example"), networks: ["10.0.0.0/8"] }, "rejected"],
  ["www.example:443", { sessionHosts: ["www.example"] }, `direct ${PUBLIC}`],
  ["www.example:443", { sessionHosts: [] }, "add www.example to policy.hosts"],
  ["inner.example:443", { sessionHosts: ["inner.example", "10.0.0.0/8"] }, "The operator can permit it"],
  ["www.example:443", { hosts: ["none"], sessionHosts: ["public"] }, "The operator can permit it"],
  ["www.example:443", PROXIED, "proxy"],
  ["unknown.example:443", PROXIED, "proxy"],
  ["unknown.example:443", { ...PROXIED, hosts: ["www.example"] }, "rejected"],
  ["mixed.example:443", PROXIED, "rejected"],
  ["inner.example:443", { ...PROXIED, named: [at("inner.example:443")] }, "direct 10.0.0.1"],
])("%s with %j: %s", async (target, options, expected) => {
  const outcome = await policyOf(options)
    .route(at(target), "https")
    .then(
      ({ proxy, addresses }) => (proxy === null ? `direct ${addresses}` : "proxy"),
      (error: Error) => error.message,
    );
  expect(outcome).toContain(expected);
});

test("a name is looked up once, and never if the rules reject it", async () => {
  const asked: string[] = [];
  const policy = policyOf({ hosts: ["www.example", "10.0.0.0/8"] }, asked);
  await Promise.allSettled(["www.example:443", "www.example:80", "inner.example:443"].map((each) => policy.route(at(each), "https")));
  expect(asked).toEqual(["www.example"]);
});

test("names for which nobody waits any longer occupy no thread", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const asked: string[] = [];
  const lookup = new HostLookup(async (host) => {
    asked.push(host);
    vi.advanceTimersByTime(LOOKUP_MS);
    return [];
  });
  await Promise.all(["a.example", "b.example"].map((name) => lookup.addressesOf(name)));
  await lookup.addressesOf("c.example");
  expect(asked).toEqual(["a.example", "c.example"]);
});

test("loopback ports are relayed if the operator names or permits them, and the gateway's only by the hosts", () => {
  const ports = (options: Partial<NetworkPolicyOptions>) =>
    policyOf({ gatewayPort: 8080, ...options })
      .loopbackRoutes()
      .map(({ endpoint }) => endpoint.port);
  const servers = serversAt("http://localhost:3000/mcp", "http://127.0.0.1:8080");
  expect(ports({ named: ["localhost:11434", "127.0.0.1:11434", "localhost:8080", "inner.example:1"].map(at) })).toEqual([11434]);
  expect(ports({ servers })).toEqual([]);
  expect(ports({ servers, networks: ["127.0.0.1"] })).toEqual([3000]);
  expect(ports({ hosts: ["public", "localhost:8080", "127.0.0.1"] })).toEqual([8080]);
});

test("an entry names destinations in its variables, arguments and servers, but not by its proxy", () => {
  const entry: AcpAgent = {
    runtime: "acp",
    command: "agent",
    args: ["--url=http://localhost:1/v1", "-c", 'base_url="https://models.example"', "12:30"],
    passEnv: ["OLLAMA_HOST", "https_proxy"],
    env: { CONFIG: '{"a":"http://[::1]:3"}', PGHOST: "localhost", PGPORT: "4", DB: "redis://u:p@cache/0", HOST: "localhost", PORT: "9" },
    mcpServers: {
      a: { url: "http://127.0.0.1:5/mcp" },
      b: { command: "b", args: ["ws://localhost:6"], env: { KEPT_URL: "http://localhost:9" } },
    },
  };
  const gateway = { OLLAMA_HOST: "0.0.0.0:2", https_proxy: "http://localhost:9", OTHER: "http://localhost:9" };
  const withKey = { ...entry, env: { ...entry.env, BASE_URL: "http://localhost:7" } };
  expect(namedEndpoints(withKey, gateway, (name) => name === "BASE_URL").map(formatEndpoint)).toEqual([
    ...["0.0.0.0:2", "[::1]:3", "localhost:4", "cache:6379", "localhost:9"],
    ...["localhost:1", "models.example:443", "127.0.0.1:5", "localhost:6"],
  ]);
});

test.each<[Record<string, string>[], string, string | undefined]>([
  [[{ HTTP_PROXY: "http://a" }], "www.example:443", undefined],
  [[{ HTTPS_PROXY: "http://a", https_proxy: "b:1" }], "www.example:443", "http://b:1"],
  [[{ HTTPS_PROXY: "https://a" }, { https_proxy: "http://b" }], "www.example:443", "https://a"],
  [[{ HTTPS_PROXY: "" }, { HTTPS_PROXY: "http://b" }], "www.example:443", undefined],
  [[{ ALL_PROXY: "http://a" }], "www.example:443", "http://a"],
  [[{ ALL_PROXY: "socks5://a" }], "www.example:443", undefined],
  [[{ HTTPS_PROXY: "a" }], "localhost:443", undefined],
  [[{ HTTPS_PROXY: "a", no_proxy: "*" }], "www.example:443", undefined],
  [[{ HTTPS_PROXY: "a", NO_PROXY: "b, .Example" }], "www.example:443", undefined],
  [[{ HTTPS_PROXY: "a", NO_PROXY: "w.example,www.example:80," }], "www.example:443", "http://a"],
  [[{ HTTPS_PROXY: "a", NO_PROXY: "10.0.0.0/8" }], "10.1.1.1:443", undefined],
])("the operator's proxy with %j for %s is %s", (sources, target, origin) => {
  expect(operatorProxyFor(sources, "https", at(target))?.origin).toBe(origin);
});

test("an unusable proxy is an error that does not repeat its value", () => {
  expect(() => operatorProxyFor([{ HTTPS_PROXY: "socks5://u:secret@a" }], "https", at("www.example:443"))).toThrow(
    /^The operator's HTTPS_PROXY is not an http or https URL\.$/,
  );
});

test("programs see no proxy but the session's", () => {
  const secret = "http://u:secret@proxy.example";
  const environment = withProxy({ https_proxy: secret, ALL_PROXY: secret, npm_config_proxy: secret, NO_PROXY: "*", A: "b" }, 7);
  expect(JSON.stringify(environment)).not.toMatch(/secret|"\*"/);
  expect(environment).toMatchObject({ HTTP_PROXY: "http://127.0.0.1:7", A: "b", NODE_USE_ENV_PROXY: "1" });
});

test("Java keeps its options, and uses the session's proxy", () => {
  const { JAVA_TOOL_OPTIONS: options } = withProxy({ JAVA_TOOL_OPTIONS: "-Xmx1g -Dhttps.proxyPort=3128" }, 7);
  expect(options).toMatch(/^-Xmx1g -Dhttps.proxyPort=3128 .*-Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort=7 /);
});
