import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { answerWith, labelsOf, reviewClient } from "./testing/test-reviews.ts";

/** Returns a session with a change. The test plays its author and its reviewers. */
async function start(settings: object = {}) {
  const agents = new ScriptedAgents();
  agents.catalogue.add({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "5", turn: "1" } } });
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }], creditGrants: "tenant" } as const;
  const gateway = await startTestGateway({ catalogue: agents.catalogue, withTokens: true, config });
  const [ada, ben] = [reviewClient(gateway, "acme~ada"), reviewClient(gateway, "acme~ben")];
  const { id: repositoryId } = await ada.post("/repositories", { kind: "folder", location: await createRepository(), ...settings });
  const { id } = await ada.post("/sessions", { agentType: "scripted", source: { repositoryId } });
  const write = (sessionId: string, path: string, text = "Changed\n") => writeFileSync(join(gateway.workspaceOf(sessionId), path), text);
  const reviews = `/sessions/${id}/reviews`;
  const work = async (path: string) => {
    const [result, turn] = [ada.run(id, "Greet the user"), await agents.next()];
    expect(await ada.call("POST", reviews, {})).toMatchObject({ code: "TURN_IN_PROGRESS" });
    write(id, path);
    answerWith(turn, [{ claim: "My reasoning" }]);
    await result;
  };
  expect(await ada.call("POST", reviews, {})).toMatchObject({ code: "INVALID_STATE" });
  await work("a.txt");
  const begin = async (who = ada) => {
    const path = `${reviews}/${(await who.post(reviews, {})).id}`;
    const turn = await agents.next();
    return { path, turn, reviewer: (await ada.call<{ reviewerSessionId: string }>("GET", path)).reviewerSessionId };
  };
  return { agents, ada, ben, id, repositoryId, reviews, write, work, begin };
}

test("without a test command findings are unchecked; privacy, dismissals, Stop, removal and deletion apply", async () => {
  const { agents, ada, ben, id, reviews, begin } = await start();
  const first = await begin();
  expect(first.turn.input.text).toMatch(/Write no tests.*Greet the user.*\+Changed/s);
  expect(JSON.stringify(first.turn.input)).not.toContain("My reasoning");
  expect(await ada.call("POST", reviews, {})).toMatchObject({ code: "INVALID_STATE" });
  expect(JSON.stringify(await ada.call("POST", `/sessions/${first.reviewer}/push`, { commit: "0".repeat(40) }))).toContain(
    "copy of a reviewer",
  );
  answerWith(first.turn, [{ path: "b/a.txt", claim: "Rude.", testPath: "a.test.js" }, {}, { line: null, testPath: "", severity: "Low" }]);
  expect((await ada.until(id)).findings[0]).toMatchObject({
    path: "a.txt",
    proof: "unchecked",
    message: "The repository has no test command.",
  });
  expect(await ada.call("POST", `${first.path}/dismiss`, { numbers: [2, 3] })).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(labelsOf(await ada.post(`${first.path}/dismiss`, { numbers: [1] }))).toEqual(["1 unchecked dismissed", "2 unchecked open"]);
  const { id: other } = await ben.post("/sessions", { agentType: "echo" });
  expect(await ben.call("GET", first.path.replace(id, other))).toMatchObject({ code: "NOT_FOUND" });

  await ada.post(`${first.path}/send`, { numbers: [2] });
  const fix = await agents.next();
  expect(await ada.post(`${first.path}/stop`)).toMatchObject({ state: "ready" });
  await fix.cancelled;
  await expect.poll(() => ada.events(id, "turn_stopped"), PATIENT).toHaveLength(1);

  const ofBen = await begin(ben);
  expect(ofBen.turn.input.text).toMatch(/do not repeat them.*Rude\./s);
  await ada.call("PATCH", `/sessions/${id}`, { visibility: "private" });
  for (const path of [reviews, `/sessions/${ofBen.reviewer}`])
    expect(await ben.call("GET", path)).toMatchObject({ code: "SESSION_NOT_FOUND" });
  await ada.call("DELETE", "/members/ben");
  await ada.until(id, "stopped");

  await ada.post(`/sessions/${id}/conversations`, { agentType: "echo" });
  expect(await ada.call("GET", `/sessions/${id}/review-estimate`)).toMatchObject({ agentType: "echo" });
  await ada.post(`/sessions/${id}/conversations`, { agentType: "scripted" });
  const last = await begin();
  await ada.call("DELETE", `/sessions/${id}`);
  await last.turn.cancelled;
  await expect.poll(() => ada.call("GET", `/sessions/${last.reviewer}`), PATIENT).toMatchObject({ archived: true });
});

test("a reviewer can correct its answer and its tests; credits and cost limits hold", async () => {
  const { agents, ada, id, repositoryId, reviews, write, work, begin } = await start({ testCommand: "sleep 300" });
  const { path, turn, reviewer } = await begin();
  answerWith(turn, [{ severity: "terrible" }]);
  const second = await agents.next();
  for (const name of ["a.txt", "source.js", "both.test.js", "good.test.js"]) write(reviewer, name, "Edited\n");
  const findings = [
    "a.txt",
    "../x.test.js",
    "source.js",
    "both.test.js",
    "./both.test.js",
    `/data/${reviewer}/workspace/good.test.js::case`,
  ].map((testPath) => ({ testPath }));
  answerWith(second, findings);
  const third = await agents.next();
  expect(third.input.text).toMatch(
    /1: .*existing file.*\n.*2: .*not created.*\n.*3: .*outside of the test paths.*\n.*4: .*own file.*\n.*5: .*\n\n/,
  );
  answerWith(third, findings);
  expect(labelsOf(await ada.until(id, "testing")).slice(0, 2)).toEqual(["6 pending open", "1 unchecked open"]);
  expect(labelsOf(await ada.post(`${path}/stop`))).toContain("6 unchecked open");

  const automatic = (autoReview: object) =>
    ada.call("PATCH", `/repositories/${repositoryId}`, { autoReview: { maxRounds: 1, ...autoReview } });
  expect(await ada.call("GET", `/sessions/${id}/review-estimate?agentType=priced`)).toMatchObject({
    reservedCredits: "5",
    changes: { files: 1 },
  });
  await ada.post("/billing/grants", { amount: "1" });
  expect(await ada.call("POST", reviews, { agentType: "priced" })).toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  expect(await ada.call("POST", reviews, { maxCost: "1" })).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await automatic({ agentType: "echo", maxCost: "1" })).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await automatic({ agentType: "nobody" })).toMatchObject({ code: "AGENT_NOT_FOUND" });
  await automatic({ agentType: "priced", maxCost: "1" });
  await work("b.txt");
  expect((await ada.until(id, "failed")).message).toContain("balance does not cover");
  await ada.post("/billing/grants", { amount: "20" });
  await work("c.txt");
  await expect
    .poll(() => ada.list(id), PATIENT)
    .toMatchObject([{ state: "failed", message: "The cost limit is reached.", usage: { credits: "1" } }, {}, {}]);
});
