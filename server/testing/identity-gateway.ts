import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { afterAll, expect, onTestFinished } from "vitest";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { freePort } from "../../scripts/test/free-port.ts";
import { until } from "./concordance-process.ts";
import { GatewayProcess } from "./gateway-process.ts";

/** A password that the gateway accepts. */
export const PASSWORD = "correct horse battery staple";

export interface Answer {
  readonly status: number;
  readonly headers: Headers;
  // biome-ignore lint/suspicious/noExplicitAny: tests read whatever came
  readonly body: any;
}

/** An entry about a sign-in. */
export interface AuditEntry {
  readonly type: string;
  readonly subject: string;
  readonly actor: string;
  readonly address?: string;
  readonly data: { readonly signInId?: string; readonly secondFactor?: boolean };
}

type Prepare = (dataDir: string) => Promise<void>;

/** A gateway with accounts of its own, at an address that it knows before it listens. */
export class IdentityGateway {
  readonly process: GatewayProcess;
  /** Public URL. */
  readonly url: string;

  private constructor(process: GatewayProcess, url: string) {
    this.process = process;
    this.url = url;
  }

  /**
   * Starts a gateway that ends with the test, and waits until people can sign in.
   *
   * @param env additional environment variables
   * @param prepare fills the data folder
   */
  static async start(env: Record<string, string> = {}, prepare: Prepare = async () => undefined): Promise<IdentityGateway> {
    const gateway = await IdentityGateway.startWithoutEnd(env, prepare);
    onTestFinished(() => gateway.remove());
    return gateway;
  }

  static async startWithoutEnd(env: Record<string, string>, prepare: Prepare = async () => undefined): Promise<IdentityGateway> {
    const port = await freePort();
    const dataDir = await mkdtemp(join(tmpdir(), "identity-"));
    await prepare(dataDir);
    const url = `http://localhost:${port}`;
    const process = await GatewayProcess.startWithoutEnd({
      dataDir,
      env: {
        NODE_ENV: "production",
        IDENTITY: "builtin",
        HOST: "127.0.0.1",
        TRUSTED_PROXIES: "127.0.0.1",
        PORT: String(port),
        PUBLIC_URL: url,
        ...env,
      },
    });
    const gateway = new IdentityGateway(process, url);
    await gateway.ready();
    return gateway;
  }

  /** Kills the process, and deletes its data. */
  async remove(): Promise<void> {
    await this.process.kill();
    await rm(this.process.dataDir, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Waits until the identity process answers. */
  async ready(): Promise<void> {
    await until("people can sign in", async () => (await fetch(`${this.url}/auth/.well-known/jwks.json`)).ok);
  }

  /** Token of the link that the last start printed for the first owner. */
  get ownerToken(): string {
    return this.process.output.flatMap((line) => /\/join#(\S+)/.exec(line)?.[1] ?? []).at(-1) ?? "";
  }

  /** Makes all sessions older than a sign-in may be for actions that require a recent one. */
  ageSessions(): void {
    const database = new Database(join(this.process.dataDir, "identity", "identity.db"));
    const time = new Date(Date.now() - LIMITS.stepUpTime - 1000).toISOString();
    const { changes } = database.prepare("UPDATE session SET createdAt = ?").run(time);
    database.close();
    expect(changes).toBeGreaterThan(0);
  }

  /** Creates the account of the first owner. */
  async owner(): Promise<Person> {
    const owner = new Person(this.url);
    await owner.join(this.ownerToken, "ada@example.com");
    return owner;
  }
}

/** Returns a function that resolves with the one gateway of a test file. It starts on the first call. */
export function shareIdentityGateway(env: Record<string, string> = {}): () => Promise<IdentityGateway> {
  let started: Promise<IdentityGateway> | undefined;
  afterAll(async () => (await started)?.remove());
  return () => {
    started ??= IdentityGateway.startWithoutEnd(env);
    return started;
  };
}

/** Number of the last address. */
let lastAddress = 0;

/** A browser of a person: it keeps cookies, tells its origin, and has an address of its own. */
export class Person {
  readonly url: string;
  readonly cookies = new Map<string, string>();
  readonly address = `10.0.0.${++lastAddress}`;

  constructor(url: string) {
    this.url = url;
  }

  /** Sends a request to an endpoint below `/auth/`; a POST request if there is a body. */
  auth(path: string, body?: unknown, headers: Record<string, string> = {}): Promise<Answer> {
    return this.send(`${this.url}/auth/${path}`, body, headers);
  }

  protected async send(url: string, body: unknown, headers: Record<string, string>): Promise<Answer> {
    const response = await fetch(url, {
      method: body === undefined ? "GET" : "POST",
      redirect: "manual",
      headers: {
        origin: new URL(this.url).origin,
        "x-forwarded-for": this.address,
        ...(this.cookies.size === 0 ? {} : { cookie: [...this.cookies].map((pair) => pair.join("=")).join("; ") }),
        ...(body === undefined ? {} : { "content-type": "application/json" }),
        ...headers,
      },
      ...(body === undefined ? {} : { body: typeof body === "string" ? body : JSON.stringify(body) }),
    });
    for (const cookie of response.headers.getSetCookie()) {
      const [, name = "", value = ""] = /^([^=]+)=([^;]*)/.exec(cookie) ?? [];
      if (value === "") this.cookies.delete(name);
      else this.cookies.set(name, value);
    }
    const text = await response.text();
    return {
      status: response.status,
      headers: response.headers,
      body: text.startsWith("{") || text.startsWith("[") ? JSON.parse(text) : text,
    };
  }

  /** Creates an account by an invitation, and joins its tenant. */
  async join(token: string, email: string): Promise<void> {
    expect(await this.auth("invitation", { token })).toMatchObject({ status: 200 });
    expect(await this.auth("sign-up/email", { name: "Somebody", email, password: PASSWORD })).toMatchObject({ status: 200 });
    expect(await this.auth("accept", {})).toMatchObject({ status: 200 });
  }

  signIn(email: string, password = PASSWORD): Promise<Answer> {
    return this.auth("sign-in/email", { email, password });
  }

  /** Invites somebody to the tenant `main`. Returns the token of the invitation. */
  async invite(email: string, role = "member"): Promise<string> {
    const headers = { authorization: `Bearer ${await this.token()}`, "content-type": "application/json" };
    const body = JSON.stringify({ role, email });
    const response = await fetch(`${this.url}/api/v1/invitations`, { method: "POST", headers, body });
    expect(response.status).toBe(201);
    return ((await response.json()) as { token: string }).token;
  }

  /** Returns the entries about sign-ins in the audit, the oldest first. */
  async audit(): Promise<AuditEntry[]> {
    const headers = { authorization: `Bearer ${await this.token()}` };
    const response = await fetch(`${this.url}/api/v1/audit?type=member.sign&limit=100`, { headers });
    expect(response.status).toBe(200);
    return ((await response.json()) as { items: AuditEntry[] }).items.toReversed();
  }

  /** Returns an access token. */
  async token(tenantId = "main"): Promise<string> {
    const { status, body } = await this.auth("access-token", { tenantId });
    expect({ status, body }).toMatchObject({ status: 200 });
    return body.accessToken;
  }
}

/** Returns the request by which a device asks for its first token. */
export function deviceGrant(deviceCode: string) {
  return { grant_type: "urn:ietf:params:oauth:grant-type:device_code", client_id: "diminuendo-cli", device_code: deviceCode };
}

/** Signs a command line in, which a person approves. Returns its refresh token. @param at the gateway, or the client of the command line */
export async function deviceOf(at: IdentityGateway | Person, person: Person): Promise<string> {
  const device = at instanceof Person ? at : new Person(at.url);
  const { body: code } = await device.auth("device/code", { client_id: "diminuendo-cli" });
  expect((await person.auth(`device?user_code=${code.user_code}`)).status).toBe(200);
  expect((await person.auth("device/approve", { userCode: code.user_code })).status).toBe(200);
  const { status, body } = await device.auth("device/token", deviceGrant(code.device_code));
  expect({ status, body }).toEqual({ status: 200, body: { token_type: "refresh_token", refresh_token: expect.any(String) } });
  expect((await device.auth("device/token", deviceGrant(code.device_code))).status).toBe(400);
  return body.refresh_token;
}
