import { spawn } from "node:child_process";
import { hash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { expect, onTestFinished } from "vitest";
import { checkPort } from "../../server/app/commands/doctor/check-port.ts";
import { IdentityGateway, PASSWORD, Person } from "../../server/test/fixtures/identity-gateway.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { TestClient } from "../../server/test/fixtures/test-client.ts";
import { ROOT } from "../build/bundles.ts";
import { freePort } from "../test/free-port.ts";
import { testWith } from "../test/needs.ts";

/** Keep Caddy on one port of loopback, and away from the machine's trust store. */
const GLOBAL_OPTIONS = ["admin off", "auto_https disable_redirects", "default_bind 127.0.0.1", "skip_install_trust"];

/** Runs Caddy with our file. For `localhost` it has its own authority, which this process trusts until the test ends. */
async function startCaddy(variables: { PUBLIC_URL: string; GATEWAY_ADDRESS: string }): Promise<void> {
  const cwd = await temporaryFolder();
  await writeFile(join(cwd, "Caddyfile"), `{\n${GLOBAL_OPTIONS.join("\n")}\n}\nimport ${join(ROOT, "deploy/Caddyfile")}\n`);
  const env = { PATH: process.env["PATH"], HOME: cwd, XDG_DATA_HOME: cwd, ...variables };
  const caddy = spawn("caddy", ["run"], { cwd, env, stdio: "ignore" });
  const usual = getCACertificates();
  onTestFinished(async () => {
    setDefaultCACertificates(usual);
    if (caddy.kill("SIGKILL")) await once(caddy, "exit");
  });
  const readiness = async () => {
    setDefaultCACertificates([await readFile(join(cwd, "caddy/pki/authorities/local/root.crt"), "utf8")]);
    return (await fetch(`${variables.PUBLIC_URL}/ready`)).status;
  };
  await expect.poll(readiness).toBe(200);
}

testWith("caddy")(
  "Caddy passes sign-in, WebSockets, event streams and uploads over TLS, but neither metrics nor a forwarding header of a client",
  async () => {
    const url = `https://localhost:${await freePort()}`;
    const gateway = await IdentityGateway.start({ PUBLIC_URL: url });
    const port = Number(new URL(gateway.url).port);
    const doctor = async () => (await checkPort({ host: "127.0.0.1", port }, url)).at(-1);
    expect(await doctor()).toMatchObject({ status: "warning", message: expect.stringContaining("ECONNREFUSED") });
    await startCaddy({ PUBLIC_URL: url, GATEWAY_ADDRESS: `127.0.0.1:${port}` });
    expect(await doctor()).toMatchObject({ status: "ok", message: `The gateway can be reached at ${url}.` });

    expect((await fetch(`${gateway.url}/metrics`)).status).toBe(200);
    for (const path of ["/metrics", "/metrics?a=1", "/%6detrics", "/metrics/", "//metrics", "/metrics;a"]) {
      expect([path, (await fetch(url + path)).status]).toEqual([path, 404]);
    }

    // A person claims an address in 10.0.0.0/8.
    const owner = new Person(url);
    await owner.join(gateway.ownerToken, "ada@example.com");
    await owner.auth("sign-in/email", { email: "ada@example.com", password: PASSWORD }, { forwarded: `for=${owner.address}` });
    await expect.poll(async () => (await owner.audit()).at(-1)?.address).toBe("127.0.0.1");

    const token = await owner.token();
    const headers = { authorization: `Bearer ${token}` };
    const client = await TestClient.connect(url, token);
    const sessionId = await client.createSession();
    await client.join(sessionId);
    const stream = await fetch(`${url}/api/v1/sessions/${sessionId}/events`, { headers: { ...headers, accept: "text/event-stream" } });
    expect(await client.runTurn(sessionId, "Good evening")).toMatchObject({ finalText: "Good evening" });
    // The stream never ends, so a proxy that buffers it would deliver nothing.
    let events = "";
    for await (const text of stream.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      events += text;
      if (events.includes("turn_complete")) break;
    }
    expect(events).toContain("turn_complete");

    const content = randomBytes(20 * 2 ** 20);
    const body = new FormData();
    body.set("file", new Blob([content]), "photo.bin");
    const upload = await fetch(`${url}/api/v1/files`, { method: "POST", headers: { ...headers, "x-forwarded-prefix": "/other" }, body });
    const { id } = (await upload.json()) as { id: string };
    expect([upload.status, upload.headers.get("location")]).toEqual([201, `/api/v1/files/${id}`]);
    const download = await fetch(`${url}/api/v1/files/${id}/content`, { headers });
    expect(hash("sha256", await download.bytes())).toBe(hash("sha256", content));
  },
);
