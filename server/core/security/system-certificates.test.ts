import { execFile } from "node:child_process";
import { createServer } from "node:https";
import { promisify } from "node:util";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { companyCertificate, listening } from "../../test/fixtures/company-network.ts";

const FETCH = new URL("../../../packages/network/fetch.ts", import.meta.url);

// Only on Linux does a variable name the certificates of the system.
testWith("Linux")(
  "a process and a thread trust the system's and the extra authorities, and no other",
  async () => {
    const [trusted, other] = [await companyCertificate(), await companyCertificate()];
    const port = await listening(createServer(trusted, (_request, response) => response.end()));
    const inProcess = `import("${FETCH}").then(({ outgoingFetch }) => outgoingFetch("https://localhost:${port}"))
    .then(({ statusText }) => statusText, ({ cause }) => cause.code).then(console.log)`;
    const inThread = `new worker_threads.Worker(${JSON.stringify(inProcess)}, { eval: true })`;
    const run = async (script: string, env: NodeJS.ProcessEnv) =>
      (await promisify(execFile)(process.execPath, ["-e", script], { env })).stdout;
    expect(await run(inProcess, { SSL_CERT_FILE: trusted.file })).toBe("OK\n");
    expect(await run(inThread, { SSL_CERT_FILE: trusted.file })).toBe("OK\n");
    expect(await run(inProcess, { NODE_EXTRA_CA_CERTS: trusted.file })).toBe("OK\n");
    expect(await run(inProcess, { SSL_CERT_FILE: other.file })).toContain("SELF_SIGNED");
  },
  30_000,
);
