import { expect, test } from "vitest";
import type { Landing, NewLanding, NewSession, RestClient } from "#sdk";
import { countTasks, jobsOfPlan, startPlan, stopJob } from "./job-plan.ts";
import { planTerms } from "./job-terms.ts";

const task = (name: string, ...after: string[]) => ({ name, prompt: `Do ${name}.`, after });
const PLAN = { name: "Job", tasks: [task("a"), task("b", "a"), task("c", "a", "b")] };
const AGENTS = [
  { agentType: "paid", title: "Paid", pricing: { reserve: "0.5" } },
  { agentType: "free", title: "Free" },
  { agentType: "local", title: "Local" },
];

/** A gateway with the planning session `s`. `failures` has the prompts whose next landing is rejected. */
function gateway(planning: object = {}) {
  const sessions = new Map<string, object>([
    ["s", { agentType: "paid", projectId: "p", source: { repositoryId: "r", ref: "main" }, ...planning }],
  ]);
  const [keys, landings, failures] = [new Map<string, string>(), [] as Landing[], new Set<unknown>()];
  type Input<Body = never> = { sessionId: string; body: Body; idempotencyKey: string; job: string };
  const rest = {
    agents: { list: () => AGENTS },
    repositories: { list: () => [{ id: "r", name: "shop" }] },
    sessionDeliveryWays: { read: async () => ({ body: { landingWays: ["folder"] } }) },
    sessionSettings: { read: async () => ({ body: { modes: { currentModeId: "plan" }, options: [{ optionId: "model", value: "m" }] } }) },
    sessions: {
      async create({ body, idempotencyKey }: Input<NewSession>) {
        const id = keys.get(idempotencyKey) ?? `${body.name}${keys.size}`;
        if (!keys.has(idempotencyKey)) sessions.set(id, body);
        keys.set(idempotencyKey, id);
        return { body: { id } };
      },
      read: async ({ sessionId }: Input) =>
        sessions.has(sessionId) ? { body: sessions.get(sessionId) } : Promise.reject({ code: "SESSION_NOT_FOUND" }),
      delete: async ({ sessionId }: Input) => sessions.delete(sessionId),
    },
    landings: {
      list: ({ job }: Input) => landings.filter((each) => each.job === job).reverse(),
      async create({ sessionId, body }: Input<NewLanding>) {
        if (failures.delete(body.task)) throw new Error("No credits.");
        return { body: landings[landings.push({ ...body, sessionId, state: "waiting" } as Landing) - 1] };
      },
      stop: async ({ sessionId }: Input) => ({
        body: Object.assign(landings.find((each) => each.sessionId === sessionId) ?? {}, { state: "stopped" }),
      }),
    },
  } as unknown as RestClient;
  return { rest, sessions, landings, failures };
}

test("tasks inherit from the planning session, except for its plan mode, and have a cost limit", async () => {
  const terms = await planTerms(gateway({ visibility: "private", changes: { files: 1 } }).rest, "s", PLAN);
  expect(terms).toMatchObject({
    landing: { maxCost: "50", way: "folder" },
    rows: expect.arrayContaining([{ label: "Cost", value: "At most 150 credits in total." }]),
    warnings: [expect.stringContaining("not see")],
  });
  const source = { repositoryId: "r", ref: "main" };
  expect(terms.sessions[0]).toEqual({
    agentType: "paid",
    projectId: "p",
    visibility: "private",
    source,
    settings: { options: { model: "m" } },
  });
});

test("an agent without a price has no cost limit, and rejects one", async () => {
  const { rest } = gateway();
  const { landing, rows } = await planTerms(rest, "s", PLAN, { reviewer: "free" });
  expect([landing.maxCost, rows.at(-1)?.value]).toEqual([undefined, expect.stringContaining("Free has no price")]);
  await expect(planTerms(rest, "s", PLAN, { reviewer: "free", maxCost: "1" })).rejects.toThrow("Free has no price");
  const two = await planTerms(gateway({ agentType: "local" }).rest, "s", PLAN, { reviewer: "free" });
  expect(two.rows.at(-1)?.value).toContain("Local, Free have no price");
});

test("the name of a plan finds its jobs, and no others", async () => {
  const { rest } = gateway();
  const { job } = await startPlan(rest, PLAN, await planTerms(rest, "s", PLAN, {}));
  expect(jobsOfPlan([job, "Job two 0a9405", "Jobs 0a9405", "Job two"], PLAN.name)).toEqual([job]);
});

test("a way that the repository lacks fails before the approval", () =>
  expect(planTerms(gateway().rest, "s", PLAN, { way: "remote" })).rejects.toThrow("offers: folder"));

test("a repeated start adds only the missing tasks, and one after a stop is a new job", async () => {
  const { rest, sessions, landings, failures } = gateway();
  const start = async () => startPlan(rest, PLAN, await planTerms(rest, "s", PLAN));
  failures.add("Do b.");
  await expect(start()).rejects.toThrow('The task "b" cannot start. No credits.\n1 task has started');
  expect([...sessions.keys()]).toEqual(["s", "a0"]);
  expect(await countTasks(rest, [...landings, { sessionId: "without a job" } as Landing])).toBe(4);
  const { job } = await start();
  expect((await start()).job).toBe(job);
  expect(landings.map(({ sessionId, after }) => `${sessionId}: ${after}`)).toEqual(["a0: ", "b2: a0", "c3: a0,b2"]);
  await stopJob(rest, job);
  expect(landings.map(({ state }) => state)).toEqual(["stopped", "stopped", "stopped"]);
  expect((await start()).job).not.toBe(job);
});
