import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { PendingCalls } from "../../../packages/async/pending-calls.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { networkVariables } from "../../../packages/network/variables.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { newToken } from "../../core/security/tokens.ts";
import { parsedRecord } from "../../core/util/json.ts";
import type { SmallFiles } from "../../core/util/small-files.ts";
import { SupervisedProcess } from "../../core/util/supervised-process.ts";
import type {
  AccountCommand,
  Answers,
  FromIdentity,
  IdentityCalls,
  IdentityQuestion,
  IdentityQuestions,
  IdentitySettings,
  ToIdentity,
} from "../provider/protocol.ts";
import { newSecrets, SECRETS_FILE } from "../provider/secrets.ts";

/** Answers the questions of the identity process. */
export type IdentityAnswers = Answers<Exclude<keyof IdentityQuestions, "secrets">>;

export interface OwnIdentityOptions extends Omit<IdentitySettings, "type" | "asksForSecrets" | "proxyKey">, Pick<ModuleContext, "logger"> {
  readonly answers: IdentityAnswers;
  /** Store of the file with the secrets. Without it, the process uses the disk. */
  readonly files?: SmallFiles | undefined;
  /** Called with each session that has ended. */
  readonly onEnded: (sessionId: string) => void;
}

const PROGRAM = fileURLToPath(new URL("../provider/main.ts", import.meta.url));
const FLAGS = ["--max-old-space-size=128", "--max-semi-space-size=2"];
/** Time that the process has to answer a call, in ms. A busy machine must only delay it. */
const CALL_MS = 20_000;

/**
 * The gateway's own identity provider: a child process on a loopback port. It is restarted if it exits, and ends with the gateway,
 * even if that is killed, because its IPC channel closes.
 */
export class OwnIdentity {
  /** Proves to the process that a request comes from the gateway. */
  readonly proxyKey = newToken();
  readonly #options: OwnIdentityOptions;
  readonly #process: SupervisedProcess;
  readonly #calls = new PendingCalls();
  readonly #settled = Promise.withResolvers<void>();
  #url: string | null = null;
  #failure: string | null = null;
  #hasStarted = false;

  /** Starts the process. */
  constructor(options: OwnIdentityOptions) {
    this.#options = options;
    this.#process = new SupervisedProcess({
      start: () => this.#start(),
      onExit: (how) => {
        this.#url = null;
        this.#calls.rejectAll(() => new Error("The identity process exited."));
        options.logger.warn({ how }, "identity process exited, restarting it");
      },
    });
  }

  /** URL of the process; null while it is not ready. */
  get url(): string | null {
    return this.#url;
  }

  /** Whether the process has been ready at any time. */
  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  /** Resolves when the process is first ready, or reports that it cannot start. */
  get settled(): Promise<void> {
    return this.#settled.promise;
  }

  /** Reason why the process cannot start; null if it can. */
  get failure(): string | null {
    return this.#failure;
  }

  /** Process id; undefined while no process is running. */
  get pid(): number | undefined {
    return this.#process.child?.pid;
  }

  /** Lets the process read the single sign-on providers again. */
  companiesChanged(): void {
    // A process that starts reads them by itself.
    this.#call("companiesChanged").catch(() => undefined);
  }

  /** Returns the name of an account; null if there is none, or the process does not respond in time. */
  nameOf(userId: string): Promise<string | null> {
    return orNull(this.#call("nameOf", userId));
  }

  /** See `IdentityCalls.applicationsOf`. Returns null if it fails, or the process does not respond in time. */
  applicationsOf(tenantId: string, userId: string): Promise<{ id: string; name: string }[] | null> {
    return orNull(this.#call("applicationsOf", tenantId, userId));
  }

  /** Runs a command for a directory. Returns null if it fails, or the process does not respond in time. */
  command(command: AccountCommand): Promise<boolean | null> {
    return orNull(this.#call("command", command));
  }

  /** Removes accounts. With a tenant, which is being purged, also what is stored about its providers. Calls must not overlap. */
  erase(tenantId: string | null, userIds: readonly string[]): Promise<void> {
    return this.#call("erase", tenantId, userIds);
  }

  #call<Name extends keyof IdentityCalls>(name: Name, ...parameters: Parameters<IdentityCalls[Name]>) {
    return this.#calls.call<Awaited<ReturnType<IdentityCalls[Name]>>>(null, (id) => {
      const { child } = this.#process;
      if (child === null || this.#url === null) throw new Error("The identity process is not running.");
      sendTo(child, { type: "call", id, name, parameters });
    });
  }

  async close(): Promise<void> {
    this.#url = null;
    this.#calls.rejectAll(() => new Error("The identity process was closed."));
    await this.#process.close();
  }

  #start(): ChildProcess {
    const { publicUrl, folder, databaseUrl, smtpUrl, mailFrom, isOpen, providerNetworks, socialClients = [], logger } = this.#options;
    const { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } = process.env;
    const child = spawn(process.execPath, [...FLAGS, PROGRAM], {
      env: { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE, NODE_ENV: "production", ...networkVariables(process.env) },
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      // Its own process group: Ctrl-C in a terminal must only reach the gateway, which then shuts this process down.
      detached: true,
    });
    const send = (message: ToIdentity) => sendTo(child, message);
    child.on("message", (message: FromIdentity) => this.#receive(message, send));
    createInterface({ input: child.stderr as NonNullable<typeof child.stderr> }).on("line", (line) => logIdentityLine(logger, line));
    send({
      type: "start",
      publicUrl,
      folder,
      databaseUrl,
      smtpUrl,
      mailFrom,
      isOpen,
      providerNetworks,
      socialClients,
      asksForSecrets: this.#options.files !== undefined,
      proxyKey: this.proxyKey,
    });
    return child;
  }

  #receive(message: FromIdentity, send: (message: ToIdentity) => void): void {
    const { logger, onEnded } = this.#options;
    if (message.type === "ready") {
      for (const sessionId of message.ended) onEnded(sessionId);
      this.#url = `http://127.0.0.1:${message.port}`;
      this.#failure = null;
      this.#hasStarted = true;
      this.#settled.resolve();
    } else if (message.type === "ended") {
      for (const sessionId of message.sessionIds) onEnded(sessionId);
    } else if (message.type === "result") {
      this.#calls.take(message.id)?.resolve(message.result);
    } else if (message.type === "no-result") {
      this.#calls.take(message.id)?.reject(new Error(message.reason));
    } else if (message.type === "failed") {
      if (this.#failure !== message.reason) logger.error({ reason: message.reason }, "identity process cannot start");
      this.#failure = message.reason;
      this.#settled.resolve();
    } else {
      this.#answer(message).then(
        (answer) => send({ type: "answer", id: message.id, answer }),
        (error: unknown) => {
          logger.error({ error, question: message.type }, "failed to answer the identity process");
          send({ type: "no-answer", id: message.id });
        },
      );
    }
  }

  async #answer(ask: IdentityQuestion): Promise<unknown> {
    if (ask.type === "secrets") {
      const { files, folder } = this.#options;
      const path = join(folder, SECRETS_FILE);
      return ask.mayCreate ? files?.create(path, newSecrets()) : files?.read(path);
    }
    const answer = this.#options.answers[ask.type] as (question: IdentityQuestion) => Promise<unknown>;
    return answer(ask);
  }
}

async function orNull<Result>(call: Promise<Result>): Promise<Result | null> {
  return (await waitAtMost(call, CALL_MS).catch(() => null)) ?? null;
}

function sendTo(child: ChildProcess, message: ToIdentity): void {
  // An error means that the process has exited.
  if (child.connected) child.send(message, () => undefined);
}

/** Forwards a line of the identity process to the gateway's log. */
function logIdentityLine(logger: Logger, line: string): void {
  const { level, msg } = parsedRecord(line) ?? {};
  // A line that is not JSON explains why the process could not start.
  if (msg === undefined) logger.warn({ identity: line }, "identity process log output");
  else if (level === "error") logger.error({ identity: msg }, "identity process reported an error");
  else logger.warn({ identity: msg }, "identity process reported a problem");
}
