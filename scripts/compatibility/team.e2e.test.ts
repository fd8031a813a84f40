import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { git } from "../../server/test/fixtures/git-repository.ts";
import { IdentityGateway, Person } from "../../server/test/fixtures/identity-gateway.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { testWith } from "../test/needs.ts";
import { releasesWith, unpackFolder } from "./releases.ts";
import { recordedTeam, teamClient, teamEnvironment } from "./testing/team.ts";

for (const version of await releasesWith("team.json")) {
  testWith("bwrap")(`a team signs in to its gateway of ${version}, and continues in its sandboxes`, () => continueAsTeam(version));
}

async function continueAsTeam(version: string) {
  const { sessions, tasks, responses, ...team } = await recordedTeam(version);
  const root = await temporaryFolder();
  const location = join(root, "projects/shop");
  unpackFolder(version, "team-repository", location);
  const env = await teamEnvironment(root);
  const gateway = await IdentityGateway.start(env, async (dataDir) => unpackFolder(version, "team-folder", dataDir));
  const signIn = async (email: string) => {
    const person = new Person(gateway.url);
    expect((await person.signIn(email)).status).toBe(200);
    return teamClient(gateway, await person.token());
  };

  const { call, get, post, run, deliver, landings } = await signIn("ada@example.com");
  expect(await call("PATCH", `/repositories/${team.repositoryId}`, { location })).toMatchObject({ location });
  await expect.poll(() => get(`/repositories/${team.repositoryId}`)).toMatchObject({ state: "ready" });
  for (const [path, response] of Object.entries(responses)) expect(await get(path), path).toMatchObject(response);
  expect(await (await signIn("bob@example.com")).get(`/sessions/${sessions.hidden}`)).toMatchObject({ code: "SESSION_NOT_FOUND" });
  expect(await teamClient(gateway, team.apiKey).get(`/sessions/${sessions.fork}`)).toMatchObject({ name: "Fork" });

  expect((await run(sessions.delivered, "cat draft.txt ~/note")).text).toBe("draft\nhome\n");
  const commit = await deliver(sessions.delivered, "Add a draft");
  expect(await git(location, "log", "--format=%s", commit)).toBe("Add a draft\nReplace spaces\nChange");
  await post(`/sessions/${sessions.delivered}/rewind`, { turnId: team.draftTurnId, confirm: true });
  expect(await get(`/sessions/${sessions.delivered}/files/content?path=draft.txt`)).toMatchObject({ code: "FILE_NOT_FOUND" });

  expect(existsSync(join(gateway.process.dataDir, "sessions", sessions.reduced, "reduced.json"))).toBe(true);
  await post(`/sessions/${sessions.reduced}/unarchive`);
  const { text } = await run(sessions.reduced, "cat ü.txt .env node_modules/a; stat -c %a .env");
  expect(text).toBe("uncommitted\nignored\ninstalled\n600\n");

  if (tasks === undefined) return;
  await landings.approve(tasks.held);
  expect(await landings.until(tasks.waiting)).toMatchObject({ state: "landed" });
  expect(await git(location, "log", "--first-parent", "--format=%s", "main")).toBe("Copy notes\nAdd CI\nAdd notes\nChange");
  expect(await git(location, "show", "main:copy.txt")).toBe("notes\ntrue");
}
