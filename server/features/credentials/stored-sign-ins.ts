import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { SignInFiles } from "../../agents/runtime/sign-in-context.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition, JobType } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { platformEvent } from "../../core/platform/platform-entry.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { SignInChange, SignInKeeper } from "../../sessions/sign-ins/agent-sign-ins.ts";
import type { SignInStore, StoredSignIn } from "./sign-in-store.ts";

interface Removal {
  readonly userId: string;
  /** Unix milliseconds. A member who has joined again keeps later sign-ins. */
  readonly removedAt: number;
}

const REMOVAL_JOB: JobType<Removal> = "credential.remove_personal";
const LAST_SIGNER = "SELECT actor FROM journal WHERE subject = ? AND type = 'agent.signed_in' ORDER BY sequence DESC LIMIT 1";

export interface StoredSignInsOptions extends Pick<ModuleContext, "storage" | "platform" | "gateways" | "now"> {
  readonly store: SignInStore;
  readonly members: Pick<MemberDirectory, "current">;
  /**
   * Called when a sign-in has changed.
   *
   * @param owner null for the gateway
   * @param agentTypes undefined for all
   */
  readonly onChange: (owner: Person | null, agentTypes?: readonly string[]) => Promise<void>;
}

/** Changes the stored sign-ins, and records that in the journal of the tenant or the operators. */
export class StoredSignIns implements SignInKeeper {
  readonly #options: StoredSignInsOptions;
  readonly #claims: ReturnType<ModuleContext["gateways"]["queue"]>;

  constructor(options: StoredSignInsOptions) {
    this.#options = options;
    this.#claims = options.gateways.queue("sign-ins");
  }

  /** Deletes the sign-ins of a removed member, and takes their keys from running agents. */
  readonly removalJob: JobDefinition<Removal> = {
    type: REMOVAL_JOB,
    timeLimit: 60_000,
    removeWhenDone: true,
    run: async ({ userId, removedAt }, { tenantId }) => {
      await this.#options.store.deleteUntil({ tenantId, userId }, removedAt);
      await this.#options.onChange({ tenantId, userId });
    },
  };

  /** Returns the statements that schedule `removalJob`. */
  scheduleRemoval(userId: string): Statement[] {
    return addJob({ type: REMOVAL_JOB, input: { userId, removedAt: this.#options.now() } });
  }

  list(owner: Person | null): Promise<StoredSignIn[]> {
    return this.#options.store.list(owner);
  }

  /** @throws GatewayError FORBIDDEN */
  async recordStart({ owner, agentType, actor }: SignInChange): Promise<void> {
    const { storage, platform, now } = this.#options;
    const draft = { type: "agent.sign_in_started", subject: `agents/${agentType}`, data: {} } as const;
    if (owner === null) return void (await platform.transact([platformEvent(actor, draft, now())]));
    await this.#requireMember(owner);
    const entry = eventEntry(actor, { type: "personal_sign_in.started", subject: `members/${owner.userId}`, data: { agentType } });
    await storage.transact({ kind: "registry", tenantId: owner.tenantId }, [entry]);
  }

  async keep(change: SignInChange, files: SignInFiles): Promise<void> {
    const { store, members } = this.#options;
    const { owner, agentType } = change;
    if (owner !== null && (await members.current(owner.tenantId, owner.userId)) === null) {
      throw new AgentError({ code: "AGENT_UNAVAILABLE", message: "You are no longer a member of the tenant." }, { isSafe: true });
    }
    await store.write(owner, agentType, files);
    try {
      await this.#changed(change, "created");
    } catch (error) {
      // A removal since the check above does not know these files.
      if (error instanceof GatewayError && error.code === "FORBIDDEN") await store.delete(owner, agentType);
      throw error;
    }
  }

  /**
   * Makes a sign-in of the gateway the personal one of the operator who has made it.
   *
   * @throws GatewayError NOT_FOUND, FORBIDDEN, CONFLICT
   */
  claim(change: SignInChange & { readonly owner: Person }): Promise<void> {
    const { store, platform } = this.#options;
    const { owner, agentType } = change;
    // Two copies would spend each other's refresh token.
    return this.#claims.run(agentType, async () => {
      await this.#requireMember(owner);
      const stored = await store.find(null, agentType);
      if (stored === null) throw new GatewayError("NOT_FOUND", "No unused sign-in of this agent is stored.");
      const [signer] = await platform.query<{ actor: string }>(LAST_SIGNER, [`agents/${agentType}`]);
      if (signer !== undefined && signer.actor.replace(/^\w+:/, "") !== owner.userId) {
        throw new GatewayError("FORBIDDEN", "Another operator has made this sign-in, and only they can take it. Sign in yourself.");
      }
      if ((await store.find(owner, agentType)) !== null) {
        throw new GatewayError("CONFLICT", "You already have a personal sign-in of this agent. Delete one of the two.");
      }
      await this.keep(change, await store.read(stored));
      await this.signOut({ ...change, owner: null });
    });
  }

  /** @throws GatewayError NOT_FOUND */
  async signOut(change: SignInChange): Promise<void> {
    if (!(await this.#options.store.delete(change.owner, change.agentType))) {
      throw new GatewayError("NOT_FOUND", "No sign-in of this agent is stored.");
    }
    await this.#changed(change, "deleted");
  }

  /** An operator need not be a member of any tenant. */
  async #requireMember({ tenantId, userId }: Person): Promise<void> {
    if ((await this.#options.members.current(tenantId, userId)) !== null) return;
    throw new GatewayError("FORBIDDEN", "A sign-in serves only your own sessions, but you are not a member of the tenant. Join it first.");
  }

  async #changed({ owner, agentType, actor }: SignInChange, how: "created" | "deleted"): Promise<void> {
    const { storage, platform, onChange, now } = this.#options;
    await onChange(owner, [agentType]);
    if (owner === null) {
      const type = how === "created" ? "agent.signed_in" : "agent.signed_out";
      return void (await platform.transact([platformEvent(actor, { type, subject: `agents/${agentType}`, data: {} }, now())]));
    }
    const states = how === "created" ? { before: null, after: { agentType } } : { before: { agentType }, after: null };
    const entry = eventEntry(actor, {
      type: `personal_sign_in.${how}`,
      subject: `members/${owner.userId}`,
      data: { agentType },
      ...states,
    });
    await transactAsMember(storage, owner.tenantId, owner.userId, [entry]);
  }
}
