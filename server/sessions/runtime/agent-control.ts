import type { SettingValues } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import { type Approvers, modeChoices } from "../approvers.ts";
import { closingError, sessionArchived } from "../errors.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionRecord } from "../session-record.ts";
import { checkMode, checkOption, inOptions, type OptionFields } from "../state/setting-checks.ts";
import type { SessionLoop } from "./session-loop.ts";

export interface AgentControlOptions {
  readonly record: SessionRecord;
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  /** Returns the driver of the current agent. */
  readonly driver: () => SessionDriver;
  readonly approvers: Approvers;
  readonly assertPlaced: () => void;
  readonly assertNoTerminal: () => void;
}

/** Starts the agent of a session and changes its settings. */
export class AgentControl {
  readonly #options: AgentControlOptions;

  constructor(options: AgentControlOptions) {
    this.#options = options;
  }

  /**
   * Starts the agent unless it is running. Resolves when the agent is ready or running a turn.
   *
   * @throws GatewayError the code of the failure if the agent cannot be started; SESSION_ARCHIVED; see `closingError` while the
   * session is closing
   */
  async activate(): Promise<void> {
    const { loop, log } = this.#options;
    for (;;) {
      const { status, closing } = loop.state;
      if (closing === "archived") throw sessionArchived();
      if (closing !== null) throw closingError(closing);
      if (status === "ready" || status === "running" || status === "waiting") return;
      log.assertNotStalled();
      this.#options.assertPlaced();
      this.#options.assertNoTerminal();
      loop.dispatch({ kind: "activate" });
      const failure = await loop.nextStatusChange();
      if (failure !== null) throw new GatewayError(failure.code, failure.message);
    }
  }

  /** Starts the agent for a turn that is expected. Stopping that turn abandons the start, and with it the set-up command. */
  startAhead(): void {
    this.#options.log.assertNotStalled();
    this.#options.assertPlaced();
    this.#options.loop.dispatch({ kind: "activate", isAhead: true });
  }

  /**
   * Changes settings of the agent, starting the agent if necessary. Resolves when the changes are committed. Changes nothing if one of
   * them is invalid.
   *
   * @param fields paths of an option in the request, for errors
   * @throws GatewayError INVALID_MESSAGE for an unknown setting or an invalid value, FORBIDDEN for a mode of somebody who may not approve,
   * AGENT_FAILED, UPSTREAM_TIMEOUT; otherwise as `activate`
   */
  async changeSettings({ modeId, options = {} }: SettingValues, userId: string, fields: OptionFields = inOptions): Promise<void> {
    const { record, loop, log, driver, approvers } = this.#options;
    const changed = Object.entries(options);
    if (modeId === undefined && changed.length === 0) return;
    await this.activate();
    if (modeId !== undefined) checkMode(loop.state.settings, modeId);
    for (const [optionId, value] of changed) checkOption(loop.state.settings, optionId, value, fields(optionId));
    const modes = modeChoices({ ...omitUndefined({ modeId }), options }, loop.state.settings);
    if (modes.length > 0) await approvers.admit({ tenantId: log.tenantId, userId, creator: record.createdBy, action: "choose the mode" });
    if (modeId !== undefined) await driver().setMode(modeId, userId);
    for (const [optionId, value] of changed) await driver().setOption(optionId, value, userId);
    await log.whenPersisted();
  }

  /** Shuts the agent down as soon as no turn runs, so that the next turn starts it with its current launch settings. */
  outdate(): void {
    const { loop, driver } = this.#options;
    driver().outdate?.();
    loop.dispatch({ kind: "outdated" });
  }

  /** Switches the agent to another mode. Otherwise like `changeSettings`. */
  setMode(modeId: string, userId: string): Promise<void> {
    return this.changeSettings({ modeId }, userId);
  }

  /**
   * Sets an option of the agent. Otherwise like `changeSettings`.
   *
   * @param idField path of the option's ID in the request, for errors
   */
  setOption(optionId: string, value: string | boolean, userId: string, idField = "/optionId"): Promise<void> {
    return this.changeSettings({ options: { [optionId]: value } }, userId, () => ({ id: idField, value: "/value" }));
  }
}
