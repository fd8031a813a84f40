import type { SetModeReceived, SetOptionReceived, SettingsHandlers } from "../../../generated/gateway/handlers.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { SettingValues } from "../../../generated/gateway/types.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { NO_CHOICES, wantedSettings } from "../agent/settings/chosen-settings.ts";
import { readChoices } from "../agent/settings/read-choices.ts";
import { type Approvers, isMode } from "../approvers.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import { checkMode } from "../state/setting-checks.ts";

/** Changes the modes and options of agents. */
export class SettingsService implements SettingsHandlers<SessionCall> {
  async setMode({ type, sessionId, modeId }: SetModeReceived, call: SessionCall) {
    await call.session.scope.admit(call);
    await call.session.agent.setMode(modeId, call.membership.userId);
    return { messageType: type, sessionId };
  }

  async setOption({ type, sessionId, optionId, value }: SetOptionReceived, call: SessionCall) {
    await call.session.scope.admit(call);
    await call.session.agent.setOption(optionId, value, call.membership.userId);
    return { messageType: type, sessionId };
  }
}

/** REST operations of `/api/v1/sessions/{sessionId}/settings`. */
export class SessionSettingsOperations implements rest.SessionSettingsOperations<SessionCall> {
  readonly #storage: Storage;
  readonly #approvers: Pick<Approvers, "admit">;

  constructor(storage: Storage, approvers: Pick<Approvers, "admit">) {
    this.#storage = storage;
    this.#approvers = approvers;
  }

  async read(_input: rest.SessionSettingsReadInput, { session }: SessionCall) {
    await session.lastSettings.load();
    return { status: 200, body: session.lastSettings.current } as const;
  }

  async update({ body }: rest.SessionSettingsUpdateInput, call: SessionCall) {
    const { reset, ...values } = body;
    await call.session.scope.admit(call);
    if (reset) {
      await this.#admitReset(call, values);
      await resetSettings(call.session, call.membership.userId, values.modeId);
    }
    await call.session.agent.changeSettings(values, call.membership.userId);
    return this.read({ sessionId: call.session.record.id }, call);
  }

  /** Only approvers discard a mode, or choose one after the reset. @throws GatewayError as `Approvers.admit` */
  async #admitReset(call: SessionCall, next: SettingValues): Promise<void> {
    const { lastSettings, record, log } = call.session;
    const { tenantId, userId } = call.membership;
    await lastSettings.load();
    const until = { epoch: record.epoch, seq: log.committedSeq };
    const choices = lastSettings.mayBeLogged ? await readChoices(this.#storage, record.id, until, call.logger) : NO_CHOICES;
    if (!wantedSettings(choices, next).some(isMode)) return;
    await this.#approvers.admit({ tenantId, userId, creator: record.createdBy, action: "choose the mode" });
  }
}

/**
 * Discards the choices of a session, and restarts its agent.
 *
 * @param nextModeId mode that is chosen afterwards. It is checked first, so that a wrong one does not leave the agent in its default mode
 * @throws GatewayError INVALID_MESSAGE; otherwise as `betweenTurns` and `activate`
 */
async function resetSettings(session: SessionRuntime, userId: string, nextModeId: string | undefined): Promise<void> {
  await session.lastSettings.load();
  if (nextModeId !== undefined && session.lastSettings.current.modes !== null) checkMode(session.lastSettings.current, nextModeId);
  await session.betweenTurns(true, async () => {
    const { commands: _, ...settings } = session.lastSettings.current;
    session.append([{ type: "settings.updated", ...settings, userId, isReset: true }]);
    await session.log.whenPersisted();
  });
  await session.agent.activate();
  await session.log.whenPersisted();
}
