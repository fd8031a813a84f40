import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { SkillContent, SkillPage } from "../../../generated/gateway/types.ts";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { readPacked } from "./archive.ts";
import { formOf, skillText, uploadSkill, zipOf } from "./testing/skill-uploads.ts";

const ADA = "acme~ada";

async function json<T>(gateway: TestGateway, method: string, path: string, body?: unknown, token = ADA): Promise<T> {
  const response = await gateway.request(method, `/api/v1${path}`, { token, ...(body === undefined ? {} : { body }) });
  return (await response.json()) as T;
}

const contentOf = (gateway: TestGateway, id: string) => json<SkillContent>(gateway, "GET", `/skills/${id}`);

test("a skill in a folder of another name has a warning until its files are replaced", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { status, body } = await uploadSkill(gateway, formOf({ "a.zip": await zipOf({ "notes-main/SKILL.md": skillText("notes") }) }));
  const warnings = ['The folder "notes-main" does not have the name of the skill. Agents get it in the folder "notes".'];
  expect([status, body]).toMatchObject([201, { name: "notes", warnings }]);
  expect(await json(gateway, "POST", `/skills/${body.id}/enable`, {})).toMatchObject({ warnings });
  expect(await contentOf(gateway, body.id)).toMatchObject({ warnings, files: [{ path: "SKILL.md" }] });
  await uploadSkill(gateway, formOf({ "notes/SKILL.md": skillText("notes") }), { path: `/${body.id}` });
  expect(await contentOf(gateway, body.id)).not.toHaveProperty("warnings");
});

test("a skill that was uploaded as an archive is listed, read, downloaded, replaced and deleted", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const archive = await zipOf({
    "__MACOSX/pdf/._SKILL.md": "x",
    "pdf/": null,
    "pdf/SKILL.md": `\uFEFF${skillText("pdf", "Use when: a PDF is given").replaceAll("\n", "\r\n")}`,
    "pdf/.DS_Store": "x",
    "pdf/scripts/": null,
    "pdf/scripts/read.sh": "#!/bin/sh\n",
    "pdf/scripts/Thumbs.db": "x",
  });
  const { status, headers, body } = await uploadSkill(gateway, formOf({ "anything.bin": archive }));
  expect([status, headers.get("location"), headers.get("etag")]).toEqual([201, `/api/v1/skills/${body.id}`, '"1"']);
  expect(body).toMatchObject({
    name: "pdf",
    description: "Use when: a PDF is given",
    enabled: false,
    enabledBy: "tenant",
    createdBy: "ada",
  });
  expect((await json<SkillPage>(gateway, "GET", "/skills")).items).toEqual([body]);
  const text = skillText("pdf", '"Use when: a PDF is given"');
  const files = [
    { path: "SKILL.md", size: text.length },
    { path: "scripts/read.sh", size: 10 },
  ];
  expect(await contentOf(gateway, body.id)).toEqual({ ...body, text, files });

  const download = await gateway.request("GET", `/api/v1/skills/${body.id}/content`, { token: ADA });
  expect(download.headers.get("content-disposition")).toContain('filename="pdf.zip"');
  const saved = join(await temporaryFolder(), "pdf.zip");
  await writeFile(saved, Buffer.from(await download.arrayBuffer()));
  expect((await readPacked(saved)).map(({ path, isExecutable }) => [path, isExecutable])).toEqual([
    ["SKILL.md", false],
    ["scripts/read.sh", true],
  ]);
  const again = await uploadSkill(gateway, formOf({ "a.zip": await readFile(saved) }), { path: `/${body.id}` });
  expect([again.status, again.headers.get("etag"), again.body.hash]).toEqual([200, '"2"', body.hash]);

  const renamed = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("paper") }), {
    path: `/${body.id}`,
    headers: { "if-match": '"2"' },
  });
  expect(renamed.body).toMatchObject({ id: body.id, name: "paper", createdAt: body.createdAt });
  expect(
    await uploadSkill(gateway, formOf({ "SKILL.md": skillText("x") }), { path: `/${body.id}`, headers: { "if-match": '"2"' } }),
  ).toMatchObject({
    status: 409,
    body: { code: "VERSION_CONFLICT" },
  });
  expect((await uploadSkill(gateway, formOf({ "SKILL.md": skillText("pdf") }))).status).toBe(201);
  expect(await uploadSkill(gateway, formOf({ "SKILL.md": skillText("paper") }))).toMatchObject({ status: 409, body: { code: "CONFLICT" } });
  expect((await gateway.request("DELETE", `/api/v1/skills/${body.id}`, { token: ADA })).status).toBe(204);
  expect((await gateway.request("GET", `/api/v1/skills/${body.id}`, { token: ADA })).status).toBe(404);
  // Only the files of the other skill are left.
  expect(await readdir(join(gateway.dataDir, "tenants", "acme", "skills"))).toHaveLength(1);
  expect(await readdir(join(gateway.dataDir, "incoming"))).toEqual([]);
  const types = (await json<{ items: { type: string }[] }>(gateway, "GET", "/journal?type=skill")).items.map(({ type }) => type);
  expect(types.toSorted()).toEqual(["skill.changed", "skill.changed", "skill.changed", "skill.changed", "skill.deleted"]);
});

test("the nearest scope that has a setting decides whether a skill is enabled", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { body: skill } = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("pdf") }));
  const { id: projectId } = await json<{ id: string }>(gateway, "POST", "/projects", { name: "A" });
  const { id: sessionId } = await json<{ id: string }>(gateway, "POST", "/sessions", { agentType: "echo", projectId });
  const change = async (action: string, scope: object) => {
    const { enabled, enabledBy } = await json<SkillContent>(gateway, "POST", `/skills/${skill.id}/${action}`, scope);
    return [enabled, enabledBy];
  };
  const seen = async (query: string) => {
    const { items } = await json<SkillPage>(gateway, "GET", `/skills${query}`);
    return items.map(({ enabled, enabledBy }) => [enabled, enabledBy])[0];
  };
  expect(await change("enable", {})).toEqual([true, "tenant"]);
  expect(await seen(`?sessionId=${sessionId}`)).toEqual([true, "tenant"]);
  expect(await change("disable", { projectId })).toEqual([false, "project"]);
  expect(await seen(`?sessionId=${sessionId.toUpperCase()}`)).toEqual([false, "project"]);
  expect(await seen(`?projectId=${projectId}`)).toEqual([false, "project"]);
  expect(await seen("")).toEqual([true, "tenant"]);
  expect(await change("enable", { sessionId })).toEqual([true, "session"]);
  expect(await change("reset", { sessionId })).toEqual([false, "project"]);
  expect(await change("reset", { projectId })).toEqual([true, "tenant"]);
  expect(await change("reset", {})).toEqual([false, "tenant"]);

  const statusOf = async (scope: object, token = ADA) =>
    (await gateway.request("POST", `/api/v1/skills/${skill.id}/enable`, { token, body: scope })).status;
  expect(await statusOf({ sessionId, projectId })).toBe(400);
  expect(await statusOf({ sessionId: skill.id })).toBe(404);
  expect(await statusOf({ projectId: skill.id })).toBe(404);
  await json(gateway, "GET", "/sessions", undefined, "acme~bob");
  expect([await statusOf({}, "acme~bob"), await statusOf({ sessionId }, "acme~bob")]).toEqual([403, 200]);
});

test("a request that is repeated with its key adds one skill, and files of a killed gateway are removed", async () => {
  const first = await startTestGateway({ withTokens: true });
  const headers = { "idempotency-key": "a" };
  const [one, two] = [
    await uploadSkill(first, formOf({ "SKILL.md": skillText("pdf") }), { headers }),
    await uploadSkill(first, formOf({ "SKILL.md": skillText("pdf") }), { headers }),
  ];
  expect(two.body).toEqual(one.body);
  await first.close();
  const folder = join(first.dataDir, "tenants", "acme", "skills");
  const [used = ""] = await readdir(folder);
  const orphan = "0".repeat(64);
  await mkdir(join(first.dataDir, "incoming"), { recursive: true });
  for (const name of [`${orphan}.zip`, `${orphan}.changing`, used.replace(".zip", ".changing")]) await writeFile(join(folder, name), "");
  const second = await startTestGateway({ withTokens: true, dataDir: first.dataDir });
  await expect.poll(() => readdir(folder)).toEqual([used]);
  expect((await contentOf(second, one.body.id)).name).toBe("pdf");
});

test("an agent that looks for no skills is notified of them once, and its workspace gets their files without an event", async () => {
  const agents = { plain: testAgentEntry(["--load"]), reader: testAgentEntry([], { skillsFolder: ".claude/skills" }) };
  const gateway = await startTestGateway({ withTokens: true, catalogue: new AgentCatalogue(agents) });
  const { body: skill } = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("pdf"), "a.txt": "a" }));
  await json(gateway, "POST", `/skills/${skill.id}/enable`, {});
  const client = await gateway.connect(ADA);
  const start = async (agentType: string) => {
    const sessionId = await client.createSession(agentType);
    await client.join(sessionId);
    const { finalText } = (await client.runTurn(sessionId, "prompt")) as { finalText: string };
    return {
      sessionId,
      blocks: JSON.parse(finalText) as { text: string }[],
      workspace: join(gateway.dataDir, "sessions", sessionId, "workspace"),
    };
  };
  const plain = await start("plain");
  expect(plain.blocks.map(({ text }) => text)).toEqual([
    expect.stringContaining("- pdf (.agents/skills/pdf/SKILL.md): Knows pdf."),
    "prompt",
  ]);
  expect((await readdir(join(plain.workspace, ".agents/skills/pdf"))).toSorted()).toEqual(["SKILL.md", "a.txt"]);
  await client.runTurn(plain.sessionId, "crash 1");
  await json(gateway, "POST", `/skills/${skill.id}/disable`, { sessionId: plain.sessionId });
  const next = (await client.runTurn(plain.sessionId, "prompt")) as { finalText: string };
  expect(JSON.parse(next.finalText)).toEqual([{ type: "text", text: "prompt" }]);
  expect(await readdir(plain.workspace)).toEqual([]);
  expect(client.eventsOf(plain.sessionId).filter(({ type }) => type === "file_changed")).toEqual([]);

  const reader = await start("reader");
  expect(reader.blocks).toEqual([{ type: "text", text: "prompt" }]);
  expect(await readdir(join(reader.workspace, ".claude/skills/pdf"))).toHaveLength(2);
});
