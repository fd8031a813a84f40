import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { onDevice } from "../../core/request/membership.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { CredentialScopeGuard } from "../credential-scope.ts";
import { newRecord } from "../session-record.ts";
import { AgentTerminals } from "./agent-terminals.ts";
import { ProcessesService } from "./processes-service.ts";

function setUp({ ownTenant = "acme" as string | null, address = "127.0.0.1", entry = {}, record = {}, state = {}, call = {} } = {}) {
  const items: object[] = [];
  const link = { sessions: new Map([["session", { items }]]), call: vi.fn(async () => undefined) };
  const hosts = { processesOf: () => link };
  const service = new ProcessesService(stub(hosts), stub({ participants: () => [] }));
  const catalogues = { of: async () => ({ entries: new Map([["own", { runtime: "acp", command: "codex-acp", ...entry }]]) }) };
  const start = (process: object, _size: object, { admit }: { admit: () => Promise<void> }) => admit().then(() => items.push(process));
  const own = {
    ...newRecord("session", { agentType: "own", createdBy: "bob", name: "Task", projectId: null, metadata: {}, cwd: null }, 0),
    credentialScope: "personal",
    ...record,
  };
  const session = {
    ...{ record: own, scope: new CredentialScopeGuard(stub(own), pass), state: { awaited: null, pause: null, ...state } },
    ...{ inTerminal: null, deletion: null, log: { tenantId: "acme" }, warn: vi.fn() },
    betweenTurns: (_withoutAgent: boolean, change: () => Promise<void>) => change(),
    besideTurns: () => Promise.reject(new Error("The disk is full.")),
  };
  const broadcaster = { announceEverywhere: vi.fn() };
  const agents = new AgentTerminals(
    stub({ ownTenant, hosts, service, catalogues, broadcaster, starter: { start }, logger: { warn: vi.fn() } }),
  );
  const request = stub({ session, membership: memberWithout(), actor: { address }, ...call });
  const open = () => outcomeOf(() => agents.open(stub({ id: "process" }), stub({}), request));
  return { open, items, link, service, session, request };
}

test.each([
  ["a team's gateway or a cluster", { ownTenant: null }, /^FORBIDDEN: .*your own gateway/],
  ["a second tenant", { ownTenant: "dev" }, /^FORBIDDEN: .*your own gateway/],
  ["a colleague", { record: { createdBy: "ada" } }, /^FORBIDDEN: Only the session's creator/],
  ["a remote client", { address: "192.0.2.1" }, /^FORBIDDEN: .*gateway's machine/],
  ["a paired device", { call: { membership: onDevice(memberWithout(), "phone") } }, /^FORBIDDEN: .*gateway's machine/],
  ["an automation with a personal key", { call: { isAutomatic: true } }, /^FORBIDDEN: .*personal key/],
  ["another agent", { entry: { command: "gemini" } }, /^INVALID_STATE: Only Claude Code and Codex/],
  ["an agent with prices", { entry: { pricing: {} } }, /^INVALID_STATE: .*prices/],
  ["a restricted session", { record: { restrictions: {} } }, /^INVALID_STATE: .*restrictions/],
  ["a landing session", { record: { landing: { state: "testing" } } }, /^INVALID_STATE: .*landing/],
  ["a session with background work", { state: { awaited: {} } }, /^TURN_IN_PROGRESS/],
])("no agent opens in a terminal for %s", async (_name, situation, error) => {
  const { open, items, session } = setUp(situation);
  expect(await open()).toMatch(error);
  expect([items, session.inTerminal]).toEqual([[], null]);
});

test("a remote client cannot use the agent's terminal", async () => {
  const { items, service, request } = setUp({ address: "192.0.2.1" });
  items.push({ id: "process", isAgent: true });
  expect(await outcomeOf(() => service.admit("process", request))).toMatch(/^FORBIDDEN: .*gateway's machine/);
});

test("a silent terminal without a client ends, and unlocks its session also if the import fails", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { open, items, link, service, session } = setUp();
  expect(await open()).toBe("passed");
  const watched = vi.spyOn(service, "isWatched").mockReturnValue(true);
  vi.advanceTimersByTime(3 * LIMITS.agentTerminalIdle);
  watched.mockReturnValue(false);
  vi.advanceTimersByTime(LIMITS.agentTerminalIdle);
  expect(link.call).not.toHaveBeenCalled();
  vi.advanceTimersByTime(LIMITS.agentTerminalIdle);
  expect(link.call).toHaveBeenCalledWith("session", "remove", "process");
  expect(session.record.isInTerminal).toBe(true);
  items.pop();
  service.receive(stub({ type: "processes", sessionId: "session", items }));
  await session.inTerminal;
  expect([session.inTerminal, session.record.isInTerminal]).toEqual([null, false]);
  expect(session.warn).toHaveBeenCalledOnce();
});
