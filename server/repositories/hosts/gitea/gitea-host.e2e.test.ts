import { expect } from "vitest";
import { testWith } from "../../../../scripts/test/needs.ts";
import { HostApi } from "../host-api.ts";
import { GiteaHost } from "./gitea-host.ts";
import { startGitea } from "./testing/real-gitea.ts";

const TIME_LIMIT_MS = 180_000;
const REPOSITORY = "/repos/company/site";
const BRANCH = "agent/work";
const FIELDS = { title: "Review", body: "", base: "main", draft: false };

/** Opens a pull request with a token that is no administrator's, by the former name of a repository that was renamed and moved. */
async function begin() {
  const gitea = await startGitea(process.env["GITEA"] ?? "");
  const { call } = gitea;
  const token = await gitea.addCollaborator("agent");
  await call("POST", "/orgs", { username: "company" });
  await call("PATCH", "/repos/acme/website", { name: "site", has_actions: true });
  await call("POST", "/repos/acme/site/transfer", { new_owner: "company" });
  const hostWith = (given: string, path = "acme/website") =>
    new GiteaHost(
      new HostApi({ service: "Gitea", authorization: `token ${given}`, networks: ["127.0.0.1"] }),
      new URL(gitea.location).origin,
      path,
    );
  const host = hostWith(token);
  const add = (path: string, branch = BRANCH, text = path) =>
    call("POST", `${REPOSITORY}/contents/${path}`, { branch, content: btoa(`${text}\n`) });
  await call("POST", `${REPOSITORY}/branches`, { new_branch_name: BRANCH });
  await add("one");
  await host.create(BRANCH, FIELDS);
  const current = async () => ({ number: 1, commit: (await host.branchCommit(BRANCH)) ?? "", method: "squash" as const });
  return {
    ...{ gitea, call, token, host, hostWith, add, current },
    admin: hostWith(gitea.token),
    status: async (of = host) => of.mergeStatus({ number: 1, ...(await of.checks(await current())) }),
    review: (event: string, more = {}, caller?: string) =>
      call("POST", `${REPOSITORY}/pulls/1/reviews`, { event, body: event, ...more }, caller),
  };
}

testWith("GITEA")(
  "a real Gitea's protection is named rule by rule, and it merges automatically once they are met",
  async () => {
    const { call, host, admin, add, current, status, review } = await begin();
    const protect = (rules: object) => call("PATCH", `${REPOSITORY}/branch_protections/m*`, rules);
    /** An administrator sees the rule at once, and others after a rejected merge. */
    const expectHidden = async (reason: string, message: string) => {
      await expect.poll(() => status(admin)).toMatchObject({ message });
      await expect.poll(async () => (await status()).blocker).toBeUndefined();
      await expect.poll(async () => host.merge(await current()).catch(String)).toContain(reason);
      await expect.poll(() => status()).toMatchObject({ message });
    };
    await add("theirs", "main");
    await call("POST", `${REPOSITORY}/branch_protections`, {
      rule_name: "m*",
      block_on_outdated_branch: true,
      block_on_rejected_reviews: true,
      block_on_official_review_requests: true,
    });
    await expectHidden("behind", "It must be updated from its base.");
    await call("POST", `${REPOSITORY}/pulls/1/update`);
    await review("REQUEST_CHANGES");
    await expectHidden("requested changes", "A reviewer has requested changes.");
    await host.requestReview(1, ["acme", "company/Owners"]);
    expect((await status()).requestedReviewers).toEqual(["acme", "company/Owners"]);
    await expectHidden("review requests", "A requested review is missing.");

    await protect({ enable_push: true, required_approvals: 1, enable_status_check: true, status_check_contexts: ["test"] });
    // Gitea looks for conflicts again after a change of the rules.
    await expect.poll(() => status()).toMatchObject({ blocker: "review", autoMerge: "available" });
    await expect(host.enableAutoMerge({ ...(await current()), commit: "0".repeat(40) })).rejects.toThrow("newer commit");
    await host.enableAutoMerge(await current());
    expect(await status()).toMatchObject({
      message: "It needs an approval. Required checks have not passed. These have not started, or the token cannot see them: test.",
      autoMerge: "enabled",
    });
    await host.cancelAutoMerge(1);
    await call("POST", `${REPOSITORY}/statuses/${(await current()).commit}`, { context: "test", state: "success" });
    expect(await status()).toMatchObject({ message: "It needs an approval.", autoMerge: "available" });
    // More events than fit on a page of the timeline.
    for (let count = 0; count < 50; count++) await call("POST", `${REPOSITORY}/issues/1/comments`, { body: `Note ${count}` });
    await add("newer", "main");
    await review("APPROVED");
    // Gitea notices the new base in the background, and would merge until then. The wrong commit prevents that.
    await expect.poll(async () => admin.merge({ ...(await current()), commit: "0".repeat(40) }).catch(String)).toContain("behind");
    // It rejects the request while it looks for conflicts.
    const schedule = () => expect.poll(async () => host.enableAutoMerge(await current()).catch(String)).toBeUndefined();
    await schedule();
    expect((await status()).autoMerge).toBe("enabled");
    await expect.poll(() => status()).toMatchObject({ blocker: "behind", message: expect.stringContaining("probably") });
    await host.cancelAutoMerge(1);
    const { commit: outdated } = await current();
    await call("POST", `${REPOSITORY}/pulls/1/update`);
    await expect.poll(() => host.branchCommit(BRANCH)).not.toBe(outdated);
    const { commit } = await current();
    // Gitea moves the ref of the pull request in the background, and no longer does so after the merge.
    await expect.poll(() => call("GET", `${REPOSITORY}/git/refs/pull/1/head`)).toContain(commit);
    await schedule();
    const pass = () => call("POST", `${REPOSITORY}/statuses/${commit}`, { context: "test", state: "success" });
    // Gitea does not merge for a status that arrives while it looks for conflicts.
    await expect.poll(() => pass().then(() => host.read(1)), { interval: 1000 }).toMatchObject({ state: "merged" });
    await add("unmerged");
    await expect.poll(() => host.branchCommit(BRANCH)).not.toBe(commit);
    expect([await host.read(1), await host.mergedFor(BRANCH)]).toMatchObject([{ commit }, [{ commit }]]);
    expect((await status()).requestedReviewers).toBeUndefined();
    await expect(host.deleteBranch("main")).rejects.toThrow(/does not permit this: .*default/);
    await host.deleteBranch(BRANCH);
    expect(await host.branchCommit(BRANCH)).toBeNull();
  },
  TIME_LIMIT_MS,
);

testWith("GITEA")(
  "a real Gitea gets replies, reports a cancelled job, gives its reasons, and deletes the branch of a fork",
  async () => {
    const { call, token, host, hostWith, add, current, review } = await begin();
    await review("COMMENT", { comments: [{ path: "one", body: "Why?", new_position: 1 }] });
    const replied = async (text: string) => {
      for (const thread of await host.threads({ number: 1 })) if (thread.lines) await host.reply(1, thread, text);
      return (await host.threads({ number: 1 })).map(({ comments }) => comments.map(({ body }) => body).join(" "));
    };
    expect(await replied("Because.")).toContain("Why? Because.");
    await review("PENDING", {}, token);
    const besideDraft = await replied("Later.");
    expect(besideDraft.at(-1)).toMatch(/^In reply to http.*\n\nLater\.$/);

    // Without a runner, the job waits until the next push cancels it.
    await add(".gitea/workflows/ci.yml", BRANCH, "on: push\njobs: { test: { runs-on: none, steps: [{ run: 'true' }] } }");
    const superseded = await current();
    await expect.poll(() => host.checks(superseded)).toMatchObject({ checks: [{ state: "pending" }] });
    await add("two");
    await expect.poll(() => host.checks(superseded)).toMatchObject({ checks: [{ state: "skipped", cancelled: true }] });

    await expect(host.requestReview(1, ["nobody"])).rejects.toThrow("nobody");
    await expect(host.requestReview(1, ["agent"])).rejects.toThrow(/poster/i);
    await expect(hostWith("wrong").read(1)).rejects.toThrow(/rejects the token.*Gitea reports: (?!No reason)/);

    await call("POST", `${REPOSITORY}/forks`, {}, token);
    const upstream = await hostWith(token, "agent/site").upstream("acme/website");
    expect([await host.basedOn("main"), await host.basedOn(BRANCH), await upstream?.basedOn("main")]).toMatchObject([
      [{ number: 1 }],
      [],
      [],
    ]);
    await upstream?.deleteBranch(BRANCH);
    expect([await upstream?.branchCommit(BRANCH), await host.branchCommit(BRANCH)]).toEqual([null, expect.any(String)]);
  },
  TIME_LIMIT_MS,
);

testWith("GITEA")(
  "a real Gitea shows who can write, as far as the token may know it",
  async () => {
    const { gitea, call, token, host, admin, hostWith } = await begin();
    const ask = (of: GiteaHost) =>
      Promise.all(["acme", "writer", "reader", "nobody"].map((name) => of.canWrite(name).catch(({ code }) => code)));
    const join = async (name: string, level: string) => {
      const team = { name, includes_all_repositories: true, units_map: { "repo.code": level, "repo.pulls": "write", "repo.wiki": "read" } };
      const { id } = JSON.parse(await call("POST", "/orgs/company/teams", team));
      await call("PUT", `/teams/${id}/members/${name}`);
      return id;
    };
    await call("POST", "/user/repos", { name: "personal", private: true });
    for (const [name, permission] of Object.entries({ agent: "write", writer: "write", reader: "read" })) {
      if (name !== "agent") await gitea.addUser(name);
      await call("PUT", `/repos/acme/personal/collaborators/${name}`, { permission });
    }
    expect(await ask(hostWith(token, "acme/personal"))).toEqual([true, true, false, false]);

    const writers = await join("writer", "write");
    await join("reader", "read");
    const hidden = "INTEGRATION_REFUSED";
    expect(await ask(admin)).toEqual([true, true, false, false]);
    expect(await ask(host)).toEqual([hidden, hidden, hidden, false]);
    await call("PUT", `/teams/${writers}/members/agent`);
    expect(await ask(host)).toEqual([hidden, true, hidden, false]);
    await call("PUT", `${REPOSITORY}/collaborators/agent`, { permission: "admin" });
    expect(await ask(host)).toEqual([true, true, false, false]);
  },
  TIME_LIMIT_MS,
);

testWith("GITEA")(
  "a real Gitea's failure on the base has the names that the job has in a pull request",
  async () => {
    const { call, host, add, current } = await begin();
    const workflow = "on: [push, pull_request]\njobs: { test: { runs-on: none, steps: [{ run: 'true' }] } }";
    for (const branch of ["main", BRANCH]) await add(".gitea/workflows/ci.yml", branch, workflow);
    const names = async (commit: string) => (await host.checks({ commit })).checks.map(({ name }) => name).sort();
    const [base, { commit }] = [(await host.branchCommit("main")) ?? "", await current()];
    await expect.poll(() => names(base)).toHaveLength(1);
    await expect.poll(() => names(commit)).toHaveLength(2);
    expect(await host.failedOnBranch("main", base)).toEqual([]);
    await call("POST", `${REPOSITORY}/statuses/${base}`, { context: (await names(base))[0], state: "failure" });
    expect((await host.failedOnBranch("main", base)).sort()).toEqual(await names(commit));
  },
  TIME_LIMIT_MS,
);
