import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { GitServer } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { sh, signingProgram } from "../../deliveries/testing/test-review.ts";
import { createGates, entriesOf, writeHooks } from "../testing/gates.ts";
import { ADD_CALLER, landingAgents, landingClient, RENAME, SHOP, TEST_COMMAND, USE_NEW_NAME } from "../testing/test-landings.ts";

/** Starts a git server, a clone of its repository in `folder`, and a gateway. A team registers the server, a single user the folder. */
async function start(kind: "git" | "folder") {
  const [server, folder, gates] = await Promise.all([GitServer.start(), temporaryFolder(), createGates()]);
  const [url, remote, isTeam] = [await server.add("shop", SHOP), server.pathOf("shop"), kind === "git"];
  await sh(folder, `git clone -q ${url} .; git config user.name Ada; git config user.email ada@example.com`);
  if (!isTeam) {
    const signer = await temporaryFolder();
    await writeFile(join(signer, "sign"), `#!/bin/sh\n${gates.at("sign")}\nexec ${await signingProgram()} "$@"\n`, { mode: 0o755 });
    await sh(folder, `git config commit.gpgsign true; git config gpg.program ${signer}/sign`);
    writeHooks(join(folder, ".git"), {
      "pre-push": `read ref commit ref old; git log -1 --format=%H $old..$commit > ${remote}/seen || exit 1; ${gates.at("pre-push")}`,
      "pre-merge-commit": gates.at("pre-merge-commit"),
      "post-merge": gates.at("post-merge"),
    });
  }
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, withTokens: isTeam, config: { integrationNetworks: ["127.0.0.1"] } });
  const api = landingClient(gateway, isTeam ? "acme~ada" : undefined);
  const testCommand = `${gates.at("test")}; ${TEST_COMMAND}`;
  const { id } = await api.post("/repositories", { kind, location: isTeam ? url : folder, testCommand });
  /** Begins something, and acts while that is paused at a gate. */
  async function during(gate: string, begin: () => Promise<unknown>, act: () => unknown): Promise<void> {
    gates.close(gate);
    await begin();
    await gates.reached(gate, () => api.call("GET", "/landings"));
    await act();
    gates.open(gate);
  }
  return { api, gateway, server, remote, folder, during, work: (script: string, repair?: string) => api.work(id, script, repair) };
}

const pushAsColleague = (subject: string) => `git commit -qa --allow-empty -m ${subject}; git push -q --no-verify`;

test("a colleague's push after the test is tested too, and the agent cannot push the base", async () => {
  const { api, remote, folder, during, work } = await start("git");
  const id = await work(ADD_CALLER, `${USE_NEW_NAME}; git push origin HEAD:main`);
  await during(
    "test",
    () => api.land(id),
    () => sh(folder, `${RENAME}; ${pushAsColleague("Rename")}`),
  );
  expect(await api.until(id)).toMatchObject({ state: "landed", way: "remote", repairs: 1, commit: await sh(remote, "git rev-parse main") });
  expect((await api.events(id, "turn_complete")).at(-1)?.["finalText"]).toContain("[remote rejected]");
  expect(await entriesOf(remote)).toEqual(["Rename", "Work"]);
  expect(await sh(folder, `git pull -q; ${TEST_COMMAND}; cat lib/invoice.sh`)).toContain("price");
});

test("a server that rejects or drops the push holds the landing, and one that is down delays it", async () => {
  const { api, server, remote, work } = await start("git");
  const id = await work(ADD_CALLER);
  writeHooks(remote, { "pre-receive": "echo The branch is frozen.; exit 1" });
  await api.land(id);
  expect(await api.until(id)).toMatchObject({ reason: "blocked", continuesOnRetry: true, message: expect.stringContaining("frozen") });

  writeHooks(remote, { "pre-receive": "true", "post-receive": "read old new ref; git update-ref $ref $old" });
  await api.approve(id);
  expect(await api.until(id)).toMatchObject({ state: "held", message: expect.stringContaining("does not confirm") });
  expect(await entriesOf(remote)).toEqual([]);

  writeHooks(remote, { "post-receive": "true" });
  server.intercept = (_request, response) => Boolean(response.writeHead(503).end());
  await api.approve(id);
  await expect.poll(() => api.latest(id), PATIENT).toMatchObject({ state: "testing", message: expect.stringContaining("503") });
  server.intercept = ({ url, socket }) => Boolean(url?.endsWith("/git-receive-pack") && socket.destroy());
  await expect
    .poll(() => api.latest(id), PATIENT)
    .toMatchObject({ state: "merging", message: expect.stringContaining("cannot be pushed") });
  server.intercept = () => false;
  expect(await api.until(id)).toMatchObject({ state: "landed" });
  expect(await entriesOf(remote)).toEqual(["Work"]);
});

test("the remote of a folder gets signed commits that pre-push has read, and keeps what others do meanwhile", async () => {
  const { api, remote, folder, during, work } = await start("folder");
  const [id, second] = [await work(ADD_CALLER), await work("echo More >> notes.txt")];
  await during(
    "pre-push",
    () => api.land(id, { way: "remote" }),
    () => sh(folder, pushAsColleague("Other")),
  );
  expect(await api.until(id)).toMatchObject({ state: "landed", commit: await sh(remote, "cat seen") });
  expect(await entriesOf(remote)).toEqual(["Other", "Work"]);
  expect(await sh(remote, "git log --format=raw main^..main | grep -c ^gpgsig")).toBe("2");
  expect(await entriesOf(folder)).toEqual(["Other"]);

  // An ordinary push would bring back the removed commit.
  await during(
    "pre-push",
    () => api.land(second, { way: "remote", commitMessage: "Notes" }),
    () => sh(remote, "git update-ref refs/heads/main main^"),
  );
  expect(await api.until(second)).toMatchObject({ state: "landed" });
  expect(await entriesOf(remote)).toEqual(["Other", "Notes"]);
});

test("a stop just before the write prevents it, and one just after it reports the merge", async () => {
  const { api, remote, folder, during, work } = await start("folder");
  const id = await work(ADD_CALLER);
  await sh(folder, pushAsColleague("Other"));
  const stop = (state: string) => async () => expect(await api.stop(id)).toMatchObject({ state });
  const steps = async () => (await api.call<{ items: unknown[] }>("GET", "/jobs?type=landing.step")).items;
  for (const [way, gate] of [
    ["remote", "pre-push"],
    ["folder", "pre-merge-commit"],
  ] as const) {
    await during(gate, () => api.land(id, { way }), stop("stopped"));
    await expect.poll(steps, PATIENT).toEqual([]);
    expect([await entriesOf(folder), await entriesOf(remote)]).toEqual([["Other"], ["Other"]]);
  }
  await during("post-merge", () => api.land(id, { way: "folder" }), stop("merging"));
  expect(await api.until(id)).toMatchObject({ state: "landed" });
  expect(await entriesOf(folder)).toEqual(["Other", "Work"]);
});

test("a commit that is made while the approved one is signed is not approved", async () => {
  const { api, gateway, folder, during, work } = await start("folder");
  const id = await work(`${ADD_CALLER}; git add .; git commit --no-gpg-sign -qm Invoice`);
  const approval = Promise.withResolvers();
  await during(
    "sign",
    async () => approval.resolve(api.call("POST", `/sessions/${id}/landings`, { way: "folder" })),
    () => sh(gateway.workspaceOf(id), "touch unreviewed; git add .; git commit --no-gpg-sign -qm Late"),
  );
  expect(await approval.promise).toMatchObject({ code: "CONFLICT" });
  expect([await api.latest(id), await entriesOf(folder)]).toEqual([undefined, []]);
});

test("a member or an API key needs the permission at the approval, and again at the merge", async () => {
  const { api, gateway, remote, during, work } = await start("git");
  const [id, bob] = [await work(ADD_CALLER), landingClient(gateway, "acme~bob")];
  const setRole = async (role: string) => expect(await api.call("PATCH", "/members/bob", { role })).toMatchObject({ role });
  const expectHeld = async (text: string) =>
    expect(await api.until(id)).toMatchObject({ state: "held", reason: "blocked", message: expect.stringContaining(text) });
  expect(await bob.call("POST", `/sessions/${id}/landings`, {})).toMatchObject({ code: "FORBIDDEN" });
  expect(await api.latest(id)).toBeUndefined();

  await setRole("admin");
  await during(
    "test",
    () => bob.land(id),
    () => setRole("member"),
  );
  await expectHeld("can no longer merge");
  expect(await bob.approve(id)).toMatchObject({ code: "FORBIDDEN" });

  await setRole("admin");
  // The pass of the same files would be remembered.
  await sh(gateway.workspaceOf(id), "touch second");
  await during(
    "test",
    () => bob.approve(id),
    () => api.call("DELETE", "/members/bob"),
  );
  await expectHeld("has lost access");

  const permissions = ["session:read", "session:write"];
  const key = await api.post<{ id: string; key: string }>("/api-keys", { name: "CI", permissions: [...permissions, "credential:manage"] });
  await sh(gateway.workspaceOf(id), "touch third");
  await during(
    "test",
    () => landingClient(gateway, key.key).approve(id),
    () => api.call("PATCH", `/api-keys/${key.id}`, { permissions }),
  );
  await expectHeld("can no longer merge");
  expect(await entriesOf(remote)).toEqual([]);
});

test.each(["test", "pre-merge-commit"])("a session that is deleted during %s releases the lane, and is not merged", async (gate) => {
  const { api, folder, during, work } = await start("folder");
  const [deleted, next] = [await work(ADD_CALLER), await work(RENAME)];
  await sh(folder, pushAsColleague("Other"));
  await during(
    gate,
    () => api.land(deleted, { way: "folder" }),
    async () => {
      await api.land(next, { way: "folder", commitMessage: "Rename" });
      expect(await api.call("DELETE", `/sessions/${deleted}`)).toEqual({});
      expect(await api.until(next)).toMatchObject({ state: "landed" });
    },
  );
  await expect.poll(() => api.call("GET", "/jobs?type=landing.step"), PATIENT).toMatchObject({ items: [] });
  expect(await entriesOf(folder)).toEqual(["Other", "Rename"]);
});

test("neither a repair nor a later approval publishes commits of the folder that nobody has reviewed", async () => {
  const { api, gateway, remote, folder, work } = await start("folder");
  const id = await work(ADD_CALLER, `${USE_NEW_NAME}; git pull -q --no-rebase --no-edit --no-gpg-sign ${folder} main`);
  await sh(folder, `${RENAME}; ${pushAsColleague("Rename")}; touch private; git add .; git commit -qm Private`);
  await api.land(id, { way: "remote" });
  expect(await api.until(id)).toMatchObject({ state: "held", message: expect.stringContaining("not pushed") });
  const tree = await sh(gateway.workspaceOf(id), "git add .; git write-tree");
  expect(await api.approve(id, { tree })).toMatchObject({ code: "INVALID_STATE" });
  expect(await entriesOf(remote)).toEqual(["Rename"]);
  await sh(folder, "git push -q --no-verify");
  await api.approve(id, { tree });
  expect(await api.until(id)).toMatchObject({ state: "landed" });
});
