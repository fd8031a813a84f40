import { createPortal, type JSX } from "preact";
import { useState } from "preact/hooks";
import type { ChangedFilePage, CommitReceipt, Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { mayChange } from "../../gateway/may-change.ts";
import { rest } from "../../gateway/rest.ts";
import { announce } from "../../page/announce.ts";
import { deliverySlot } from "../../page/layout.ts";
import { attempt } from "../../page/problems.ts";
import { SIGN_IN } from "../../page/root.ts";
import { open } from "../../page/router.ts";
import { saveFile } from "../../page/save-file.ts";
import { Button } from "../../ui/button.tsx";
import { Menu, MenuItem } from "../../ui/menu.tsx";
import { useDialog } from "../../ui/use-dialog.ts";
import { GitIcon } from "../git-icons.tsx";
import { originOf, shortHash, updatablePullRequest } from "../session-origin.ts";
import { CommitDialog, HookDialog } from "./commit-dialog.tsx";
import { DeliveryDialog, DeliveryOutcome } from "./delivery-dialog.tsx";
import { ACTION_NAMES, type DeliveryAction, offeredActions } from "./offered-actions.ts";
import { PullRequestDialog } from "./pull-request-dialog.tsx";

interface DeliveryActionsProps {
  readonly session: Session;
  readonly view: SessionView;
  /** The changes that the person sees. */
  readonly shown: ChangedFilePage;
  /** The changes up to the working files, which are committed or delivered. */
  readonly reviewed: ChangedFilePage;
  /** Whether these changes may lack those of the latest turn. */
  readonly isBehind: boolean;
  /** Whether the buttons go into the header of the session, if that has room. */
  readonly isInHeader: boolean;
  /** The changes of the whole branch. */
  readonly branch: ChangedFilePage;
  /** Called when the changes have to be loaded again. */
  readonly onChange: () => void;
}

/** An open dialog. It keeps the changes that were reviewed, even if the page loads newer ones behind it. */
type Task =
  | { readonly action: Exclude<DeliveryAction, "patch">; readonly reviewed: ChangedFilePage }
  | { readonly action: "hook"; readonly from: string; readonly to: string };

/** The next step for the changes of a session as a button, and the other ones in a menu. */
export function DeliveryActions({
  session,
  view,
  shown,
  reviewed,
  branch,
  isBehind,
  isInHeader,
  onChange,
}: DeliveryActionsProps): JSX.Element {
  const { task, show, close } = useDialog<Task>();
  const [isOutdated, setOutdated] = useState(false);
  const { id: sessionId, pullRequest } = session;
  const delivery = view.workspaceEvents
    .filter((event) => event.type === "commit.delivered")
    .findLast(({ commit }) => commit === branch.head);
  const began = updatablePullRequest(session);
  const situation = {
    kind: originOf(session)?.kind,
    mayChange: mayChange(session),
    isDevMode: SIGN_IN === null,
    changes: branch,
    pullRequest,
    updatesSource: began !== undefined,
  };
  const { next, others } = offeredActions({ ...situation, isDelivered: delivery !== undefined });
  const names = {
    ...ACTION_NAMES,
    ...(began !== undefined && { push: `Update pull request #${began}`, pullRequest: "Create another pull request" }),
    ...(pullRequest?.state === "open" && { pullRequest: "Update pull request" }),
  };
  const begin = (action: DeliveryAction) => {
    setOutdated(false);
    if (action === "patch") attempt(savePatch(session, shown));
    else show({ action, reviewed });
  };
  const committed = ({ commit, tree, expectedTree }: CommitReceipt) => {
    announce(`You committed ${shortHash(commit)}`);
    if (expectedTree === undefined) close();
    else show({ action: "hook", from: expectedTree, to: tree });
    onChange();
  };
  const outdated = () => {
    setOutdated(true);
    open({ page: "changes", sessionId });
    close();
    onChange();
  };
  const mustWait = next === "commit" && view.activeTurn !== null;
  const common = { session, branch, onClose: close, onCommit: () => begin("commit") };
  const slot = isInHeader ? deliverySlot.value : null;
  const actions = (
    <>
      <span class="ways">
        {others.length > 0 && (
          <Menu label="Deliver" icon="open" isLabelled>
            {others.map((action) => (
              <MenuItem key={action} onClick={() => begin(action)}>
                {names[action]}
              </MenuItem>
            ))}
          </Menu>
        )}
        {next !== undefined && (
          <Button
            variant="primary"
            disabled={mustWait || (next === "commit" && isBehind)}
            title={mustWait ? "You can commit when the turn has ended." : undefined}
            onClick={() => begin(next)}
          >
            <GitIcon name={next === "commit" || next === "pullRequest" ? next : "branch"} />
            {names[next]}
          </Button>
        )}
      </span>
      {task === null ? null : task.action === "hook" ? (
        <HookDialog sessionId={sessionId} from={task.from} to={task.to} onClose={close} />
      ) : task.action === "commit" ? (
        <CommitDialog session={session} tree={task.reviewed.to} onDone={committed} onOutdated={outdated} onClose={close} />
      ) : task.action === "pullRequest" ? (
        <PullRequestDialog {...common} reviewed={task.reviewed} />
      ) : (
        <DeliveryDialog {...common} how={task.action} reviewed={task.reviewed} />
      )}
    </>
  );
  return (
    <>
      {slot === null ? actions : createPortal(actions, slot)}
      {isOutdated && (
        <p class="warning" role="alert">
          Nothing was committed, because the files have changed since your review. These are the current changes.
        </p>
      )}
      {delivery !== undefined && next === undefined && pullRequest === undefined && task === null && (
        <DeliveryOutcome session={session} how={delivery.how} branch={delivery.branch} />
      )}
    </>
  );
}

async function savePatch({ id: sessionId, name }: Session, { from, to }: ChangedFilePage): Promise<void> {
  const { body } = await rest.sessionChanges.patch({ sessionId, from, to });
  saveFile(await body.blob(), `${name}.patch`);
}
