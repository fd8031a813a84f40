import { expect, test } from "vitest";
import { GitServer, git, registerRepository, shellAgents } from "../test/fixtures/git-repository.ts";
import { useGateway } from "../test/fixtures/shared-gateway.ts";

test("a repository moves with the checks of registering, and takes its mirror and its sessions along", async () => {
  const gateway = await useGateway({ catalogue: shellAgents() });
  const call = async (method: string, path: string, body?: object): Promise<Record<string, unknown>> =>
    (await gateway.request(method, `/api/v1/${path}`, { body })).json();
  const [before, after] = [await GitServer.start(), await GitServer.start({ password: "token" })];
  const [former, location, taken] = [await before.add("acme/shop"), await after.add("web/store"), `${before.url}/acme/other`];
  await git(after.pathOf("web/store"), "branch", "-m", "trunk");
  await call("PUT", "credentials/TOKEN", { value: "token" });
  const { id } = await registerRepository(gateway, { kind: "git", location: former, credential: "TOKEN" });
  await registerRepository(gateway, { kind: "git", location: taken });
  const session = await call("POST", "sessions", { agentType: "shell", source: { repositoryId: id } });
  const run = async (text: string) => (await call("POST", "turns", { sessionId: session["id"], text }))["text"];
  await run("true");

  const change = (body: object) => call("PATCH", `repositories/${id}`, body);
  expect(await change({ location: `${taken}.git` })).toMatchObject({ code: "CONFLICT" });
  for (const body of [{ location: location.replace("//", "//ada:secret@") }, { location: "/srv/shop" }, { kind: "gitea", location }]) {
    expect(await change(body)).toMatchObject({ code: "INVALID_MESSAGE" });
  }
  expect(after.arrived).toEqual([]);
  expect(await change({ location })).toMatchObject({ location, credential: "TOKEN", defaultBranch: "trunk" });
  before.arrived.length = 0;
  expect(await run("git ls-remote origin")).toContain("refs/heads/trunk");
  for (const action of ["archive", "unarchive"]) await call("POST", `sessions/${session["id"]}/${action}`);
  expect(await run("git ls-remote origin && git log --format=%s")).toMatch(/refs\/heads\/trunk\nFirst commit/);
  expect(before.arrived.filter(({ path }) => path.includes("shop"))).toEqual([]);
});
