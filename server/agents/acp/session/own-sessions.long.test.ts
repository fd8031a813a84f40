import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { RecordingOutput } from "../../testing/recording-output.ts";
import { startTestAgent, testAgentEntry } from "../testing/start-test-agent.ts";

/** Starts a gateway with a session after one turn. Its agent announces `session/fork` and `session/delete`. */
async function begin() {
  const file = join(await temporaryFolder(), "requests");
  await writeFile(file, "");
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ keeper: testAgentEntry([`--keeps=${file}`]) }) });
  const client = await gateway.connect();
  const sessionId = await client.createSession("keeper");
  await client.join(sessionId);
  const first = await client.runTurn(sessionId, "say first");
  const fork = async (body: object) => {
    const { id } = (await (await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body })).json()) as { id: string };
    await client.join(id);
    return id;
  };
  const promptOf = async (id: string) => ((await client.runTurn(id, "prompt")) as { finalText: string }).finalText;
  const requests = async () => (await readFile(file, "utf8")).split("\n").slice(0, -1);
  return { client, sessionId, first, fork, promptOf, requests };
}

test("an agent forks its own session only if that has exactly the conversation of the fork", async () => {
  const { client, sessionId, first, fork, promptOf, requests } = await begin();
  const [exact, overtaken] = [await fork({ seq: first.seq }), await fork({})];
  expect(await promptOf(exact)).toContain("This conversation was forked");
  expect(await promptOf(exact)).not.toContain("This conversation was forked");
  await client.runTurn(sessionId, "say second");
  const earlier = await fork({ seq: first.seq });
  for (const prompt of await Promise.all([overtaken, earlier].map(promptOf))) {
    expect(prompt).toContain("say first");
    expect(prompt).not.toContain("say second");
  }
  expect(await requests()).toEqual([expect.stringMatching(/^fork session-/)]);
});

test("an agent deletes its sessions after a rewind and after a deletion", async () => {
  const { client, sessionId, first, requests } = await begin();
  await client.request({ type: "rewind_session", sessionId, turnId: first.turnId }, "ack");
  await client.runTurn(sessionId, "crash 1");
  await client.runTurn(sessionId, "say again");
  await client.request({ type: "delete_session", sessionId }, "session_deleted");
  await expect.poll(async () => new Set(await requests()).size).toBe(3);
});

test("a running terminal is background work, and an agent that has lost its session needs a restart", async () => {
  const { instance } = await startTestAgent();
  const prompt = (text: string) => instance.prompt({ text, attachments: [] }, new RecordingOutput());
  expect(await instance.hasBackgroundWork?.()).toBe(false);
  await prompt(`background ${JSON.stringify({ command: "sh", args: ["-c", "echo up; exec sleep 1000"] })}`);
  expect(await instance.hasBackgroundWork?.()).toBe(true);
  expect(await prompt("lose")).toMatchObject({ kind: "failed", code: "AGENT_FAILED", needsRestart: true });
});
