import type { SettingValues } from "../../generated/gateway/types.ts";
import type { AgentPermission } from "../agents/runtime/agent-runtime.ts";
import type { AgentSettings } from "../agents/runtime/agent-settings.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { Person } from "../core/request/membership.ts";
import type { Setting } from "./agent/settings/chosen-settings.ts";
import type { SessionRecord } from "./session-record.ts";

/** People who may approve the permission requests of agents: `session_creator`, `turn_starter`, and `role:` with the name of a role. */
export type ApproverList = readonly string[];

const MAX_ENTRIES = 50;
const ENTRY = /^(session_creator|turn_starter|role:[a-z][a-z0-9_-]{0,63})$/;
/** Describes the valid values of the setting. */
export const APPROVERS_FORM = `a list of 1 to ${MAX_ENTRIES} of "session_creator", "turn_starter" and "role:NAME"`;

/** IDs of options that stand for a mode. An agent reports the category of an option only when it runs. */
const MODE_OPTION = /mode(?!l)|permission|approv/i;

/** Somebody who wants to approve, and the people that the request belongs to. */
export interface Approval {
  readonly tenantId: string;
  readonly userId: string;
  /** Creator of the session; null for a decision about the sessions of others. */
  readonly creator: string | null;
  /** User who has started the turn. Default: the creator. */
  readonly starter?: string;
  readonly action: "approve requests" | "choose the mode" | "change the type";
}

export function isApproverList(value: unknown): value is ApproverList {
  const isEntry = (entry: unknown) => typeof entry === "string" && ENTRY.test(entry);
  return Array.isArray(value) && value.length > 0 && value.length <= MAX_ENTRIES && value.every(isEntry);
}

/** Whether a setting may decide whether an agent asks at all. */
export function isMode({ optionId, category }: Omit<Setting, "value">): boolean {
  return optionId === null || category === "mode" || MODE_OPTION.test(optionId);
}

/**
 * Returns the values that may decide whether an agent asks at all.
 *
 * @param reported settings of the running agent. Values that it has already are left out
 */
export function modeChoices({ modeId, options = {} }: SettingValues = {}, reported: AgentSettings | null = null): [string, unknown][] {
  const chosen = Object.entries(options).filter(([id, value]) => {
    const option = reported?.options.find(({ optionId }) => optionId === id);
    return option?.value !== value && isMode({ optionId: id, category: option?.category });
  });
  return modeId === undefined || modeId === reported?.modes?.currentModeId ? chosen : [["", modeId], ...chosen];
}

/** The settings and members of tenants, which are in higher layers. */
export interface ApproverSources {
  /** Returns null if the tenant has no restriction. @throws GatewayError CONFIG_UNAVAILABLE */
  readonly approversOf: (tenantId: string) => Promise<ApproverList | null>;
  /** Returns the name of a member's current role. */
  readonly roleOf: (tenantId: string, userId: string) => Promise<string | undefined>;
}

/** The rules that people create with "always allow", which are in a higher layer. */
export interface StandingApprovals {
  /** Stores the rules of a chosen option, if it has any. */
  keep(person: Person, record: SessionRecord, request: AgentPermission, optionId: string): Promise<void>;
  /** See `AgentContext.isAllowed`. */
  allows(person: Person, record: SessionRecord, request: AgentPermission, optionId?: string): Promise<boolean>;
  /** Records in the audit log that rules have answered a request. */
  audit(person: Person, record: SessionRecord, request: AgentPermission, turnId: string): Promise<void>;
}

/** Enforces the tenant's choice of who approves. An API key counts as its owner. */
export class Approvers {
  readonly #sources: ApproverSources;

  constructor(sources: ApproverSources) {
    this.#sources = sources;
  }

  /** @throws GatewayError FORBIDDEN, CONFIG_UNAVAILABLE */
  async admit({ tenantId, userId, creator, starter, action }: Approval): Promise<void> {
    const list = await this.#sources.approversOf(tenantId);
    if (list === null) return;
    if (list.includes("session_creator") && userId === creator) return;
    if (list.includes("turn_starter") && userId === (starter ?? creator)) return;
    const role = await this.#sources.roleOf(tenantId, userId);
    if (role !== undefined && list.includes(`role:${role}`)) return;
    throw new GatewayError("FORBIDDEN", `In this tenant, only these can ${action} of an agent: ${list.map(described).join(", ")}.`);
  }
}

function described(entry: string): string {
  if (entry === "session_creator") return "the creator of the session";
  return entry === "turn_starter" ? "whoever started the turn" : `the role ${entry.slice("role:".length)}`;
}
