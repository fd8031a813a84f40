import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { BranchState, NewBranchUpdate, Session, UnfinishedOperation, UpdateMethod } from "#sdk";
import { type BranchSide, comparisonsOf, distanceText, nextSide, operationText, rememberMethod } from "../../../../shared/branch-text.ts";
import { remediesFor } from "../../../../shared/delivery.ts";
import { visibleText } from "../../content/visible-text.tsx";
import { mayChange } from "../../gateway/may-change.ts";
import { rest } from "../../gateway/rest.ts";
import { runTurn } from "../../gateway/run-turn.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useAction } from "../../ui/form.tsx";
import { Switch } from "../../ui/switch.tsx";
import { Progress, Reason, SKIP_LABELS } from "../step-status.tsx";
import { branchOf, loadBranch, updateBranch } from "./branch-state.ts";

const METHODS = [
  { value: "merge", name: "Merge" },
  { value: "rebase", name: "Rebase" },
] as const;

interface BranchDialogProps {
  readonly session: Session;
  readonly state: BranchState;
  /** The branch that is selected at first. */
  readonly from?: BranchSide | undefined;
  /** The failure of an update that has led here. */
  readonly error?: Error;
  /** Whether a turn is running. */
  readonly isBusy: boolean;
  readonly onClose: () => void;
}

/** Compares a session's branch with the others, and updates it, or ends an unfinished operation. */
export function BranchDialog({ session, state, from, error, isBusy, onClose }: BranchDialogProps): JSX.Element {
  const { id } = session;
  const { operation, missingBase, warning } = state;
  const action = useAction();
  const [failure, setFailure] = useState<{ error: Error; body?: NewBranchUpdate } | undefined>(error && { error });
  const [chosen, setChosen] = useState(from);
  const run = (work: Promise<unknown>, body: NewBranchUpdate = {}) => {
    setFailure(undefined);
    action.run(() => work.then(onClose, (cause: Error) => setFailure({ error: cause, body })));
  };
  const update = (body: NewBranchUpdate) => run(updateBranch(id, body), body);
  useEffect(() => void loadBranch(id, true), []);
  const others = comparisonsOf(state);
  const behind = others.filter((other) => other.behind > 0);
  const selected = behind.find(({ side }) => side === (chosen ?? nextSide(state))) ?? behind[0];
  const method = branchOf(id).method.value ?? state.method;
  const choose = (next: UpdateMethod) => {
    branchOf(id).method.value = next;
    void rememberMethod(rest, session, next);
  };
  const isOffered = mayChange(session) && (operation ?? selected) !== undefined;
  const running = branchOf(id).update.value;
  const disabled = isBusy || action.isBusy || running !== null;
  const next: NewBranchUpdate = operation === undefined ? { from: selected?.side ?? "base", method } : { action: "continue" };
  const skip = failure && remediesFor({ step: "merge", ...failure }, []).find((one) => one === "skipHooks" || one === "skipSigning");
  const { skipHooks = false, skipSigning = false } = failure?.body ?? {};
  const skipButton = skip !== undefined && (
    <Button disabled={disabled} onClick={() => update({ ...next, skipHooks, skipSigning, [skip]: true })}>
      {SKIP_LABELS[skip]}
    </Button>
  );
  const title = isOffered ? "Update the branch" : "Branch";
  const replacesPushed = method === "rebase" && state.pushed !== undefined && selected?.side !== "pushed" && Boolean(selected?.ahead);
  return (
    <Dialog title={operation === undefined ? title : operationText(operation)} class="review-dialog branch-dialog" onClose={onClose}>
      {missingBase !== undefined && <p class="warning">{visibleText(missingBase)} no longer exists. The default branch takes its place.</p>}
      {operation === undefined ? (
        <ul class="branch-sides">
          {others.map((other) => (
            <li key={other.side}>
              <label class="check">
                <input
                  type="radio"
                  name="from"
                  hidden={!isOffered || behind.length < 2}
                  disabled={other.behind === 0}
                  checked={other === selected}
                  onChange={() => setChosen(other.side)}
                />
                <span class="cut push">{visibleText(other.label)}</span>
                <span class="soft">you are {distanceText(other)}</span>
              </label>
              <Files title="Would conflict" paths={other.conflicts ?? []} />
            </li>
          ))}
          {others.length === 0 && <li class="soft">The repository has no branch to compare with.</li>}
        </ul>
      ) : (
        <Unfinished operation={operation} />
      )}
      {warning !== undefined && (
        <p class="warning">
          {visibleText(warning)}{" "}
          <Button size="small" disabled={action.isBusy} onClick={() => action.run(() => loadBranch(id, true))}>
            Fetch again
          </Button>
        </p>
      )}
      {isOffered && operation === undefined && replacesPushed && (
        <p class="soft">After a rebase, the next push replaces the commits that are already at the server.</p>
      )}
      {running !== null && <Progress activity="Updating" progress={running.progress} />}
      {failure !== undefined && <Reason error={failure.error} />}
      {isOffered && isBusy && <p class="soft">You can update the branch when the turn has ended.</p>}
      {isOffered && operation !== undefined && (
        <div class="dialog-actions">
          {operation.canAbort && (
            <Button class="first" disabled={disabled} onClick={() => update({ action: "abort" })}>
              Abort
            </Button>
          )}
          <Button
            variant={operation.hasMarkers ? "primary" : "normal"}
            disabled={disabled}
            onClick={() => run(runTurn(id, operation.prompt, [], "gateway"))}
          >
            Ask the agent
          </Button>
          {skipButton}
          {!operation.hasMarkers && (
            <Button variant="primary" disabled={disabled} onClick={() => update(next)}>
              Continue
            </Button>
          )}
        </div>
      )}
      {isOffered && operation === undefined && selected !== undefined && (
        <div class="dialog-actions">
          <Switch label="Method" value={method} choices={METHODS} onChange={choose} />
          {skipButton}
          <Button variant="primary" disabled={disabled} onClick={() => update(next)}>
            {selected.conflicts?.length ? "Update and resolve" : "Update"}
          </Button>
        </div>
      )}
    </Dialog>
  );
}

function Unfinished({ operation: { conflicts, hasMarkers, canAbort } }: { operation: UnfinishedOperation }): JSX.Element {
  return (
    <div>
      <p>
        {hasMarkers ? "Some files still have conflict markers." : "No conflict markers are left."}
        {canAbort && " Aborting discards what was resolved."}
      </p>
      <Files title={hasMarkers ? "Conflicts" : "Taken as they are"} paths={conflicts} />
    </div>
  );
}

function Files({ title, paths }: { title: string; paths: readonly string[] }): JSX.Element | null {
  if (paths.length === 0) return null;
  return (
    <div class="branch-files">
      <span class="caution">{title}</span>
      <ul aria-label={title}>
        {paths.map((path) => (
          <li key={path}>{visibleText(path)}</li>
        ))}
      </ul>
    </div>
  );
}
