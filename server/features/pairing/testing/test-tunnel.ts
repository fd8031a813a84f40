import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect } from "node:net";
import { delimiter, join } from "node:path";
import { pipeline } from "node:stream";
import { createServer, getCACertificates, setDefaultCACertificates } from "node:tls";
import { expect, onTestFinished, vi } from "vitest";
import { companyCertificate } from "../../../test/fixtures/company-network.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

/** Follows the documentation of `tailscale status` and `tailscale serve`. Its state is in `state.json` beside it. */
const TAILSCALE = `#!${process.execPath}
const state = require("./state.json");
const line = process.argv.slice(2).join(" ");
const [, port, Proxy] = /^serve --bg --https=(\\d+) (\\S+)$/.exec(line) ?? [];
if (line.startsWith("status --json")) console.log(JSON.stringify(state.status));
else if (line === "serve status --json") console.log(JSON.stringify(state.serve));
else if (port === undefined || state.isDenied) {
  console.error(state.isDenied ? "Access denied: serve config denied" : "unknown command");
  process.exit(1);
} else {
  (state.serve.TCP ??= {})[port] = { HTTPS: true };
  ((state.serve.Web ??= {})[state.status.CertDomains[0] + ":" + port] ??= { Handlers: {} }).Handlers["/"] = { Proxy };
  require("node:fs").writeFileSync(__dirname + "/state.json", JSON.stringify(state));
}
`;
const INHIBITOR = `#!/bin/sh\necho awake > "\${0%/*}/sleep"\nread line\necho allowed > "\${0%/*}/sleep"\n`;

/** Replaces Tailscale and the programs that prevent sleep until the test ends. Returns their folder. */
export async function stubPrograms(state: object = { status: { BackendState: "Stopped" } }): Promise<string> {
  const bin = await temporaryFolder();
  const files = { tailscale: TAILSCALE, caffeinate: INHIBITOR, "systemd-inhibit": INHIBITOR, "state.json": JSON.stringify(state) };
  for (const [name, text] of Object.entries(files)) await writeFile(join(bin, name), text, { mode: 0o755 });
  vi.stubEnv("PATH", `${bin}${delimiter}${process.env["PATH"]}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  return bin;
}

/** Starts a TLS proxy on loopback for a gateway's port for tunnels. This process trusts it until the test ends. */
export async function startTunnel(gateway: TestGateway, caller: { token?: string } = {}) {
  const bin = await stubPrograms();
  const { cert, key } = await companyCertificate(["localhost"]);
  const trusted = getCACertificates();
  setDefaultCACertificates([cert]);
  const route = { port: Number(new URL(gateway.url).port) };
  const server = createServer({ cert, key }, (socket) => pipeline(socket, connect(route.port, "127.0.0.1"), socket, () => undefined));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close();
    setDefaultCACertificates(trusted);
  });
  const url = `https://localhost:${(server.address() as AddressInfo).port}`;
  const create = async (body: object) => {
    const response = await gateway.request("POST", "/api/v1/paired-devices/links", { ...caller, body });
    return (await response.json()) as { link: string; detail?: string };
  };
  // A tunnel to the main port fails the check, whose message names the right port.
  const { detail = "" } = await create({ url });
  expect(detail).toContain("does not lead to the port for paired devices");
  route.port = Number(/127\.0\.0\.1:(\d+)/.exec(detail)?.[1]);
  const newLink = async () => (await create({ url })).link;
  /** Returns the cookie of a new device. */
  const pair = async () => {
    const { headers } = await fetch(await newLink(), { method: "POST", redirect: "manual" });
    return headers.get("set-cookie")?.split(";")[0] ?? "";
  };
  return { url, route, bin, create, newLink, pair };
}
