import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { StartedProcess } from "../../target/started-process.ts";

const MAIN = fileURLToPath(new URL("../../../server/main.ts", import.meta.url));

/** The gateway of this checkout, in dev mode. It starts when it is first used. */
export class RealGateway {
  #folder: string | null = null;
  #process: Promise<StartedProcess> | null = null;

  /** Creates a session. */
  async session(): Promise<{ readonly port: number; readonly sessionId: string }> {
    this.#folder ??= mkdtempSync(join(tmpdir(), "diminuendo-clients-"));
    const env = { HOST: "127.0.0.1", PORT: "0", DATA_DIR: this.#folder, HOME: this.#folder };
    this.#process ??= StartedProcess.start({ command: [process.execPath, MAIN], env });
    const { url, port } = await this.#process;
    const body = JSON.stringify({ agentType: "echo" });
    const response = await fetch(`${url}/api/v1/sessions`, { method: "POST", headers: { "content-type": "application/json" }, body });
    if (!response.ok) throw new Error(`the gateway created no session: ${await response.text()}`);
    return { port, sessionId: ((await response.json()) as { id: string }).id };
  }

  async stop(): Promise<void> {
    await (await this.#process?.catch(() => null))?.end("SIGKILL");
    if (this.#folder !== null) rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
