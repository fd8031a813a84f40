import { LRUCache } from "lru-cache";
import type { AgentCheck, AgentSettings, SettingValues } from "../../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import type { AgentCatalogue, Catalogues } from "../../../agents/catalogue.ts";
import type { Podium } from "../../../agents/podium/podium.ts";
import type { AgentContext, AgentRuntime } from "../../../agents/runtime/agent-runtime.ts";
import type { TurnFailure } from "../../../agents/runtime/turn-outcome.ts";
import type { AgentTrial } from "../../../agents/tenant-agent.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { onWorker } from "../../../core/request/on-worker.ts";
import { SecretValues } from "../../../core/security/secret-values.ts";
import type { PersonalSummary } from "../../credential-scope.ts";
import type { AgentChecks } from "../agent-checks.ts";
import { withTrial } from "../launch-settings.ts";
import { redactedContext } from "../redaction.ts";
import { NO_CHOICES, wantedSettings } from "./chosen-settings.ts";
import { SettingsRestorer } from "./settings-restorer.ts";

/** Time for which the settings of an agent are kept, in ms. */
const CACHE_MS = 10 * 60_000;
const MAX_CACHED = 200;
/** Maximum wait for the commands of an ACP agent, in ms. It reports them after its session has opened, or never. */
const COMMANDS_MS = 1500;

type Caller = Pick<Membership, "tenantId" | "userId" | "key">;
/** A caller as JSON. `key` is null unless they use an API key. */
type SentCaller = Omit<Caller, "key"> & { readonly key?: null; readonly trial?: AgentTrial | undefined };

interface Offer {
  readonly settings: AgentSettings;
  /** Reason why the defaults of the agent's entry cannot be applied; null if they can. */
  readonly failure: TurnFailure | null;
}

interface CachedOffer {
  readonly offer: Promise<Offer>;
  readonly expiresAt: number;
  /** Set once the agent has answered. */
  settings?: AgentSettings;
}

export interface OfferedSettingsOptions extends Pick<ModuleContext, "now" | "gateways"> {
  readonly catalogues: Catalogues;
  readonly checks: Pick<AgentChecks, "check">;
  /** Returns null if the agent uses no key or sign-in of the caller. */
  readonly summaryFor: (caller: Caller, agentType: string) => Promise<PersonalSummary | null>;
  /** Null if no agents run on Podium. */
  readonly podium: Podium | null;
}

/** Finds out which modes and options agents offer, by starting them without a session. */
export class OfferedSettings {
  readonly #options: OfferedSettingsOptions;
  /** By tenant, agent type and personal keys, because the models can depend on the key. */
  readonly #cache = new LRUCache<string, CachedOffer>({ max: MAX_CACHED });
  readonly #ask: (agentType: string, caller: Caller) => Promise<Offer>;
  /** Tests whether an agent starts, like `AgentChecks`: the stored one, or that of a trial. */
  readonly checkStart: (agentType: string, caller: Caller, trial?: AgentTrial) => Promise<AgentCheck>;

  constructor(options: OfferedSettingsOptions) {
    this.#options = options;
    this.#ask = this.#onWorker("agents.offer", (agentType, caller) => this.#askHere(agentType, caller));
    this.checkStart = this.#onWorker("agents.check", (agentType, caller) => options.checks.check(agentType, caller));
  }

  /** Returns the settings of an agent in a new session. @throws GatewayError AGENT_NOT_FOUND, AGENT_UNAVAILABLE */
  async read(agentType: string, caller: Caller): Promise<AgentSettings> {
    const key = await this.#keyOf(agentType, caller, await this.#options.catalogues.of(caller.tenantId, agentType));
    const now = this.#options.now();
    const cached = this.#cache.get(key);
    const entry: CachedOffer =
      cached !== undefined && cached.expiresAt > now ? cached : { offer: this.#ask(agentType, caller), expiresAt: now + CACHE_MS };
    this.#cache.set(key, entry);
    try {
      entry.settings = (await entry.offer).settings;
      return entry.settings;
    } catch (error) {
      this.#cache.delete(key);
      throw error;
    }
  }

  /** Returns what `read` has found out lately. @param catalogue that of the caller's tenant */
  async known(agentType: string, caller: Caller, catalogue: AgentCatalogue): Promise<AgentSettings | undefined> {
    const cached = this.#cache.get(await this.#keyOf(agentType, caller, catalogue));
    return cached !== undefined && cached.expiresAt > this.#options.now() ? cached.settings : undefined;
  }

  async #keyOf(agentType: string, caller: Caller, catalogue: AgentCatalogue): Promise<string> {
    const { revision = "" } = catalogue.tenantAgent(agentType) ?? (await this.#options.summaryFor(caller, agentType)) ?? {};
    return `${caller.tenantId}/${agentType}/${revision}`;
  }

  /** Tests an agent like `AgentChecks`, and whether it accepts the defaults of its entry. */
  async check(agentType: string, caller: Caller): Promise<AgentCheck> {
    const { catalogues } = this.#options;
    const result = await this.checkStart(agentType, caller).catch((error: unknown): AgentCheck => {
      if (!(error instanceof GatewayError) || error.code !== "AGENT_UNAVAILABLE") throw error;
      return { ready: false, code: error.code, message: error.message, durationMs: 0 };
    });
    if (!result.ready || (await catalogues.of(caller.tenantId, agentType)).settings(agentType) === undefined) return result;
    const failure = await this.#ask(agentType, caller).then(
      (offer) => offer.failure,
      ({ code, message }: GatewayError) => ({ code, message }),
    );
    return failure === null ? result : { ...result, ready: false, ...failure };
  }

  /** Makes a function run on a worker with the agent's labels: always the same one, which then has installed the program. */
  #onWorker<Result>(
    name: string,
    task: (agentType: string, caller: SentCaller) => Promise<Result>,
  ): (agentType: string, caller: Caller, trial?: AgentTrial) => Promise<Result> {
    const { gateways, catalogues } = this.#options;
    const run = onWorker(gateways, name, (request: [string, SentCaller]) => task(...request));
    return async (agentType, { tenantId, userId, key }, trial) => {
      const catalogue = withTrial(await catalogues.of(tenantId, agentType), agentType, trial);
      catalogue.check(agentType);
      const caller = { tenantId, userId, trial, ...(key === null && { key }) };
      return run([agentType, caller], { labels: catalogue.entries.get(agentType)?.workerLabels ?? [], key: agentType });
    };
  }

  async #askHere(agentType: string, caller: SentCaller): Promise<Offer> {
    const { checks, catalogues, podium } = this.#options;
    let offer: Offer | undefined;
    const { message = "" } = await checks.check(agentType, caller, async (runtime, context) => {
      try {
        const catalogue = await catalogues.of(caller.tenantId, agentType);
        offer = await readOffer(runtime, context, catalogue.settings(agentType), catalogue.entries.get(agentType)?.runtime === "acp");
      } finally {
        await podium?.records.releaseSession(context.sessionId);
      }
    });
    if (offer === undefined) throw new GatewayError("AGENT_UNAVAILABLE", message);
    return offer;
  }
}

/** Starts an agent with the defaults of its entry, and shuts it down. */
async function readOffer(
  runtime: AgentRuntime,
  context: AgentContext,
  defaults: SettingValues | undefined,
  awaitsCommands: boolean,
): Promise<Offer> {
  const commandsReported = Promise.withResolvers<void>();
  let settings: AgentSettings = { modes: null, options: [], commands: [] };
  const restorer = new SettingsRestorer(wantedSettings(NO_CHOICES, defaults), ({ modes, options }) => {
    settings = { ...settings, modes, options: [...options] };
  });
  const listening: AgentContext = {
    ...context,
    // They do not affect the settings, and a slow one would exceed the time limit.
    launchSettings: { ...context.launchSettings, mcpServers: [] },
    settingsChanged: (reported) => restorer.settingsChanged(reported),
    commandsChanged: (commands) => {
      settings = { ...settings, commands: [...commands] };
      commandsReported.resolve();
    },
  };
  const redacted = redactedContext(listening, new SecretValues(context.launchSettings.secrets));
  const instance = await restorer.start(
    () => runtime.start(redacted),
    context.signal,
    () => undefined,
  );
  if (awaitsCommands) await waitAtMost(commandsReported.promise, COMMANDS_MS);
  await instance.close();
  return { settings, failure: restorer.failure };
}
