import "../../styles/branch.css";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { BranchState, Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { comparisonsOf, distanceText, nextSide, operationText, withoutUnpushed } from "../../../../shared/branch-text.ts";
import { mayChange } from "../../gateway/may-change.ts";
import { counted } from "../../page/format.ts";
import { Button } from "../../ui/button.tsx";
import { BranchDialog } from "./branch-dialog.tsx";
import { branchOf, showBranch, updateBranch, useBranchState } from "./branch-state.ts";

/** The distance of a session's branch from its base, which opens the details, and the button that updates it. */
export function BranchStatus({ session, view }: { session: Session; view: SessionView }): JSX.Element | null {
  const { id } = session;
  const state = useBranchState(session, view);
  const { dialog, update: running } = branchOf(id);
  const close = () => {
    dialog.value = null;
  };
  useEffect(() => close, [id]);
  if (state === null) return null;
  const from = nextSide(state);
  const next = comparisonsOf(state).find(({ side }) => side === from);
  const isBusy = view.activeTurn !== null;
  const method = branchOf(id).method.value ?? state.method;
  const update = () =>
    updateBranch(id, { from, method }).catch((error: Error) => {
      dialog.value = { from, error };
    });
  // Merged work needs no update, and another base than the expected one needs a look.
  const isOffered = mayChange(session) && !isBusy && !state.operation && !state.missingBase && session.pullRequest?.state !== "merged";
  return (
    <span class="branch-status">
      <Button variant="quiet" aria-haspopup="dialog" onClick={() => showBranch(id)}>
        <Summary state={state} />
      </Button>
      {isOffered && next !== undefined && next.behind > 0 && (
        <Button
          variant="quiet"
          class="update"
          title={method === "merge" ? `Merge ${next.label}` : `Rebase on ${next.label}`}
          disabled={running.value !== null}
          onClick={update}
        >
          {running.value !== null
            ? `${running.value.progress?.step ?? "Updating"}…`
            : next.conflicts?.length
              ? "Update and resolve"
              : "Update"}
        </Button>
      )}
      {dialog.value !== null && <BranchDialog {...dialog.value} session={session} state={state} isBusy={isBusy} onClose={close} />}
    </span>
  );
}

function Summary({ state }: { state: BranchState }): JSX.Element {
  const { operation, base, folder, pushed, missingBase, warning } = state;
  if (operation !== undefined) return <span class="caution">{operationText(operation)}</span>;
  if (base === undefined || missingBase !== undefined) return <span class="caution">{missingBase ? "Base is gone" : "No base"}</span>;
  const distance = withoutUnpushed(base, folder);
  const { ahead, behind } = distance;
  const conflicts = new Set([...(base.conflicts ?? []), ...(pushed?.conflicts ?? [])]).size;
  const arrows = [ahead > 0 && `↑${ahead}`, behind > 0 && `↓${behind}`].filter(Boolean).join(" ");
  const remarks = [
    conflicts > 0 && counted(conflicts, "conflict"),
    conflicts === 0 && pushed !== undefined && pushed.behind > 0 && `${pushed.behind} to pull`,
    warning !== undefined && "Not current",
  ].filter(Boolean);
  return (
    <>
      <span aria-hidden="true" title={distanceText(distance)}>
        {arrows || (remarks.length === 0 && "Up to date")}
      </span>
      <span class="unseen">Branch: {distanceText(distance)} </span>
      {arrows !== "" && remarks.length > 0 && <span aria-hidden="true">·</span>}
      {remarks.length > 0 && <span class="caution">{remarks.join(" · ")}</span>}
    </>
  );
}
