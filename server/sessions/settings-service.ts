import type { SetModeReceived, SetOptionReceived, SettingsHandlers } from "../../generated/gateway/handlers.ts";
import type * as rest from "../../generated/gateway/operations.ts";
import type { SessionCall } from "./session-call.ts";
import type { SessionRuntime } from "./session-runtime.ts";

/** Changes the modes and options of agents. */
export class SettingsService implements SettingsHandlers<SessionCall> {
  async setMode({ type, sessionId, modeId }: SetModeReceived, call: SessionCall) {
    await call.session.agent.setMode(modeId, call.membership.userId);
    return { messageType: type, sessionId };
  }

  async setOption({ type, sessionId, optionId, value }: SetOptionReceived, call: SessionCall) {
    await call.session.agent.setOption(optionId, value, call.membership.userId);
    return { messageType: type, sessionId };
  }
}

/** REST operations of `/api/v1/sessions/{sessionId}/settings`. */
export class SessionSettingsOperations implements rest.SessionSettingsOperations<SessionCall> {
  async read(_input: rest.SessionSettingsReadInput, { session }: SessionCall) {
    await session.lastSettings.load();
    return { status: 200, body: session.lastSettings.current } as const;
  }

  async update({ body }: rest.SessionSettingsUpdateInput, call: SessionCall) {
    const { reset, ...values } = body;
    if (reset) await resetSettings(call.session, call.membership.userId);
    await call.session.agent.changeSettings(values, call.membership.userId);
    return this.read({ sessionId: call.session.record.id }, call);
  }
}

/** Discards the choices of a session, and restarts its agent. @throws GatewayError as `betweenTurns` and `activate` */
async function resetSettings(session: SessionRuntime, userId: string): Promise<void> {
  await session.lastSettings.load();
  await session.betweenTurns(true, async () => {
    const { commands: _, ...settings } = session.lastSettings.current;
    session.append([{ type: "settings.updated", ...settings, userId, isReset: true }]);
    await session.log.whenPersisted();
  });
  await session.agent.activate();
  await session.log.whenPersisted();
}
