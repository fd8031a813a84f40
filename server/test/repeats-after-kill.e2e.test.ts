import { expect, test } from "vitest";
import { changeRows, registryPath } from "./fixtures/disk-state.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

/** Prevents that answers reach the registry, so that a killed gateway has them in its journal alone. */
const BLOCK = "CREATE TRIGGER block BEFORE UPDATE OF status ON idempotent_requests BEGIN SELECT RAISE(ABORT, 'blocked'); END";

interface Answered {
  readonly status: number;
  readonly replayed: string | null;
  readonly body: Record<string, unknown>;
}

/** A gateway in development mode that is killed between a change and its answer. */
class KilledGateway {
  readonly process: GatewayProcess;
  readonly #registry: string;

  private constructor(process: GatewayProcess) {
    this.process = process;
    this.#registry = registryPath(process.dataDir, "dev");
  }

  static async start(): Promise<KilledGateway> {
    const process = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "fatal" } });
    return new KilledGateway(process);
  }

  async post(path: string, key: string, body: unknown = {}): Promise<Answered> {
    const response = await fetch(`${this.process.url}/api/v1${path}`, {
      method: "POST",
      headers: { "content-type": "application/json", "idempotency-key": key },
      body: JSON.stringify(body),
    });
    const answer = (await response.json()) as Record<string, unknown>;
    return { status: response.status, replayed: response.headers.get("idempotency-replayed"), body: answer };
  }

  async get(path: string): Promise<Record<string, unknown>[]> {
    const response = await fetch(`${this.process.url}/api/v1${path}`);
    return ((await response.json()) as { items: Record<string, unknown>[] }).items;
  }

  block(): void {
    changeRows(this.#registry, BLOCK);
  }

  /** Kills the gateway, changes its registry, and starts it again. */
  async restart(sql = "DROP TRIGGER block"): Promise<void> {
    await this.process.kill();
    changeRows(this.#registry, sql);
    await this.process.restart();
  }
}

test("turns, answers and a rewound session are not repeated after a kill, and the first answer comes again", async () => {
  const gateway = await KilledGateway.start();
  const client = await TestClient.connect(gateway.process.url);
  const sessionId = await client.createSession("coding-agent");
  const echo = await client.createSession("echo");
  for (const id of [sessionId, echo]) await client.join(id);
  const { turnId } = await client.request({ type: "run_turn", sessionId: echo, text: "first" }, "ack");
  await client.turnEnd(String(turnId));
  gateway.block();

  const requests: [path: string, body: unknown][] = [];
  const answers: Answered[] = [];
  const send = async (path: string, body: unknown) => {
    requests.push([path, body]);
    answers.push(await gateway.post(path, `key ${requests.length}`, body));
  };
  await send(`/sessions/${sessionId}/turns`, { text: "go" });
  const { requestId, options } = await client.next("permission_requested");
  await send(`/sessions/${sessionId}/answers`, { requestId, optionId: options[0]?.optionId });
  await send(`/sessions/${sessionId}/steer`, { content: "Be quick" });
  await send(`/sessions/${sessionId}/stop`, {});
  await send(`/sessions/${echo}/rewind`, { turnId });
  await send(`/sessions/${echo}/conversations`, { agentType: "coding-agent" });
  expect(answers.map(({ status, replayed }) => [status, replayed])).toEqual(answers.map(() => [202, null]));
  await gateway.restart();

  const again = await Promise.all(requests.map(([path, body], index) => gateway.post(path, `key ${index + 1}`, body)));
  expect(again).toEqual(answers.map((answer) => ({ ...answer, replayed: "true" })));
  const events = await gateway.get(`/sessions/${sessionId}/events?limit=200`);
  for (const type of ["turn_started", "approval_resolved", "steered"]) {
    expect(
      events.filter((event) => event["type"] === type),
      type,
    ).toHaveLength(1);
  }
  const rewound = await gateway.get(`/sessions/${echo}/events?limit=200`);
  expect(rewound.filter(({ type }) => type === "session_rewound")).toHaveLength(1);
  expect(rewound.filter(({ type }) => type === "conversation.started")).toHaveLength(1);
  expect(await gateway.get("/sessions")).toMatchObject([{ agentType: "coding-agent" }, { agentType: "coding-agent" }]);
});

test("a fork that a kill has interrupted is gone, and repeating it makes one", async () => {
  const gateway = await KilledGateway.start();
  const { body: session } = await gateway.post("/sessions", "session", { agentType: "echo" });
  const path = `/sessions/${session["id"]}/fork`;
  const first = await gateway.post(path, "fork");
  expect(first).toMatchObject({ status: 201, replayed: null });
  expect(await gateway.post(path, "fork")).toEqual({ ...first, replayed: "true" });
  // The state before the last transaction.
  await gateway.restart(`UPDATE sessions SET is_copying = 1 WHERE id = '${first.body["id"]}';
    UPDATE idempotent_requests SET status = NULL, headers = NULL, body = NULL WHERE key = 'fork'`);
  const second = await gateway.post(path, "fork");
  expect(second).toMatchObject({ status: 201, replayed: null });
  expect(second.body["id"]).not.toBe(first.body["id"]);
  await expect
    .poll(async () => (await gateway.get("/sessions")).map(({ id }) => id).toSorted())
    .toEqual([session["id"], second.body["id"]].toSorted());
});
