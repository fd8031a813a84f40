import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";

const AGENT = fileURLToPath(new URL("../../../../conformance/agent/main.ts", import.meta.url));
const GREEDY = "for i in $(seq 80); do sleep 60 & done; wait";
/** Temporary files end with the whole sandbox, and so with the agent. */
const FILL = "head -c 200M /dev/zero >/tmp/file";

test("a greedy session is stopped with an event and works again, and another tenant continues", async () => {
  const catalogue = new AgentCatalogue({ scripted: { runtime: "acp", command: process.execPath, args: [AGENT] } });
  const env = { SANDBOX: "required", SANDBOX_PROCESSES: "80", SANDBOX_MEMORY: "200MiB" };
  const gateway = await startTestGateway({ catalogue, withTokens: true, env });
  const open = async (token: string) => {
    const client = await gateway.connect(token);
    const id = await client.createSession("scripted");
    await client.join(id);
    const limits = () => client.eventsOf(id).filter(({ type }) => type === "sandbox.limit_exceeded");
    return { client, limits, run: (text: string) => client.runTurn(id, text) };
  };
  const [greedy, other] = await Promise.all([open("acme~ada"), open("globex~bob")]);
  const [first] = await Promise.all([greedy.run(`run ${GREEDY}`), other.run("run touch /tmp/kept")]);
  expect(first.type).toBe("turn_complete");
  expect(greedy.limits()).toMatchObject([{ turnId: first.turnId, resource: "processes", killed: "program", program: "sh" }]);

  const failed = await greedy.run(`run ${FILL}; sleep 60`);
  expect(failed).toMatchObject({ code: "AGENT_FAILED", message: expect.stringMatching(/memory limit of 200 MiB.*SANDBOX_MEMORY/) });

  // Between turns, the event is logged at once.
  const waiting = `until [ -e go ]; do sleep 0.05; done; ${FILL}`;
  const started = await greedy.run(`run setsid sh -c 'touch /tmp/up; ${waiting}' >/dev/null 2>&1 & until [ -e /tmp/up ]; do :; done; pwd`);
  expect(started.type).toBe("turn_complete");
  const { data: workspace } = await greedy.client.next("terminal.stream", ({ turnId }) => turnId === started.turnId);
  await writeFile(join(workspace.trim(), "go"), "");
  await greedy.client.next("session_state", ({ status, seq }) => status === "error" && seq > started.seq);
  const killed = { resource: "memory", killed: "sandbox" };
  expect(greedy.limits().slice(1)).toMatchObject([{ ...killed, turnId: failed.turnId }, killed]);
  expect(greedy.limits()[2]).not.toHaveProperty("turnId");
  expect(await greedy.run("say again")).toMatchObject({ type: "turn_complete", finalText: "again" });

  await other.run("run ls /tmp/kept");
  expect(await other.client.next("terminal.stream")).toMatchObject({ data: "/tmp/kept\n" });
  expect(other.limits()).toEqual([]);
  const metrics = await (await gateway.request("GET", "/metrics")).text();
  expect(metrics).toContain('diminuendo_sandbox_limits_exceeded_total{resource="memory",killed="sandbox"} 2');
});
