import { setImmediate as nextPlan } from "node:timers/promises";
import { expect, test } from "vitest";
import { Metrics } from "../../../core/observability/metrics.ts";
import { AgentLimit, type Claimant, defaultAgentLimit, NO_SLOT } from "./agent-limit.ts";
import { type Claim, planSlots } from "./slot-plan.ts";

const GIB = 2 ** 30;
const ADA = { tenantId: "acme", userId: "ada" };
const JOB = { kind: "background" } as const;
const IDLE = { use: "idle" } as const;

type Claims = Record<string, Partial<Claim>>;

function claims(given: Claims): (Claim & { name: string })[] {
  return Object.entries(given).map(([name, fields]) => ({ name, ...ADA, kind: "person", use: "working", since: 0, ...fields }));
}

test.each<[string, number, Claims, Claims, string]>([
  ["the oldest claim gets a free slot", 2, { a: {} }, { x: {}, y: {} }, "start x, blocked y"],
  [
    "the least recently used agent stops",
    3,
    { a: { ...IDLE, since: 2 }, b: { ...IDLE, since: 1 }, c: { use: "unanswered" } },
    { x: {} },
    "stop b",
  ],
  ["no agent stops while another one ends", 2, { a: IDLE, b: { use: "ending" } }, { x: {} }, ""],
  ["the tenant with fewer agents is first", 2, { a: {} }, { x: {}, y: { tenantId: "other", ...JOB } }, "start y, blocked x"],
  ["the user with fewer agents is first", 2, { a: {} }, { x: {}, y: { userId: "bob" } }, "start y, blocked x"],
  ["a person precedes background work", 1, {}, { x: JOB, y: {} }, "start y, blocked x"],
  ["background work leaves a quarter", 4, {}, { w: JOB, x: JOB, y: JOB, z: JOB }, "start w, start x, start y, blocked z"],
  ["background work at its share replaces its own", 2, { a: IDLE, b: { ...JOB, ...IDLE } }, { x: JOB, y: JOB }, "stop b, blocked y"],
  ["background work gets the only slot", 1, { a: IDLE }, { x: JOB }, "stop a"],
  ["background work ends no question to a person", 1, { a: { use: "unanswered" } }, { x: JOB }, "blocked x"],
  ["agents beyond a lowered limit are not replaced", 1, { a: {}, b: IDLE }, { x: {} }, "stop b, blocked x"],
])("%s", (_, limit, running, waiting, expected) => {
  const plan = planSlots({ limit, running: claims(running), waiting: claims(waiting), served: [] });
  const steps = Object.entries(plan).flatMap(([action, chosen]) => chosen.map(({ name }) => `${action} ${name}`));
  expect(steps.join(", ")).toBe(expected);
});

test.each([
  [16, 0, 30],
  [16, 2 ** 34, 30],
  [16, 4, 6],
  [1, 0, 2],
])("a machine of %d GiB with a cgroup of %d GiB runs %d agents", (machine, cgroup, expected) => {
  expect(defaultAgentLimit(machine * GIB, cgroup * GIB)).toBe(expected);
});

test("tenants take turns in the slot that an untaken agent leaves, and an aborted claim gets none", async () => {
  const limit = new AgentLimit({ config: { maxRunningAgents: 2 }, metrics: new Metrics(), now: Date.now, hosts: { untakenAgents: 1 } });
  await expect(limit.acquire(ADA, AbortSignal.abort())).rejects.toMatchObject({ failure: NO_SLOT });
  let order = "";
  const use = async (tenantId: string) => {
    const release = await limit.acquire({ ...ADA, tenantId }, new AbortController().signal);
    order += tenantId;
    release();
  };
  await Promise.all([..."aaabbc"].map(use));
  expect(order).toBe("abcaba");
});

test("each of two levels of calls has one spare slot, for turns of the caller's tenant", async () => {
  const limit = new AgentLimit({ config: { maxRunningAgents: 1 }, metrics: new Metrics(), now: Date.now, hosts: { untakenAgents: 0 } });
  const started: string[] = [];
  const request = async (turnId: string, fields: Partial<Claimant> = {}) => {
    const claimant: Claimant = { ...ADA, kind: "person", use: "working", since: 0, turnId, start: () => started.push(turnId), ...fields };
    limit.request(claimant);
    await nextPlan();
    return claimant;
  };
  const caller = await request("caller", { calledTurns: ["foreign", "child", "sibling"] });
  await request("unrelated");
  await request("foreign", { tenantId: "other" });
  const child = await request("child", { calledTurns: ["grandchild"] });
  await request("sibling");
  await request("grandchild", { calledTurns: ["too deep"] });
  await request("too deep");
  expect(started.splice(0)).toEqual(["caller", "child", "grandchild"]);
  for (const claimant of [child, caller]) {
    limit.release(claimant);
    await nextPlan();
  }
  expect(started).toEqual(["sibling", "foreign"]);
  limit.close();
});
