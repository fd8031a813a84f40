import { expect, onTestFinished, test } from "vitest";
import { loadChecks } from "../../conformance/checks/load-checks.ts";
import { MUTANTS } from "../../conformance/mutants/all-mutants.ts";
import type { Mutant, MutantRun } from "../../conformance/mutants/mutant.ts";
import { MutantProxy } from "../../conformance/mutants/proxy.ts";
import { runChecks } from "../../conformance/runner/run-checks.ts";
import { selectChecks } from "../../conformance/runner/select-checks.ts";
import { readSpec } from "../../conformance/spec/spec.ts";
import { RemoteTarget } from "../../conformance/target/remote-target.ts";
import { probeGateway } from "../../conformance/target/running/probe.ts";
import type { JsonObject } from "../../conformance/trace/format.ts";
import { AgentCatalogue } from "../../server/agents/catalogue.ts";
import { scripted } from "../../server/agents/demo/demo-instance.ts";
import type { DrivenAgent } from "../../server/agents/driven-agent.ts";
import { useGateway } from "../../server/test/fixtures/shared-gateway.ts";
import { CORE_MESSAGES, CORE_PROFILE } from "../../spec/core/profile.ts";

const spec = await readSpec();
const checks = await loadChecks();

/** Has an echo agent with other events than the built-in one. Its turns end when `end` resolves. */
class OtherEcho extends AgentCatalogue {
  end: Promise<void> = Promise.resolve();

  override driven(agentType: string): DrivenAgent {
    const runtime = scripted({
      play: async (turn) => {
        turn.output.text(turn.input.text.slice(0, 2));
        turn.output.emit({ type: "plan.updated", entries: [] });
        turn.output.text(turn.input.text.slice(2));
        await turn.until(this.end);
      },
    });
    return { ...super.driven(agentType), runtime };
  }
}

/** Runs checks through a proxy that offers only `/ws`. */
async function run(upstream: string, changes: MutantRun, ...only: string[]) {
  const proxy = await MutantProxy.start(upstream, { ...changes, request: () => ({ status: 404, headers: {}, body: null }) });
  onTestFinished(() => proxy.end());
  const gateway = { url: proxy.url, protocol: spec.gateway, offer: await probeGateway(spec, proxy.url, new Map()) };
  const target = new RemoteTarget({ gateway, concordance: [], tokens: new Map(), tenant: null });
  return runChecks(spec, target, selectChecks(checks, spec.profiles, only));
}

test("a server with only /ws and an echo agent passes every rule and message of the core, and keeps no session", async () => {
  const gateway = await useGateway({ catalogue: new OtherEcho() });
  const sent = new Set<unknown>();
  const toServer = (frame: JsonObject) => {
    sent.add(frame["type"]);
    return frame;
  };
  const outcomes = await run(gateway.url, { socket: () => ({ toServer }) }, CORE_PROFILE, "rest/operations/health");
  const others = outcomes.filter(({ status }) => status !== "passed");
  expect(others).toMatchObject([{ check: { id: "rest/operations/health" }, status: "missing" }]);
  const covered = outcomes.flatMap(({ check }) => check.covers);
  expect(spec.ofProfile(CORE_PROFILE).filter(({ id }) => !covered.includes(id))).toEqual([]);
  expect(sent).toEqual(new Set([...Object.keys(CORE_MESSAGES), "no_such_message", undefined]));
  expect(await (await gateway.request("GET", "/api/v1/sessions?includeArchived=true")).json()).toMatchObject({ items: [] });
});

test.each([
  ["replay-gap", "recorded/typescript", false],
  ["epoch-ignored", "replay/cursors", false],
  ["final-text-cut", "recorded/claude", false],
  ["echo-refuses", "turns/echo", false],
  ["caller-unlisted", "messages/members", false],
  ["turns-overlap", "turns/queue", false],
  ["busy-queues", "turns/busy", true],
  ["turn-not-in-snapshot", "replay/lost-connection", true],
])("the fault %s fails %s with its rule", async (name, check, isEndless) => {
  const catalogue = new OtherEcho();
  if (isEndless) catalogue.end = new Promise(() => undefined);
  const mutant = MUTANTS.find((one) => one.name === name) as Mutant;
  const outcomes = await run((await useGateway({ catalogue })).url, mutant.begin(), `${CORE_PROFILE}/${check}`);
  expect(outcomes).toMatchObject([{ status: "failed", rule: mutant.rule }]);
});
