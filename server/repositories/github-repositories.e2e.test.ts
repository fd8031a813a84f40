import { hash } from "node:crypto";
import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import type { RepositoryPage, Session } from "../../generated/gateway/types.ts";
import { AgentCatalogue } from "../agents/catalogue.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { addFunctions } from "../core/storage/sqlite/database-files.ts";
import { onPostgres } from "../test/fixtures/engine.ts";
import { git } from "../test/fixtures/git-repository.ts";
import { startTestGateway } from "../test/fixtures/test-gateway.ts";
import { GITHUB_SESSIONS } from "./github-sessions-migration.ts";
import { startGithub } from "./hosts/github/testing/mock-github-host.ts";
import { startHosted } from "./landings/testing/test-hosted-landings.ts";
import { landingAgents, landingClient } from "./landings/testing/test-landings.ts";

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

test.for(["before", "after"])("a session that was created with `repository` %s the upgrade lands", async (time, { skip }) => {
  skip(time === "before" && (await onPostgres()) !== null);
  const host = await startGithub();
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  const { call, post } = landingClient(gateway);
  await call("PUT", "/integrations/github", { token: host.token, url: host.github.apiUrl });
  const session = await post<Session>("/sessions", { agentType: "author", repository: { owner: "acme", name: "website" } });
  await post("/turns", { sessionId: session.id, text: "echo done > work.txt" });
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
