import { type AuthenticateRequest, type ClientContext, methods, RequestError } from "@agentclientprotocol/sdk";
import type { AcpAgent, AgentAccount } from "../../../../generated/gateway/types.ts";
import { safeMessage, truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsOf, hasFields, isRecord, objectsIn, textField } from "../../../core/util/objects.ts";
import { announcesSignIn } from "../../known-agents.ts";
import type { Environment } from "../../process/process-environment.ts";
import { type Sandbox, withFreshSignIn } from "../../process/sandbox.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { blamesKey } from "../../runtime/blames-key.ts";
import { codexKeyRequest } from "../../user-setup/codex-key.ts";
import { agentErrorOf, asksForAuthentication } from "../agent-failure.ts";
import type { AgentSetup } from "./agent-setup.ts";

/** Some agents use the HTTP status of their provider as the code of an error. */
const UNAUTHORIZED = 401;

/** Maximum length of each text, in code points. */
const MAX_ACCOUNT_TEXT_LENGTH = 200;

/** Names of variables that hold a key. */
const KEY_VARIABLE_NAME = /KEY|TOKEN/i;

const NEEDS_KEY = "A subscription serves only its owner, so automations, rooms, integrations, API keys and shared sessions need a key.";

/** Failure because the agent's key is missing or rejected. */
export class KeyError extends AgentError {}

export interface AuthenticationOptions extends Pick<KeyProblem, "isPersonal" | "needsKey"> {
  readonly agent: ClientContext;
  readonly entry: AcpAgent;
  readonly sandbox?: Sandbox;
  /** The agent's variables. */
  readonly environment: Readonly<Environment>;
  /** Whether the agent has no private home. Its sign-in is then that of the gateway's user, and must not change. */
  readonly sharesHome: boolean;
  readonly setup: Pick<AgentSetup, "known" | "accountChanged" | "isAtLeast">;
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
  /** Whether the agent was asked to end its `signInCheck`. Its later reports do not describe its key. */
  #hasEndedChecks = false;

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
    if (report === null || this.#hasEndedChecks) return;
    this.#isSignedOut = report.account?.signedIn === false;
    this.#isExternal = report.isExternal ?? this.#isExternal;
    this.#options.setup.accountChanged(report.account);
    this.#endChecks(notification);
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
      const result = await withFreshSignIn(this.#options.sandbox, run).catch(async (error: unknown) => {
        const methodId = this.#methodId;
        // A provider of the agent's own configuration can still require its sign-in before the first session.
        const isUseless = this.#isFresh || (this.#isExternal && this.#hasOpened);
        if (!asksForAuthentication(error) || methodId === undefined || isUseless) throw error;
        await this.#options.agent.request(methods.agent.authenticate, await this.#request(methodId)).catch((failure: unknown) => {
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

  /** See `Sandbox.hasNewerSignIn`. */
  async hasNewerSignIn(): Promise<boolean> {
    return (await this.#options.sandbox?.hasNewerSignIn?.()) === true;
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
    const { entry, setup, isPersonal, needsKey } = this.#options;
    const canSignIn = setup.known?.signIn?.methods.length !== 0;
    // An agent that signs in only in its own terminal finds its key without `authMethod`.
    const offered = canSignIn && this.#methodId === undefined && !this.#hasOpened ? this.#offered : [];
    const remedy = keyRemedy(entry, {
      isSignedOut: this.#isSignedOut,
      canSignIn,
      isPersonal,
      needsKey,
      offered,
    });
    const message = safeMessage(reason === undefined ? remedy : `${remedy} The agent reports: ${reason}`);
    return new KeyError({ code: "AGENT_UNAVAILABLE", message, pause: { reason: "signIn" } }, { isSafe: true });
  }

  /** Ends the agent's `signInCheck` if a notification shows that it uses the key of its environment. */
  #endChecks(notification: { method: string; params: unknown }): void {
    const { agent, environment, setup } = this.#options;
    const check = setup.known?.signInCheck;
    if (!check || !environment[check.keyVariable] || !setup.isAtLeast(check.since) || !hasFields(notification, check.keyNotification))
      return;
    this.#hasEndedChecks = true;
    // After a failure, the agent merely continues to check.
    agent.request(methods.agent.authenticate, { methodId: check.methodId }).catch(() => undefined);
  }

  async #request(methodId: string): Promise<AuthenticateRequest> {
    const { setup, environment, sharesHome } = this.#options;
    const wouldStoreKey = sharesHome && methodId === "api-key" && setup.known?.programs.includes("codex") === true;
    return (wouldStoreKey ? await codexKeyRequest(environment) : undefined) ?? { methodId };
  }

  /** The configured method, if the agent offers it and it needs no person. */
  get #methodId(): string | undefined {
    const { entry, setup } = this.#options;
    return this.#offered.find((id) => id === entry.authMethod && setup.known?.signIn?.methods.includes(id) !== true);
  }
}

/** An agent's report of its sign-in state. */
interface AccountReport {
  /** Undefined if the agent needs no sign-in, or does not know its state. */
  readonly account: AgentAccount | undefined;
  /** Whether the agent uses a provider of its own configuration, which `authenticate` does not affect. Absent if the report does not say. */
  readonly isExternal?: boolean;
}

/** Reads the protocol's notification of the sign-in state, or the extension that preceded it. Returns null for others. Pure. */
export function readAccountReport({ method, params }: { method: string; params: unknown }): AccountReport | null {
  if (!isRecord(params)) return null;
  if (method === "auth/status_update") {
    if (params["state"] !== "authenticated") return { account: params["state"] === "unauthenticated" ? { signedIn: false } : undefined };
    const accounts = objectsIn(params["accounts"]);
    const active = accounts.find((account) => account["active"] === true) ?? accounts[0] ?? {};
    return { account: signedInAccount(active, active) };
  }
  const status = params["authStatus"];
  if (method !== "_auth/status_update" || !isRecord(status)) return null;
  const { kind, account } = status;
  return {
    account: kind === "none" ? { signedIn: false } : signedInAccount(status, fieldsOf(account)),
    isExternal: kind === "gateway" || kind === "external",
  };
}

function signedInAccount(status: Fields, owner: Fields): AgentAccount {
  const texts = { method: textField(status, "label"), email: textField(owner, "email"), organization: textField(owner, "organization") };
  const given = Object.entries(texts).flatMap(([name, text]) =>
    text === undefined ? [] : [[name, truncate(text, MAX_ACCOUNT_TEXT_LENGTH)]],
  );
  return { signedIn: true, ...Object.fromEntries(given) };
}

/** Facts about an agent whose key is missing or rejected. */
interface KeyProblem {
  /** Whether the agent has reported that it has neither a key nor a sign-in. */
  readonly isSignedOut: boolean;
  /** False if the agent is known to have no sign-in that the gateway supports. */
  readonly canSignIn: boolean;
  /** Whether the session uses a key or sign-in of its creator. */
  readonly isPersonal?: boolean | undefined;
  /** See `AgentLaunchSettings`. */
  readonly needsKey?: boolean | undefined;
  /** Methods to suggest for `authMethod`. */
  readonly offered: readonly string[];
}

/** Describes why an agent cannot use its provider, and what to do. */
export function keyRemedy(entry: AcpAgent, problem: KeyProblem, environment = process.env): string {
  const { isSignedOut, canSignIn, isPersonal, needsKey, offered } = problem;
  const named = (names: readonly string[] = []) => names.filter((name) => KEY_VARIABLE_NAME.test(name));
  const unset = named(entry.passEnv).filter((name) => !environment[name]);
  const sources = [
    ...named(entry.credentials).map((name) => `the credential ${name}`),
    ...named(entry.passEnv).flatMap((name) => (unset.includes(name) ? [] : [`the gateway's variable ${name}`])),
    ...named(Object.keys(entry.env ?? {})).map((name) => `${name} in its catalogue entry`),
  ];
  const signIn = canSignIn ? "sign in with `diminuendo agents sign-in --personal`" : "sign in with the agent's own program";
  const methods = offered.length === 0 ? "" : ` It may need authMethod in its catalogue entry. It offers: ${offered.join(", ")}.`;
  if (isPersonal) {
    return `The agent's key or sign-in is missing or rejected. Replace yours with \`diminuendo credentials set --personal\`, or ${signIn}.${methods}`;
  }
  const pass = unset.length > 0 ? `Set the gateway's variable ${unset.join(" or ")}` : "Pass a key with credentials or passEnv";
  if (needsKey) {
    const check = sources.length > 0 ? `Check ${sources.join(" and ")}` : pass;
    return `The agent's key is missing or rejected. ${NEEDS_KEY} ${check}.${methods}`;
  }
  if (sources.length > 0) {
    const cause = isSignedOut || offered.length > 0 ? "The agent is not signed in." : "The agent's provider rejects its key.";
    return `${cause} Check ${sources.join(" and ")}, or ${signIn}.${methods}`;
  }
  const cause = isSignedOut ? "The agent has no key and is not signed in." : "The agent's key or sign-in is missing or rejected.";
  return `${cause} ${pass}, or ${signIn}.${methods}`;
}
