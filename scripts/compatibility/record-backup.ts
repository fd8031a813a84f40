import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { CHECKOUT, startGateway } from "./gateway.ts";

/*
 * Records a backup of a running gateway, which later versions must restore. Run it for a release that has a new format:
 *
 * node scripts/compatibility/record-backup.ts backup-2
 */

const [, , name = ""] = process.argv;
if (!/^backup-\d+$/.test(name)) throw new Error("Missing name. Usage: node scripts/compatibility/record-backup.ts backup-2");
const out = join(CHECKOUT, "scripts/compatibility/released", name);
await mkdir(out, { recursive: true });
const root = await mkdtemp(join(tmpdir(), "backup-"));
const gateway = await startGateway(root);

async function post(path: string, body: object): Promise<{ id: string }> {
  const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  const response = await fetch(`${gateway.url}/api/v1/${path}`, request);
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as { id: string };
}

try {
  await post("rooms", { id: "chat", name: "Chat", events: [{ name: "message" }] });
  await post("rooms/chat/events", { event: "message", data: "one" });
  const { id } = await post("sessions", { agentType: "echo", name: "Recorded" });
  await post(`sessions/${id}/turns`, { text: "Hello" });
  while (!(await (await fetch(`${gateway.url}/api/v1/sessions/${id}/events`)).text()).includes("turn_complete")) await delay(50);
  const workspace = join(root, "sessions", id, "workspace");
  await mkdir(workspace, { recursive: true });
  await writeFile(join(workspace, "run.sh"), "true\n", { mode: 0o700 });
  await symlink("run.sh", join(workspace, "link"));
  const args = ["clients/cli/diminuendo.js", "backup", join(out, "backup.tar.gz"), "--data-dir", root];
  execFileSync(process.execPath, args, { cwd: CHECKOUT, stdio: "inherit" });
} finally {
  await gateway.end("SIGTERM");
  await rm(root, { recursive: true });
}
