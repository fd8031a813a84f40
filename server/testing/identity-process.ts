import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { type Answers, OwnIdentity, type OwnIdentityOptions } from "../identity/own-identity.ts";
import { createLogger } from "../observability/logger.ts";
import { until } from "./concordance-process.ts";
import { type Answer, Person } from "./identity-gateway.ts";

const PUBLIC_URL = "http://localhost:1";

/** An identity process with the test in the place of its gateway. Everybody may join, and is a member of every tenant. */
export class IdentityProcess {
  /** Location of the accounts from the next start on. */
  place: Pick<OwnIdentityOptions, "folder" | "databaseUrl">;
  readonly #answers: Partial<Answers>;
  readonly #providerNetworks: readonly string[];
  #identity: OwnIdentity | undefined;
  /** IDs of ended sessions, as the gateway receives them from the running process. */
  ended: string[] = [];

  private constructor(folder: string, answers: Partial<Answers>, providerNetworks: readonly string[]) {
    this.place = { folder, databaseUrl: null };
    this.#answers = answers;
    this.#providerNetworks = providerNetworks;
  }

  /** Starts a process that ends with the test. @param at its folder; a new one by default */
  static async start(answers: Partial<Answers> = {}, providerNetworks: readonly string[] = [], at?: string): Promise<IdentityProcess> {
    const folder = at ?? (await mkdtemp(join(tmpdir(), "identity-process-")));
    const started = new IdentityProcess(folder, answers, providerNetworks);
    onTestFinished(async () => {
      await started.#identity?.close();
      await rm(folder, { recursive: true });
    });
    await started.restart();
    return started;
  }

  get folder(): string {
    return this.place.folder;
  }

  get identity(): OwnIdentity {
    if (this.#identity === undefined) throw new Error("The process was not started.");
    return this.#identity;
  }

  get pid(): number {
    return this.identity.pid ?? 0;
  }

  /** Ends the process, by a signal if it is killed before, and starts another one. @param change changes the folder in between */
  async restart(change: () => Promise<void> = async () => undefined): Promise<void> {
    await this.#identity?.close();
    await change();
    const ended: string[] = [];
    this.ended = ended;
    this.#identity = new OwnIdentity({
      publicUrl: PUBLIC_URL,
      ...this.place,
      smtpUrl: null,
      mailFrom: "",
      isOpen: false,
      providerNetworks: this.#providerNetworks,
      answers: {
        "may-join": async () => true,
        accept: async () => ({ tenantId: "main", role: "member" }),
        membership: async () => "member",
        announce: async () => true,
        count: async () => null,
        record: async () => true,
        tenants: async () => [],
        companies: async () => ({ providers: [], unreadable: [], offered: [] }),
        ...this.#answers,
      },
      onEnded: (sessionId) => void ended.push(sessionId),
      log: createLogger("silent"),
    });
    await this.ready();
  }

  /** Waits until the process answers. */
  async ready(): Promise<void> {
    await until("the identity process is ready", () => this.identity.url !== null);
  }

  /** Returns a browser whose requests come as from the gateway. */
  person(): Person {
    return new DirectPerson(this);
  }
}

class DirectPerson extends Person {
  readonly #process: IdentityProcess;

  constructor(process: IdentityProcess) {
    super(PUBLIC_URL);
    this.#process = process;
  }

  override auth(path: string, body?: unknown, headers: Record<string, string> = {}): Promise<Answer> {
    const { url, proxyKey } = this.#process.identity;
    const own = { "x-diminuendo-proxy": proxyKey, "x-diminuendo-address": this.address };
    return this.send(`${url}/auth/${path}`, body, { ...own, ...headers });
  }
}
