import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "vitest";
import { TransferClient } from "../../../server/features/import-export/testing/transfer-client.ts";
import { formOf, skillText, uploadSkill, zipOf } from "../../../server/features/skills/testing/skill-uploads.ts";
import { docxOf, pdfOf, run } from "../../../server/files/documents/testing/documents.ts";
import type { InstalledPackage } from "./installed-package.ts";

const PAGES = [
  "/health",
  "/docs",
  "/docs/guides/console",
  "/docs/packages/python.md",
  "/docs/reference/index.md",
  "/llms.txt",
  "/docs/protocol.json",
  "/docs/openapi/gateway-basic.json",
  "/service-worker.js",
  "/api/v1/openapi.json",
];
const INITIALIZE = '{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":1}}\n';

/** Runs every command of the root package on a version of Node.js, against a gateway started from the package. */
export async function expectUsable(installed: InstalledPackage, node: string): Promise<void> {
  const env = { PATH: `${dirname(node)}:${process.env["PATH"]}`, HOME: process.env["HOME"], LOG_LEVEL: "error" };
  const start = (command: string, args: readonly string[], more: SpawnOptions = {}) =>
    spawn(node, [installed.command(command), ...args], { cwd: installed.project, stdio: ["pipe", "pipe", "inherit"], env, ...more });
  const gateway = start("diminuendo", ["start", "--port", "0", "--data-dir", join(installed.project, "data")]);
  try {
    const url = await addressOf(gateway);
    const status = await Promise.all(PAGES.map(async (path) => [path, (await fetch(url + path)).status]));
    expect(status).toEqual(PAGES.map((path) => [path, 200]));
    const preferences = await fetch(`${url}/api/v1/me/preferences`, {
      method: "PATCH",
      headers: { "content-type": "application/json" },
      body: '{"preferences":{"theme":"dark"}}',
    });
    expect(preferences.status).toBe(200);
    const post = (path: string, body: object) =>
      fetch(`${url}/api/v1/${path}`, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
    const { id } = (await (await post("sessions", { agentType: "echo" })).json()) as { id: string };
    // The answer follows the first screen, for which the terminal needs all of its libraries.
    expect((await post(`sessions/${id}/processes`, { command: "true" })).status).toBe(201);
    await expectReadsFiles(url);
    const chat = start("diminuendo", ["chat", "--url", url, "--agent", "echo"]);
    expect(await answerTo(chat, "Good evening\n")).toMatch(/Good evening[\s\S]*Good evening/);
    expect(await answerTo(start("diminuendo", ["run", "--url", url, "--agent", "echo"]), "Good night")).toBe("Good night\n");
    expect(await answerTo(start("diminuendo", ["doctor"]))).toContain("The environment variables are valid.");
    expect(await answerTo(start("diminuendo", ["acp", "--url", url]), INITIALIZE)).toContain('"protocolVersion":1');
    expect(await answerTo(start("diminuendo", ["concordance", "--help"]))).toContain("--data-dir");
    const conformance = start("diminuendo-conformance", ["--url", url, "--token", "any", "--only", "gateway/connection/ping"]);
    expect(await answerTo(conformance)).toContain("1 passed, 0 failed");
  } finally {
    const ended = once(gateway, "exit");
    if (gateway.exitCode === null) {
      gateway.kill("SIGTERM");
      await ended;
    }
  }
}

/** Uploads files whose readers need threads, WebAssembly and libraries that are loaded on first use. */
async function expectReadsFiles(url: string): Promise<void> {
  const client = new TransferClient({ url });
  const skill = await uploadSkill({ url }, formOf({ "notes.zip": await zipOf({ "notes/SKILL.md": skillText("notes") }) }));
  expect(skill.body).toMatchObject({ name: "notes" });
  await client.call("DELETE", `skills/${skill.body.id}`);
  const files = {
    "a.pdf": pdfOf("Rye"),
    "a.docx": await docxOf(`<w:p>${run("Rye")}</w:p>`),
    "a.txt": Buffer.from("Rye für alle", "latin1"),
  };
  const found = async () => JSON.stringify(await client.call("GET", "search?q=rye&type=file"));
  for (const [name, bytes] of Object.entries(files)) {
    const id = await client.upload(bytes, name);
    await expect.poll(found, { message: name }).toContain(id);
  }
}

/** Writes to a process, closes its stdin, and returns its output. */
async function answerTo(child: ChildProcess, input = ""): Promise<string> {
  child.stdin?.end(input);
  return child.stdout === null ? "" : text(child.stdout);
}

async function addressOf(gateway: ChildProcess): Promise<string> {
  let output = "";
  for await (const chunk of gateway.stdout ?? []) {
    output += chunk;
    const url = /listens on (http:\/\/\S+)/.exec(output)?.[1];
    if (url !== undefined) return url;
  }
  throw new Error(`The gateway exited before it was listening:\n${output}`);
}
