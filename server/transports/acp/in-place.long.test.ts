import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { methods } from "@agentclientprotocol/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { assistant, claudeLog, user } from "../../features/import-export/testing/agent-logs.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { formOf, skillText, uploadSkill } from "../../features/skills/testing/skill-uploads.ts";
import { createRepository, shellAgents } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { openProject } from "./testing/in-place.ts";
import { OfficialClient } from "./testing/official-client.ts";

const CHECKSUMS = "-type f -exec cksum {} + | sort";

function sh(cwd: string, script: string): string {
  return execFileSync("sh", ["-ec", script], { cwd, encoding: "utf8" });
}

test("REPOSITORY_ROOTS decides who works in place, and the others are told once", async () => {
  const project = await createRepository();
  const env = { REPOSITORY_ROOTS: `acme=${dirname(project)}` };
  const gateway = await startTestGateway({ catalogue: shellAgents(), withTokens: true, env });
  const [ada, eve] = await Promise.all([
    OfficialClient.connect(gateway.url, { token: "acme~ada" }),
    OfficialClient.connect(gateway.url, { token: "other~eve" }),
  ]);

  const { sessionId, run } = await openProject(ada, project);
  expect(await run("ls")).toBe("README.md");
  sh(project, "mkdir -p outer/inner other/inner");
  const inner = await openProject(ada, join(project, "outer/inner"));
  await run("rm -r outer; ln -s other outer");
  expect((await gateway.request("GET", `/api/v1/sessions/${inner.sessionId}/files`, { token: "acme~ada" })).status).toBe(403);
  expect(await (await openProject(eve, project)).run("ls")).toMatch(
    /^The agent cannot see your project.*REPOSITORY_ROOTS.*\n\nNo output\.$/,
  );
  const remote = await openProject(ada, project, { folderId: "another-machine:1:2" });
  expect(await remote.run("ls")).toContain("another machine");
  expect(await remote.run("ls")).toBe("No output.");

  await gateway.close();
  const restarted = await startTestGateway({ catalogue: shellAgents(), withTokens: true, dataDir: gateway.dataDir });
  const status = async (method: string, path = "") =>
    (await restarted.request(method, `/api/v1/sessions/${sessionId}${path}`, { token: "acme~ada" })).status;
  expect([await status("GET", "/files"), await status("GET"), await status("DELETE")]).toEqual([403, 200, 204]);
});

test("turns, skills, a fork, a rewind and a deletion keep the user's work and leave .git as it is", async () => {
  const project = await createRepository({ a: "a\n", b: "b\n", c: "c\n", ".gitignore": ".env\n" });
  sh(project, "echo staged >> a; git add a; echo secret > .env; echo mine > mine");
  const settings = await temporaryFolder();
  sh(settings, `echo '*.swp' > rules; git config --file config core.excludesFile "$PWD/rules"`);
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(settings, "config"));
  onTestFinished(() => void vi.unstubAllEnvs());
  const repository = sh(project, `find .git ${CHECKSUMS}`);
  const gateway = await startTestGateway({ catalogue: shellAgents() });
  const skill = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("review") }));
  expect((await gateway.request("POST", `/api/v1/skills/${skill.body.id}/enable`, { body: {} })).status).toBe(200);
  const { sessionId, run } = await openProject(await OfficialClient.connect(gateway.url), project);
  const client = await gateway.connect();
  await client.join(sessionId);
  const post = (path: string, body: object) => gateway.request("POST", `/api/v1/sessions/${sessionId}/${path}`, { body });
  const files = (folder: string) => sh(folder, `find . -name .git -prune -o -name .agents -prune -o ${CHECKSUMS}`);

  await run("echo first >> b");
  expect(sh(project, "ls -A")).not.toContain(".agents");
  sh(project, "echo user >> b; echo user >> .env; echo user > later; rm c");
  const before = files(project);
  await client.runTurn(sessionId, "for file in b .env later; do echo agent >> $file; done");
  const edited = await client.runTurn(sessionId, "echo new > new");
  expect(client.eventsOf(sessionId).filter(({ type }) => type.startsWith("checkpoint."))).toMatchObject(
    Array(6).fill({ type: "checkpoint.created" }),
  );
  const fork = (await (await post("fork", {})).json()) as Session;
  expect(fork.inPlace).toBeUndefined();
  expect(files(join(gateway.dataDir, "sessions", fork.id, "workspace"))).toBe(files(project));

  expect((await post("rewind", { turnId: edited.turnId })).status).toBe(409);
  sh(project, "rm new; echo editor > b.swp");
  const [, second] = client.eventsOf(sessionId).filter((event) => event.type === "turn_started");
  expect((await post("rewind", { turnId: second?.turnId })).status).toBe(202);
  sh(project, "rm b.swp");
  const freed = await gateway.request("POST", "/api/v1/storage/free", { body: { sessionId } });
  expect(await freed.json()).toEqual({ freedBytes: 0, workspaces: [{ state: "inPlace", count: 1 }] });
  expect(files(project)).toBe(before);
  expect(sh(project, `find .git ${CHECKSUMS}`)).toBe(repository);

  const head = sh(project, "git rev-parse HEAD");
  const { turnId } = await client.runTurn(sessionId, "git -c user.name=A -c user.email=a@example.com commit -qm Staged");
  expect((await post("rewind", { turnId })).status).toBe(409);
  sh(project, "echo new > new; echo editor > b.swp");
  await client.request({ type: "rewind_session", sessionId, turnId, confirm: true }, "ack");
  const rewinds = () => client.eventsOf(sessionId).filter(({ type }) => type === "session_rewound");
  await expect.poll(() => rewinds().map((event) => "checkpoint" in event)).toEqual([false, true]);
  expect(sh(project, "git rev-parse HEAD; git diff --cached --name-only; rm b.swp")).toBe(`${head}a\n`);
  const rewound = sh(project, `find .git ${CHECKSUMS}`);

  for (const id of [sessionId, fork.id]) expect((await gateway.request("DELETE", `/api/v1/sessions/${id}`)).ok).toBe(true);
  await gateway.close();
  expect(files(project)).toBe(before);
  expect(sh(project, `find .git ${CHECKSUMS}`)).toBe(rewound);
});

test("a file that the editor formats and saves is not written again, but one that it only buffers is", async () => {
  const project = await createRepository();
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ tester: testAgentEntry([]) }) });
  const editor = await OfficialClient.connect(gateway.url, {
    capabilities: { fs: { writeTextFile: true } },
    extend: (app) =>
      app.onRequest(methods.client.fs.writeTextFile, ({ params: { path, content } }) => {
        if (path.endsWith("README.md")) writeFileSync(path, content.toUpperCase());
        return {};
      }),
  });
  const { run } = await openProject(editor, project, { agentType: "tester" });
  for (const name of ["README.md", "notes.md"]) {
    await run(`request ${JSON.stringify({ method: "fs/write_text_file", params: { path: join(project, name), content: "text\n" } })}`);
  }
  expect(sh(project, "cat README.md notes.md")).toBe("TEXT\ntext\n");
});

test("an import skips the agent's log of a session, but not the user's own log from the same folder", async () => {
  const project = await createRepository();
  const gateway = await startTestGateway({ catalogue: shellAgents() });
  const { sessionId, run } = await openProject(await OfficialClient.connect(gateway.url), project);
  await run("true");
  const { acpSessionId } = JSON.parse(readFileSync(new Layout(gateway.dataDir).agentMemory(sessionId), "utf8"));
  const imported = async (id: string) => {
    const log = claudeLog([user("Go"), assistant("Yes")], { sessionId: id, cwd: project });
    return (await new TransferClient(gateway).import(log)).report?.sessionIds;
  };
  expect(await imported(acpSessionId)).toEqual([]);
  expect(await imported("own")).toHaveLength(1);
});
