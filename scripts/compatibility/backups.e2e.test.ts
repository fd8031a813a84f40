import { readdir, readlink, stat } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { restored } from "../../server/app/commands/backup/testing/backup-commands.ts";
import { startTestGateway } from "../../server/test/fixtures/test-gateway.ts";
import { RELEASED } from "./releases.ts";

/** Archives of each format, written by `record-backup.ts`. */
const FORMATS = (await readdir(RELEASED)).filter((name) => name.startsWith("backup-"));

test.each(FORMATS)("%s is restored with its session, workspace, configuration and room", async (format) => {
  const { dataDir, manifest } = await restored(fileURLToPath(new URL(`${format}/backup.tar.gz`, RELEASED)));
  // The room has no history, so a later sweep would remove its event.
  const gateway = await startTestGateway({ dataDir, now: () => Date.parse(manifest.createdAt) });
  const itemsOf = async (path: string) =>
    ((await (await gateway.request("GET", `/api/v1/${path}`)).json()) as { items: { id: string }[] }).items;
  const sessions = await itemsOf("sessions");
  expect(sessions).toMatchObject([{ name: "Recorded" }]);
  const id = sessions[0]?.id ?? "";
  const end = expect.objectContaining({ type: "turn_complete", finalText: expect.stringContaining("Hello") });
  expect(await itemsOf(`sessions/${id}/events`)).toContainEqual(end);
  expect(await itemsOf("rooms/chat/events")).toMatchObject([{ seq: 1, data: "one" }]);
  const link = join(gateway.workspaceOf(id), "link");
  expect([await readlink(link), (await stat(link)).mode & 0o777]).toEqual(["run.sh", 0o700]);
});
