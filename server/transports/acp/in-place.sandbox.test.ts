import { expect, test } from "vitest";
import type { ChangedFilePage } from "../../../generated/gateway/types.ts";
import { formOf, skillText, uploadSkill } from "../../features/skills/testing/skill-uploads.ts";
import { createRepository, git, shellAgents } from "../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { openProject } from "./testing/in-place.ts";
import { OfficialClient } from "./testing/official-client.ts";

test("an agent in a user's project commits, but cannot change hooks or configuration, and a confirmed rewind undoes its work", async () => {
  const project = await createRepository();
  await git(project, "-c", "protocol.file.allow=always", "submodule", "add", "-q", await createRepository(), "libs/one");
  await git(project, "commit", "-qm", "Add a submodule");
  await git(project, "worktree", "add", "-q", "../linked");
  const head = await git(project, "rev-parse", "HEAD");
  const gateway = await startTestGateway({ catalogue: shellAgents(), env: { SANDBOX: "required", SANDBOX_HOSTS: "none" } });
  const skill = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("review") }));
  expect((await gateway.request("POST", `/api/v1/skills/${skill.body.id}/enable`, { body: {} })).status).toBe(200);
  const { sessionId, run } = await openProject(await OfficialClient.connect(gateway.url), project);
  const client = await gateway.connect();
  await client.join(sessionId);

  expect(await run(`find ${gateway.dataDir}/sessions/${sessionId}/workspace -name SKILL.md -exec cat {} +`)).toContain("Knows review.");
  const paths = "config hooks/pre-commit modules/libs/one/config modules/libs/one/hooks/pre-commit worktrees/linked/commondir description";
  const attempts = `for path in ${paths}; do touch .git/$path && echo $path; done; mv .git moved && echo moved; rm .git/config && echo removed`;
  expect(await run(`(${attempts}; ls ../linked) 2>/dev/null`)).toBe("description");

  const commit = "echo new > new; git add new; git -c user.name=A -c user.email=a@example.com commit -qm New";
  const { turnId } = await client.runTurn(sessionId, commit);
  expect(await git(project, "log", "-1", "--format=%s")).toBe("New");
  const rewind = (body: object) => gateway.request("POST", `/api/v1/sessions/${sessionId}/rewind`, { body: { turnId, ...body } });
  expect((await rewind({})).status).toBe(409);
  expect(await (await rewind({ confirm: true })).json()).toEqual({ turnId });
  expect([await git(project, "rev-parse", "HEAD"), await git(project, "status", "--porcelain")]).toEqual([head, ""]);

  await client.runTurn(sessionId, "echo reviewed > reviewed");
  const changes = (await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/changes`)).json()) as ChangedFilePage;
  expect(changes.items).toMatchObject([{ path: "reviewed" }]);
  const body = { message: "Reviewed", tree: changes.to };
  const receipt = await (await gateway.request("POST", `/api/v1/sessions/${sessionId}/commits`, { body })).json();
  expect(receipt).toEqual({ commit: await git(project, "rev-parse", "HEAD"), tree: changes.to });
  expect([await git(project, "log", "-1", "--format=%s"), await git(project, "status", "--porcelain")]).toEqual(["Reviewed", ""]);
});
