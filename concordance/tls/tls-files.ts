import { readFile } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { certificatesIn, pemProblem, privateKeyIn } from "../../packages/network/pem.ts";
import type { TlsOptions } from "../config/options.ts";
import type { Logger } from "../observability/logger.ts";
import { RepeatFilter } from "../observability/repeat-filter.ts";
import { type Credentials, type Pems, verifiedCredentials } from "./credentials.ts";

/** Interval at which the files are read, in ms. Notifications and modification times miss swapped links and mounted volumes. */
const READ_MS = 1_000;

/** The credentials in a node's TLS files. Changed files are adopted together, once they are valid together. */
export class TlsFiles {
  current: Credentials;
  /** Reason why the files are not valid, so that earlier ones are in use; null if they are. */
  problem: string | null = null;
  #contents: Contents;
  readonly #options: TlsOptions;
  readonly #host: string;
  readonly #repeats = new RepeatFilter();

  private constructor(options: TlsOptions, host: string, contents: Contents, credentials: Credentials) {
    this.#options = options;
    this.#host = host;
    this.#contents = contents;
    this.current = credentials;
  }

  /** @param host host at which others reach this node. @throws Error with the reason why the files cannot be used */
  static async open(options: TlsOptions, host: string): Promise<TlsFiles> {
    const contents = await readAll(options);
    return new TlsFiles(options, host, contents, await verifiedCredentials(parseAll(contents), host));
  }

  /** Reloads the files until the signal is aborted. */
  async follow(logger: Logger, signal: AbortSignal): Promise<void> {
    while (await delay(READ_MS, true, { signal, ref: false }).catch(() => false)) await this.reload(logger);
  }

  /** Adopts changed files. Rejected ones are verified again each time, because a certificate may become valid later. */
  async reload(logger: Logger): Promise<void> {
    try {
      const contents = await readAll(this.#options);
      if (!isDeepStrictEqual(contents, this.#contents)) {
        this.current = await verifiedCredentials(parseAll(contents), this.#host);
        this.#contents = contents;
        logger.info({ expiresAt: new Date(this.current.expiresAt.node) }, "TLS files reloaded");
      }
      this.problem = null;
    } catch (error) {
      const { message: reason } = error as Error;
      this.problem = reason;
      if (this.#repeats.isDue(reason)) logger.warn({ reason }, "TLS files rejected, the previous ones stay in use");
    }
  }
}

interface Contents {
  readonly cert: Buffer;
  readonly key: Buffer;
  readonly ca: Buffer | null;
}

/** Reads one file at a time, so that a volume that hangs blocks only one of the threads that also write the log. */
async function readAll({ cert, key, ca }: TlsOptions): Promise<Contents> {
  const read = (name: keyof Pems, file: string) => readFile(file).catch((error: unknown) => reject(name, error));
  return { cert: await read("cert", cert), key: await read("key", key), ca: ca === null ? null : await read("ca", ca) };
}

function parseAll({ cert, key, ca }: Contents): Pems {
  const parse = (name: keyof Pems, bytes: Buffer) => {
    try {
      return name === "key" ? privateKeyIn(bytes) : certificatesIn(bytes);
    } catch (error) {
      return reject(name, error);
    }
  };
  return { cert: parse("cert", cert), key: parse("key", key), ca: ca === null ? undefined : parse("ca", ca) };
}

/** Omits the path, because an operator may have put the key itself in its place. */
function reject(name: keyof Pems, error: unknown): never {
  throw new Error(`The file of --tls-${name} ${pemProblem(error)}.`);
}
