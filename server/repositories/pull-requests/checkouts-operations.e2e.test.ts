import { readFile, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { expect, test } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { commitFiles, git } from "../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "../hosts/github/testing/mock-github.ts";

test("a session without a mirror or checkpoints gets a pull request, and a second request updates it", async () => {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website");
  const config = { integrationNetworks: ["127.0.0.1"] };
  const before = await startTestGateway({ config });
  await before.request("PUT", "/api/v1/integrations/github", { body: { token: GITHUB_TOKEN, url: github.apiUrl } });
  const client = await before.connect();
  const id = await client.createSession("echo", { repository: { owner: "acme", name: "website" } });
  await client.next("session_updated", ({ session }) => session.repository?.state === "ready");
  await before.close();
  const workspace = join(before.dataDir, "sessions", id, "workspace");
  const alternates = join(workspace, ".git/objects/info/alternates");
  const mirror = dirname(resolve(workspace, ".git/objects", (await readFile(alternates, "utf8")).trim()));
  await git(workspace, "repack", "-a", "-d");
  for (const path of [alternates, mirror, join(workspace, "../checkpoints")]) await rm(path, { recursive: true, force: true });

  const gateway = await startTestGateway({ config, dataDir: before.dataDir });
  const post = async (body: object) => (await gateway.request("POST", `/api/v1/sessions/${id}/pull-request`, { body })).json();
  await commitFiles(workspace, { one: "1" });
  expect(await post({ title: "One", body: "Why" })).toMatchObject({ number: 1 });
  const commit = await commitFiles(workspace, { two: "2" });
  expect(await post({ title: "Two" })).toMatchObject({ number: 1, title: "Two", body: "Why" });
  expect(await git(github.pathOf("acme", "website"), "rev-parse", `diminuendo/${id.slice(0, 8)}`)).toBe(commit);
  const { pullRequest } = (await (await gateway.request("GET", `/api/v1/sessions/${id}`)).json()) as Session;
  expect(pullRequest).toMatchObject({ number: 1, title: "Two", commit });
});
