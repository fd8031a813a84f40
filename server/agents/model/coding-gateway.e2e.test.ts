import { expect, test } from "vitest";
import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { checkLog } from "../testing/session-log.ts";
import type { Step } from "./testing/model-endpoint.ts";
import { startEndpoint } from "./testing/start-endpoint.ts";

const catalogueOf = (url: string, fields: Partial<EnsembleAgent> = {}) =>
  new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url, model: "m", ...fields } });

const call = (id: string, name: string, input: object): Step => ({ call: id, name, input: JSON.stringify(input) });

/** Content of the last message of a request, as text. */
const lastOf = (body: { messages: { content: unknown }[] }) => JSON.stringify(body.messages.at(-1)?.content);

test("a coding task reads, writes, runs a command after permission, and is remembered after a restart", async () => {
  const answers: Step[][] = [
    [{ text: "I look first." }, call("a", "list_files", {})],
    [call("b", "write_file", { path: "hello.txt", content: "Hello\n" }), call("c", "run_command", { command: "cat hello.txt" })],
    [{ text: "It says Hello." }],
    [{ text: "I wrote hello.txt." }],
  ];
  const endpoint = await startEndpoint("openai", (_, index) => ({ steps: answers[index] ?? [] }));
  const first = await startTestGateway({ catalogue: catalogueOf(endpoint.url) });
  const client = await first.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  const running = client.runTurn(sessionId, "Write a greeting");
  for (const title of ["Create hello.txt", "cat hello.txt"]) {
    const { requestId } = await client.next("permission_requested", (event) => event.title === title);
    await client.request({ type: "answer_question", sessionId, requestId, optionId: "allow" }, "ack");
  }
  expect(await running).toMatchObject({ type: "turn_complete", finalText: "I look first.It says Hello." });
  expect(endpoint.requests[0]?.body.tools.map(({ function: { name } }: { function: { name: string } }) => name)).toEqual([
    "list_files",
    "read_file",
    "write_file",
    "edit_file",
    "run_command",
  ]);
  expect(lastOf(endpoint.requests[1]?.body)).toContain("The folder is empty.");
  expect(lastOf(endpoint.requests[2]?.body)).toContain("Hello\\n");
  const events = client.eventsOf(sessionId);
  checkLog(events);
  expect(events.filter(({ type }) => type === "file_changed")).toMatchObject([{ path: "hello.txt", change: "created" }]);
  await first.close();

  const second = await startTestGateway({ dataDir: first.dataDir, catalogue: catalogueOf(endpoint.url) });
  const again = await second.connect();
  await again.join(sessionId);
  await again.runTurn(sessionId, "What did you do?");
  const { messages } = endpoint.requests[3]?.body ?? {};
  expect(messages.map(({ role }: { role: string }) => role)).toEqual([
    "system",
    ...["user", "assistant", "tool", "assistant", "tool", "tool", "assistant", "user"],
  ]);
});

test("a command in the background returns its first output, and outlives the turn as a process of the session", async () => {
  const commands = [
    { command: "echo wrong port; exit 2", background: true },
    { command: 'echo "serving $(basename "$PWD")"; cat', folder: "it's here", background: true },
  ];
  const answers: Step[][] = [
    [call("a", "write_file", { path: "it's here/page.html", content: "" })],
    commands.map((input, index) => call(`b${index}`, "run_command", input)),
    [{ text: "It runs." }],
  ];
  const endpoint = await startEndpoint("openai", (_, index) => ({ steps: answers[index] ?? [] }));
  const gateway = await useGateway({ catalogue: catalogueOf(endpoint.url) });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  const running = client.runTurn(sessionId, "Start it");
  for (let count = 0; count < 3; count++) {
    const { requestId } = await client.next("permission_requested");
    await client.request({ type: "answer_question", sessionId, requestId, optionId: "allow" }, "ack");
  }
  await running;
  expect(JSON.stringify(endpoint.requests[2]?.body.messages.slice(-2))).toMatch(/wrong port.*Exit code 2.*serving it's here.*continues/);
  const listed = await gateway.request("GET", `/api/v1/sessions/${sessionId}/processes`);
  const { items } = (await listed.json()) as { items: { exitCode?: number }[] };
  expect(items.map(({ exitCode }) => exitCode)).toEqual([2, undefined]);
});

test("the model's provider does not receive a credential that a command prints", async () => {
  const answers: Step[][] = [[call("a", "run_command", { command: 'echo "it is $SECRET_TOKEN"' })], [{ text: "Done." }]];
  const endpoint = await startEndpoint("openai", (_, index) => ({ steps: answers[index] ?? [] }));
  const gateway = await useGateway({ catalogue: catalogueOf(endpoint.url, { credentials: ["SECRET_TOKEN"] }) });
  const stored = await gateway.request("PUT", "/api/v1/credentials/SECRET_TOKEN", { body: { value: "marker-0123456789" } });
  expect(stored.ok).toBe(true);
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  const running = client.runTurn(sessionId, "Print it");
  const { requestId } = await client.next("permission_requested");
  await client.request({ type: "answer_question", sessionId, requestId, optionId: "allow" }, "ack");
  await running;
  expect(lastOf(endpoint.requests[1]?.body)).toContain("it is [redacted]");
  expect(JSON.stringify(endpoint.requests)).not.toContain("marker-0123456789");
});

test("a fork does not write the marker that its conversation has in place of a credential", async () => {
  const answers: Step[][] = [
    [{ text: "It is marker-0123456789 there." }],
    [call("a", "write_file", { path: ".env", content: "TOKEN=[redacted]\n" })],
    [{ text: "Done." }],
  ];
  const endpoint = await startEndpoint("openai", (_, index) => ({ steps: answers[index] ?? [] }));
  const gateway = await useGateway({ catalogue: catalogueOf(endpoint.url, { credentials: ["SECRET_TOKEN"] }) });
  await gateway.request("PUT", "/api/v1/credentials/SECRET_TOKEN", { body: { value: "marker-0123456789" } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  await client.runTurn(sessionId, "Guess it");
  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} })).json()) as { id: string };
  await client.join(fork.id);
  await client.runTurn(fork.id, "Store it");
  expect(lastOf(endpoint.requests[2]?.body)).toContain("Nothing was done");
});
