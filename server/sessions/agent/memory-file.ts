import { mkdir, readFile } from "node:fs/promises";
import type { AgentMemory } from "../../agents/runtime/agent-runtime.ts";
import type { Layout } from "../../core/storage/layout.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";
import { replaceFile } from "../../core/util/replace-file.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";

/** The session from which another one was forked. */
interface Original {
  readonly sessionId: string;
  /** Memory of its agent at the time of the fork. */
  readonly memory: string;
}

/** Memory of a session's agent, in a file of the session's folder. */
export class MemoryFile implements AgentMemory {
  readonly #layout: Layout;
  readonly #sessionId: string;

  constructor(layout: Layout, sessionId: string) {
    this.#layout = layout;
    this.#sessionId = sessionId;
  }

  read(): Promise<string | null> {
    return readFile(this.#layout.agentMemory(this.#sessionId), "utf8").catch(nullIfMissing);
  }

  write(text: string): Promise<void> {
    return replaceFile(this.#layout.agentMemory(this.#sessionId), text);
  }

  /** Records the original of a new fork. The agent's first write replaces the record, and a rewind removes it. */
  async setOriginal(original: Original): Promise<void> {
    await mkdir(this.#layout.session(this.#sessionId), { recursive: true });
    await this.write(JSON.stringify({ original }));
  }

  async ofOriginal(): Promise<string | null> {
    return (await this.original())?.memory ?? null;
  }

  /** Returns the original of a fork whose agent has not started yet; null if it has changed since the fork. */
  async original(): Promise<Original | null> {
    const original = parsedRecord((await this.read()) ?? "")?.["original"];
    if (!isRecord(original) || typeof original["sessionId"] !== "string") return null;
    const current = await new MemoryFile(this.#layout, original["sessionId"]).read();
    return current !== null && current === original["memory"] ? { sessionId: original["sessionId"], memory: current } : null;
  }
}
