import { tmpdir } from "node:os";
import type { Fixture } from "../../../test/endpoints/fixture.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";

export default {
  config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] },
  requests: {
    "Repositories.create": async () => ({ body: { kind: "folder", location: await createRepository() } }),
  },
} satisfies Fixture;
