import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fetchEndpoint } from "#sdk/rest/http-request";
import { readError } from "#sdk/rest/http-response";
import type { TokenSource } from "#sdk/shared/token";
import { parseExact } from "../../../packages/json/exact-json.ts";

/** A login at a gateway with built-in accounts. */
export interface Login {
  readonly tenantId: string;
  /** Works once, and brings the next one. */
  readonly refreshToken: string;
  readonly accessToken: string;
  /** Unix milliseconds. */
  readonly expiresAt: number;
}

type Logins = Readonly<Record<string, Login>>;
type Env = Readonly<Record<string, string | undefined>>;

/** Time before its expiry at which an access token is replaced, in ms. */
const LEAD_MS = 60_000;
/** Number of tries while the gateway starts. It says how long to wait between them. */
const TRIES = 30;

/** The login has ended. */
export class LoginEndedError extends Error {
  override readonly name = "LoginEndedError";
}

/** Logins of this person at gateways, in a file that nobody else may read. */
export class LoginFile {
  readonly #path: string;

  constructor(env: Env) {
    this.#path = join(env["XDG_CONFIG_HOME"] || join(homedir(), ".config"), "diminuendo", "logins.json");
  }

  /** Returns the login at a gateway; undefined if there is none. */
  get(url: string): Login | undefined {
    return this.#read()[gatewayBaseUrl(url)];
  }

  /** Stores the login at a gateway; null removes it. */
  set(url: string, login: Login | null): void {
    const { [gatewayBaseUrl(url)]: _previous, ...others } = this.#read();
    mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
    const path = `${this.#path}.${process.pid}`;
    const logins = login === null ? others : { ...others, [gatewayBaseUrl(url)]: login };
    writeFileSync(path, `${JSON.stringify(logins, null, 2)}\n`, { mode: 0o600 });
    renameSync(path, this.#path);
  }

  /** Returns an access token for a gateway, and renews it if necessary. @throws LoginEndedError */
  async accessToken(url: string): Promise<string> {
    const login = this.get(url);
    if (login === undefined) throw new LoginEndedError("You are not logged in. Run: diminuendo login");
    if (Date.now() < login.expiresAt - LEAD_MS) return login.accessToken;
    const renewed = await renew(url, login);
    // Another process may have renewed the login at the same time. Then it got the next refresh token, and stores it.
    if (renewed.refreshToken !== login.refreshToken) this.set(url, renewed);
    return renewed.accessToken;
  }

  #read(): Logins {
    try {
      return JSON.parse(readFileSync(this.#path, "utf8")) as Logins;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return {};
      throw new Error(`${this.#path} cannot be read: ${(error as Error).message}`);
    }
  }
}

/** Returns the options of a client: with the given token, else with that of the login at the gateway, if there is one. */
export function clientOptions({ url, token }: { url: string; token: string | null }): {
  url: string;
  token?: TokenSource;
  parseJson: typeof parseExact;
} {
  const options = { url, parseJson: parseExact };
  if (token !== null) return { ...options, token };
  const file = new LoginFile(process.env);
  return file.get(url) === undefined ? options : { ...options, token: () => file.accessToken(url) };
}

/** Gets an access token by a refresh token. @throws LoginEndedError */
export async function renew(url: string, { tenantId, refreshToken }: Pick<Login, "tenantId" | "refreshToken">): Promise<Login> {
  const { status, body } = await post(url, "access-token", { tenantId, refreshToken });
  if (status === 401 || status === 403 || body["code"] === "NOT_SIGNED_IN")
    throw new LoginEndedError(`${String(body["message"])} Run: diminuendo login`);
  if (status !== 200) throw new Error(`The gateway answered with status ${status}.`);
  const {
    accessToken,
    expiresIn,
    refreshToken: next = refreshToken,
  } = body as { accessToken: string; expiresIn: number; refreshToken?: string };
  return { tenantId, accessToken, refreshToken: next, expiresAt: Date.now() + expiresIn * 1000 };
}

/** Sends a request to an endpoint of the gateway's accounts. @throws UnexpectedAnswerError */
export async function post(url: string, path: string, body: object): Promise<{ status: number; body: Record<string, unknown> }> {
  const base = gatewayBaseUrl(url);
  const headers = { "content-type": "application/json", "user-agent": `diminuendo (${process.platform})` };
  const init = { method: "POST", headers, body: JSON.stringify(body) };
  const send = () => fetchEndpoint(fetch, { base, url: new URL(`auth/${path}`, base).href, init, hasCredentials: true });
  let response = await send();
  for (let tries = 1; response.status === 503 && tries < TRIES; tries += 1) {
    await response.body?.cancel();
    await delay((Number(response.headers.get("retry-after")) || 1) * 1000);
    response = await send();
  }
  const answer = (await response.json().catch(() => null)) as Record<string, unknown> | null;
  if (answer === null && response.ok) throw await readError(response);
  return { status: response.status, body: answer ?? {} };
}

/** Returns the address of a gateway with a trailing slash, whatever protocol it was given with. */
function gatewayBaseUrl(url: string): string {
  return `${url.replace(/^ws/i, "http").replace(/\/+$/, "")}/`;
}
