import { expect, test } from "vitest";
import { apiOf } from "../features/tenants/testing/test-tenants.ts";
import { registerRepository, runShell, shellAgents } from "../test/fixtures/git-repository.ts";
import { startGithub } from "./hosts/github/testing/mock-github-host.ts";
import { startWithLeaver, WAIT, WAYS } from "./testing/test-leavers.ts";

test.each(WAYS)(
  "a removal by %s turns off the automatic merges of the member and their keys, and leaves others",
  async (way) => {
    const { repository, kind, location, token } = await startGithub();
    const { gateway, ada, bob, holdings, remove } = await startWithLeaver({
      catalogue: shellAgents(),
      config: { integrationNetworks: ["127.0.0.1"] },
    });
    await ada("PUT", "credentials/host", { value: token });
    const { id: repositoryId } = await registerRepository(gateway, { kind, location, credential: "host" }, "acme~ada");
    const { key } = await bob("POST", "api-keys", { name: "CI", permissions: (await bob("GET", "me")).permissions });
    const client = await gateway.connect("acme~ada");
    for (const bearer of ["acme~bob", key, "acme~ada"]) {
      const { id } = await ada("POST", "sessions", { agentType: "shell", source: { repositoryId } });
      await client.join(id);
      const commit = (await runShell(client, id, `echo ${id} > file && git add . && git commit -qm file && git rev-parse HEAD`)).slice(-40);
      await ada("PUT", `sessions/${id}/pull-request`, { title: "Review", commit });
      const merge = await apiOf(gateway.url, bearer)("POST", `sessions/${id}/pull-request/merge`, { commit, auto: true });
      expect(merge.body).toMatchObject({ merge: { autoMerge: "enabled" } });
    }
    expect(await holdings()).toEqual(["apiKey CI", "autoMerge #1", "autoMerge #2"]);
    await remove(way);
    await expect.poll(() => [1, 2, 3].map((number) => repository.pull(number).autoMerge), WAIT).toEqual([null, null, "squash"]);
    await expect.poll(async () => (await holdings()).join(), WAIT).not.toContain("autoMerge");
  },
  120_000,
);
