import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { readBootId } from "../../../packages/event-log/boot-id.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { BOB, joinRoom, startRoomsGateway } from "../../features/rooms/testing/rooms-gateway.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { importFolder } from "./import-folder.ts";

test("sessions and rooms that were open when the machine crashed get a new epoch in the cluster", async () => {
  const predefinedRooms = { chat: { name: "Chat", events: [{ name: "message" }] } };
  const alone = await startRoomsGateway({ predefinedRooms, env: { DATA_SYNC: "interval" } });
  const before = await alone.connect(BOB);
  const sessionId = await before.createSession();
  const session = await before.join(sessionId);
  await alone.call(BOB, "POST", "/chat/events", { event: "message" });
  const room = await alone.page(BOB, "chat");
  const { openLogs } = new Layout(alone.dataDir);
  const listed = await readFile(openLogs, "utf8");
  await alone.close();
  await writeFile(openLogs, listed.replaceAll(readBootId(), "earlier-boot"));

  const cluster = await startTestCluster();
  await importFolder({ ...cluster, dataDir: alone.dataDir, report: () => undefined });
  const after = await (await startRoomsGateway({ predefinedRooms, env: cluster.env })).connect(BOB);
  expect(await after.join(sessionId, { afterSeq: 0, epoch: session.epoch })).toMatchObject({ resume: "reset" });
  expect(await joinRoom(after, "chat", { afterSeq: 1, epoch: room.epoch })).toMatchObject({ resume: "reset" });
});
