import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { type Endpoint, parseEndpoint } from "../../../../packages/network/endpoint.ts";
import { connectBy, requestBy } from "../../../../packages/network/route.ts";
import { HostRules } from "../../../core/security/host-rules.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { leadsIntoBound } from "./granted-hosts.ts";
import { NetworkPolicy } from "./network-policy.ts";
import type { HostRejectedError } from "./rejected-host.ts";

const PUBLIC = "93.184.215.14";
const NAMES: Record<string, string[]> = {
  "www.example": [PUBLIC],
  "mixed.example": ["10.9.9.1", PUBLIC],
  "inner.example": ["10.9.9.1"],
  "link.example": ["169.254.1.1"],
  "own.example": Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)),
};

/** The policy only decides, and connects to none of these addresses. */
async function start(hosts: string, bound: string, host: string) {
  const folder = await temporaryFolder();
  const grants = { bound: join(folder, "bound"), session: join(folder, "session"), tenant: join(folder, "tenant"), repository: "shop" };
  await writeFile(grants.bound, bound);
  const resolve = vi.fn(async (name: string) => (NAMES[name] ?? []).map((address) => ({ address, family: 0 })));
  const policy = new NetworkPolicy({ hosts: [hosts], grants, servers: [], proxySources: [], resolve });
  const route = () => policy.route(parseEndpoint(host) as Endpoint, "https");
  const outcome = () =>
    route().then(
      ({ addresses }) => addresses?.join(),
      ({ notice }: HostRejectedError) => (notice.isGrantable ? "offered" : "rejected"),
    );
  return { grants, policy, resolve, route, outcome, grant: () => writeFile(grants.session, JSON.stringify([{ host }])) };
}

test.each([
  ["none", "public", "www.example:443", "offered", PUBLIC],
  ["none", "public", `${PUBLIC}:22`, "offered", PUBLIC],
  ["none", "public", "mixed.example:443", "offered", PUBLIC],
  ["none", "", "www.example:443", "rejected", "rejected"],
  ["none", "public:443", "www.example:22", "rejected", "rejected"],
  ["none", "public", "inner.example:443", "offered", "rejected"],
  ["none", "10.0.0.0/8", "inner.example:443", "rejected", "rejected"],
  ["public", "*.example", "inner.example:443", "rejected", "rejected"],
  ["public", "inner.example", "inner.example:443", "offered", "10.9.9.1"],
  ["public", "10.0.0.0/8", "inner.example:443", "offered", "10.9.9.1"],
  ["public", "public,link.example", "link.example:80", "rejected", "rejected"],
  ["public", "own.example,0.0.0.0/0,::/0", "own.example:8080", "rejected", "rejected"],
  ["public", "public,0.0.0.0/0", "localhost:8080", "rejected", "rejected"],
])("with the hosts %s and the bound %j, %s is %s, and with a grant %s", async (hosts, bound, host, before, after) => {
  const { outcome, grant } = await start(hosts, bound, host);
  expect(await outcome()).toBe(before);
  await grant();
  expect(await outcome()).toBe(after);
});

test("a name is looked up only with a grant for its port and its repository", async () => {
  const { grants, policy, resolve, outcome } = await start("none", "public", "www.example:443");
  await writeFile(grants.tenant, JSON.stringify([{ host: "www.example:443", repository: "other" }]));
  expect(await policy.addressesOf("www.example")).toBeUndefined();
  await writeFile(grants.session, JSON.stringify([{ host: "www.example:80" }]));
  expect([await outcome(), resolve.mock.calls]).toEqual(["offered", []]);
  await writeFile(grants.tenant, JSON.stringify([{ host: "www.example:443", repository: "shop" }]));
  expect([await outcome(), await policy.addressesOf("www.example")]).toEqual([PUBLIC, [PUBLIC]]);
});

test.each([
  ["session", "[]"],
  ["session", "damaged"],
  ["bound", "other.example"],
] as const)("open connections end when the file %s becomes %s", async (file, text) => {
  const { grants, grant, route, outcome } = await start("none", "public", "www.example:443");
  await grant();
  const server = createServer((socket) => socket.on("error", () => undefined).resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const local = { ...(await route()), endpoint: { host: "127.0.0.1", port }, addresses: ["127.0.0.1"] };
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const request = requestBy(local, new URL(`http://127.0.0.1:${port}`), {}).end();
  const ends = [once(request, "error"), once(await connectBy(local), "close")];
  expect(await local.isStillPermitted?.()).toBe(true);
  await writeFile(grants[file], text);
  expect(await outcome()).not.toBe(PUBLIC);
  vi.runOnlyPendingTimers();
  await Promise.all(ends);
});

test("a range covers only the names that lead into it", async () => {
  const [bound, hosts] = [new HostRules(["10.20.0.0/17"]), new HostRules(["public"])];
  const covers = (found: string[]) => leadsIntoBound({ host: "a.example", port: 80 }, bound, hosts, async () => found);
  expect(await Promise.all([["10.20.0.1"], ["10.20.200.1"], []].map(covers))).toEqual([true, false, false]);
});
