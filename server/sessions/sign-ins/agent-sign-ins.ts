import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { AgentSignIn, AgentSignInRequest } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import type { SignInFiles, SignInProgress } from "../../agents/runtime/sign-in-context.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { requireWorker } from "../../core/request/on-worker.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import { agentFailure } from "../agent/agent-failure.ts";
import type { SignInRun } from "./run-sign-in.ts";

/** Name of the call by which gateways of a cluster reach each other's sign-ins. */
const SIGN_IN_CALL = "agents.signIn";
/** Time for which a sign-in can be read after it has expired, in ms. */
const KEEP_MS = 300_000;

/** A request about a sign-in. */
export type SignInCall = {
  readonly signInId: string;
  /** See `SignInChange`. */
  readonly owner: Person | null;
} & ({ readonly action: "read" | "cancel" } | { readonly action: "code"; readonly code: string });

/** A change of an agent's sign-in. */
export interface SignInChange {
  /** The member whose sessions use it; null for the developer's own gateway, where it serves all sessions. */
  readonly owner: Person | null;
  readonly agentType: string;
  readonly actor: Actor;
}

/** Storage of completed sign-ins. */
export interface SignInKeeper {
  recordStart(change: SignInChange): Promise<void>;
  /** @throws AgentError */
  keep(change: SignInChange, files: SignInFiles): Promise<void>;
}

export interface AgentSignInsOptions extends Pick<ModuleContext, "gateways" | "now">, Pick<RunningSignInOptions, "run"> {
  readonly catalogue: Pick<AgentCatalogue, "check" | "entries">;
  readonly keeper: SignInKeeper;
  /** Defaults to `agentSignInTimeout`. */
  readonly timeoutMs?: number;
}

/** The running sign-ins of agents. Each lives in the memory of the gateway that runs its program. */
export class AgentSignIns {
  readonly #options: AgentSignInsOptions;
  readonly #signIns = new Map<string, RunningSignIn>();

  constructor(options: AgentSignInsOptions) {
    this.#options = options;
    options.gateways.serve<SignInCall>(SIGN_IN_CALL, (call) => this.#handleHere(call));
  }

  /**
   * Starts a sign-in, and cancels earlier ones: all of a member, or those of the gateway for the same agent.
   *
   * @param isPersonal whether it is for the caller's own sessions instead of the gateway
   * @throws GatewayError AGENT_NOT_FOUND, AGENT_UNAVAILABLE; OwnedElsewhereError
   */
  async start(
    request: AgentSignInRequest,
    { caller, isPersonal }: Pick<SignInRun, "caller" | "isPersonal">,
    actor: Actor,
  ): Promise<AgentSignIn> {
    const { catalogue, gateways, keeper, run, now, timeoutMs = LIMITS.agentSignInTimeout } = this.#options;
    const { agentType } = request;
    catalogue.check(agentType);
    const owner = isPersonal ? caller : null;
    // The worker that has the earlier ones.
    requireWorker(gateways, catalogue.entries.get(agentType)?.workerLabels ?? [], owner?.userId ?? agentType);
    const change = { owner, agentType, actor };
    await keeper.recordStart(change);
    for (const earlier of this.#signIns.values()) {
      if (isSameOwner(earlier.owner, owner) && (owner !== null || earlier.state.agentType === agentType)) void earlier.cancel();
    }
    const keep = (files: SignInFiles) => keeper.keep(change, files);
    const signIn = new RunningSignIn(request, { caller, isPersonal, run, keep, timeoutMs, now: now() });
    const { id } = signIn.state;
    this.#signIns.set(id, signIn);
    setTimeout(() => this.#signIns.delete(id), timeoutMs + KEEP_MS).unref();
    return signIn.state;
  }

  /**
   * Handles a request on the gateway that has the sign-in, and returns its state.
   *
   * @throws GatewayError NOT_FOUND, CONFLICT
   */
  async handle(call: SignInCall): Promise<AgentSignIn> {
    const state = (await this.#handleHere(call)) ?? (await this.#handleAtOthers(call));
    if (state === null) throw new GatewayError("NOT_FOUND", "No sign-in has this ID. It may have expired, or its gateway has ended.");
    return state;
  }

  /** Cancels all sign-ins. */
  close(): Promise<unknown> {
    return Promise.all([...this.#signIns.values()].map((signIn) => signIn.cancel()));
  }

  /** Asks all at once, so that one that hangs does not delay the one that has the sign-in. */
  #handleAtOthers(call: SignInCall): Promise<AgentSignIn | null> {
    const { gateways } = this.#options;
    return new Promise((resolve, reject) => {
      const asked = gateways.others.map((peer) =>
        gateways.call<AgentSignIn | null>(peer, SIGN_IN_CALL, call).then(
          (state) => state !== null && resolve(state),
          (error: unknown) => error instanceof Unreachable || reject(error),
        ),
      );
      void Promise.all(asked).then(() => resolve(null));
    });
  }

  async #handleHere(call: SignInCall): Promise<AgentSignIn | null> {
    const signIn = this.#signIns.get(call.signInId);
    if (signIn === undefined || !isSameOwner(signIn.owner, call.owner)) return null;
    if (call.action === "code") signIn.sendCode(call.code);
    if (call.action === "cancel") await signIn.cancel();
    return signIn.state;
  }
}

function isSameOwner(one: Person | null, other: Person | null): boolean {
  return one?.tenantId === other?.tenantId && one?.userId === other?.userId;
}

interface RunningSignInOptions extends Pick<SignInRun, "caller" | "isPersonal"> {
  /** See `runSignIn`. */
  readonly run: (signIn: SignInRun) => Promise<SignInFiles>;
  /** Stores the completed sign-in. */
  readonly keep: (files: SignInFiles) => Promise<void>;
  readonly timeoutMs: number;
  /** Time of the start, in Unix milliseconds. */
  readonly now: number;
}

/** A sign-in of an agent, from its start until it has ended. */
class RunningSignIn {
  /** Resolves when the agent's program has exited. */
  readonly ended: Promise<void>;
  /** See `SignInChange`. */
  readonly owner: Person | null;
  readonly #abort = new AbortController();
  #state: AgentSignIn;
  /** Whether it is too late to cancel. */
  #isStoring = false;
  #onCode: (code: string) => void = () => undefined;

  constructor({ agentType, methodId }: AgentSignInRequest, options: RunningSignInOptions) {
    const request = { agentType, ...(methodId === undefined ? {} : { methodId }) };
    const expiresAt = new Date(options.now + options.timeoutMs).toISOString();
    this.#state = { id: randomUUID(), ...request, status: "starting", methods: [], needsCode: false, expiresAt };
    this.owner = options.isPersonal ? options.caller : null;
    this.ended = this.#run(methodId, options);
  }

  get state(): AgentSignIn {
    return this.#state;
  }

  /** @throws GatewayError CONFLICT */
  sendCode(code: string): void {
    if (!this.#state.needsCode) throw new GatewayError("CONFLICT", "The sign-in does not wait for a code.");
    this.#onCode(code);
  }

  cancel(): Promise<void> {
    if (!this.#isStoring) this.#end("cancelled");
    return this.ended;
  }

  async #run(methodId: string | undefined, { caller, isPersonal, run, keep, timeoutMs }: RunningSignInOptions): Promise<void> {
    const late = `The sign-in was not completed within ${timeoutMs / 1000} s. Start it again.`;
    const timer = setTimeout(() => this.#end("failed", late), timeoutMs).unref();
    const { signal } = this.#abort;
    try {
      const files = await run({
        agentType: this.#state.agentType,
        methodId,
        caller,
        isPersonal,
        signal,
        report: (progress) => this.#report(progress),
        readCodes: (listener) => {
          this.#onCode = listener;
        },
      });
      clearTimeout(timer);
      this.#isStoring = !signal.aborted;
      if (this.#isStoring && files.size > 0) await keep(files);
      this.#end("complete");
    } catch (error) {
      clearTimeout(timer);
      this.#end("failed", agentFailure(error, "AGENT_UNAVAILABLE").message);
    }
  }

  #report(progress: SignInProgress): void {
    if (this.#abort.signal.aborted) return;
    this.#state = { ...this.#state, ...progress, ...(progress.url === undefined ? {} : { status: "waiting" }) };
  }

  /** Sets the final state, without the link and the code. The first call counts. */
  #end(status: "complete" | "failed" | "cancelled", cause?: string): void {
    if (this.#abort.signal.aborted) return;
    const { url: _url, message: _message, ...rest } = this.#state;
    this.#state = { ...rest, status, needsCode: false, ...(cause === undefined ? {} : { message: cause }) };
    this.#abort.abort();
  }
}

/** Handlers of `/api/v1/agent-sign-ins` and `/api/v1/me/agent-sign-ins`. */
export class AgentSignInsOperations implements rest.AgentSignInsOperations<Call>, rest.PersonalSignInsOperations<Call> {
  readonly #signIns: AgentSignIns;
  readonly #isPersonal: boolean;

  /** @param isPersonal whether it serves the sign-ins of the caller instead of the gateway */
  constructor(signIns: AgentSignIns, { isPersonal }: { isPersonal: boolean }) {
    this.#signIns = signIns;
    this.#isPersonal = isPersonal;
  }

  async start({ body }: rest.AgentSignInsStartInput, call: Call) {
    const { tenantId, userId } = call.membership;
    return {
      status: 202,
      body: await this.#signIns.start(body, { caller: { tenantId, userId }, isPersonal: this.#isPersonal }, call.actor),
    } as const;
  }

  async read({ signInId }: rest.AgentSignInsReadInput, call: Call) {
    return { status: 200, body: await this.#signIns.handle({ signInId, owner: this.#ownerOf(call), action: "read" }) } as const;
  }

  async sendCode({ signInId, body: { code } }: rest.AgentSignInsSendCodeInput, call: Call) {
    return { status: 200, body: await this.#signIns.handle({ signInId, owner: this.#ownerOf(call), action: "code", code }) } as const;
  }

  async cancel({ signInId }: rest.AgentSignInsCancelInput, call: Call) {
    return { status: 200, body: await this.#signIns.handle({ signInId, owner: this.#ownerOf(call), action: "cancel" }) } as const;
  }

  #ownerOf({ membership: { tenantId, userId } }: Call): Person | null {
    return this.#isPersonal ? { tenantId, userId } : null;
  }
}
