import { rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Export } from "../../../generated/gateway/types.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { archiveOf, entriesOf, sessionOf, sha256 } from "./testing/archives.ts";
import { started, write } from "./testing/round-trips.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

test("an imported session does not get the ID of a room's log, whose events it would receive", async () => {
  const { ada } = await started();
  const ids = ["5", "8", "4"].map((version) => `0a1b2c3d-0000-${version}000-a000-000000000001`);
  const { report } = await ada.import(await archiveOf(Object.assign({}, ...ids.map((id) => sessionOf(id, "Mine")))));
  expect(report?.sessionIds).toHaveLength(3);
  expect(ids.filter((id) => report?.sessionIds?.includes(id))).toEqual([ids[2]]);
});

test("the archive ends a turn that runs during the export, and the original continues", async () => {
  const { agents, ada, socket } = await started();
  const sessionId = await socket.createSession("scripted");
  await socket.join(sessionId);
  const { turnId = "" } = await socket.request({ type: "run_turn", sessionId, text: "ask" }, "ack");
  const turn = await agents.next();
  turn.output.text("so far");
  void turn.output.requestPermission({ title: "May I?", options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }] });
  const { requestId } = await socket.next("permission_requested");
  await socket.request({ type: "run_turn", sessionId, text: "later", whenBusy: "queue" }, "ack");
  const { archive, problems } = await ada.export({ what: "session", sessionId });
  expect(problems).toEqual([expect.stringContaining("queued turns")]);
  const [copy = ""] = (await ada.import(archive, { copyExisting: true })).report?.sessionIds ?? [];
  expect((await ada.items(`sessions/${copy}/events`)).slice(-4)).toMatchObject([
    { type: "approval_resolved", requestId, approved: false },
    { type: "turn_stopped", turnId, partialText: "so far" },
    { status: "deactivating" },
    { status: "inactive", reason: "exported" },
  ]);
  expect(await ada.call("GET", `sessions/${sessionId}`)).toMatchObject({ status: "waiting" });
});

test("a damaged database costs only its session, and lost content only its file", async () => {
  const { gateway, ada, socket } = await started();
  const [damaged] = [await socket.createSession("echo"), await socket.createSession("echo")];
  await write(join(gateway.dataDir, "sessions", damaged, "session.db"), "not a database".repeat(100));
  await ada.upload("lost", "lost.txt");
  await rm(new Layout(gateway.dataDir).object(gateway.tenantId("acme"), sha256("lost")));
  const exported = await ada.export();
  expect(countsOf(exported)).toEqual({ sessions: "1 done, 1 failed", files: "1 failed" });
  expect(exported.problems).toEqual([
    `error sessions/${damaged}/ The database of the session is damaged.`,
    `error files/${sha256("lost")} The content of the file "lost.txt" is missing.`,
  ]);
  expect(Object.keys(await entriesOf(exported.archive)).filter((name) => name.includes(damaged))).toEqual([]);
});

test("an archive expires, and only the newest ones of a member are kept", async () => {
  let ahead = 0;
  const ada = new TransferClient(await startTestGateway({ withTokens: true, now: () => Date.now() + ahead }));
  const oldest = await ada.export({ what: "sessions" });
  for (let count = 1; count < LIMITS.keptExports; count++) await ada.export({ what: "sessions" });
  expect(await ada.items("files")).toHaveLength(LIMITS.keptExports);
  const { file, expiresAt = "" } = await ada.export({ what: "sessions" });
  expect(await ada.items("files")).toHaveLength(LIMITS.keptExports);
  expect(await ada.refusal("GET", `files/${oldest.id}`)).toBe("FILE_NOT_FOUND");
  expect(Date.parse((await ada.call<Export>("GET", `exports/${oldest.id}`)).expiresAt ?? "")).toBeLessThanOrEqual(Date.now());
  expect(Date.parse(expiresAt) - Date.parse(file?.createdAt ?? "")).toBeCloseTo(LIMITS.exportTime, -5);
  ahead = LIMITS.exportTime;
  expect(await ada.refusal("GET", `files/${file?.id}`)).toBe("FILE_NOT_FOUND");
});
