import { globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CLAUDE } from "../../features/import-export/testing/conversations.ts";
import { countsOf, TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { ADA, GIL } from "../../features/tenants/testing/test-tenants.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { startThreeGateways } from "./testing/three-gateways.ts";

test("an archive is imported into PostgreSQL and the shared folder, also after a failure, and any gateway exports the same", async () => {
  const single = await startTestGateway({ withTokens: true });
  const source = await single.connect(ADA);
  const [sessionId] = [await source.createSession(), await source.createSession()];
  const workspaceIn = (folder: string, id = sessionId) => join(folder, "sessions", id, "workspace");
  mkdirSync(workspaceIn(single.dataDir), { recursive: true });
  writeFileSync(join(workspaceIn(single.dataDir), "plan.txt"), "Größe");
  await source.join(sessionId);
  // More than one section.
  for (const letter of "ab") await source.runTurn(sessionId, letter.repeat(60_000));
  await source.request({ type: "rename_session", sessionId, name: "Long" }, "session_updated");
  const exported = await new TransferClient(single).export();

  const { cluster, all, a, b, c } = await startThreeGateways();
  const [atA, atB, atC] = [new TransferClient(a), new TransferClient(b), new TransferClient(c)];
  await a.ada("GET", "me");
  expect(countsOf(await atA.import(exported.archive, { dryRun: true }))).toEqual({ sessions: "2 done" });
  expect(await cluster.query("SELECT FROM log")).toEqual([]);

  // The first attempt fails after it has stored folders and logs.
  let attempts = 0;
  for (const { logs } of all.map((gateway) => gateway.cluster)) {
    const write = logs.write.bind(logs);
    logs.write = (sections) => write(sections).then(() => (attempts++ === 0 ? Promise.reject(new Error("Not yet.")) : undefined));
  }
  const { id } = await atA.call("POST", "imports", { fileId: await atA.upload(exported.archive) });
  const retried = async () => {
    // Saves the delay before the second attempt.
    if (attempts === 1) await b.ada("POST", `jobs/${id}/retry`);
    return (await b.ada("GET", `imports/${id}`)).body.state;
  };
  await expect.poll(retried).toBe("done");
  expect(attempts).toBeGreaterThan(1);
  await atA.call("DELETE", `files/${(await atA.items("files"))[0]?.id}`);
  expect(await cluster.query("SELECT FROM log WHERE log_id = $1 AND number > 1", [sessionId])).not.toEqual([]);
  expect(readFileSync(join(workspaceIn(cluster.filesDir), "plan.txt"), "utf8")).toBe("Größe");
  expect((await atC.export()).report?.contentHash).toBe(exported.report?.contentHash);

  // Two tenants compete for the IDs of an archive.
  const imports = [new TransferClient(b, GIL).import(exported.archive), new TransferClient(c, "initech~ian").import(exported.archive)];
  const [ofGil, ofIan, ofClaude] = await Promise.all([...imports, atB.import(JSON.stringify([CLAUDE]))]);
  const ids = [ofGil, ofIan, ofClaude].flatMap((ended) => ended?.report?.sessionIds ?? []);
  expect(new Set([...ids, sessionId]).size).toBe(6);
  expect(await atB.conversation(ofClaude?.report?.sessionIds[0] ?? "")).toContain("agent: Two.");

  const client = await b.connect(ADA);
  await client.join(sessionId, { afterSeq: 0 });
  const readTurns = ({ cluster }: typeof a) =>
    cluster.storage.query({ kind: "session", sessionId }, "SELECT state FROM turns ORDER BY position", []);
  const owners = all.filter((gateway) => gateway.cluster.claims.has(`session/${sessionId}`));
  expect(await Promise.all(owners.map(readTurns))).toEqual([[{ state: "ended" }, { state: "ended" }]]);
  expect(await client.runTurn(sessionId, "more")).toMatchObject({ type: "turn_complete" });
  const events = client.eventsOf(sessionId);
  expect(events.map(({ seq }) => seq)).toEqual(events.map((_, at) => at + 1));
  const names = readdirSync(cluster.filesDir, { recursive: true, encoding: "utf8" });
  expect(names.filter((name) => /\.db|importing$/.test(name))).toEqual([]);
  expect(all.flatMap(({ dataDir }) => globSync("copies/incoming/*", { cwd: dataDir }))).toEqual([]);
});
