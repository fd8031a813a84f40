/** An entry of the log. */
export interface LogEntry {
  readonly message: string;
  /** Hook or operation that it comes from. */
  readonly atFunction: string;
  readonly data: unknown;
}

export type Logger = Readonly<Record<"debug" | "info" | "warn" | "error", (entry: LogEntry) => void>>;

/** Returns a logger that writes to the console. It omits `debug` unless `DEBUG` is set or `NODE_ENV` is `development`. */
export function createDefaultLogger(): Logger {
  const to =
    (level: keyof Logger) =>
    ({ message, atFunction, data }: LogEntry) =>
      // biome-ignore lint/suspicious/noConsole: the default of a library, which has no log
      console[level]("[rooms] %s (%s)", message, atFunction, ...(data === null || data === undefined ? [] : [data]));
  const isVerbose = Boolean(process.env["DEBUG"]) || process.env["NODE_ENV"] === "development";
  return { debug: isVerbose ? to("debug") : ignore, info: to("info"), warn: to("warn"), error: to("error") };
}

/** Returns a logger that discards everything. */
export function createSilentLogger(): Logger {
  return { debug: ignore, info: ignore, warn: ignore, error: ignore };
}

function ignore(): void {}
