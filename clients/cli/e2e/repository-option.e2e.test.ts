import { hash } from "node:crypto";
import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import type { RepositoryPage, Session, SessionPage } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { addFunctions } from "../../../server/core/storage/sqlite/database-files.ts";
import { GITHUB_SESSIONS } from "../../../server/repositories/github-sessions-migration.ts";
import { startGithub } from "../../../server/repositories/hosts/github/testing/mock-github-host.ts";
import { startHosted } from "../../../server/repositories/landings/testing/test-hosted-landings.ts";
import { landingAgents, landingClient } from "../../../server/repositories/landings/testing/test-landings.ts";
import { onPostgres } from "../../../server/test/fixtures/engine.ts";
import { git } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

/** Stores a session as it was before its repository had to be registered, and migrates it. */
async function upgrade(layout: Layout, { id, source }: Session): Promise<void> {
  const [own, former] = [source?.repositoryId ?? "", `github-${hash("sha256", "acme/website-next").slice(0, 32)}`];
  await rename(layout.mirror("dev", own), layout.mirror("dev", former));
  for (const folder of [join(layout.workspace(id), ".git"), layout.checkpoints(id)]) {
    const path = join(folder, "objects/info/alternates");
    await writeFile(path, (await readFile(path, "utf8")).replace(own, former));
  }
  await git(layout.workspace(id), "branch", "-M", "main");
  const registry = new Database(layout.registry("dev"));
  addFunctions(registry);
  const repository = JSON.stringify({ owner: "acme", name: "website-next", ref: "main", state: "ready" });
  registry.exec(`DELETE FROM repositories; UPDATE sessions SET source = NULL, repository = '${repository}'; ${GITHUB_SESSIONS.sql}`);
  registry.close();
}

test.for(["before", "after"])("a session that was created with --repository %s the upgrade lands", async (time, { skip }) => {
  skip(time === "before" && (await onPostgres()) !== null);
  const host = await startGithub();
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  const { call } = landingClient(gateway);
  await call("PUT", "/integrations/github", { token: host.token, url: host.github.apiUrl });
  const task = ["run", "echo done > work.txt", "--agent", "author", "--repository", "acme/website", "--url", gateway.url];
  const { code, errors } = await new CommandProcess(task).result;
  expect(code, errors).toBe(0);
  const session = (await call<SessionPage>("GET", "/sessions")).items[0] ?? expect.fail("no session");
  expect(session.source?.branch).toContain("echo-done");
  await gateway.close();
  if (time === "before") await upgrade(new Layout(gateway.dataDir), session);

  // This also moves the base, which the session's mirror has to follow.
  const { api, land } = await startHosted(host, {}, gateway.dataDir);
  const landing = await land({}, { sessionId: session.id });
  host.repository.checks.pass(await landing.head());
  host.repository.pull(1).review("APPROVED");
  expect((await landing.lands()).files.split("\n")).toEqual(expect.arrayContaining(["notes.txt", "work.txt"]));
  const { items } = await api.call<RepositoryPage>("GET", "/repositories");
  expect(items).toMatchObject([{ name: "acme/website-next", isTrusted: time === "before" }]);
  const { source } = await landing.session();
  expect([source?.repositoryId, source && "mirror" in source]).toEqual([items[0]?.id, false]);
});

test("a comparison begins with --repository", async () => {
  const host = await startGithub();
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  const { call } = landingClient(gateway);
  await call("PUT", "/integrations/github", { token: host.token, url: host.github.apiUrl });
  const options = ["--agent", "author", "--agent", "author", "--repository", "acme/website", "--detach", "--url", gateway.url];
  const { code, errors } = await new CommandProcess(["compare", "start", "echo done > work.txt", ...options]).result;
  expect(code, errors).toBe(0);
  const { items } = await call<SessionPage>("GET", "/sessions");
  expect(new Set(items.map(({ source }) => source?.name))).toEqual(new Set(["acme/website-next"]));
});
