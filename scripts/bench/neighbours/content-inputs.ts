import { equal, ok } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { docxOf, run } from "../../../server/files/documents/testing/documents.ts";
import type { Tenant } from "./tenant.ts";

/** Places in the working folder of the sender: the last email of the gateway, and the root of repositories. */
export const [EMAIL_FILE, REPOSITORIES] = ["email.txt", "repositories"];

const [POLL_MS, MAX_POLLS] = [250, 240];

async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (let polls = 0; !(await isDone()); polls++) {
    ok(polls < MAX_POLLS, "The gateway has not finished in time.");
    await delay(POLL_MS);
  }
}

async function upload(tenant: Tenant, name: string, content: Buffer): Promise<string> {
  const form = new FormData();
  form.append("file", new Blob([new Uint8Array(content)]), name);
  return JSON.parse(await tenant.request(201, "files", form)).id;
}

export const CONTENT_INPUTS: Readonly<Record<string, (tenant: Tenant) => Promise<unknown>>> = {
  "Markdown: unmatched emphasis in a report by email": async (tenant) => {
    const automation = { name: "Report", agentType: "echo", prompt: "*a _b ".repeat(3000), report: "always", triggers: [] };
    const { id } = JSON.parse(await tenant.request(201, "automations", automation));
    await tenant.request(202, `automations/${id}/run`, {});
    await until(() => existsSync(EMAIL_FILE));
  },
  "diff: most lines, all changed": async (tenant) => {
    const location = resolve(REPOSITORIES, "lines");
    mkdirSync(location);
    writeFileSync(resolve(location, "lines.txt"), `${"a".repeat(LIMITS.fileBytes / LIMITS.diffLines - 1)}\n`.repeat(LIMITS.diffLines));
    const commit = "git init -q -b main && git add . && git -c user.name=Bench -c user.email=bench@example.com commit -qm Begin";
    execFileSync("sh", ["-c", commit], { cwd: location, env: { PATH: process.env["PATH"] } });
    const { id: repositoryId } = JSON.parse(await tenant.request(201, "repositories", { kind: "folder", location }));
    const { id } = JSON.parse(await tenant.request(201, "sessions", { agentType: "expensive", source: { repositoryId } }));
    const read = async (path: string) => JSON.parse(await tenant.request(200, `sessions/${id}${path}`));
    await until(async () => (await read("")).source.state === "ready");
    await tenant.turn("expensive", "lines", { sessionId: id });
    const { from, to } = await read("/changes");
    equal((await read(`/changes/diff?from=${from}&to=${to}&path=lines.txt`)).hunks[0].lines.length, 2 * LIMITS.diffLines);
  },
  "document: Word file of 500,000 paragraphs, until it is found": async (tenant) => {
    const id = await upload(tenant, "a.docx", await docxOf(`${"<w:p/>".repeat(499_999)}<w:p>${run("lighthouse")}</w:p>`));
    await until(async () => (await tenant.request(200, "search?q=lighthouse")).includes(id));
  },
  "import: conversation of 20,000 messages in 43 MB": async (tenant) => {
    const times = { created_at: "2026-01-01T00:00:00Z", updated_at: "2026-01-01T00:00:00Z" };
    const text = "word ".repeat(400);
    const messages = Array.from({ length: 20_000 }, (_, n) => ({ uuid: `m${n}`, sender: n % 2 ? "assistant" : "human", text, ...times }));
    const json = JSON.stringify([{ uuid: "c", name: "Long", ...times, chat_messages: messages }]);
    const fileId = await upload(tenant, "conversations.json", Buffer.from(json));
    const { id } = JSON.parse(await tenant.request(201, "imports", { fileId, agentType: "echo" }));
    const read = async () => JSON.parse(await tenant.request(200, `imports/${id}`));
    await until(async () => (await read()).endedAt !== undefined);
    equal((await read()).report.sessionIds.length, 1);
  },
};
