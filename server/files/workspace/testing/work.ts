import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import type { FileChanged } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents, type ScriptedTurn } from "../../../agents/testing/scripted-agents.ts";
import type { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";

/** A session with an agent controlled by the test, and functions for reading its file versions. */
export class Work {
  readonly agents: ScriptedAgents;
  readonly gateway: TestGateway;
  readonly client: TestClient;
  readonly sessionId: string;

  private constructor(agents: ScriptedAgents, gateway: TestGateway, client: TestClient, sessionId: string) {
    this.agents = agents;
    this.gateway = gateway;
    this.client = client;
    this.sessionId = sessionId;
  }

  /** @param start `useGateway` is faster, but its gateway cannot restart */
  static async begin(start = startTestGateway): Promise<Work> {
    const agents = new ScriptedAgents();
    const gateway = await start({ catalogue: agents.catalogue });
    const client = await gateway.connect();
    const sessionId = await client.createSession("scripted");
    await client.join(sessionId);
    return new Work(agents, gateway, client, sessionId);
  }

  /** Restarts the gateway, and returns the same session. */
  async restart(): Promise<Work> {
    await this.gateway.close();
    const agents = new ScriptedAgents();
    const gateway = await startTestGateway({ dataDir: this.gateway.dataDir, catalogue: agents.catalogue });
    const client = await gateway.connect();
    await client.join(this.sessionId);
    return new Work(agents, gateway, client, this.sessionId);
  }

  at(path: string): string {
    return join(this.gateway.dataDir, "sessions", this.sessionId, "workspace", path);
  }

  /** Runs a turn with some work, and returns its `file_changed` events by path. */
  async turn(
    work: (turn: ScriptedTurn) => Promise<unknown>,
  ): Promise<Pick<FileChanged, "path" | "iteration" | "size" | "hash" | "change">[]> {
    const { turnId = "" } = await this.client.request({ type: "run_turn", sessionId: this.sessionId, text: "go" }, "ack");
    const turn = await this.agents.next();
    await work(turn);
    turn.complete();
    await this.client.turnEnd(turnId);
    const changes = this.client.eventsOf(this.sessionId).filter((event) => event.type === "file_changed" && event.turnId === turnId);
    return (changes as FileChanged[]).map(({ path, iteration, size, hash, change }) => ({ path, iteration, size, hash, change }));
  }

  async write(path: string, content: string | Buffer): Promise<void> {
    await mkdir(dirname(this.at(path)), { recursive: true });
    await writeFile(this.at(path), content);
  }

  /** Returns the content of a stored version. */
  async version(path: string, iteration: number): Promise<Buffer> {
    const reply = await this.client.request({ type: "file_at_iteration", sessionId: this.sessionId, path, iteration }, "file_content");
    expect(reply.iteration).toBe(iteration);
    return Buffer.from(reply.content, reply.encoding);
  }

  async iterations(path: string): Promise<number[]> {
    const { iterations } = await this.client.request({ type: "file_history", sessionId: this.sessionId, path }, "file_history");
    return iterations.map(({ iteration }) => iteration);
  }
}
