import { GatewayError } from "../request/gateway-error.ts";
import { TaskPool } from "../threads/task-pool.ts";
import { TaskLimitError } from "../threads/task-protocol.ts";

/** The task of a `*.worker.ts` that converts Markdown. */
export interface MarkdownTasks<Result> {
  convert: { request: string; result: Result };
}

/** Converts Markdown in threads, because the parser takes seconds for a few kilobytes of unmatched emphasis. */
export class MarkdownPool<Result> {
  readonly #pool: TaskPool<MarkdownTasks<Result>>;

  constructor(module: URL, timeMs = 2000) {
    this.#pool = new TaskPool(module, { timeMs, heapMib: 64 });
  }

  /** Returns null if the text is too expensive or nested too deeply, or if too many wait. The caller then treats it as plain text. */
  async convert(tenantId: string, markdown: string): Promise<Result | null> {
    try {
      return await this.#pool.run(tenantId, "convert", markdown);
    } catch (error) {
      if (error instanceof TaskLimitError || error instanceof RangeError || error instanceof GatewayError) return null;
      throw error;
    }
  }
}
