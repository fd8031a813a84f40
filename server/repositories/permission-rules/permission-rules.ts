import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { listed, pageNewestFirst } from "../../core/request/paging.ts";
import { type Columns, fromRows, toSql } from "../../core/storage/columns.ts";
import { byUser, eventEntry, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import type { StandingApprovals } from "../../sessions/approvers.ts";
import { isUnattended } from "../../sessions/session-kinds.ts";
import { type SessionRecord, workspaceOf } from "../../sessions/session-record.ts";
import { allows, type Grant, grantsOf } from "./grants.ts";

/** The sessions to which a rule applies. */
interface RuleTarget {
  readonly repositoryId: string;
  readonly repositoryName: string;
  readonly agentType: string;
}

interface RuleFields extends RuleTarget, Grant {
  readonly id: string;
  readonly userId: string;
  /** Unix milliseconds. */
  readonly createdAt: number;
}

interface StoredRule extends RuleFields {
  /** Position in the order of creation. */
  readonly number: number;
}

const FIELDS: Columns<RuleFields> = {
  id: "id",
  userId: "user_id",
  repositoryId: "repository_id",
  repositoryName: "repository_name",
  agentType: "agent_type",
  scope: "scope",
  pattern: "pattern",
  createdAt: "created_at",
};

const COLUMNS: Columns<StoredRule> = { ...FIELDS, number: "number" };

type PermissionRulesOptions = Pick<ModuleContext, "storage" | "now">;

/**
 * The table `permission_rules`, and `/api/v1/me/permission-rules`. Only the answer of a person creates a rule. The files in which agents
 * keep their own rules are never read, because an agent can write them.
 */
export class PermissionRules implements StandingApprovals, rest.PermissionRulesOperations<Call> {
  readonly #options: PermissionRulesOptions;

  constructor(options: PermissionRulesOptions) {
    this.#options = options;
  }

  async keep(person: Person, record: SessionRecord, request: AgentPermission, optionId: string): Promise<void> {
    const { storage, now } = this.#options;
    const { tenantId, userId } = person;
    const target = targetOf(record);
    const chosen = target && this.#chosen(record, request, optionId);
    if (target === null || chosen === null) return;
    const all = await this.#read(person);
    const known = all.filter((rule) => appliesTo(rule, target));
    const added = chosen.grants.filter((grant) => !known.some(({ scope, pattern }) => scope === grant.scope && pattern === grant.pattern));
    if (added.length === 0) return;
    const statements = added.flatMap((grant) => insertion({ ...target, ...grant, id: randomUUID(), userId, createdAt: now() }));
    const oldest = all.slice(LIMITS.permissionRules - added.length).map(({ id }) => deletion(userId, id));
    await transactAsMember(storage, tenantId, userId, [...statements, ...oldest]);
  }

  async allows(person: Person, record: SessionRecord, request: AgentPermission, optionId?: string): Promise<boolean> {
    const target = targetOf(record);
    if (target === null || (optionId !== undefined && !this.#chosen(record, request, optionId)?.isComplete)) return false;
    const granted = (await this.#read(person)).filter((rule) => appliesTo(rule, target));
    return allows(granted, request, workspaceOf(this.#options.storage.layout, record));
  }

  async audit({ tenantId, userId }: Person, { id }: SessionRecord, { kind }: AgentPermission, turnId: string): Promise<void> {
    const data = { turnId, ...omitUndefined({ kind }) };
    const draft = { type: "permission_rule.applied", subject: `sessions/${id}`, data, before: null, after: { approved: true } } as const;
    await this.#options.storage.transact({ kind: "registry", tenantId }, [eventEntry(byUser(userId), draft)]);
  }

  async list(request: rest.PermissionRulesListInput, { membership }: Call) {
    const page = await pageNewestFirst(request, (before, limit) => this.#read(membership, before, limit));
    return listed(page, ({ id, repositoryId, repositoryName, agentType, scope, pattern, createdAt }) => ({
      id,
      repositoryId,
      repositoryName,
      agentType,
      scope,
      pattern,
      createdAt: new Date(createdAt).toISOString(),
    }));
  }

  async delete({ ruleId }: rest.PermissionRulesDeleteInput, { membership: { tenantId, userId }, actor }: Call) {
    const states = { before: { ruleId }, after: null };
    const entry = journalEntry(actor, { type: "permission_rule.deleted", subject: `members/${userId}`, data: { ruleId }, ...states });
    try {
      await this.#options.storage.transact({ kind: "registry", tenantId }, [{ ...deletion(userId, ruleId), expectChanges: 1 }, entry]);
    } catch (error) {
      throw isConditionFailure(error) ? new GatewayError("NOT_FOUND", "The permission rule does not exist.") : error;
    }
    return { status: 204 } as const;
  }

  #chosen(record: SessionRecord, request: AgentPermission, optionId: string) {
    const option = request.options.find((offered) => offered.optionId === optionId);
    return option === undefined ? null : grantsOf(request, option, workspaceOf(this.#options.storage.layout, record));
  }

  /** Lists the rules of a person, newest first. */
  async #read({ tenantId, userId }: Person, before = Number.MAX_SAFE_INTEGER, limit = 2 * LIMITS.permissionRules): Promise<StoredRule[]> {
    const sql = "SELECT * FROM permission_rules WHERE user_id = ? AND number < ? ORDER BY number DESC LIMIT ?";
    return fromRows(COLUMNS, await this.#options.storage.query({ kind: "registry", tenantId }, sql, [userId, before, limit]));
  }
}

/** Returns the statement that deletes all rules of a member. */
export function deleteRulesOf(userId: string): Statement {
  return { sql: "DELETE FROM permission_rules WHERE user_id = ?", params: [userId] };
}

/** Returns the statement that deletes everybody's rules for a repository. */
export function deleteRulesIn(repositoryId: string): Statement {
  return { sql: "DELETE FROM permission_rules WHERE repository_id = ?", params: [repositoryId] };
}

/** Returns null for a session without a clone, and for one whose prompts can be text of strangers in a member's name. */
function targetOf(record: SessionRecord): RuleTarget | null {
  const { source, agentType, restrictions, inPlaceFolder } = record;
  if (inPlaceFolder !== null || restrictions !== null || isUnattended(record)) return null;
  return source && { repositoryId: source.repositoryId, repositoryName: source.name, agentType };
}

function appliesTo(rule: RuleTarget, { repositoryId, agentType }: RuleTarget): boolean {
  return rule.repositoryId === repositoryId && rule.agentType === agentType;
}

/** The journal omits the pattern, because it may come from a private session. */
function insertion(rule: RuleFields): Statement[] {
  const { id: ruleId, userId } = rule;
  const { names, placeholders, values } = toSql(FIELDS, rule);
  const states = { before: null, after: { ruleId } };
  return [
    { sql: `INSERT INTO permission_rules (${names}) VALUES (${placeholders})`, params: values },
    journalEntry(byUser(userId), { type: "permission_rule.created", subject: `members/${userId}`, data: { ruleId }, ...states }),
  ];
}

function deletion(userId: string, id: string): Statement {
  return { sql: "DELETE FROM permission_rules WHERE id = ? AND user_id = ?", params: [id, userId] };
}
