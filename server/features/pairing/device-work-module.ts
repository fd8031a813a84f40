import { isDeepStrictEqual } from "node:util";
import type { Operations } from "../../../generated/gateway/operations.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import type { JobDefinition } from "../../core/jobs/job.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { Call } from "../../core/request/call.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import { finishAll } from "../../core/util/queues.ts";
import { DEVELOPER } from "../../identity/people/auth/authenticator.ts";
import type { People } from "../../identity/people/people-module.ts";
import { orElse } from "../../repositories/failures.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { stopTurn, stopTurns } from "../../sessions/runtime/stop-turns.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { DeviceWork, PairedDevices } from "./paired-devices.ts";
import { workOfRequest } from "./work-of-request.ts";

type Stopping = "automationRuns" | "comparisons" | "landings" | "reviews" | "sessionProcesses" | "sessionPullRequests";

interface Needs {
  readonly parts: SessionParts;
  readonly people: People;
  readonly pairing: { readonly devices: PairedDevices };
  readonly automations: { readonly automations: { halt(tenantId: string, id: string, problem: string, actor: Actor): Promise<void> } };
  /** Returns the handlers of all modules, which are merged later. */
  readonly operations: () => Pick<Operations<SessionCall>, Stopping>;
}

/** Records the work that a successful request of a paired device has started. */
export type NoteDeviceWork = (caller: Membership, name: string, request: object, response: unknown) => Promise<void>;

/** Delay of the job, in ms, so that it also finds the turns that were being accepted during the revocation. */
const LATE_TURNS_MS = 1000;
const PAUSED = "A paired device that has since been revoked has set it up or changed it. Review it, and resume it.";
/** Ignores the errors of work that has ended. */
const unlessEnded = orElse(null, "NOT_FOUND", "SESSION_NOT_FOUND", "INVALID_STATE");

/** Stops what a paired device has started when it is revoked. A job follows for what has failed or was still being started. */
export function deviceWorkModule({ storage, logger, now }: ModuleContext, { parts, people, pairing: { devices }, ...needs }: Needs) {
  const { tenantId, userId } = DEVELOPER;
  const ofRevoked = () => Object.entries(devices.state.work).filter(([deviceId]) => !devices.has(deviceId));

  async function stop({ kind, id, sessionId = "" }: DeviceWork, deviceId: string): Promise<unknown> {
    const membership = await people.members.membership(DEVELOPER);
    const session = sessionId === "" ? null : await parts.directory.find(tenantId, sessionId);
    const call = new Call<SessionRuntime, Subscriber>({
      membership,
      session,
      connection: null,
      http: null,
      address: null,
      correlationId: deviceId,
      logger: () => logger,
    });
    const rest = needs.operations();
    const stops = {
      terminal: () => rest.sessionProcesses.delete({ sessionId, processId: id }, call),
      turn: () => stopTurn(call.session, id, userId),
      automation: () => needs.automations.automations.halt(tenantId, id, PAUSED, call.actor),
      run: () => rest.automationRuns.cancel({ runId: id }, call),
      landing: () => rest.landings.stop({ sessionId, landingId: id }, call),
      review: () => rest.reviews.stop({ sessionId, reviewId: id }, call),
      comparison: () => rest.comparisons.stop({ comparisonId: id }, call),
      merge: () => session?.record.pullRequest?.state === "open" && rest.sessionPullRequests.cancelAutoMerge({ sessionId }, call),
    };
    return stops[kind]();
  }

  /** Forgets each piece of work once it is stopped, so that a repetition does not stop what the user has resumed. */
  async function stopAll(): Promise<void> {
    const isRevoked = ({ pairedDeviceId }: { pairedDeviceId?: string }) => pairedDeviceId !== undefined && !devices.has(pairedDeviceId);
    const turns = (await parts.directory.ofTenant(tenantId)).map((session) => stopTurns(session, isRevoked));
    const others = ofRevoked().flatMap(([deviceId, all]) =>
      all.map(async (one) => {
        await stop(one, deviceId).catch(unlessEnded);
        await devices.update(({ work }) => ({ work: { ...work, [deviceId]: work[deviceId]?.filter((other) => other !== one) ?? [] } }));
      }),
    );
    await finishAll([...turns, ...others]);
  }

  const job: JobDefinition<object> = {
    type: "paired_device.stop_work",
    timeLimit: 120_000,
    waitsFor: "agents",
    removeWhenDone: true,
    async run() {
      await stopAll();
      await devices.update(({ work }) => ({ work: Object.fromEntries(Object.entries(work).filter(([, all]) => all.length > 0)) }));
    },
  };
  const schedule = async () => {
    await storage.transact(
      { kind: "registry", tenantId },
      addJob({ type: job.type, input: {}, priority: "high", runAt: now() + LATE_TURNS_MS }),
    );
  };
  devices.onRevoked.add(async () => {
    await stopAll().catch((error: unknown) => logger.warn({ error }, "stopping the work of a revoked device failed"));
    await schedule();
  });

  const note: NoteDeviceWork = async ({ pairedDeviceId: deviceId }, ...exchange) => {
    if (deviceId === undefined) return;
    const started = workOfRequest(...exchange);
    if (started !== null && !devices.state.work[deviceId]?.some((known) => isDeepStrictEqual(known, started))) {
      await devices.update(({ work }) => ({ work: { ...work, [deviceId]: [...(work[deviceId] ?? []), started] } }));
    }
    if (!devices.has(deviceId)) await schedule();
  };
  return {
    note,
    jobs: [job],
    tenantsToStart: async () => (ofRevoked().length > 0 ? [tenantId] : []),
    startTenant: async (started) => (started === tenantId && ofRevoked().length > 0 ? schedule() : undefined),
  } satisfies Module & { note: NoteDeviceWork };
}
