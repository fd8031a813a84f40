import { type ClientContext, methods, RequestError } from "@agentclientprotocol/sdk";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { announcesSignIn } from "../known-agents.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import { blamesKey } from "../runtime/blames-key.ts";
import { readAccountReport } from "./account-report.ts";
import { agentErrorOf, asksForAuthentication } from "./agent-failure.ts";
import type { AgentSetup } from "./agent-setup.ts";
import { keyRemedy } from "./key-remedy.ts";

/** Some agents use the HTTP status of their provider as the code of an error. */
const UNAUTHORIZED = 401;

/** Failure because the agent's key is missing or rejected. */
export class KeyError extends AgentError {}

export interface AuthenticationOptions {
  readonly agent: ClientContext;
  readonly entry: AcpAgent;
  /** See `KeyProblem`. */
  readonly isPersonal?: boolean | undefined;
  readonly setup: Pick<AgentSetup, "known" | "accountChanged">;
}

/** Authenticates with an agent that requires it, tracks its sign-in state, and explains failures that its key causes. */
export class Authentication {
  readonly #options: AuthenticationOptions;
  readonly #blocked = Promise.withResolvers<never>();
  #offered: readonly string[] = [];
  #isSignedOut = false;
  /** Whether a request has succeeded, so that the agent needs no `authMethod`. */
  #hasOpened = false;
  /** See `AccountReport`. */
  #isExternal = false;
  /** Whether the agent has authenticated and has completed no prompt since. Authenticating again would then change nothing. */
  #isFresh = false;

  constructor(options: AuthenticationOptions) {
    this.#options = options;
    this.#blocked.promise.catch(() => undefined);
  }

  set offered(methodIds: readonly string[]) {
    this.#offered = methodIds;
  }

  /** Rejects if the agent starts a sign-in that needs a person. Kill the agent then, because everyone in the session would see its link. */
  get blocked(): Promise<never> {
    return this.#blocked.promise;
  }

  /** Handles a notification of the agent. */
  notified(notification: { method: string; params: unknown }): void {
    const report = readAccountReport(notification);
    if (report === null) return;
    this.#isSignedOut = report.account?.signedIn === false;
    this.#isExternal = report.isExternal ?? this.#isExternal;
    this.#options.setup.accountChanged(report.account);
  }

  /** Handles a line of the agent's output that is not a message. */
  printed(line: string): void {
    if (!announcesSignIn(line)) return;
    this.#isSignedOut = true;
    this.#blocked.reject(this.keyError());
  }

  /**
   * Runs a request. If the agent requires authentication, authenticates and runs it again.
   *
   * @throws AgentError if the agent's key is missing or rejected; other errors of the request unchanged
   */
  async run<T>(run: () => Promise<T>): Promise<T> {
    try {
      const result = await run().catch(async (error: unknown) => {
        const methodId = this.#methodId;
        // A provider of the agent's own configuration can still require its sign-in before the first session.
        const isUseless = this.#isFresh || (this.#isExternal && this.#hasOpened);
        if (!asksForAuthentication(error) || methodId === undefined || isUseless) throw error;
        await this.#options.agent.request(methods.agent.authenticate, { methodId }).catch((failure: unknown) => {
          throw failure instanceof RequestError ? this.keyError(agentErrorOf(failure, "AGENT_UNAVAILABLE").message) : failure;
        });
        this.#isFresh = true;
        return run();
      });
      this.#hasOpened = true;
      return result;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const { message } = agentErrorOf(error, "AGENT_UNAVAILABLE");
      if (error.code === UNAUTHORIZED || blamesKey(message)) throw this.keyError();
      if (asksForAuthentication(error)) throw this.keyError(message === RequestError.authRequired().message ? undefined : message);
      throw error;
    }
  }

  /** Runs a prompt. Otherwise like `run`. */
  async runPrompt<T>(run: () => Promise<T>): Promise<T> {
    try {
      return await this.run(run);
    } finally {
      this.#isFresh = false;
    }
  }

  /**
   * Creates the error for a missing or rejected key.
   *
   * @param reason the agent's own explanation
   */
  keyError(reason?: string): KeyError {
    const { entry, setup, isPersonal } = this.#options;
    const offered = this.#methodId === undefined && !this.#hasOpened ? this.#offered : [];
    const remedy = keyRemedy(entry, {
      isSignedOut: this.#isSignedOut,
      canSignIn: setup.known?.signIn?.methods.length !== 0,
      isPersonal,
      offered,
    });
    const message = safeMessage(reason === undefined ? remedy : `${remedy} The agent reports: ${reason}`);
    return new KeyError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  }

  /** The configured method, if the agent offers it and it needs no person. */
  get #methodId(): string | undefined {
    const { entry, setup } = this.#options;
    return this.#offered.find((id) => id === entry.authMethod && setup.known?.signIn?.methods.includes(id) !== true);
  }
}
