import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("a session of a project has the project's agent, else the gateway's default", async () => {
  const { url } = await gatewayOfTest();
  const run = (...args: string[]) => new CommandProcess([...args, "--url", url]).result;
  expect(await run("projects", "list")).toMatchObject({ code: 0, output: "", errors: expect.stringContaining("projects create") });
  const [website, plain] = await Promise.all([run("projects", "create", "Website", "--agent", "echo"), run("projects", "create", "Plain")]);
  const [id, plainId] = [website.output.trim(), plain.output.trim()];
  const [listed, answer, other] = await Promise.all([
    run("projects", "list"),
    run("run", "Hello", "--project", id),
    run("run", "Write a greeting", "--project", plainId),
  ]);
  expect(listed.output).toMatch(new RegExp(`^${id}  echo +Website +-$`, "m"));
  expect([answer, other.code]).toEqual([{ code: 0, output: "Hello\n", errors: "" }, 0]);
  const sessions = JSON.parse((await run("sessions", "list", "--json")).output) as Session[];
  const found = sessions.map(({ projectId, agentType }) => [projectId, agentType]);
  expect(new Map(found as [string, string][])).toEqual(
    new Map([
      [id, "echo"],
      [plainId, "coding-agent"],
    ]),
  );
});

test("settings are listed for an agent, and chosen for a project and a session", async () => {
  const { url } = await gatewayOfTest();
  const run = async (...args: string[]) => (await new CommandProcess([...args, "--url", url]).result).output.trim();
  const [offered, id] = await Promise.all([run("agents", "settings", "coding-agent"), run("projects", "create", "Site", "--mode", "auto")]);
  expect(offered).toMatch(/^mode +ask +ask, auto$/m);
  expect(await run("projects", "settings", id, "--option", "comment=false")).toMatch(/^mode +auto\ncomment +false$/m);
  const sessionId = await run("sessions", "create", "--project", id, "--option", "greeting=good-day");
  const changed = await run("sessions", "settings", sessionId, "--option", "comment=true");
  expect(changed).toMatch(/^mode +auto .*\ngreeting +good-day .*\ncomment +true /m);
});
