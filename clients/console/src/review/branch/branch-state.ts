import { type Signal, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { BranchState, NewBranchUpdate, RequestProgress, Session, UpdateMethod } from "#sdk";
import type { SessionView } from "#sdk/view";
import { type BranchSide, readMethod } from "../../../../shared/branch-text.ts";
import { rest } from "../../gateway/rest.ts";
import { runTurn } from "../../gateway/run-turn.ts";
import { announce } from "../../page/announce.ts";
import { showProblem } from "../../page/problems.ts";
import { useInterval, useRecovery, useWindowFocus } from "../../page/reloading.ts";

/** The branch of a session on this page. */
interface Branch {
  /** Null until it is loaded. */
  readonly state: Signal<BranchState | null>;
  /** Counts how often the branches that it is compared with have moved. */
  readonly moves: Signal<number>;
  /** Set while its dialog is open. */
  readonly dialog: Signal<{ readonly from?: BranchSide | undefined; readonly error?: Error } | null>;
  /** The method that the person has chosen for its repository. */
  readonly method: Signal<UpdateMethod | undefined>;
  /** The running update; null if none runs. */
  readonly update: Signal<{ readonly progress?: RequestProgress } | null>;
  /** Number of the latest request for the state. */
  requests: number;
}

/** Time between two requests for the state, and the same while the gateway is fetching, in ms. */
const POLL_MS = 30_000;
const FETCHING_MS = 3000;

const branches = new Map<string, Branch>();

export function branchOf(sessionId: string): Branch {
  const branch = branches.get(sessionId) ?? {
    state: signal(null),
    moves: signal(0),
    dialog: signal(null),
    method: signal(undefined),
    update: signal(null),
    requests: 0,
  };
  branches.set(sessionId, branch);
  return branch;
}

/** Opens the dialog that updates a session's branch. */
export function showBranch(sessionId: string, from?: BranchSide): void {
  branchOf(sessionId).dialog.value = { from };
}

/**
 * Loads the state of a branch. If that fails, the earlier one stays, with the reason. The header's button takes the checkpoints: taking one
 * for each new one would keep two pages loading.
 */
export async function loadBranch(sessionId: string, fetch = false): Promise<void> {
  const branch = branchOf(sessionId);
  const request = ++branch.requests;
  const state = await rest.sessionBranch.read({ sessionId, fetch, takeCheckpoint: fetch }).then(
    ({ body }) => body,
    ({ message }: Error) => branch.state.value && { ...branch.state.value, isFetching: false, warning: message },
  );
  if (request !== branch.requests) return;
  const earlier = branch.state.value ?? state;
  if (earlier?.base?.commit !== state?.base?.commit || earlier?.folder?.commit !== state?.folder?.commit) branch.moves.value++;
  branch.state.value = state;
}

/** Returns the sequence number of the last event outside of turns that may have changed a session's files or its base. Pure. */
export function lastChangeOf({ workspaceEvents }: SessionView): number | undefined {
  return workspaceEvents.findLast(({ type }) => type !== "process.output" && type !== "checkpoint.failed")?.seq;
}

/** Returns the state of a branch, and keeps it fresh while the page is visible. */
export function useBranchState(session: Session, view: SessionView): BranchState | null {
  const { id, archived, pullRequest } = session;
  useEffect(() => {
    void readMethod(rest, session).then((method) => {
      branchOf(id).method.value = method;
    });
  }, [id]);
  const state = branchOf(id).state.value;
  const renew = () => void loadBranch(id);
  useEffect(renew, [id, view.checkpoint?.checkpoint, view.rewoundTo, lastChangeOf(view), pullRequest?.base]);
  const poll = () => archived || renew();
  useInterval(poll, state?.isFetching ? FETCHING_MS : POLL_MS);
  useWindowFocus(poll);
  useRecovery(state === null || state.warning !== undefined, renew);
  return state;
}

/** Updates a branch, and hands to the agent what is left. @throws GatewayError */
export async function updateBranch(sessionId: string, body: NewBranchUpdate): Promise<void> {
  const { update } = branchOf(sessionId);
  const onProgress = (progress: RequestProgress) => {
    update.value = { progress };
  };
  update.value = {};
  try {
    const { outcome, prompt, warning } = (await rest.sessionBranch.update({ sessionId, body }, { onProgress })).body;
    if (prompt !== undefined) await runTurn(sessionId, prompt, [], "gateway");
    else if (outcome !== "aborted" && warning === undefined) announce("The branch is up to date.");
    if (warning !== undefined) showProblem(warning);
  } finally {
    await loadBranch(sessionId);
    update.value = null;
  }
}
