/** A task has exceeded a limit. The message continues a subject such as "The schema", and is safe to send to clients. */
export class TaskLimitError extends Error {
  override readonly name = "TaskLimitError";
  readonly limit: "time" | "memory";

  /** @param value the limit in ms or MiB */
  constructor(limit: "time" | "memory", value: number) {
    super(limit === "time" ? `takes longer than ${value} ms` : `needs more than ${value} MiB of memory`);
    this.limit = limit;
  }
}
