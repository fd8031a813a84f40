import { expect, vi } from "vitest";
import type { Job, JobPage, Landing, NewLanding, Session } from "../../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { JobRunner } from "../../../core/jobs/job-runner.ts";
import { commitFiles, git } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import type { TestHost } from "../../pull-requests/testing/mock-hosts.ts";
import { SETTLE_MS } from "../pull-request-rules.ts";
import { ADD_CALLER, landingAgents, landingClient, SHOP } from "./test-landings.ts";

const MAX_POLLS = 50;
const isIdle = ({ state }: Landing) => ["landed", "held", "ready", "stopped"].includes(state);
const summaryOf = ({ state, reason, message }: Landing) => [state, reason, message].filter(Boolean).join(": ");

/**
 * Starts a gateway for the repository of a host. It skips the time between polls, for one landing at a time.
 *
 * @param dataDir of an earlier gateway, which has registered the repository
 */
export async function startHosted(host: TestHost, settings: object = {}, dataDir?: string) {
  const clone = await temporaryFolder();
  await git(clone, "clone", "-q", host.pushUrl, ".");
  /** Adds the commit of a colleague to a branch, and returns it. */
  const push = async (files: Record<string, string>, branch = "main") => {
    await git(clone, "fetch", "-q", host.pushUrl, branch);
    await git(clone, "reset", "-q", "--hard", "FETCH_HEAD");
    const commit = await commitFiles(clone, files);
    await git(clone, "push", "-q", host.pushUrl, `HEAD:${branch}`);
    return commit;
  };
  const tip = async (branch = "main") => (await git(clone, "ls-remote", host.pushUrl, `refs/heads/${branch}`)).slice(0, 40);
  const first = await push(SHOP);
  let skipped = 0;
  const now = () => Date.now() + skipped;
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const opening = vi.spyOn(JobRunner.prototype, "openTenant");
  const api = landingClient(
    await startTestGateway({ catalogue, now, ...(dataDir && { dataDir }), config: { integrationNetworks: ["127.0.0.1"] } }),
  );
  await api.call("PUT", "/credentials/host", { value: host.token });
  const registration = { kind: host.kind, location: host.location, credential: "host", ...settings };
  const registered = dataDir === undefined ? await api.post("/repositories", registration) : { id: "" };

  /** Waits until a landing needs a person or its next poll. */
  async function paused(sessionId: string): Promise<{ landing: Landing; jobId: string | undefined }> {
    let landing!: Landing;
    let jobId: string | undefined;
    const read = async () => {
      const { items } = await api.call<JobPage>("GET", "/jobs?type=landing.step");
      jobId = items.find(({ runAt = "" }) => Date.parse(runAt) > now())?.id;
      landing = await api.latest(sessionId);
      return isIdle(landing) || jobId !== undefined || summaryOf(landing);
    };
    await expect.poll(read, { interval: 150 }).toBe(true);
    return { landing, jobId };
  }

  /** Lets time pass, and waits for the jobs that have become due. A retry would restart their backoff. */
  async function pass(ms: number): Promise<void> {
    skipped += ms;
    const time = now();
    await (opening.mock.contexts.at(-1) as JobRunner).openTenant(opening.mock.lastCall?.[0] ?? "");
    const isDue = ({ state, runAt = "" }: Job) => state === "running" || (state === "queued" && Date.parse(runAt) <= time);
    await expect.poll(async () => (await api.call<JobPage>("GET", "/jobs")).items.filter(isDue), { interval: 20 }).toEqual([]);
  }

  /** Lands the work of a session, by default a new one, up to the first read of its pull request. */
  async function land(
    options: NewLanding = {},
    { script = ADD_CALLER, repair = "true", repositoryId = registered.id, sessionId = "" } = {},
  ) {
    const id = sessionId || (await api.work(repositoryId, script, repair));
    await api.land(id, options);
    expect(summaryOf((await paused(id)).landing)).toMatch(/^checking/);
    const session = () => api.call<Session>("GET", `/sessions/${id}`);
    const branch = (await session()).pullRequest?.head ?? "";
    /** Lets time pass, and returns the landing after its next poll. */
    const poll = async (ms = SETTLE_MS) => {
      const { jobId } = await paused(id);
      skipped += ms;
      if (jobId !== undefined) await api.call("POST", `/jobs/${jobId}/retry`);
      return (await paused(id)).landing;
    };
    /** Polls until `STATE: REASON: MESSAGE` matches. */
    const until = async (pattern: RegExp, ms = SETTLE_MS) => {
      let { landing } = await paused(id);
      for (let count = 0; count < MAX_POLLS && !isIdle(landing) && !pattern.test(summaryOf(landing)); count++) landing = await poll(ms);
      expect(summaryOf(landing), JSON.stringify(landing.steps)).toMatch(pattern);
      return landing;
    };
    return {
      ...{ branch, session, poll, until },
      head: () => tip(branch),
      approve: () => api.approve(id).then(() => paused(id)),
      stop: () => api.stop(id),
      /** Like `until`, and expects that further polls change nothing. */
      async staysAt(pattern: RegExp): Promise<void> {
        await until(pattern);
        await poll();
        expect(summaryOf(await poll())).toMatch(pattern);
      },
      /** Returns the prompts of the repairs. */
      prompts: async () => (await api.events(id, "turn_started")).map((event) => event["text"]).slice(1),
      /** Expects that the landing adds one commit to the base and deletes its branch, and returns it with the base's files. @param before by default the first base */
      async lands(before = first): Promise<Landing & { files: string }> {
        const landing = await until(/^landed$/);
        await git(clone, "fetch", "-q", host.pushUrl, "main");
        expect(await git(clone, "rev-list", "--first-parent", `${before}..FETCH_HEAD`)).toBe(landing.commit);
        expect(await tip(branch)).toBe("");
        return { ...landing, files: await git(clone, "ls-tree", "-r", "--name-only", "FETCH_HEAD") };
      },
    };
  }
  return { api, clone, first, push, tip, land, pass };
}
