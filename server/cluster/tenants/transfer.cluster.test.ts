import { globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { claudeLog, codexLog, LOGIN_FIX, message } from "../../features/import-export/testing/agent-logs.ts";
import { archiveOf, tenantOf } from "../../features/import-export/testing/archives.ts";
import { CLAUDE, chatGptOf } from "../../features/import-export/testing/conversations.ts";
import { countsOf, TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { zipOf } from "../../features/skills/testing/skill-uploads.ts";
import { ADA, GIL } from "../../features/tenants/testing/test-tenants.ts";
import { pdfOf } from "../../files/documents/testing/documents.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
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

async function startTwo() {
  const cluster = await startTestCluster();
  const [a, b] = await Promise.all([cluster.start({ withTokens: true }), cluster.start({ withTokens: true })]);
  return { cluster, a, b, atA: new TransferClient(a), atB: new TransferClient(b) };
}

test("logs and conversations that one gateway has imported are found and continued at another", async () => {
  const { a, b, atA, atB } = await startTwo();
  const codex = codexLog({ id: "c" }, [message("user", "Add a sitemap"), message("assistant", "Added.")]);
  const logs = await atA.import(await zipOf({ "a.jsonl": claudeLog(LOGIN_FIX), "b.jsonl": codex }), { agentType: "echo" });
  const conversation = chatGptOf(
    ["user", "Plan it", { metadata: { attachments: [{ id: "file-A1", name: "order.pdf" }] } }],
    ["assistant", '{"name":"Plan","type":"document","content":"Rye"}', { recipient: "canmore.create_textdoc" }],
  );
  const chats = await atA.import(
    await zipOf({ "conversations.json": JSON.stringify([conversation]), "file-A1.pdf": pdfOf("Pumpernickel") }),
    { agentType: "echo" },
  );
  const [ofClaude = "", ofCodex = "", chat = ""] = [logs, chats].flatMap(({ report }) => report?.sessionIds ?? []);
  await a.close();

  const client = await b.connect(ADA);
  for (const [query, id] of Object.entries({ "src/auth/cookie.ts": ofClaude, sitemap: ofCodex, "Plan.md": chat, pumpernickel: chat })) {
    await expect.poll(async () => JSON.stringify(await atB.call("GET", `search?q=${query}`)), { message: query }).toContain(id);
    await client.join(id);
    expect(await client.runTurn(id, "more")).toMatchObject({ type: "turn_complete" });
  }
  expect(await (await atB.fetch("GET", `sessions/${chat}/files/raw?path=Plan.md`)).text()).toBe("Rye");
});

test("an import ends when another gateway removes its member", async () => {
  const { cluster: shared, a, b, atA, atB } = await startTwo();
  const cy = new TransferClient(a, "acme~cy");
  await atA.call("GET", "me");
  for (const [{ cluster }, other] of [
    [a, atB],
    [b, atA],
  ] as const) {
    const write = cluster.logs.write.bind(cluster.logs);
    cluster.logs.write = (sections) => other.fetch("DELETE", "members/cy").then(() => write(sections));
  }
  const { id } = await cy.call("POST", "imports", { fileId: await cy.upload(await archiveOf(await tenantOf())) });
  await expect.poll(() => atA.call("GET", `jobs/${id}`)).toMatchObject({ state: "done" });
  expect(await shared.query("SELECT result FROM registry_transfers")).toEqual([{ result: expect.stringContaining("no longer a member") }]);
  for (const path of ["projects", "skills", "automations"]) expect(await atA.items(path), path).toEqual([]);
});
