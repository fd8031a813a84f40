import { isDeepStrictEqual } from "node:util";
import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type {
  Automation,
  AutomationPatch,
  AutomationTrigger,
  OverlapPolicy,
  PlannedRuns,
  RecordedRun,
} from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { hashVersion } from "../../core/request/etag.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { listed, pageNewestFirst } from "../../core/request/paging.ts";
import { checkPreconditions, created, rejectFixedFields, retryOnConflict, versioned } from "../../core/request/resource.ts";
import { newToken } from "../../core/security/tokens.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import { type Definition, definedPart, type StoredAutomation } from "./automation.ts";
import {
  findAutomation,
  landingPermissions,
  requireControl,
  requireLanding,
  requireOwn,
  requireRetention,
  runsSeenBy,
} from "./automation-access.ts";
import {
  type AutomationChange,
  type AutomationStore,
  deleteAutomation,
  insertAutomation,
  timetableOf,
  updateAutomation,
} from "./automation-store.ts";
import { checkCostLimit } from "./check-cost-limit.ts";
import { checkDefinition, checkHosts, checkReview, checkTriggers, type DefinitionChecks, type HostChecks } from "./check-definition.ts";
import { endPause } from "./limits/limit-store.ts";
import { fitsOwnSession, statedPolicy } from "./policy.ts";
import { toAutomation, toRun } from "./present-automation.ts";
import { addRun, asAdded, cancelRun, expectRuns, maxOpenRuns, type RunStore, runsAhead } from "./run-store.ts";
import { nextSlot, nextSlots, type Timetable } from "./triggers/schedule.ts";
import { type SealedWebhooks, webhookPath } from "./triggers/webhook-secrets.ts";

export interface AutomationsOperationsOptions extends DefinitionChecks, HostChecks, Pick<ModuleContext, "storage"> {
  readonly automations: AutomationStore;
  readonly runs: RunStore;
  readonly webhooks: SealedWebhooks;
}

/** `/api/v1/automations` */
export class AutomationsOperations implements rest.AutomationsOperations<Call> {
  readonly #options: AutomationsOperationsOptions;

  constructor(options: AutomationsOperationsOptions) {
    this.#options = options;
  }

  async list(request: rest.AutomationsListInput, call: Call) {
    const { automations } = this.#options;
    const { tenantId } = call.membership;
    const page = await pageNewestFirst(request, (before, limit) => automations.list(tenantId, before, limit));
    const latest = await this.#lastRuns(page.items, call);
    return listed(page, (automation) => this.#view(automation, latest.get(automation.id) ?? null, call));
  }

  async create({ body }: rest.AutomationsCreateInput, call: Call) {
    const { now } = this.#options;
    const { tenantId, userId } = call.membership;
    const { name, webhookSecret, overlap = defaultOverlap(body.triggers), ...settings } = body;
    requireRetention(body.retention, call.membership);
    requireLanding(body.policy, call.membership);
    const definition = { policy: {}, ...definedPart(settings), overlap };
    await checkDefinition(definition, definition, tenantId, this.#options);
    await checkCostLimit(definition, null, tenantId, this.#options);
    await checkHosts(definition, tenantId, this.#options);
    await checkReview(definition, tenantId, this.#options);
    const id = uuidv7();
    const time = now();
    const automation: StoredAutomation = {
      ...{ id, name, definition, number: 0, state: "active", problem: null, anchor: time, nextAt: null, sessionId: null, version: 1 },
      secrets: await this.#secretsOf({ id, definition, secrets: null }, webhookSecret, tenantId),
      ...{ createdBy: userId, createdAt: time, updatedAt: time },
    };
    const answer = this.#created(automation, await this.#webhookUrl(automation, call), time);
    const statements = insertAutomation(automation, LIMITS.automations, call.actor);
    await this.#transact(call, [...statements, ...call.storeResponse(this.#created(automation, null, time), answer)]).catch(
      (error: unknown) => {
        if (!isConditionFailure(error)) throw error;
        throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.automations} automations already. Delete one first.`);
      },
    );
    return answer;
  }

  async preview({ body: { triggers, count } }: rest.AutomationsPreviewInput) {
    const now = this.#options.now();
    checkTriggers(triggers, now);
    return { status: 200, body: await plannedRuns({ triggers, anchor: now }, now, count) } as const;
  }

  async read({ automationId }: rest.AutomationsReadInput, call: Call) {
    const automation = await this.#find(automationId, call);
    return this.#versioned(automation, call);
  }

  update({ automationId, body, ...preconditions }: rest.AutomationsUpdateInput, call: Call) {
    return retryOnConflict(async () => {
      const automation = await this.#find(automationId, call);
      const { now } = this.#options;
      const { tenantId } = call.membership;
      requireOwn(automation, call.membership, body.policy);
      requireRetention(body.retention, call.membership);
      checkPreconditions(preconditions, automation.version, "automation");
      rejectFixedFields(body, automation, { state: "Use the automation's endpoint /pause or /resume." });
      const { name = automation.name, webhookSecret, ...fields } = body;
      const given = definedPart(fields);
      const definition = merged(automation.definition, { policy: statedPolicy(automation.definition), ...without(given), ...given });
      await checkDefinition(definition, given, tenantId, this.#options);
      await checkCostLimit(definition, automation.definition, tenantId, this.#options);
      await checkHosts(definition, tenantId, this.#options);
      await checkReview(definition, tenantId, this.#options);
      const { triggers } = automation.definition;
      const keepsSession = fitsOwnSession({ definition: automation.definition, input: {} }, definition);
      const time = now();
      const change: AutomationChange = {
        name,
        definition,
        secrets: await this.#secretsOf({ ...automation, definition }, webhookSecret, tenantId),
        sessionId: keepsSession ? automation.sessionId : null,
        anchor: isDeepStrictEqual(definition.triggers, triggers) ? automation.anchor : time,
      };
      await this.#transact(call, updateAutomation(automation, change, "automation.changed", time, call.actor));
      return this.#versioned(await this.#find(automationId, call), call);
    });
  }

  delete({ automationId, ...preconditions }: rest.AutomationsDeleteInput, call: Call) {
    return retryOnConflict(async () => {
      const automation = await this.#find(automationId, call);
      requireControl(automation, call.membership);
      checkPreconditions(preconditions, automation.version, "automation");
      const open = await this.#options.runs.open(call.membership.tenantId, { automationId: automation.id });
      const cancelled = open.flatMap((run) => cancelRun(run, this.#options.now(), call.actor));
      await this.#transact(call, [...cancelled, ...deleteAutomation(automation, call.actor)]);
      return { status: 204 } as const;
    });
  }

  run({ automationId }: rest.AutomationsRunInput, call: Call) {
    const { runs, now } = this.#options;
    const id = uuidv7();
    return retryOnConflict(async () => {
      const automation = await this.#find(automationId, call);
      requireOwn(automation, call.membership);
      const open = await runs.open(call.membership.tenantId, { automationId });
      const ignoresPause = automation.state === "paused";
      const isSkipped = runsAhead(open, ignoresPause) >= maxOpenRuns(automation.definition);
      const added = { id, cause: "user", plannedAt: now(), ignoresPause } as const;
      const statements = addRun(automation, added, added.plannedAt, call.actor);
      const run = asAdded(automation, added, isSkipped);
      const answer = { status: 202, body: toRun(run) } as const;
      // Another run may have begun or ended in the meantime.
      const asExpected = expectRuns(1, id, run.status);
      await this.#transact(call, [...statements, asExpected, ...call.storeResponse(answer)]);
      return answer;
    });
  }

  pause({ automationId }: rest.AutomationsPauseInput, call: Call) {
    return retryOnConflict(async () => {
      const automation = await this.#find(automationId, call);
      requireControl(automation, call.membership);
      return this.#setState(automation, "paused", call);
    });
  }

  resume({ automationId }: rest.AutomationsResumeInput, call: Call) {
    return retryOnConflict(async () => {
      const automation = await this.#find(automationId, call);
      requireOwn(automation, call.membership);
      return this.#setState(automation, "active", call);
    });
  }

  rotateUrl({ automationId }: rest.AutomationsRotateUrlInput, call: Call) {
    return retryOnConflict(async () => {
      const { webhooks, now } = this.#options;
      const { tenantId } = call.membership;
      const automation = await this.#find(automationId, call);
      requireOwn(automation, call.membership);
      if (!hasWebhook(automation.definition)) throw new GatewayError("CONFLICT", "The automation has no webhook trigger.");
      const known = await webhooks.open(tenantId, automation);
      const secrets = await webhooks.seal(tenantId, automation.id, { ...known, path: newToken() });
      await this.#transact(call, updateAutomation(automation, { secrets }, "automation.changed", now(), call.actor));
      return { status: 200, body: (await this.#versioned(await this.#find(automation.id, call), call)).body } as const;
    });
  }

  async next({ automationId, count }: rest.AutomationsNextInput, call: Call) {
    const automation = await this.#find(automationId, call);
    return { status: 200, body: await plannedRuns(timetableOf(automation), this.#options.now(), count) } as const;
  }

  async runs({ automationId, ...page }: rest.AutomationsRunsInput, call: Call) {
    await this.#find(automationId, call);
    const { storage, runs } = this.#options;
    const found = await pageNewestFirst(page, (before, limit) => runs.list(call.membership.tenantId, automationId, before, limit));
    const seen = await runsSeenBy(storage, call.membership, found.items);
    return listed(found, (run) => seen(toRun(run)));
  }

  async #setState(automation: StoredAutomation, state: "active" | "paused", call: Call) {
    if (automation.state !== state) {
      const type = state === "active" ? "automation.resumed" : "automation.paused";
      const change = updateAutomation(automation, { state, problem: null }, type, this.#options.now(), call.actor);
      await this.#transact(call, [...change, ...(state === "active" ? endPause(automation.id) : [])]);
    }
    // The answer may be stored, so it has no secrets.
    const { webhookUrl: _secret, ...body } = (await this.#versioned(await this.#find(automation.id, call), call)).body;
    return { status: 200, body } as const;
  }

  #find(id: string, { membership: { tenantId } }: Call): Promise<StoredAutomation> {
    return findAutomation(this.#options.automations, tenantId, id);
  }

  async #versioned(automation: StoredAutomation, call: Call) {
    const latest = await this.#lastRuns([automation], call);
    const body = await this.#view(automation, latest.get(automation.id) ?? null, call);
    // Runs change the body, but not the version.
    return versioned(`${automation.version}.${hashVersion(body)}`, body);
  }

  /** Returns the last runs as the caller sees them, by the IDs of their automations. */
  async #lastRuns(automations: readonly StoredAutomation[], { membership }: Call): Promise<Map<string, RecordedRun>> {
    const { storage, runs } = this.#options;
    const ids = automations.map(({ id }) => id);
    const latest = await runs.latest(membership.tenantId, ids);
    const seen = await runsSeenBy(storage, membership, [...latest.values()]);
    return new Map([...latest].map(([id, run]) => [id, seen(toRun(run))]));
  }

  /** Returns the answer with a new automation, as it is once it waits for its first planned time. */
  #created(automation: StoredAutomation, webhookUrl: string | null, now: number) {
    const slot = nextSlot(timetableOf(automation), now);
    const body = toAutomation({ ...automation, nextAt: slot?.time ?? null }, null, webhookUrl);
    return created(`automations/${automation.id}`, `1.${hashVersion(body)}`, body);
  }

  async #view(automation: StoredAutomation, lastRun: RecordedRun | null, call: Call): Promise<Automation> {
    return toAutomation(automation, lastRun, await this.#webhookUrl(automation, call));
  }

  /** Returns null without a webhook trigger, and for callers who may not start the automation. */
  async #webhookUrl(automation: StoredAutomation, { membership, http }: Call): Promise<string | null> {
    const { tenantId, userId } = membership;
    if (automation.createdBy !== userId || !membership.may("automation:write")) return null;
    if (!landingPermissions(automation.definition.policy).every((needed) => membership.may(needed))) return null;
    const secrets = await this.#options.webhooks.open(tenantId, automation);
    return secrets === null ? null : http.gatewayUrl + webhookPath(tenantId, automation.id, secrets.path);
  }

  /** Returns the encrypted secrets of a changed webhook trigger; null without such a trigger. @throws GatewayError INVALID_MESSAGE */
  async #secretsOf(
    automation: Pick<StoredAutomation, "id" | "definition" | "secrets">,
    webhookSecret: string | undefined,
    tenantId: string,
  ): Promise<string | null> {
    const { webhooks } = this.#options;
    const trigger = automation.definition.triggers.find(({ type }) => type === "webhook");
    if (trigger?.type !== "webhook") {
      if (webhookSecret === undefined) return null;
      throw invalidField("/webhookSecret", "must be omitted without a webhook trigger");
    }
    const known = await webhooks.open(tenantId, automation);
    const signing = webhookSecret ?? known?.signing;
    if (signing === undefined && trigger.scheme !== "none")
      throw invalidField("/webhookSecret", `is required for the scheme ${trigger.scheme}`);
    return webhooks.seal(tenantId, automation.id, { path: known?.path ?? newToken(), ...omitUndefined({ signing }) });
  }

  #transact({ membership: { tenantId, userId } }: Call, statements: readonly Statement[]): Promise<void> {
    return transactAsMember(this.#options.storage, tenantId, userId, statements);
  }
}

async function plannedRuns(timetable: Timetable, now: number, count: number): Promise<PlannedRuns> {
  return { items: (await nextSlots(timetable, now, count)).map(({ time }) => new Date(time).toISOString()) };
}

/** Returns `queue` if skipping a run would lose an event or a request. A skipped planned run is made up for by the next one. */
function defaultOverlap(triggers: readonly AutomationTrigger[]): OverlapPolicy {
  return triggers.some(({ type }) => type === "event" || type === "webhook") ? "queue" : "skip";
}

function hasWebhook({ triggers }: Definition): boolean {
  return triggers.some(({ type }) => type === "webhook");
}

/** Returns the patch that removes what a new prompt, or new steps, replace. */
function without({ prompt, steps }: Pick<AutomationPatch, "prompt" | "steps">): { prompt?: null; steps?: null } {
  return { ...(prompt === undefined ? {} : { steps: null }), ...(steps === undefined ? {} : { prompt: null }) };
}

/** Applies a patch. Null removes a setting. */
function merged(definition: Definition, patch: { readonly [Name in keyof Definition]?: Definition[Name] | null | undefined }): Definition {
  const changed = Object.entries({ ...definition, ...omitUndefined(patch) }).filter(([, value]) => value !== null);
  return Object.fromEntries(changed) as unknown as Definition;
}
