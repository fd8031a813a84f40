import { dirname } from "node:path";
import { expect, test } from "vitest";
import { createRepository } from "../test/fixtures/git-repository.ts";
import fixture from "./network-grants/testing/host-grants.fixture.ts";
import { startWithLeaver, WAIT, WAYS } from "./testing/test-leavers.ts";

test.each(WAYS)("a removal by %s revokes the hosts of the member, and leaves those of others", async (way) => {
  const location = await createRepository();
  const { ada, bob, holdings, remove } = await startWithLeaver({
    config: fixture.config,
    env: { REPOSITORY_ROOTS: `*=${dirname(location)}` },
  });
  const source = { repositoryId: (await ada("POST", "repositories", { kind: "folder", location })).id };
  const path = `sessions/${(await ada("POST", "sessions", { agentType: "echo", source })).id}/host-grants`;
  await bob("POST", path, { host: "a.example.com:443", scope: "session" });
  await bob("POST", path, { host: "b.example.com:443", scope: "repository" });
  await ada("POST", path, { host: "c.example.com:443", scope: "session" });
  expect(await holdings()).toEqual(["hostGrant a.example.com:443", "hostGrant b.example.com:443"]);
  await remove(way);
  await expect.poll(async () => (await ada("GET", path)).grants, WAIT).toMatchObject([{ host: "c.example.com:443" }]);
  expect(await holdings()).toEqual([]);
});
