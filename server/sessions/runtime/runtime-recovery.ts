import type { PendingWork } from "../history/pending-work.ts";
import type { FormerAgent } from "../hosting/agent-hosts.ts";
import { type ContinuedTurn, continuedState, passOn } from "../hosting/continue-session.ts";
import { readUnloggedUsage } from "../hosting/usage-record.ts";
import type { SessionServices } from "../session-services.ts";
import type { TurnGuidance } from "../state/guidance.ts";
import type { OpenTurn, ReadTurn } from "../state/open-turn.ts";
import { resume } from "../state/session-machine.ts";
import { endForkedTurn, recover } from "../state/session-recovery.ts";
import type { EffectRunnerOptions } from "./effect-runner.ts";
import { RemoteDriver } from "./remote-driver.ts";
import type { SessionLoopOptions } from "./session-loop.ts";

interface RuntimeRecoveryOptions
  extends Pick<EffectRunnerOptions, "loop" | "log" | "driver" | "slot" | "hosts" | "logger">,
    Pick<SessionLoopOptions, "charges" | "files" | "lastSettings" | "pauses" | "projection" | "telemetry"> {
  readonly services: Pick<SessionServices, "storage" | "now">;
}

/** Ends or continues the work that is open in the log of a session which was just loaded or forked. */
export class RuntimeRecovery {
  /** Resolves when the events of `recover` are committed, or delayed by a full disk. Null from then on, and if there are none. */
  pending: Promise<void> | null = null;
  readonly #options: RuntimeRecoveryOptions;

  constructor(options: RuntimeRecoveryOptions) {
    this.#options = options;
  }

  /** Restores the work that the agent continues by itself. Call it before `recover` or `continue`. */
  awaitBackground(work: PendingWork | null): void {
    const { loop } = this.#options;
    if (work !== null) loop.continueFrom({ ...loop.state, ...work });
  }

  /** Ends the turn that a restart of the gateway interrupted. */
  async recover(interrupted: OpenTurn | null, guidance?: TurnGuidance): Promise<void> {
    const { loop, log } = this.#options;
    const turn = interrupted && (await this.#withUnloggedUsage(interrupted));
    const step = recover(loop.state, turn, guidance);
    loop.apply(step);
    if (step.events.length === 0) return;
    const end = () => {
      this.pending = null;
    };
    this.pending = log.whenPersisted().then(end, end);
  }

  /**
   * Continues with the agent of a former gateway, and with the turn that it was running.
   *
   * @param former null if the gateway ended before it had started the agent
   * @param hasWaited whether the log records that the turn waits
   */
  async continue(former: FormerAgent | null, turn: ContinuedTurn | null, hasWaited: boolean): Promise<void> {
    const { loop, slot, hosts, charges, files, lastSettings, projection, telemetry, logger } = this.#options;
    await lastSettings.load();
    loop.continueFrom(continuedState(loop.state, former?.agent ?? null, turn, lastSettings.current));
    if (turn !== null) {
      const { turnId } = turn.turn;
      hosts.open(turnId);
      void files.continueTurn(turnId).catch((error: unknown) => logger.warn({ error }, "reading the start of a turn failed"));
      telemetry.turnStarted(turnId);
      projection.resume(turn.requests);
      await charges.resume(turn.turn, turn.usage).catch((error: unknown) => logger.warn({ error }, "reserving credits failed"));
      if (loop.state.active?.phase !== "starting") charges.prompted(turnId, turn.turn.startedBy === "agent");
    }
    const driver = this.#options.driver();
    if (former === null) {
      void slot.activate(hasWaited);
    } else if (driver instanceof RemoteDriver) {
      slot.inherit();
      driver.resume(former);
      passOn(driver, loop.state, former.agent, turn);
    }
  }

  /** Ends the turn that was open at the event from which this session was forked. */
  endForkedTurn(cut: ReadTurn | null): void {
    const { loop } = this.#options;
    loop.apply(endForkedTurn(loop.state, cut));
  }

  /** Starts the turns that were queued when the session was loaded. */
  resume(): void {
    const { services, loop, pauses } = this.#options;
    loop.apply(resume(loop.state, services.now(), pauses));
  }

  /** Adds what the key proxy has counted after the loss of the turn's gateway. */
  async #withUnloggedUsage(turn: OpenTurn): Promise<OpenTurn> {
    const { services, log, charges, logger } = this.#options;
    const usage = await readUnloggedUsage(services.storage.layout.usageRecord(log.id), turn).catch((error: unknown) => {
      logger.warn({ error }, "reading the recorded usage of a turn failed");
      return null;
    });
    return usage === null ? turn : { ...turn, usage: await charges.priced(turn.turnId, usage) };
  }
}
