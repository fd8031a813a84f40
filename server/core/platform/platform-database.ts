import type { SqlValue, Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";

const PLATFORM_DATABASE = { kind: "platform" } as const;

/** Access to `platform.db`: that of the gateway, or of a command on its machine. */
export interface PlatformDatabase {
  /** Runs statements in a transaction. Returns the number of changed rows of each. */
  transact(statements: readonly Statement[]): Promise<number[]>;
  query<Row>(sql: string, params: readonly SqlValue[]): Promise<Row[]>;
}

/** Access of the gateway to `platform.db`, which it creates and migrates when it is first used. */
export class GatewayDatabase implements PlatformDatabase {
  readonly #storage: Pick<Storage, "transact" | "query">;
  #opened: Promise<unknown> | null = null;

  constructor(storage: Pick<Storage, "transact" | "query">) {
    this.#storage = storage;
  }

  transact(statements: readonly Statement[]): Promise<number[]> {
    return this.#storage.transact(PLATFORM_DATABASE, statements);
  }

  async query<Row>(sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    this.#opened ??= this.transact([]).catch((error: unknown) => {
      this.#opened = null;
      throw error;
    });
    await this.#opened;
    return this.#storage.query<Row>(PLATFORM_DATABASE, sql, params);
  }
}
