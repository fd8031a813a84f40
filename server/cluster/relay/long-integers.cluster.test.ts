import { test } from "vitest";
import { expectLong, expectLongFrame, expectLongOnSockets, LONG, storeLong } from "../../test/fixtures/long-integers.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { exportFolder } from "../move/export-folder.ts";
import { importFolder } from "../move/import-folder.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { ADA, startPair } from "./testing/test-gateways.ts";

test("free JSON keeps its integers through the database and the relay", async () => {
  const cluster = await startTestCluster();
  const [owner, other] = [await cluster.start(), await cluster.start()];
  const paths = await storeLong(owner);
  for (const path of paths) await expectLong(other, "GET", path);
  await expectLong(other, "PATCH", `${paths[1]}`, { metadata: { changed: LONG } });
  await expectLongOnSockets(other);
});

test("lists and watchers get them from the gateway on which a session runs", async () => {
  const { agents, other, direct } = await startPair();
  const sessionId = await direct.createSession("scripted", { metadata: LONG });
  await direct.join(sessionId);
  await direct.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await agents.next();
  const client = await other.connect(ADA);
  await expectLongFrame(client.socket, "session_list", () => client.ask({ type: "list_sessions" }));
  await expectLongFrame(client.socket, sessionId, () => client.ask({ type: "watch_sessions" }));
});

test("they move into a cluster and back", async () => {
  const [cluster, alone, dataDir] = await Promise.all([startTestCluster(), startTestGateway(), temporaryFolder()]);
  const paths = await storeLong(alone);
  await alone.close();
  await importFolder({ ...cluster, dataDir: alone.dataDir, report: () => undefined });
  const member = await cluster.start();
  for (const path of paths) await expectLong(member, "GET", path);
  await member.close();
  await exportFolder({ ...cluster, dataDir, report: () => undefined });
  const back = await startTestGateway({ dataDir });
  for (const path of paths) await expectLong(back, "GET", path);
});
