import { tmpdir } from "node:os";
import { type Fixture, onceIfKept } from "../../test/endpoints/fixture.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";

/** A repository whose state no longer changes: listing its branches waits for the mirror. */
const mirrored = onceIfKept(async (tenant) => {
  const path = { repositoryId: (await tenant.call("Repositories.create")).id };
  await tenant.call("Repositories.branches", { path });
  return { path };
});

export default {
  config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] },
  requests: {
    "Repositories.create": async () => ({ body: { kind: "folder", location: await createRepository() } }),
    "Repositories.list": () => ({}),
    "Repositories.update": async (tenant) => ({
      ...(await mirrored(tenant)),
      body: { autoReview: { agentType: "priced", maxRounds: 2, maxCost: "20" } },
    }),
    Repositories: mirrored,
    RepositorySetups: mirrored,
  },
} satisfies Fixture;
