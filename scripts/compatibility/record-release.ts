import { existsSync } from "node:fs";
import { mkdtemp, readdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { readIfExists } from "../../server/core/util/files.ts";
import { IdentityGateway } from "../../server/test/fixtures/identity-gateway.ts";
import { startGateway } from "./gateway.ts";
import { readData } from "./read-data.ts";
import { packFolder } from "./releases.ts";
import { teamEnvironment, workAsTeam } from "./testing/team.ts";
import { restRequest, User } from "./user.ts";

/*
 * Records the data of a release, which later versions must open:
 *
 * node scripts/compatibility/record-release.ts 1.2.3
 *
 * Writes the archive of a data folder, and the data that this version reads from it. The gateway is killed while a turn waits for an
 * answer, so that the folder contains a journal that has not been applied. It also records the data of a team, which needs bubblewrap.
 */

const [version] = process.argv.slice(2);
if (version === undefined) throw new Error("Missing version. Usage: node scripts/compatibility/record-release.ts 1.2.3");
const out = fileURLToPath(new URL(`released/${version}`, import.meta.url));
const TEXT = 'ünïcödé 👩‍👩‍👧 "quoted" \\ \u2028 עברית 漢字 \t tab\nnew line </script>';

const dataDir = await mkdtemp(join(tmpdir(), "diminuendo-data-"));
const gateway = await startGateway(dataDir);
const user = new User(gateway.url);
await configure(gateway.url);
await talk("echo", TEXT, "again");
await talk("coding-agent", "Write something", "And once more");
await restRequest(gateway.url, `/sessions/${await talk("echo", "archived")}/archive`, {});
await sendUploads();
const id = String((await restRequest(gateway.url, "/sessions", { agentType: "coding-agent", name: "Killed" }))["id"]);
await user.join(id);
await user.run(id, "Begin", /^permission_requested$/);
const expected = await readData(gateway.url);
// The recovering version decides how the killed turn ends.
expected.sessions[id] = { events: expected.sessions[id]?.events ?? [] };
await gateway.end("SIGKILL");
user.close();
await makePortable(dataDir);

await rm(out, { recursive: true, force: true });
packFolder(version, "folder", dataDir);
await writeFile(join(out, "expected.json"), `${JSON.stringify(expected, null, 1)}\n`);
await recordTeam(version);
await rm(dataDir, { recursive: true });

async function recordTeam(release: string): Promise<void> {
  const root = await mkdtemp(join(tmpdir(), "team-"));
  const server = await IdentityGateway.startWithoutEnd(await teamEnvironment(root));
  try {
    await writeFile(join(out, "team.json"), `${JSON.stringify(await workAsTeam(server, root), null, 1)}\n`);
    await server.process.end("SIGTERM");
    await makePortable(server.process.dataDir);
    packFolder(release, "team-folder", server.process.dataDir);
    packFolder(release, "team-repository", join(root, "projects/shop"));
  } finally {
    await server.remove();
    await rm(root, { recursive: true });
  }
}

/** Removes locks, reserved space and the machine's identity from the data folder of a gateway that has ended. */
async function makePortable(folder: string): Promise<void> {
  // The embedded Concordance exits shortly after the gateway, and empties its write-ahead log.
  while (existsSync(join(folder, "concordance/state.db-wal"))) await delay(50);
  await removeReserves(join(folder, "concordance"));
  for (const name of await readdir(folder)) if (name.includes("lock")) await rm(join(folder, name));
  // With this machine's boot ID, the folder would look like that of a crashed machine everywhere else.
  const openLogs = join(folder, "open-logs");
  const listed = await readIfExists(openLogs);
  if (listed !== null) await writeFile(openLogs, listed.replaceAll(/ .+/g, " renewed"));
}

/** Truncates the files of Concordance's log, which are allocated in advance. */
async function removeReserves(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith(".wal")) continue;
    const bytes = await readFile(join(folder, name));
    await truncate(join(folder, name), bytes.findLastIndex((byte) => byte !== 0) + 1);
  }
}

/** Stores data of every kind in Concordance. */
async function configure(url: string): Promise<void> {
  await restRequest(url, "/me/preferences", { preferences: { theme: "dark", text: TEXT } }, "PATCH");
  await restRequest(url, "/settings", { settings: { limit: 5 } }, "PATCH");
  await restRequest(url, "/projects", { name: "Project", description: TEXT });
  const skill = new FormData();
  skill.append("file", new Blob([`---\nname: notes\ndescription: Takes notes.\n---\n${TEXT}\n`]), "SKILL.md");
  const { id: skillId } = await restRequest(url, "/skills", skill);
  await restRequest(url, `/skills/${skillId}/enable`, {});
  await restRequest(url, "/me/devices/phone", { name: "Phone", platform: "web", capabilities: {} }, "PUT");
}

/** Creates a session and runs some turns. */
async function talk(agentType: string, ...texts: string[]): Promise<string> {
  const session = await restRequest(gateway.url, "/sessions", {
    agentType,
    name: `${agentType}: ${texts[0]?.slice(0, 20)}`,
    metadata: { TEXT },
  });
  await user.join(session["id"]);
  for (const text of texts) await user.run(session["id"], text);
  return String(session["id"]);
}

/** Uploads files, sends one with a prompt, and deletes it. */
async function sendUploads(): Promise<void> {
  const form = new FormData();
  for (const name of ["kept.txt", "deleted.txt"]) form.append("file", new Blob([TEXT, name]), name);
  const [, file] = (await restRequest(gateway.url, "/files", form))["items"] as { id: string }[];
  const session = await restRequest(gateway.url, "/sessions", { agentType: "echo", name: "uploads" });
  await user.join(session["id"]);
  await user.run(session["id"], "See the file", undefined, [{ fileId: file?.id }]);
  await restRequest(gateway.url, `/files/${file?.id}`, undefined, "DELETE");
}
