import { expect, test } from "vitest";
import type { AcpAgent, AgentSandbox } from "../../../../generated/gateway/types.ts";
import { readConfig } from "../../../core/config/environment.ts";
import type { Env } from "../../../core/config/variables.ts";
import { Unreachable } from "../../../core/util/gateways.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { clusterStates } from "./cluster-states.ts";
import { blockedMessage, EXCEPTIONS, EXEMPTIONS, FAILURES, OFF } from "./explanations.ts";
import { groupExceptions, SandboxPolicy, type SandboxPolicyOptions } from "./sandbox-policy.ts";

const GIB = 1024 ** 3;
const launcher = { kind: "bubblewrap", program: "/usr/bin/bwrap" } as const;
const UNAVAILABLE = { launcher: null, failure: { ...FAILURES.appArmor, detail: "/srv/secret" } };

function policyOf(env: Env, sandbox?: AcpAgent["sandbox"], options: Partial<SandboxPolicyOptions> = {}): SandboxPolicy {
  const entry: AcpAgent = { runtime: "acp", command: "coder", ...(sandbox === undefined ? {} : { sandbox }) };
  return new SandboxPolicy({
    config: readConfig({ SANDBOX: "auto", ...env }).sandbox,
    devMode: false,
    support: { launcher, failure: null },
    catalogue: new AgentCatalogue({ coder: entry, remote: { runtime: "podium", agent: "coder" } }),
    containerAgents: [],
    hidden: ["/data"],
    repositoryRoots: [],
    diskSize: 100 * GIB,
    ...options,
  });
}

const stateOf = (policy: SandboxPolicy) => new Map(policy.states()).get("coder");

test("by default, every agent that starts programs has a full sandbox", () => {
  const policy = policyOf({});
  const limits = { processes: 1024, memory: 4 * GIB, diskReserve: GIB };
  expect(policy.isolationOf("coder")).toEqual({ launcher, read: [], hidden: ["/data"], sharesNetwork: false, hosts: ["public"], limits });
  expect(policy.isolationOf("removed")).toEqual(policy.isolationOf("coder"));
  const active = { state: "active", exceptions: [] };
  expect(Object.fromEntries(policy.states())).toEqual({ "coding-agent": active, coder: active });
});

test("a sandbox hides the repository roots that its tenant does not have", () => {
  const { repositoryRoots } = readConfig({ REPOSITORY_ROOTS: "acme=/a,beta=/b,acme=/both,beta=/both/,*=/all,beta=/all" });
  const hiddenFrom = (tenantId?: string) => policyOf({}, undefined, { repositoryRoots }).isolationOf("coder", undefined, tenantId)?.hidden;
  expect(hiddenFrom("acme")).toEqual(["/data", "/b"]);
  expect(hiddenFrom("beta")).toEqual(["/data", "/a"]);
  expect(new Set(hiddenFrom())).toEqual(new Set(["/data", "/a", "/b", "/both"]));
});

test("only the default reserve is limited to a tenth of the disk", () => {
  const reserve = (env: Env) => policyOf(env, undefined, { diskSize: 5 * GIB }).isolationOf("coder")?.limits.diskReserve;
  expect([reserve({}), reserve({ SANDBOX_DISK_RESERVE: "2GiB" }), reserve({ SANDBOX_DISK_RESERVE: "0" })]).toEqual([GIB / 2, 2 * GIB, 0]);
});

test("the settings of an entry replace the variables for that agent", () => {
  const policy = policyOf({ SANDBOX_HOSTS: "a.example", SANDBOX_READ: "/a", SANDBOX_PROCESSES: "99" }, { hosts: ["none"], memory: "1GiB" });
  expect(policy.isolationOf("coder")).toMatchObject({
    hosts: ["none"],
    hasOwnHosts: true,
    read: ["/a"],
    limits: { processes: 99, memory: GIB },
  });
  expect(policy.isolationOf("coding-agent")).toMatchObject({ hosts: ["a.example"], limits: { memory: 4 * GIB } });
});

test("the machine's network is an exception", () => {
  const policy = policyOf({ SANDBOX_HOSTS: "host" });
  expect(policy.isolationOf("coder")).toMatchObject({ sharesNetwork: true });
  expect(stateOf(policy)).toEqual({ state: "active", exceptions: [EXCEPTIONS.chosenNetwork] });
});

test("an entry runs without a sandbox if it says so, or starts containers in dev mode, unless a sandbox is required", () => {
  const containers = { containerAgents: ["coder"], devMode: true };
  for (const [policy, exemption] of [
    [policyOf({}, false), EXEMPTIONS.entry],
    [policyOf({}, undefined, containers), EXEMPTIONS.containers],
  ] as const) {
    expect(policy.isolationOf("coder")).toBeUndefined();
    expect(policy.confinedContainerAgents()).toEqual([]);
    expect(groupExceptions(policy)).toMatchObject([
      { cause: EXCEPTIONS.exemptAgent.cause, isExempt: false, agentTypes: ["coding-agent"] },
      { ...exemption, isExempt: true, agentTypes: ["coder"] },
    ]);
  }
  expect(policyOf({}, true, containers).isolationOf("coder")).toBeDefined();
  expect(policyOf({ SANDBOX: "required" }, undefined, containers).isolationOf("coder")).toBeDefined();
});

test("in production, an entry that starts containers has a sandbox", () => {
  const policy = policyOf({}, undefined, { containerAgents: ["coder"] });
  expect([policy.isolationOf("coder")?.launcher, policy.confinedContainerAgents()]).toEqual([launcher, ["coder"]]);
});

test("where no sandbox is possible in production, only an exempt entry runs programs, and no text has the detail", () => {
  const policy = policyOf({}, undefined, { support: UNAVAILABLE, containerAgents: ["coder"] });
  for (const agentType of ["coder", "echo", "remote", "removed"])
    expect(policy.isolationOf(agentType)?.launcher).toEqual({ kind: "unavailable", message: blockedMessage(FAILURES.appArmor) });
  expect(stateOf(policy)).toEqual({ state: "unavailable", blocksPrograms: true, ...FAILURES.appArmor, exceptions: [] });
  const exempt = policyOf({}, false, { support: UNAVAILABLE });
  expect([exempt.isolationOf("coder"), stateOf(exempt)?.state]).toEqual([undefined, "exempt"]);
});

test("where no sandbox is possible in dev mode, the state has no detail, and ineffective settings are named", () => {
  const policy = policyOf({ SANDBOX_MEMORY: "1GiB" }, { processes: 64 }, { support: UNAVAILABLE, devMode: true });
  expect(policy.isolationOf("coder")).toBeUndefined();
  expect(stateOf(policy)).toEqual({ state: "unavailable", ...FAILURES.appArmor, exceptions: [] });
  expect(policy.unenforcedSettings()).toEqual(["SANDBOX_MEMORY", '"sandbox" of coder']);
});

test("SANDBOX=off has a cause only outside of dev mode", () => {
  const off = (devMode: boolean) =>
    stateOf(policyOf({ SANDBOX: "off" }, undefined, { devMode, support: { launcher: null, failure: null } }));
  expect([off(true), off(false)]).toEqual([
    { state: "off", exceptions: [] },
    { state: "off", ...OFF, exceptions: [] },
  ]);
});

/** Returns the state in a cluster. @param others null for a gateway that does not answer */
async function clusterState(own: SandboxPolicy, ...others: (SandboxPolicy | null)[]): Promise<AgentSandbox | undefined> {
  const gateways = {
    others: others.map((_, index) => ({ id: String(index), address: "" })),
    serve: () => undefined,
    call: async <Result>({ id }: { id: string }) => (others[Number(id)]?.states() as Result) ?? Promise.reject(new Unreachable()),
  };
  return (await clusterStates(gateways, own)()).get("coder");
}

test("a cluster reports a gateway without sandboxes", async () => {
  const state = await clusterState(policyOf({}), null, policyOf({}, undefined, { support: UNAVAILABLE }), policyOf({}));
  expect(state).toMatchObject({ state: "unavailable", cause: expect.stringMatching(/AppArmor.*some gateways/), exceptions: [] });
});

test("in a cluster, a gateway that blocks programs does not hide one that runs them without a sandbox", async () => {
  const [blocking, off] = [policyOf({}, undefined, { support: UNAVAILABLE }), policyOf({ SANDBOX: "off" })];
  for (const state of [await clusterState(blocking, off), await clusterState(off, blocking)]) expect(state?.state).toBe("off");
});

const WITH_HOME = new AgentCatalogue({ coder: { runtime: "acp", command: "coder", env: { HOME: "/named" } } });

test("a cluster reports each exception of any gateway once, and that a gateway does not answer", async () => {
  const other = policyOf({}, undefined, { catalogue: WITH_HOME });
  const { exceptions } = (await clusterState(policyOf({ SANDBOX_HOSTS: "host" }), other, null, other, null)) ?? {};
  expect(exceptions).toEqual([EXCEPTIONS.chosenNetwork, EXCEPTIONS.agentFolder, EXCEPTIONS.unknownGateway]);
});

test.each([
  ["auto", ["agent_folder"]],
  ["required", []],
])("with %s, an agent with a home of its entry has the exceptions %j", (SANDBOX, kinds) => {
  const policy = policyOf({ SANDBOX }, undefined, { catalogue: WITH_HOME });
  expect(stateOf(policy)?.exceptions.map(({ kind }) => kind)).toEqual(kinds);
});
