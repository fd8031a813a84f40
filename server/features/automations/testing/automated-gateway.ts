import Database from "better-sqlite3";
import { expect } from "vitest";
import type { Automation, RecordedRun, RecordedRunPage, RunStatus } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { type SharedGatewayOptions, useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestClient } from "../../../test/fixtures/test-client.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

export const AUTOMATIONS = "/api/v1/automations";
export const RUNS = "/api/v1/automation-runs";
export const ADA = "acme~ada";

export interface Answer<Body> {
  readonly status: number;
  readonly body: Body;
  readonly headers: Headers;
}

/** A gateway whose agents a test controls, with calls for the automations of Ada. */
export class AutomatedGateway {
  readonly gateway: TestGateway;
  readonly agents: ScriptedAgents;
  /** A connection of Ada. */
  readonly watcher: TestClient;
  /** Runs that have changed while a test was waiting for another one. */
  readonly #changed = new Set<string>();
  /** Runs that `until` has returned, each with its status. Further events about them may still be unread. */
  readonly #returned = new Set<string>();

  private constructor(gateway: TestGateway, agents: ScriptedAgents, watcher: TestClient) {
    this.gateway = gateway;
    this.agents = agents;
    this.watcher = watcher;
  }

  static async start(options: SharedGatewayOptions = {}): Promise<AutomatedGateway> {
    const agents = new ScriptedAgents();
    const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue, ...options });
    return new AutomatedGateway(gateway, agents, await gateway.connect(ADA));
  }

  async call<Body>(method: string, path: string, body?: unknown, token = ADA, headers = {}): Promise<Answer<Body>> {
    const response = await this.gateway.request(method, path, { token, headers, ...(body === undefined ? {} : { body }) });
    const text = await response.text();
    return { status: response.status, body: (text === "" ? {} : JSON.parse(text)) as Body, headers: response.headers };
  }

  async create(fields: object = {}, token = ADA): Promise<Automation> {
    const body = { name: "Review", agentType: "scripted", ...("steps" in fields ? {} : { prompt: "Go" }), ...fields };
    const created = await this.call<Automation>("POST", AUTOMATIONS, body, token);
    expect([created.status, created.body]).toMatchObject([201, { id: expect.any(String) }]);
    return created.body;
  }

  async run(id: string): Promise<RecordedRun> {
    const started = await this.call<RecordedRun>("POST", `${AUTOMATIONS}/${id}/run`);
    expect(started.status).toBe(202);
    return started.body;
  }

  /** Lists the runs of an automation, oldest first. */
  async runs(id: string): Promise<RecordedRun[]> {
    return (await this.call<RecordedRunPage>("GET", `${AUTOMATIONS}/${id}/runs?limit=200`)).body.items.reverse();
  }

  /** Lets the next turn fail. Returns its prompt. */
  async fail(message = "The key has expired."): Promise<string> {
    const turn = await this.agents.next();
    turn.end({ kind: "failed", code: "AGENT_FAILED", message });
    return turn.input.text;
  }

  /** Waits until the automations have seen all entries of the journal. */
  async journalRead(): Promise<void> {
    const registry = new Database(new Layout(this.gateway.dataDir).registry(this.gateway.tenantId("acme")), { readonly: true });
    const unread = "SELECT count(*) FROM journal WHERE sequence > (SELECT sequence FROM journal_readers WHERE name = 'automations')";
    try {
      await expect.poll(() => registry.prepare(unread).pluck().get()).toBe(0);
    } finally {
      registry.close();
    }
  }

  /** Waits until a run has a status, by default a run that was not returned with it yet. */
  async until(status: RunStatus, runId?: string): Promise<RecordedRun> {
    for (;;) {
      const id = runId !== undefined && this.#changed.delete(runId) ? runId : (await this.watcher.next("automation_run")).runId;
      if (runId !== undefined && id !== runId) {
        this.#changed.add(id);
        continue;
      }
      const { body } = await this.call<RecordedRun>("GET", `${RUNS}/${id}`);
      if (body.status !== status || (runId === undefined && this.#returned.has(`${id} ${status}`))) continue;
      this.#returned.add(`${id} ${status}`);
      return body;
    }
  }
}
