import { expect } from "vitest";
import type { TestClient } from "../../../test/fixtures/test-client.ts";

/** A process to which a client attaches. */
export class TestTerminal {
  readonly target: { readonly sessionId: string; readonly processId: string };
  readonly #client: TestClient;

  constructor(client: TestClient, target: TestTerminal["target"]) {
    this.#client = client;
    this.target = target;
  }

  /** Starts a process, by default `sh`, in a session that the client has joined, and attaches to it. */
  static async open(url: string, client: TestClient, sessionId: string, { command = "exec sh", token = "" } = {}): Promise<TestTerminal> {
    const response = await fetch(`${url}/api/v1/sessions/${sessionId}/processes`, {
      method: "POST",
      headers: { "content-type": "application/json", ...(token === "" ? {} : { authorization: `Bearer ${token}` }) },
      body: JSON.stringify({ command }),
    });
    const body = (await response.json()) as { id: string };
    expect(response.status, JSON.stringify(body)).toBe(201);
    return new TestTerminal(client, { sessionId, processId: body.id }).attach();
  }

  /** The last snapshot, and the output after it. */
  get text(): string {
    const updates = this.#client.heard.flatMap((one) =>
      one.type === "process.screen" && one.processId === this.target.processId ? [one] : [],
    );
    const first = updates.findLastIndex(({ snapshot }) => snapshot);
    return updates.reduce((text, { data }, index) => (index < first ? "" : text + data), "");
  }

  async attach(): Promise<this> {
    await this.#client.request({ type: "attach_process", ...this.target }, "ack");
    await this.#client.next("process.screen", ({ processId, snapshot }) => processId === this.target.processId && snapshot === true);
    return this;
  }

  async type(data: string): Promise<void> {
    await this.#client.request({ type: "write_process", ...this.target, data }, "ack");
  }

  /** Runs a command in the shell. Returns its output. */
  async run(command: string): Promise<string> {
    const start = this.text.length;
    await this.type(`printf '<%s' '<'; ${command}; printf '>%s\\n' '>'\r`);
    const output = () => /<<(.*)>>/s.exec(this.text.slice(start))?.[1];
    await expect.poll(output, { interval: 5 }).toBeDefined();
    return output()?.replaceAll("\r", "").trim() ?? "";
  }
}
