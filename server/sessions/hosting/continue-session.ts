import type { AgentSettings, HostedAgent, PendingRequest } from "../../../generated/gateway/types.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { OpenTurn } from "../state/open-turn.ts";
import { type ActiveTurn, NO_USAGE, type SessionState } from "../state/session-state.ts";
import type { RunningTurn } from "./read-running-turn.ts";

/** A turn of a former gateway whose agent still runs. */
export type ContinuedTurn = RunningTurn & Pick<OpenTurn, "work"> & { readonly requests: readonly PendingRequest[] };

/**
 * Returns the state that a session had when its gateway ended. Pure.
 *
 * @param agent null if the gateway ended before it started one
 */
export function continuedState(
  state: SessionState,
  agent: HostedAgent | null,
  turn: ContinuedTurn | null,
  { commands, ...settings }: AgentSettings,
): SessionState {
  const isEmpty = settings.modes === null && settings.options.length === 0 && settings.account === undefined;
  const known = { ...state, settings: isEmpty ? null : settings, commands, isAgentOutdated: agent?.isOutdated === true };
  if (turn === null) return { ...known, isAgentWanted: state.status === "activating" };
  const { usage, requests, answers: _answers, ...progress } = turn;
  return {
    ...known,
    active: { ...progress, phase: continuedPhase(state, agent, turn), usage: usage ?? NO_USAGE },
    requests: new Map(requests.map((request) => [request.requestId, request])),
  };
}

function continuedPhase({ status }: SessionState, agent: HostedAgent | null, { turn }: ContinuedTurn): ActiveTurn["phase"] {
  if (status === "activating") return "starting";
  return agent?.turnId === turn.turnId && agent.isStopping ? "stopping" : "prompted";
}

/** Gives an agent what its log contains, but the former gateway could not pass on any more. */
export function passOn(
  driver: SessionDriver,
  { status, queue, active }: SessionState,
  agent: HostedAgent,
  turn: ContinuedTurn | null,
): void {
  if (status === "deactivating") driver.deactivate();
  if (turn === null || active === null || active.phase === "starting") return;
  const isPrompted = agent.turnId === turn.turn.turnId;
  if (!isPrompted) void driver.prompt(turn.turn);
  const { pieces, inPrompt } = turn.guidance;
  for (const { content } of pieces.slice(inPrompt + (isPrompted ? agent.steered : 0))) driver.steer(content);
  for (const requestId of agent.asking) {
    const answer = turn.answers.get(requestId);
    if (answer !== undefined) driver.answer(requestId, answer);
  }
  if (isPrompted && turn.turn.startedBy === "agent" && queue.length > 0) driver.finishSoon();
}
