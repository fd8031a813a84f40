import { expect, test, vi } from "vitest";
import { LaterError } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { memberWithout, outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import type { HostedPullRequest } from "../hosts/code-host.ts";
import { lastingProblem, readCurrentState, withChecks } from "./pull-request-state.ts";
import { searchJob, watch, watchJob } from "./pull-request-watch.ts";
import { PullRequestsOperations } from "./pull-requests-operations.ts";
import { hosted, KNOWN, NEW, OLD, prepared } from "./testing/test-pull-requests.ts";
import { unattendedProposals } from "./unattended-proposals.ts";

test.each([
  ["is archived", { archived: true }, "SESSION_ARCHIVED"],
  ["is being cloned", { source: { state: "cloning" } }, "still being cloned"],
  ["works in place", { inPlaceFolder: "/project" }, "Push from there"],
  ["has no origin", { remote: null }, "without a repository"],
  ["has a folder outside of development mode", { remote: { kind: "folder" } }, "only in development mode"],
  ["is deleted", { deletion: {} }, "SESSION_NOT_FOUND"],
])("a session that %s pushes nothing", async (_name, state, reason) => {
  const { service, session, world, call, push } = prepared(state);
  for (const target of [session, world]) Object.assign(target, state);
  expect(await outcomeOf(() => service.push({ commit: NEW }, stub(call)))).toContain(reason);
  expect(await outcomeOf(() => service.propose({ commit: NEW, title: "Title" }, stub(call)))).toContain(reason);
  expect([push.mock.calls, service.isBusy("id")]).toEqual([[], false]);
});

test("a push is reported, and gives its commit only to the open pull request of its branch", async () => {
  const { service, session, call, push, events, effects } = prepared({ pullRequest: KNOWN });
  push.mockImplementationOnce(async () => {
    expect([service.isBusy("id"), service.isBusy("other")]).toEqual([true, false]);
    return { commit: NEW, branch: "own", previous: OLD };
  });
  expect(await service.push({ commit: NEW, replaces: OLD }, stub(call))).toEqual({ commit: NEW, branch: "own" });
  expect(push.mock.lastCall?.[0]).toMatchObject({ commit: NEW, replaces: OLD, preferred: "own", signal: call.http.closed });
  expect(events[0]).toEqual({ type: "commit.delivered", commit: NEW, how: "push", branch: "own", userId: "ada" });
  expect(session.record.pullRequest).toEqual({ ...KNOWN, commit: NEW, checks: [] });
  expect(effects()).toEqual(["commit.delivered", "pull_request.updated", "job.due", "job.added"]);
  for (const [change, commit] of [
    [{ state: "closed" }, NEW],
    [{ head: "other" }, NEW],
    [{}, OLD],
  ] as const) {
    const other = prepared({ pullRequest: { ...KNOWN, ...change } });
    await other.service.push({ commit }, stub({ ...call, session: other.session, isAutomatic: true }));
    const search = "state" in change ? ["job.due", "job.added"] : [];
    expect([other.effects(), other.push.mock.lastCall?.[0].signal.aborted]).toEqual([["commit.delivered", ...search], false]);
  }
});

test("the push of a job is reported as done by the gateway", async () => {
  const { service, call, events } = prepared();
  await service.push({ commit: NEW }, stub({ ...call, isAutomatic: true, isOfJob: true }));
  expect(events[0]).toMatchObject({ type: "commit.delivered", userId: "ada", doneBy: "gateway" });
});

test("a session does not follow the pull request of a branch that only has the same name", async () => {
  const { service, session } = prepared({ source: { repositoryId: "shop", ref: "main", branch: "theirs" } }, [hosted({ head: "theirs" })]);
  await expect(service.refresh("acme", stub(session))).rejects.toMatchObject({ code: "NOT_FOUND" });
});

test("a session that is deleted during its push gets no event", async () => {
  const { service, session, call, push, effects } = prepared();
  push.mockImplementationOnce(async () => {
    session.deletion = {};
    return { commit: NEW, branch: "own", previous: OLD };
  });
  await expect(service.push({ commit: NEW }, stub(call))).rejects.toMatchObject({ code: "SESSION_NOT_FOUND" });
  expect(effects()).toEqual([]);
});

test("for a minute after a push, the replaced commit that a host reports does not count", async () => {
  const { service, session, world, call } = prepared({ pullRequest: KNOWN });
  await service.push({ commit: NEW }, stub(call));
  world.now = 59_999;
  expect((await service.refresh("acme", stub(session))).commit).toBe(NEW);
  world.now = 60_000;
  expect((await service.refresh("acme", stub(session))).commit).toBe(OLD);
});

test.each(["session", "colleague"])("after a push of a %s, the merge waits a minute for the checks that there were", async (who) => {
  const { service, session, host, world, call } = prepared({ pullRequest: KNOWN }, [hosted({ commit: NEW })]);
  if (who === "session") await service.propose({ commit: NEW, title: "Title" }, stub(call));
  const blockerWith = async (...names: string[]) => {
    host.checks.mockResolvedValue({ checks: names.map((name) => ({ name, state: "passed" })) });
    return (await service.refresh("acme", stub(session))).merge?.blocker;
  };
  expect([await blockerWith(), await blockerWith("lint"), await blockerWith("test")]).toEqual(["checking", "checking", undefined]);
  world.now = 60_000;
  expect(await blockerWith()).toBeUndefined();
});

test("reading a pull request stores only a change, and watches it only while it is open and its session is not archived", async () => {
  const effectsOf = async (fields: object, change: Partial<HostedPullRequest> = {}) => {
    const { service, session, effects } = prepared({ pullRequest: { ...KNOWN, checks: [], merge: { methods: ["squash"] } }, ...fields }, [
      hosted(change),
    ]);
    await service.refresh("acme", stub(session));
    return effects();
  };
  expect(await effectsOf({})).toEqual(["job.added"]);
  expect(await effectsOf({ archived: true })).toEqual([]);
  expect(await effectsOf({}, { state: "merged" })).toEqual(["pull_request.updated"]);
  await expect(effectsOf({ pullRequest: null })).rejects.toMatchObject({ code: "NOT_FOUND" });
});

test("a proposal changes only the fields that it names, and is recorded", async () => {
  const current = hosted({ body: "Why", draft: true, base: "next" });
  const { service, call, host, push, statements, effects } = prepared({ pullRequest: { ...KNOWN, base: "next" } }, [current]);
  const propose = (fields: object) => service.propose({ commit: OLD, title: "Title", ...fields }, stub(call));
  expect(await propose({})).toMatchObject({ pullRequest: { number: 1, base: "next", draft: true }, isNew: false });
  expect([host.update.mock.calls, push.mock.lastCall?.[0].base, effects()]).toEqual([[], "next", ["pull_request.updated", "job.added"]]);
  const changed = { title: "Other", body: "", draft: false, base: "main" };
  await propose({ ...changed, commit: NEW });
  expect(await host.update.mock.results[0]?.value).toEqual({ ...current, ...changed });
  expect([...new Set(effects())]).toEqual(["commit.delivered", "pull_request.updated", "job.due", "job.added"]);
  await new PullRequestsOperations(service).propose(stub({ body: { commit: NEW, title: "Title" } }), stub(call));
  const data = JSON.stringify({ number: 1, commit: NEW, head: "own", base: "next", isNew: false });
  expect(statements.at(-1)?.notification).toMatchObject({ entryType: "pull_request.proposed", subject: "sessions/id", data });
});

test("a pull request that is merged during a proposal is not reported as merged with the new commit", async () => {
  const { service, call, host, session } = prepared({ pullRequest: KNOWN }, [hosted()]);
  host.update.mockResolvedValue(hosted({ state: "merged" }));
  await expect(service.propose({ commit: NEW, title: "Other" }, stub(call))).rejects.toThrow("#1 was merged meanwhile");
  expect(session.record.pullRequest).toMatchObject({ state: "open" });
});

test("a proposal updates the pull request for its base, else the known one, else the first", async () => {
  const open = ["one", "two", "three"].map((base, index) => hosted({ number: index + 1, base }));
  const chosen = async (known: object | null, base?: string) => {
    const { service, call } = prepared({ pullRequest: known && { ...KNOWN, ...known } }, open);
    const { pullRequest, isNew } = await service.propose({ commit: NEW, title: "Title", ...(base && { base }) }, stub(call));
    return `${pullRequest.number} ${pullRequest.base} ${isNew}`;
  };
  expect(await chosen({ number: 2 }, "three")).toBe("3 three false");
  expect(await chosen({ number: 2 }, "four")).toBe("2 four false");
  expect(await chosen(null)).toBe("1 one false");
  expect(await chosen({ number: 7, base: "three" })).toBe("3 three false");
  expect(await chosen({ number: 7, base: "three", state: "closed" })).toBe("1 one false");
});

test.each([
  ["open", "own"],
  ["closed", null],
])("a session whose pull request is %s prefers the branch %s", async (state, preferred) => {
  const { service, call, push } = prepared({ pullRequest: { ...KNOWN, state } }, []);
  await service.push({ commit: NEW }, stub(call));
  await service.propose({ commit: NEW, title: "Title" }, stub(call));
  expect(push.mock.calls.map(([request]) => request.preferred)).toEqual([preferred, preferred]);
});

test("checks are sorted, and the known ones of the same commit stay if they cannot be read", async () => {
  const checksOf = async (checks: () => Promise<unknown>, commit = OLD) =>
    (await withChecks(stub({ checks }), hosted(), commit, KNOWN)).checks;
  const sorted = [{ name: "a", url: "1" }, { name: "a", url: "2" }, { name: "b" }];
  expect(await checksOf(async () => ({ checks: sorted.toReversed() }))).toEqual(sorted);
  expect(await checksOf(async () => ({ checks: sorted }))).toEqual(sorted);
  const refused = () => Promise.reject(new GatewayError("INTEGRATION_REFUSED", ""));
  expect([await checksOf(refused), await checksOf(refused, NEW)]).toEqual([KNOWN.checks, []]);
  await expect(checksOf(() => Promise.reject(new Error("Fault.")))).rejects.toThrow("Fault.");
});

test.each([
  [{ commit: NEW }, undefined, NEW],
  [{ commit: null }, undefined, OLD],
  [{ commit: "junk" }, undefined, OLD],
  [{ commit: NEW }, NEW, OLD],
  [{ commit: NEW, state: "merged" }, NEW, NEW],
] as const)("a host's report %j, with the replaced commit %s, gives %s", async (change, outdated, commit) => {
  const host = { read: async () => hosted(change), checks: async () => ({ checks: [] }) };
  expect((await readCurrentState(stub(host), KNOWN, outdated)).commit).toBe(commit);
});

test("after a repository has moved, the same number counts only for the same branch", async () => {
  const url = "https://new.example/pull/1";
  const read = (head: string) =>
    readCurrentState(stub({ read: async () => hosted({ url, head }), checks: async () => ({ checks: [] }) }), KNOWN);
  expect(await read(KNOWN.head)).toMatchObject({ url });
  await expect(read("of-a-stranger")).rejects.toMatchObject({ code: "NOT_FOUND" });
});

test("a watch refreshes a session only for a change, ends with the pull request, and backs off after a failure", async () => {
  const now = 1e10;
  /** Returns the time until the next read, and the number of refreshes. */
  const run = async (fields: object, answer: object = KNOWN, plannedAt = 0) => {
    const refresh = vi.fn(async () => undefined);
    const record = { pullRequest: KNOWN, archived: false, updatedAt: now - 200_000, ...fields };
    const read = async () => (answer instanceof Error ? Promise.reject(answer) : { ...answer });
    const job = watchJob(stub({ records: { find: async () => ({ record }) }, read, refresh, now: () => now }));
    const delay = await job.run({ sessionId: "id", number: 1 }, stub({ job: { plannedAt } })).then(
      () => null,
      (error: unknown) => (error instanceof LaterError ? error.at - now : "fault"),
    );
    return [delay, refresh.mock.calls.length];
  };
  expect(await run({})).toEqual([20_000, 0]);
  expect(await run({}, { ...KNOWN, title: "Other" }, now - 150_000)).toEqual([15_000, 1]);
  expect(await run({}, { ...KNOWN, state: "merged" })).toEqual([null, 1]);
  const ended = [null, { ...KNOWN, number: 2 }, { ...KNOWN, state: "closed" }].map((pullRequest) => ({ pullRequest }));
  for (const fields of [...ended, { archived: true }, { updatedAt: 0 }])
    expect(await run(fields, { ...KNOWN, title: "Other" })).toEqual([null, 0]);
  const unavailable = (data = {}) => new GatewayError("INTEGRATION_UNAVAILABLE", "", data);
  expect(await run({}, unavailable())).toEqual([120_000, 0]);
  expect(await run({ updatedAt: now - 2_000_000 }, unavailable())).toEqual([600_000, 0]);
  expect(await run({}, unavailable({ retryAfterMs: 900_000 }))).toEqual([900_000, 0]);
  const denial = new GatewayError("INTEGRATION_REFUSED", "Sign in.");
  expect(await run({}, denial)).toEqual([600_000, 1]);
  expect(await run({ pullRequest: { ...KNOWN, checksProblem: lastingProblem(denial) } }, denial)).toEqual([600_000, 0]);
  expect(await run({}, new GatewayError("SESSION_NOT_FOUND", ""))).toEqual([null, 0]);
  expect(await run({}, new Error("Fault."))).toEqual(["fault", 0]);
  expect(watch({ sessionId: "id", number: 2 }, false, now)).toMatchObject([
    { params: expect.arrayContaining(["id/2"]), notification: { runAt: now + 10_000 } },
  ]);
});

test("an automation commits only uncommitted work, publishes none of a user, and proposes a commit only once", async () => {
  const { service, session, statements, push } = prepared();
  let tree = "";
  const create = vi.fn(async (..._given: unknown[]) => ({ body: { commit: NEW } }));
  const store = {
    git: { bytes: async ([name]: string[]) => Buffer.from(name === "rev-parse" ? "committed" : ":100644 100644 1 2 M\0a\0") },
  };
  const personal = { uncommitted: new Map<string, string>(), committed: new Map<string, string>() };
  let unpushed: object | undefined;
  const { commit, propose } = unattendedProposals(
    stub({
      owners: { define: (_name: string, operation: (...given: unknown[]) => unknown) => (work: unknown) => operation(session, work) },
      diffs: {
        ofBranch: async () => ({ store, from: "base", checkpoint: { tree, head: OLD, skipped: [] }, unpushed }),
        personalFiles: async () => personal,
      },
      ...{ commits: { create }, pullRequests: service, members: { current: async () => memberWithout() } },
    }),
  );
  const work = { tenantId: "acme", sessionId: "id", userId: "bob", correlationId: "run", title: "Fix", body: "Why", commit: NEW };
  const commits: unknown[] = [];
  for (tree of ["base", "committed", "changed"]) commits.push(await commit(stub(work)));
  expect(commits).toEqual([null, OLD, NEW]);
  expect(create.mock.calls.map(([input]) => input)).toEqual([
    { sessionId: "id", body: { message: "Fix", tree: "changed", omitPersonal: true } },
  ]);
  personal.uncommitted.set("a", "included");
  expect(await commit(stub(work))).toBe(OLD);
  unpushed = { commits: [] };
  await expect(commit(stub(work))).rejects.toThrow("not pushed");
  personal.uncommitted.set("a", "edited");
  personal.committed.set("b", "included");
  await expect(commit(stub(work))).rejects.toThrow("uncommitted changes of the folder: b, a.");
  expect([await propose(stub(work)), await propose(stub(work)), push.mock.calls.length]).toEqual(["url", "url", 1]);
  expect(statements.at(-1)?.notification).toMatchObject({ entryType: "pull_request.proposed" });
  await propose(stub({ ...work, commit: OLD }));
  expect(push).toHaveBeenCalledTimes(2);
});

test("a session gets the open pull request of its branch, or the one that it began from", async () => {
  const found = async (source: object, open: HostedPullRequest) => {
    const { service, session } = prepared({ source: { repositoryId: "shop", branch: "own", ...source } }, [open]);
    return outcomeOf(() => service.refresh("acme", stub(session)));
  };
  expect([await found({}, hosted()), await found({ pullRequest: 1 }, hosted({ head: "theirs" }))]).toEqual(["passed", "passed"]);
  expect(await found({}, hosted({ head: "theirs" }))).toMatch(/^NOT_FOUND/);
  const ofFolder = { kind: "folder", pullRequest: 1, pullRequestUrl: "https://git.example/acme/shop/issues/1" };
  const at = (owner: string) => found(ofFolder, hosted({ head: "theirs", url: `https://git.example/${owner}/shop/pull/1` }));
  expect([await at("acme"), await at("ada")]).toEqual(["passed", expect.stringMatching(/^NOT_FOUND/)]);
  const began = prepared({ source: { repositoryId: "shop", pullRequest: 1 }, pullRequest: KNOWN });
  await began.service.push({ commit: NEW }, stub(began.call));
  expect(began.push.mock.lastCall?.[0].preferred).toBeNull();
  const run = async (isFound: () => Promise<boolean>) => {
    const refresh = vi.fn();
    const job = searchJob(stub({ records: { find: async () => ({ record: { updatedAt: 0 } }) }, isFound, refresh, now: () => 0 }));
    const delay = await job.run({ sessionId: "id", branch: "own" }, stub({ job: { plannedAt: 0 } })).catch((error: LaterError) => error.at);
    return [delay, refresh.mock.calls.length];
  };
  expect([await run(async () => true), await run(async () => false)]).toEqual([
    [undefined, 1],
    [30_000, 0],
  ]);
  expect(await run(() => Promise.reject(new GatewayError("INTEGRATION_NOT_CONNECTED", "")))).toEqual([undefined, 0]);
});

test("a session gets a pull request that was opened and merged unnoticed, but no other one of a branch with that name", async () => {
  const { service, session, host } = prepared({ source: { repositoryId: "shop", branch: "own" }, createdAt: Date.parse("2026-03-12") });
  const merged = (createdAt: string) => [hosted({ state: "merged", createdAt })];
  const find = () => service.find("acme", stub(session.record), "own");
  host.mergedFor.mockResolvedValueOnce(merged("2026-03-11")).mockResolvedValue(merged("2026-03-13"));
  expect([await find(), await find()]).toMatchObject([null, { state: "merged" }]);
  host.mergedFor.mockResolvedValueOnce([hosted({ state: "merged", createdAt: "2026-03-13", commit: NEW })]);
  expect(await find()).toBeNull();
  Object.assign(session.record, { pullRequest: { ...KNOWN, state: "merged" } });
  expect(await find()).toBeNull();
});

test("polls read comments again only after a change or two minutes, and keep what they cannot read", async () => {
  const open = [hosted({ revision: "one" })];
  const { service, session, host, world } = prepared({ pullRequest: KNOWN }, open);
  const feedback = { comments: 1, checks: 0, version: "known", sent: [] };
  const read = () => service.read("acme", stub(session.record), { ...KNOWN, feedback });
  await read();
  await read();
  open[0] = hosted({ revision: "two" });
  await read();
  expect(host.threads).toHaveBeenCalledTimes(2);
  world.now = 120_000;
  host.threads.mockRejectedValue(new GatewayError("INTEGRATION_UNAVAILABLE", ""));
  expect([(await read()).feedback, host.threads.mock.calls.length]).toEqual([feedback, 3]);
});

test("feedback is sent once, again after a reply or on request, and not if the turn is rejected", async () => {
  const { service, session, host, call } = prepared({ pullRequest: KNOWN });
  const comments = [{ author: "grace", body: "Why?", createdAt: "" }];
  host.threads.mockImplementation(async () => [{ key: "1", isResolved: false, comments }]);
  const send = (ids?: string[]) => outcomeOf(() => service.sendFeedback(ids, stub(call)));
  session.accept.mockRejectedValueOnce(new GatewayError("QUEUE_FULL", ""));
  expect(await send()).toMatch(/^QUEUE_FULL/);
  expect((await Promise.all([send(), send()])).map((outcome) => outcome.split(":")[0])).toEqual(["passed", "INVALID_STATE"]);
  const ids = (await service.feedback("acme", stub(session))).threads.map(({ id }) => id);
  expect([session.record.pullRequest, await send(ids)]).toMatchObject([{ feedback: { comments: 0, sent: ids } }, "passed"]);
  comments.push({ author: "grace", body: "Still.", createdAt: "" });
  expect([await send(ids), await send()]).toEqual([expect.stringMatching(/^CONFLICT/), "passed"]);
  session.record.archived = true;
  expect(await send(ids)).toMatch(/^SESSION_ARCHIVED/);
});

test("a lasting failure to read a pull request is stored until a read succeeds", async () => {
  const { service, session, host } = prepared({ pullRequest: KNOWN });
  const refresh = () => service.refresh("acme", stub(session));
  vi.spyOn(host, "read")
    .mockRejectedValueOnce(new GatewayError("INTEGRATION_UNAVAILABLE", "Timed out."))
    .mockRejectedValueOnce(new GatewayError("INTEGRATION_REFUSED", "Sign in."));
  await expect(refresh()).rejects.toThrow("Timed out.");
  expect(session.record.pullRequest).toEqual(KNOWN);
  await expect(refresh()).rejects.toThrow("Sign in.");
  expect(session.record.pullRequest).toEqual({ ...KNOWN, checksProblem: "The pull request cannot be read. Sign in." });
  await refresh();
  expect(session.record.pullRequest).not.toHaveProperty("checksProblem");
});
