import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RoomsFile } from "../../../generated/gateway/types.ts";
import { BOB, joinRoom, type RoomsGateway, roomEvents, startRoomsGateway } from "../../features/rooms/testing/rooms-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";
import { ROOMS_PART } from "./rooms-part.ts";

const predefinedRooms: RoomsFile = {
  chat: { name: "Chat", events: [{ name: "message", history: { enabled: true, limit: 5 } }, { name: "typing" }] },
};

test("events, epochs and what retention has removed move into a cluster and back", async () => {
  const send = (gateway: RoomsGateway, roomId: string, event: string) => gateway.call(BOB, "POST", `/${roomId}/events`, { event });
  const old = await startRoomsGateway({ predefinedRooms, now: () => Date.now() - 2 * LIMITS.roomRetention });
  for (const event of ["message", "typing"]) await send(old, "chat", event);
  await send(old, "inbox:bob", "hello");
  const { epoch } = await old.page(BOB, "chat");
  const inbox = await old.page(BOB, "inbox:bob");
  await old.close();
  const pruned = await startRoomsGateway({ predefinedRooms, dataDir: old.dataDir });
  await pruned.app.opened;
  await pruned.close();
  const expectResumes = async (gateway: RoomsGateway, seqs: number[]) => {
    const bob = await gateway.connect(BOB);
    expect(await joinRoom(bob, "chat", { epoch, afterSeq: 0, events: ["message"] })).toMatchObject({ resume: "continued" });
    expect((await roomEvents(bob)).map(({ seq }) => seq)).toEqual(seqs);
    expect(await joinRoom(bob, "chat", { epoch, afterSeq: 1, events: ["typing"] })).toMatchObject({ resume: "reset" });
    expect(await gateway.page(BOB, "inbox:bob")).toEqual(inbox);
  };

  const cluster = await startTestCluster();
  const member = (await startRoomsGateway({ predefinedRooms, env: cluster.env })) as RoomsGateway & ClusterGateway;
  const { databaseUrl, filesDir } = cluster;
  const move = { databaseUrl, filesDir, query: member.cluster.database.query, tenantIds: ["acme", "empty"], report: () => undefined };
  await ROOMS_PART.import({ ...move, dataDir: old.dataDir });
  await send(member, "chat", "message");
  await expectResumes(member, [1, 3]);

  const dataDir = await temporaryFolder();
  await ROOMS_PART.export({ ...move, dataDir });
  const back = await startRoomsGateway({ predefinedRooms, dataDir });
  await send(back, "chat", "message");
  await expectResumes(back, [1, 3, 4]);
});
