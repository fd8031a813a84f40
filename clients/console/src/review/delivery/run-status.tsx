import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type ChangedFilePage, GatewayError, type Session } from "#sdk";
import { type Outcome, type Plan, type Remedy, remediesFor } from "../../../../shared/delivery.ts";
import { offeredAccounts, replacedCommit } from "../../../../shared/error-details.ts";
import type { Way } from "../../../../shared/next-step.ts";
import { CodeBlock } from "../../content/code-block.tsx";
import { client, may } from "../../gateway/client.ts";
import { rest } from "../../gateway/rest.ts";
import { now } from "../../page/clock.ts";
import { countdown } from "../../page/format.ts";
import { open } from "../../page/router.ts";
import { saveFile } from "../../page/save-file.ts";
import { isWriting } from "../../page/typing.ts";
import { Button } from "../../ui/button.tsx";
import { Failure } from "../../ui/failure.tsx";
import { Problem, useAction } from "../../ui/form.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { askAgent } from "../ask-agent.ts";
import { showBranch } from "../branch/branch-state.ts";
import { TakenBranch } from "../branch-name.tsx";
import { outputOf, Reason, SKIP_LABELS, tokenPage } from "../step-status.tsx";

/** The difference between two trees that the person has not reviewed, below a warning. */
export function UnreviewedPatch({ warning, ...range }: { warning: string; sessionId: string; from: string; to: string }): JSX.Element {
  const { value: patch, problem, reload } = useLoaded(async () => (await rest.sessionChanges.patch({ ...range })).body.text(), []);
  const heading = useRef<HTMLParagraphElement>(null);
  // The button that approves the patch is always in sight, even if the fields of a dialog fill the screen.
  useLayoutEffect(() => {
    if (heading.current?.closest("dialog")) heading.current.scrollIntoView({ block: "start" });
  }, [patch]);
  return (
    <>
      <p ref={heading} class="warning" role="alert">
        {warning}
      </p>
      <Failure message={problem} onRetry={reload} />
      {patch !== null && <CodeBlock code={patch} language="diff" isComplete wraps />}
    </>
  );
}

interface RemediesProps {
  readonly session: Session;
  readonly ways: readonly Way[];
  readonly changes: ChangedFilePage;
  readonly failure: NonNullable<Outcome["failure"]>;
  /** Repeats the steps that are left. */
  readonly onRetry: (fields?: Partial<Plan>) => void;
  readonly onSwitch: (way: Way) => void;
  readonly onStopped: () => void;
  readonly onClose: () => void;
}

/** The reason why a delivery has failed, and the buttons that solve it. */
export function Remedies({ session, ways, changes, failure, onRetry, onSwitch, onStopped, onClose }: RemediesProps): JSX.Element {
  const { id: sessionId } = session;
  const { step, error } = failure;
  const { run, isBusy, problem } = useAction();
  const { retryAfterMs = 0 } = error instanceof GatewayError ? error : {};
  const [retryAt] = useState(Date.now() + retryAfterMs);
  const wait = retryAfterMs > 0 ? retryAt - now.value : 0;
  const settings = tokenPage(session);
  const leaving = (action: () => void) => () => {
    onClose();
    action();
  };
  const ask = leaving(() => {
    open({ page: "conversation", sessionId });
    const quoted = [error.message, ...outputOf(error)].map((line) => `> ${line}`).join("\n");
    askAgent(sessionId, `Delivering your work has failed. Fix the cause, and do not skip or change the hooks.\n\n${quoted}`);
  });
  const isDiverged = replacedCommit(error) !== undefined;
  const actions: Record<Exclude<Remedy, "rename">, [label: string, action: () => unknown] | false> = {
    retry: [wait > 0 ? `Try again in ${countdown(wait)}` : "Try again", onRetry],
    askAgent: ["Ask the agent to fix it", ask],
    skipHooks: [SKIP_LABELS.skipHooks, () => onRetry({ skipHooks: true })],
    skipSigning: [SKIP_LABELS.skipSigning, () => onRetry({ skipSigning: true })],
    replace: ["Replace the branch", () => onRetry({ replaces: replacedCommit(error) })],
    update: step !== "branch" && [
      isDiverged ? "Get those commits" : "Resolve conflicts",
      leaving(() => showBranch(sessionId, isDiverged ? "pushed" : "folder")),
    ],
    review: ["Review the changes", leaving(() => open({ page: "changes", sessionId }))],
    stopTurn: ["Stop the turn", () => client.stopTurn({ sessionId }).then(onStopped)],
    unarchive: may("session:archive") && ["Unarchive", () => client.unarchiveSession({ sessionId }).then(() => onRetry())],
    token: settings !== undefined && ["Set the token", leaving(() => open(settings))],
    patch: ["Download patch", () => savePatch(session, changes)],
    push: ["Only push", () => onSwitch("push")],
    merge: ["Merge into my folder", () => onSwitch("merge")],
    branch: ["Bring as a branch", () => onSwitch("branch")],
    apply: ["Apply to my files", () => onSwitch("apply")],
  };
  const offered = remediesFor(failure, ways).flatMap((remedy) => {
    const action = remedy !== "rename" && actions[remedy];
    return action ? [{ remedy, label: action[0], action: action[1] }] : [];
  });
  const chooseAccount = async (ownLoginAccount: string) => {
    await rest.repositories.update({ repositoryId: session.source?.repositoryId ?? "", body: { ownLoginAccount } });
    onRetry();
  };
  return (
    <div class="delivery-status">
      <Reason error={error} />
      <Problem message={problem} />
      {isDiverged && <p class="warning">Replacing the branch removes the commits that this session does not contain.</p>}
      <TakenBranch session={session} error={error} onRenamed={() => onRetry()} />
      <div class="dialog-actions" ref={takeFocus} tabIndex={-1}>
        {offered.map(({ remedy, label, action }, index) => (
          <Button
            key={remedy}
            variant={remedy === "replace" ? "danger" : index === 0 ? "primary" : "normal"}
            disabled={isBusy || (remedy === "retry" && wait > 0)}
            onClick={() => run(async () => void (await action()))}
          >
            {label}
          </Button>
        ))}
        {offeredAccounts(error).map((account) => (
          <Button key={`account ${account}`} disabled={isBusy} onClick={() => run(() => chooseAccount(account))}>
            Use the account {account}
          </Button>
        ))}
      </div>
    </div>
  );
}

/** Takes the focus from the button that has started the delivery, which is gone. No remedy gets it, because a late Enter would choose it. */
function takeFocus(element: HTMLElement | null): void {
  if (!isWriting()) element?.focus();
}

/** Downloads changes as a patch. @throws GatewayError */
export async function savePatch({ id: sessionId, name }: Session, { from, to }: ChangedFilePage): Promise<void> {
  const { body } = await rest.sessionChanges.patch({ sessionId, from, to });
  saveFile(await body.blob(), `${name}.patch`);
}
