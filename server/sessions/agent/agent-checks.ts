import { randomUUID } from "node:crypto";
import { bulkhead } from "cockatiel";
import type { AgentCheck, AgentPricing, TurnUsage } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import { checkServers } from "../../agents/mcp/probe-servers.ts";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { type AgentContext, AgentError, checkRuntime, NO_TRANSCRIPTS } from "../../agents/runtime/agent-runtime.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import { serverFetch } from "../../agents/sandbox/network/server-fetch.ts";
import { withoutTools } from "../../agents/without-tools.ts";
import type { CreditLedger } from "../../billing/credit-ledger.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../core/storage/data-folder/remove-tree.ts";
import { createWorkspace } from "../../files/workspace/workspace.ts";
import { newRecord, type SessionRecord } from "../session-record.ts";
import { agentFailure } from "./agent-failure.ts";
import { type LaunchSettings, type StartingSession, withTrial } from "./launch-settings.ts";
import { type AgentLimit, needsSlot } from "./limit/agent-limit.ts";
import { ProxyMeter } from "./proxy-meter.ts";
import { RejectedHosts } from "./sandbox-reports.ts";
import { scratchSessionId } from "./scratch-sessions.ts";

/** Maximum duration of a check, in ms. Shorter than the default timeout of the SDK. */
const CHECK_MS = 25_000;

/** Each check may start a program. */
const CHECKS_AT_ONCE = 4;

export interface AgentChecksOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly catalogues: Catalogues;
  readonly launchSettings: Pick<LaunchSettings, "collect">;
  /** Without it, the key proxy rejects the requests of a check. */
  readonly ledger?: CheckLedger;
  readonly layout: Layout;
  readonly agentLimit?: Pick<AgentLimit, "acquire">;
  /** See `CHECK_MS`. */
  readonly timeoutMs?: number;
}

type Caller = Pick<Membership, "tenantId" | "userId"> & Partial<Pick<Membership, "key">> & Pick<StartingSession, "deletesIn" | "trial">;

/** A start of an agent on behalf of a session. It has no tools, and the caller accounts for its usage. */
export interface SideStart {
  /** The agent gets the credentials and restrictions of this session. */
  readonly session: Pick<SessionRecord, "createdBy" | "credentialScope" | "restrictions">;
  readonly meter: ProxyMeter;
}

/** Tests agents without a session of the tenant. */
export class AgentChecks {
  readonly #options: AgentChecksOptions;
  readonly #queue = bulkhead(CHECKS_AT_ONCE, Number.POSITIVE_INFINITY);

  constructor(options: AgentChecksOptions) {
    this.#options = options;
  }

  /**
   * Starts an agent, as for a new session of the caller, tests it, and shuts it down again.
   *
   * @param test replaces the test of the MCP servers and the runtime's own test
   * @throws GatewayError AGENT_NOT_FOUND
   */
  async check(agentType: string, caller: Caller, test = checkWithServers, side?: SideStart): Promise<AgentCheck> {
    withTrial(await this.#options.catalogues.of(caller.tenantId, agentType), agentType, caller.trial).check(agentType);
    return this.#queue.execute(() => this.#check(agentType, caller, test, side));
  }

  async #check(agentType: string, caller: Caller, test: typeof checkRuntime, side: SideStart | undefined): Promise<AgentCheck> {
    const { tenantId, userId, key, deletesIn, trial } = caller;
    const { catalogues, launchSettings, ledger, layout, now, logger, timeoutMs = CHECK_MS } = this.#options;
    const startedAt = performance.now();
    const duration = () => ({ durationMs: Math.round(performance.now() - startedAt) });
    const signal = AbortSignal.timeout(timeoutMs);
    const creator = { createdBy: userId, credentialScope: key === null ? "personal" : "shared" } as const;
    const fields = { agentType, name: "", projectId: null, metadata: {}, cwd: null, ...creator, ...side?.session };
    const session = newRecord(scratchSessionId(), fields, now());
    const workspace = layout.workspace(session.id);
    const hosts = new RejectedHosts();
    let sandbox: Sandbox | undefined;
    let freeSlot: (() => void) | undefined;
    let charges: CheckCharges | undefined;
    const secrets = new SecretValues([]);
    let reported: Pick<AgentCheck, "account"> = {};
    const settingsChanged: AgentContext["settingsChanged"] = ({ account }) => {
      reported = account === undefined ? {} : { account: secrets.removeFrom(account) };
    };
    try {
      await createWorkspace(layout, session.id);
      const collected = await launchSettings.collect({
        tenantId,
        session,
        workspace,
        signal,
        deletesIn,
        trial,
        filesPlaced: async () => undefined,
      });
      secrets.add(collected.secrets);
      const catalogue = withTrial(await catalogues.of(tenantId, agentType), agentType, trial);
      const launch = { entry: catalogue.entries.get(agentType), launchSettings: collected };
      const { entry, launchSettings: provided } = side === undefined ? launch : await withoutTools(launch);
      if (needsSlot(entry)) freeSlot = await this.#options.agentLimit?.acquire({ tenantId, userId }, signal);
      const { runtime } = catalogue.driven(agentType, entry);
      charges = ledger && checkCharges(ledger, { tenantId, userId }, session.id, entry?.pricing);
      sandbox = createSandbox({
        entry,
        meter: side?.meter ?? charges?.meter,
        launchSettings: provided,
        workspace,
        onSecrets: (tokens) => secrets.add(tokens),
        report: (event) => hosts.filter(event),
        withhold: (notice) => {
          hosts.withheld = notice;
        },
        // The caller does not see the causes of failures of the sandbox.
        warn: (message, detail) => logger.warn({ detail }, message),
      });
      const context = checkContext({ sessionId: session.id, launchSettings: provided, sandbox, workspace, signal, settingsChanged });
      await untilAborted(test(runtime, context), signal, () => notReady(timeoutMs));
      return { ready: true, ...reported, ...duration() };
    } catch (error) {
      return { ready: false, ...secrets.removeFrom(hosts.explain(agentFailure(error, "AGENT_UNAVAILABLE"))), ...reported, ...duration() };
    } finally {
      await Promise.resolve(sandbox?.close()).finally(freeSlot);
      await charges?.settle();
      // LaunchSettings can have written to the folder of the session, too.
      await removeSessionFiles(layout, session.id);
    }
  }
}

async function checkWithServers(...[runtime, context]: Parameters<typeof checkRuntime>): Promise<void> {
  await checkServers(context, serverFetch(context.launchSettings), CHECK_MS / 2);
  await checkRuntime(runtime, context);
}

type GivenContext = Pick<AgentContext, "sessionId" | "launchSettings" | "sandbox" | "workspace" | "signal" | "settingsChanged">;

/** Returns the context of an agent that nobody uses. */
function checkContext(given: GivenContext): AgentContext {
  return {
    ...given,
    mcpServers: [],
    host: () => null,
    commandsChanged: ignore,
    activityStarted: ignore,
    memory: { read: async () => null, write: async () => undefined },
    transcripts: NO_TRANSCRIPTS,
    conversation: { count: async () => 0, newest: async () => [], events: async () => [], cost: async () => null, file: async () => null },
    keepFile: async () => null,
    starting: ignore,
    warn: ignore,
  };
}

function ignore(): void {}

function notReady(ms: number): AgentError {
  return new AgentError(
    {
      code: "UPSTREAM_TIMEOUT",
      message: `The agent was not ready within ${ms / 1000} s. If its program is downloaded when it is first used, test it again.`,
    },
    { isSafe: true },
  );
}

type CheckLedger = Pick<CreditLedger, "forSession" | "chargeCheck">;

/** Account of an agent that runs without a session. */
interface CheckCharges {
  readonly meter: ProxyMeter;
  /** Charges the requests that the key proxy has counted. Call it when the sandbox is closed. */
  settle(): Promise<void>;
}

/** Charges the requests of a check to its caller, like those of a turn. */
function checkCharges(
  ledger: CheckLedger,
  { tenantId, userId }: Pick<Membership, "tenantId" | "userId">,
  sessionId: string,
  pricing: AgentPricing | undefined,
): CheckCharges {
  const turnId = randomUUID();
  const credits = ledger.forSession(tenantId, sessionId, pricing);
  const meter = new ProxyMeter({ pricing: () => pricing, needTurn: () => false });
  let usage: TurnUsage | null = null;
  let reserved = 0;
  meter.begin({
    covered: 0,
    async cover({ total, least }) {
      try {
        reserved = (await credits.reserve({ turnId, userId }, Math.max(total, reserved + 1), least))?.amount ?? 0;
        return least;
      } catch (error) {
        if (error instanceof GatewayError) return 0;
        throw error;
      }
    },
    emit(event) {
      usage = event;
    },
  });
  const settle = async () => {
    meter.end(false);
    if (reserved > 0) await ledger.chargeCheck(tenantId, sessionId, turnId, usage === null ? 0 : credits.cost(usage).total);
  };
  return { meter, settle };
}
