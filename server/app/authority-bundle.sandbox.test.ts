import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { expect, test } from "vitest";
import { SHELL_AGENT } from "../agents/sandbox/testing/shell-agent-entry.ts";
import { companyCertificate, listening } from "../test/fixtures/company-network.ts";
import { GatewayProcess } from "../test/fixtures/gateway-process.ts";
import { runShell } from "../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { TestClient } from "../test/fixtures/test-client.ts";

test.each(["off", "own network", "host"])("git, curl and Python of an agent trust NODE_EXTRA_CA_CERTS; sandbox: %s", async (kind) => {
  const certificate = await companyCertificate();
  const commit = "1".repeat(40);
  const server = createServer(certificate, ({ url }, response) =>
    response.end(url?.includes("refs") ? `${commit}\trefs/heads/a\n` : "ok\n"),
  );
  const port = await listening(server);
  const AGENTS_FILE = join(await temporaryFolder(), "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ shell: SHELL_AGENT }));
  const sandbox =
    kind === "off" ? { SANDBOX: "off" } : { SANDBOX: "required", SANDBOX_HOSTS: kind === "host" ? kind : `127.0.0.1:${port}` };
  const dataDir = await temporaryFolder();
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE, NODE_EXTRA_CA_CERTS: certificate.file, ...sandbox } });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("shell");
  await client.join(sessionId);
  const url = `https://localhost:${port}`;
  const python = `from urllib.request import urlopen; print(urlopen("${url}").read().decode(), end="")`;
  const script = `curl -sS ${url}; /usr/bin/python3 -c '${python}'; git ls-remote ${url}/a.git refs/heads/a`;
  expect(await runShell(client, sessionId, script)).toBe(`ok\nok\n${commit}\trefs/heads/a`);
  if (kind !== "off")
    expect(await runShell(client, sessionId, `test -w "$SSL_CERT_FILE" || test -e ${dataDir}/journal; echo $?`)).toBe("1");
  expect(await readFile(join(dataDir, "authorities.pem"), "utf8")).toContain(rootCertificates[0]);
});
