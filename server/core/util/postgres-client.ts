import pg from "pg";
import { readPasswordFile, splitPasswordFile } from "./password-file.ts";

type ConnectCallback = Parameters<pg.Client["connect"]>[0];

/** A connection to PostgreSQL could not be opened, so no statement was sent. */
export class ConnectError extends Error {
  override readonly name = "ConnectError";
  /** SQLSTATE of the server, or the code of a system error. */
  readonly code: string | undefined;
  /** `server` if PostgreSQL has rejected the connection; `settings` if a file with the password or for TLS cannot be used. */
  readonly source: "server" | "settings" | "network";

  constructor({ message, code }: NodeJS.ErrnoException, source: ConnectError["source"]) {
    // The error for a host with several addresses has no message.
    super(message || code);
    this.code = code;
    this.source = source;
  }
}

/** A connection to PostgreSQL that reads its password file when it is created, and reports every failure to connect as `ConnectError`. */
export class PostgresClient extends pg.Client {
  /** Null if the settings could be read. */
  declare private readonly unusable: ConnectError | null;

  /** Never throws: a pool creates clients in callbacks, where that would end the process. */
  // biome-ignore lint/correctness/noUnreachableSuper: the second call runs only if the first has not returned.
  constructor(config: pg.ClientConfig = {}) {
    const { url, path } = splitPasswordFile(config.connectionString ?? "");
    let password: string | null = null;
    let unusable: ConnectError | null = null;
    try {
      if (path !== null) password = passwordIn(path);
      // Reads the files of TLS.
      super({ ...config, connectionString: url });
    } catch (error) {
      unusable = new ConnectError(error as Error, "settings");
      super({ ssl: false, sslnegotiation: "postgres" } as pg.ClientConfig);
    }
    this.unusable = unusable;
    // The driver prefers the empty password of a URL to the one in its options.
    if (password !== null) this.password = password;
  }

  override connect(): Promise<pg.Client>;
  override connect(callback: ConnectCallback): void;
  override connect(callback?: ConnectCallback): Promise<pg.Client> | undefined {
    const connecting = this.open();
    if (callback === undefined) return connecting;
    const settle = callback as (error: Error | null, client?: pg.Client) => void;
    connecting.then((client) => settle(null, client), settle);
    return undefined;
  }

  private async open(): Promise<pg.Client> {
    if (this.unusable !== null) throw this.unusable;
    try {
      await super.connect();
      return this;
    } catch (error) {
      // After a failure of its own, the driver leaves the socket open, which takes a connection of the server for a minute.
      this.connection.stream.destroy();
      throw new ConnectError(error as Error, error instanceof pg.DatabaseError ? "server" : "network");
    }
  }
}

function passwordIn(path: string): string {
  try {
    return readPasswordFile(path);
  } catch (error) {
    throw new Error(`DATABASE_PASSWORD_FILE: ${(error as Error).message}`);
  }
}
