import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { type ChangedFilePage, type CommitDelivered, GatewayError, type Session } from "#sdk";
import { CopyButton } from "../../content/code-block.tsx";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Problem, useAction } from "../../ui/form.tsx";
import { askAgent } from "../ask-agent.ts";
import { originOf, updatablePullRequest } from "../session-origin.ts";
import { AlsoPublished } from "./also-published.tsx";
import { ACTION_NAMES, switchCommand } from "./offered-actions.ts";
import { useSkippedSteps } from "./skipped-steps.tsx";
import { withDetails } from "./with-details.ts";

const EFFECTS = {
  branch: (branch: string) =>
    `Your folder will get the branch ${branch}. Your files and the branch that you have checked out stay as they are.`,
  merge: () =>
    "The commits will be merged into the branch that is checked out in your folder. If work there would be lost, nothing changes.",
  apply: () =>
    "Everything that changed since the session began will be written to the files in your folder, without a commit. If work there would be lost, nothing changes.",
  push: (branch: string) => `The commits will be pushed to the branch ${branch}.`,
};

const OUTCOMES = {
  branch: (branch = "") => `Your folder has the branch ${branch}. To work on it there:`,
  merge: (branch = "") => `The commits were merged into ${branch} in your folder.`,
  apply: () => "The changes were applied to the files in your folder.",
  push: (branch = "") => `The commits were pushed to ${branch}.`,
};

type How = CommitDelivered["how"];

interface DeliveryDialogProps {
  readonly session: Session;
  readonly how: How;
  readonly reviewed: ChangedFilePage;
  /** The changes of the whole branch. */
  readonly branch: ChangedFilePage;
  /** Opens the dialog for a commit. */
  readonly onCommit: () => void;
  readonly onClose: () => void;
}

/** Pushes the work of a session, or brings it to the folder of its repository. */
export function DeliveryDialog({ session, how, reviewed, branch, onCommit, onClose }: DeliveryDialogProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const replacement = useReplacement();
  const skipped = useSkippedSteps();
  const [outcome, setOutcome] = useState<{ readonly branch?: string; readonly unchanged?: boolean; readonly warning?: string } | null>(
    null,
  );
  const [hasConflicts, setHasConflicts] = useState(false);
  const began = how === "push" ? updatablePullRequest(session) : undefined;
  const [pushBack, setPushBack] = useState(began !== undefined);
  const action = pushBack && began !== undefined ? `Update pull request #${began}` : ACTION_NAMES[how];
  const head = how === "push" ? session.source?.head : undefined;
  const { id: sessionId } = session;
  const origin = originOf(session);
  const commit = how === "apply" ? reviewed.checkpoint : (reviewed.head ?? "");
  const request = async (fields: { replaces?: string }) => {
    const body = { commit, ...skipped.fields, ...fields };
    return (
      await (how === "push"
        ? rest.sessionPullRequests.push({ sessionId, body: { ...body, pushBack } })
        : rest.sessionCommits.deliver({ sessionId, body: { ...body, how } }))
    ).body;
  };
  const deliver = async () => {
    setHasConflicts(false);
    try {
      setOutcome(await replacement.send(request));
    } catch (error) {
      skipped.offer(error);
      // Other conflicts are with uncommitted files of the folder, which the agent cannot resolve.
      setHasConflicts(
        error instanceof GatewayError && error.code === "CONFLICT" && error.details.some(({ path }) => path.endsWith("/commit")),
      );
      throw withDetails(error);
    }
  };
  const needsMerge = hasConflicts && how === "merge";
  const askToMerge = async () => {
    // The folder may have another branch checked out than when the session began.
    const { body } = await rest.repositories.read({ repositoryId: session.source?.repositoryId ?? "" });
    onClose();
    askAgent(
      sessionId,
      `Fetch the remote "folder" (or origin, if there is none), merge its ${body.defaultBranch ?? origin?.ref ?? "HEAD"} into this branch, resolve the conflicts, and commit the result.`,
    );
  };
  return (
    <Dialog title={action} class="review-dialog" onClose={onClose}>
      <div role="status">
        {outcome === null ? (
          visibleText(EFFECTS[how]((pushBack ? head : origin?.branch) ?? reviewed.branch ?? ""))
        ) : outcome.unchanged && how !== "branch" ? (
          "Nothing has changed, because your folder already has this work."
        ) : (
          <DeliveryOutcome session={session} how={how} branch={outcome.branch} />
        )}
      </div>
      {outcome === null && head !== undefined && (
        <label class="check">
          <input
            type="checkbox"
            checked={pushBack}
            disabled={replacement.isNeeded}
            onChange={({ currentTarget }) => setPushBack(currentTarget.checked)}
          />
          Push to {visibleText(head)}, which the session began from
        </label>
      )}
      {outcome === null && how !== "apply" && <LeftOut reviewed={reviewed} onCommit={onCommit} />}
      {outcome === null && how === "push" && <AlsoPublished changes={branch} />}
      {outcome === null && replacement.isNeeded && <ReplaceWarning />}
      {outcome?.warning !== undefined && <p class="warning">{visibleText(outcome.warning)}</p>}
      <Problem message={problem} />
      {outcome === null && skipped.checkboxes}
      <div class="dialog-actions">
        <Button onClick={onClose}>{outcome === null ? "Cancel" : "Done"}</Button>
        {needsMerge && (
          <Button variant="primary" onClick={() => run(askToMerge)}>
            Ask the agent to merge
          </Button>
        )}
        {outcome === null && !needsMerge && (
          <Button variant={replacement.isNeeded ? "danger" : "primary"} disabled={isBusy} onClick={() => run(deliver)}>
            {replacement.isNeeded ? "Replace the branch" : action}
          </Button>
        )}
      </div>
    </Dialog>
  );
}

/** The place that has the work now. For a branch in the folder, also the command that checks it out. */
export function DeliveryOutcome({ session, how, branch = "" }: { session: Session; how: How; branch: string | undefined }): JSX.Element {
  return (
    <div class="delivery-outcome">
      <p>{visibleText(OUTCOMES[how](branch))}</p>
      {how === "branch" && (
        <p class="shell-command">
          <code>{switchCommand(branch)}</code>
          <CopyButton content={switchCommand(branch)} />
        </p>
      )}
      {how === "branch" && session.source?.includeUncommitted && (
        <p>The session began with your uncommitted files. If git refuses to overwrite them, set them aside first: git stash -u</p>
      )}
    </div>
  );
}

/** Warns if some of the session's work is not committed, because only commits are delivered. */
export function LeftOut({ reviewed, onCommit }: { reviewed: ChangedFilePage; onCommit: () => void }): JSX.Element | null {
  if (!reviewed.hasUncommitted || reviewed.onlyPersonalUncommitted) return null;
  return (
    <p class="warning">
      Uncommitted changes are left out.{" "}
      <Button size="small" onClick={onCommit}>
        Commit them first
      </Button>
    </p>
  );
}

export function ReplaceWarning(): JSX.Element {
  return (
    <p class="warning" role="alert">
      The branch has commits that this session does not contain. Replacing it removes them from the branch.
    </p>
  );
}

interface Replacement {
  /** Whether the last attempt found commits on the branch, which the next one replaces. */
  readonly isNeeded: boolean;
  /** Runs a request with the field `replaces` once the person was warned. Returns null if they have to confirm first. */
  readonly send: <Result>(request: (fields: { replaces?: string }) => Promise<Result>) => Promise<Result | null>;
}

/** Tracks the commit of a branch that a push or a delivery would replace. */
export function useReplacement(): Replacement {
  const [replaces, setReplaces] = useState<string>();
  const send: Replacement["send"] = async (request) => {
    try {
      return await request(replaces === undefined ? {} : { replaces });
    } catch (error) {
      const details = error instanceof GatewayError && error.code === "CONFLICT" ? error.details : [];
      const commit = details.find(({ path }) => path.endsWith("/replaces"))?.message.match(/\b[0-9a-f]{40}\b/)?.[0];
      if (commit === undefined || commit === replaces) throw error;
      setReplaces(commit);
      return null;
    }
  };
  return { isNeeded: replaces !== undefined, send };
}
