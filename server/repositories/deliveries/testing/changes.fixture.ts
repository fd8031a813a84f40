import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startTurn } from "../../../sessions/testing/sessions.fixture.ts";
import { type Fixture, type FixtureTenant, onceIfKept, oncePerTest } from "../../../test/endpoints/fixture.ts";
import { commitFiles } from "../../../test/fixtures/git-repository.ts";

/** Returns a session on a folder that has changed two files, and its changes. */
async function changed(tenant: FixtureTenant) {
  const { id: repositoryId, location } = await tenant.call("Repositories.create");
  const { sessionId, workspace, end } = await startTurn(tenant, { source: { repositoryId } });
  for (const name of ["a.txt", "b.txt"]) await writeFile(join(workspace, name), "Changed\n");
  await end();
  const path = { sessionId };
  const { from, to, head } = await tenant.call("SessionChanges.list", { path });
  return { path, from, to, head, location: String(location) };
}

const unspent = onceIfKept(changed);
const shared = oncePerTest(unspent);

export default {
  requests: {
    "SessionChanges.list": async (tenant) => ({ path: (await shared(tenant)).path }),
    "SessionChanges.diff": async (tenant) => {
      const { path, from, to } = await shared(tenant);
      return { path, query: { from, to, path: "a.txt" } };
    },
    "SessionChanges.patch": async (tenant) => {
      const { path, from, to } = await shared(tenant);
      return { path, query: { from, to } };
    },
    "SessionDrafts.create": async (tenant) => ({ path: (await shared(tenant)).path, body: { paths: ["a.txt"] } }),
    "SessionDiscards.create": async (tenant) => {
      const { path, from, to } = await unspent(tenant);
      return { path, body: { from, to, path: "b.txt" } };
    },
    "SessionDiscards.undo": async (tenant) => {
      const { path, from, to } = await changed(tenant);
      const { discardId } = await tenant.call("SessionDiscards.create", { path, body: { from, to, path: "b.txt" } });
      // Otherwise the session's totals change later.
      await tenant.call("SessionChanges.list", { path });
      return { path: { ...path, discardId } };
    },
    "SessionCommits.create": async (tenant) => {
      const { path, to } = await unspent(tenant);
      return { path, body: { tree: to } };
    },
    "SessionBranchNames.rename": async (tenant) => ({ path: (await unspent(tenant)).path }),
    "SessionBranch.read": async (tenant) => ({ path: (await shared(tenant)).path }),
    "SessionBranch.update": async (tenant) => {
      const { path, location } = await changed(tenant);
      await commitFiles(location, { [`${path.sessionId}.txt`]: "New\n" });
      return { path };
    },
    "SessionCommits.deliver": async (tenant) => {
      const { path, head } = await shared(tenant);
      return { path, body: { commit: head } };
    },
  },
} satisfies Fixture;
