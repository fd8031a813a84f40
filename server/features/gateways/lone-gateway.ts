import { randomUUID } from "node:crypto";
import type { GatewayClaim } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { Drain } from "./drain.ts";
import { claimKey, type GatewayRegister, type OwnedQuery, type RegisteredGateway } from "./gateway-register.ts";

export interface LoneGatewayOptions extends Pick<ModuleContext, "now"> {
  readonly name: string;
  readonly version: string;
  readonly sessions: Pick<SessionDirectory, "tenants" | "ofTenant" | "all">;
  readonly drain: Pick<Drain, "begin" | "hasBegun" | "poll">;
}

/** The register of a gateway that has its data to itself. It owns the sessions that it has in memory. */
export class LoneGateway implements GatewayRegister {
  readonly #options: LoneGatewayOptions;
  readonly #id = randomUUID();
  readonly #startedAt: string;

  constructor(options: LoneGatewayOptions) {
    this.#options = options;
    this.#startedAt = new Date(options.now()).toISOString();
  }

  async gateways(): Promise<RegisteredGateway[]> {
    const { name, version, sessions, drain, now } = this.#options;
    const count = (await sessions.all()).length;
    return [
      {
        id: this.#id,
        name,
        address: null,
        version,
        state: drain.hasBegun ? "draining" : "serving",
        isDrained: drain.poll(),
        startedAt: this.#startedAt,
        lastBeatAt: new Date(now()).toISOString(),
        owns: count === 0 ? [] : [{ kind: "session", count }],
      },
    ];
  }

  runningTurns(): Promise<number> {
    return countRunningTurns(this.#options.sessions);
  }

  async drain(): Promise<void> {
    this.#options.drain.begin();
  }

  async claims({ gatewayId = this.#id, kind = "session", after, limit }: OwnedQuery): Promise<GatewayClaim[]> {
    if (gatewayId !== this.#id || kind !== "session") return [];
    const { name, sessions } = this.#options;
    const claims: GatewayClaim[] = [];
    for (const tenantId of await sessions.tenants()) {
      for (const { record } of await sessions.ofTenant(tenantId))
        claims.push({ kind, id: record.id, tenantId, owner: { id: gatewayId, name } });
    }
    return claims
      .filter((claim) => claimKey(claim) > after)
      .sort((one, other) => (one.id < other.id ? -1 : 1))
      .slice(0, limit);
  }

  async takeovers() {
    return [];
  }

  async moves(gatewayId: string) {
    return gatewayId === this.#id ? [] : null;
  }
}

/** Counts the turns that run on this gateway. */
export async function countRunningTurns(sessions: Pick<SessionDirectory, "all">): Promise<number> {
  return (await sessions.all()).filter(({ state, isHeld }) => state.active !== null && !isHeld).length;
}
