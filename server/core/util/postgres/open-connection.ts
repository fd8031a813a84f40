import pg from "pg";
import { trustSystemCertificates } from "../../../../packages/network/system-certificates.ts";
import { readPasswordFile, splitPasswordFile, urlParameters, withoutParameters } from "./database-url.ts";
import { TLS_PARAMETERS, tlsAttempts } from "./ssl-mode.ts";

/** A connection to PostgreSQL could not be opened, so no statement was sent. */
export class ConnectError extends Error {
  override readonly name = "ConnectError";
  /** SQLSTATE of the server, or the code of a system error. */
  readonly code: string | undefined;
  /** `server` if PostgreSQL has rejected the connection; `settings` if a file with the password or for TLS cannot be used. */
  readonly source: "server" | "settings" | "network";

  constructor(error: NodeJS.ErrnoException, source: ConnectError["source"] = error instanceof pg.DatabaseError ? "server" : "network") {
    // The error for a host with several addresses has no message.
    super(error.message || error.code);
    this.code = error.code;
    this.source = source;
  }
}

/** Codes and messages of failures that may not occur with TLS instead of without, or the reverse. */
const DEPENDS_ON_TLS = /^28|SSL|TLS|certificate/;
/** Rejections that only state that the other way is required, so that its failure is the one to report. */
const WRONG_WAY = /pg_hba\.conf|SSL required/;
const NOT_BOUND = "SASL: channel_binding=require needs TLS and a password that the server checks with SCRAM";

/** Connects with the current contents of the files that the URL names, and with TLS as its `sslmode` demands. @throws ConnectError */
export async function openConnection(config: pg.ClientConfig): Promise<pg.Client> {
  trustSystemCertificates();
  const { url, path } = splitPasswordFile(config.connectionString ?? "");
  const password = path === null ? null : fromSettings(() => readPasswordFile(path), "DATABASE_PASSWORD_FILE: ");
  const enableChannelBinding = urlParameters(url)["channel_binding"] === "require";
  const shared = { ...config, connectionString: withoutParameters(url, TLS_PARAMETERS), enableChannelBinding };
  let failure: ConnectError | undefined;
  for (const ssl of fromSettings(() => tlsAttempts(url))) {
    const client = fromSettings(() => new pg.Client({ ...shared, ssl }));
    // The driver prefers the empty password of a URL to the one in its options.
    if (password !== null) client.password = password;
    // The statement that is running, or the next one, fails with the error.
    client.on("error", () => undefined);
    try {
      await (enableChannelBinding ? connectBound(client) : client.connect());
      return client;
    } catch (cause) {
      // When the driver itself fails, it leaves the socket open, which takes a connection of the server for a minute.
      client.connection.stream.destroy();
      const error = new ConnectError(cause as Error);
      if (failure === undefined || lacksTls(failure) || !(lacksTls(error) || WRONG_WAY.test(error.message))) failure = error;
      if (!DEPENDS_ON_TLS.test(`${error.code} ${error.message}`)) break;
    }
  }
  throw failure;
}

function lacksTls({ message }: Error): boolean {
  return message.includes("does not support SSL");
}

/** Requires channel binding, which the driver only offers. */
async function connectBound(client: pg.Client): Promise<void> {
  const { connection } = client;
  const reject = () => connection.stream.destroy(new Error(NOT_BOUND));
  let isProven = false;
  connection.on("authenticationCleartextPassword", reject).on("authenticationMD5Password", reject);
  connection.on("authenticationSASL", ({ mechanisms }: { mechanisms: string[] }) => {
    if (!client.ssl || !mechanisms.includes("SCRAM-SHA-256-PLUS")) reject();
  });
  connection.on("authenticationSASLFinal", () => {
    isProven = true;
  });
  await client.connect();
  if (!isProven) throw new Error(NOT_BOUND);
}

function fromSettings<T>(read: () => T, prefix = ""): T {
  try {
    return read();
  } catch (error) {
    throw new ConnectError(new Error(prefix + (error as Error).message), "settings");
  }
}
