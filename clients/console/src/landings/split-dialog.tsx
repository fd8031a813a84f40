import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Session } from "#sdk";
import type { TaskPlan } from "../../../shared/job-plan.ts";
import { checkPlan, proposeTasks } from "../../../shared/task-plan.ts";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { messageOf } from "../page/drafts.ts";
import { open } from "../page/router.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { LinesField } from "../ui/lines-field.tsx";
import { Dot } from "../ui/status.tsx";
import { PlanApproval } from "./plan-approval.tsx";

/** IDs of the sessions whose agents are proposing tasks. A proposal continues when its dialog is closed. */
const proposing = signal<readonly string[]>([]);

/** Lets the agent of a session propose tasks, and starts them after one approval. The list is a draft, so it survives a reload. */
export function SplitDialog({ session, onClose }: { session: Session; onClose: () => void }): JSX.Element {
  const { id: sessionId } = session;
  const { draft, problem } = messageOf(`plan ${sessionId}`);
  const [isEditing, setEditing] = useState(false);
  const plan = draft.value.trim() === "" ? null : parsePlan(draft.value);
  const propose = async () => {
    proposing.value = [...proposing.value, sessionId];
    problem.value = null;
    setEditing(false);
    try {
      draft.value = JSON.stringify(await proposeTasks(rest, sessionId), null, 2);
    } catch (error) {
      problem.value = (error as Error).message;
    }
    proposing.value = proposing.value.filter((id) => id !== sessionId);
  };
  const follow = () => {
    draft.value = "";
    open({ page: "home" });
  };
  const isProposing = proposing.value.includes(sessionId);
  const isValid = plan !== null && !(plan instanceof Error);
  return (
    <Dialog title="Split into tasks" class="large review-dialog split-dialog" isForm onClose={onClose}>
      {isProposing ? (
        <p role="status">
          <Dot state="working" />{" "}
          {sessions.value?.get(sessionId)?.pendingCount
            ? "The agent waits for your answer in the conversation."
            : "The agent is proposing tasks."}{" "}
          You can close this dialog, and open it again for the list.
        </p>
      ) : (
        <>
          {plan === null && (
            <p>The agent splits the job of this conversation into tasks. None of them starts before you approve the list.</p>
          )}
          {isValid && !isEditing && <TaskList plan={plan} />}
          {isEditing && (
            <LinesField
              label="The list as JSON"
              hint="The job has a name and tasks. Each task has a name, a prompt, after and changesTests."
              name="plan"
              rows={14}
              value={draft.value}
              onInput={({ currentTarget }) => {
                draft.value = currentTarget.value;
              }}
            />
          )}
          {plan instanceof Error && <p class="bad">{plan.message}</p>}
          <Problem message={problem.value} />
          <div class="landing-actions">
            <Button variant={plan === null ? "primary" : "normal"} onClick={() => void propose()}>
              {plan === null ? "Propose tasks" : "Split again"}
            </Button>
            <Button onClick={() => setEditing(!isEditing)}>{isEditing ? "Show the list" : "Edit as JSON"}</Button>
          </div>
          {isValid && <p class="soft">For another list, tell the agent in the conversation what to change, and split again.</p>}
          {/* It keeps the person's choices while the JSON is invalid. */}
          <PlanApproval session={session} plan={isValid ? plan : null} onStarted={follow} />
        </>
      )}
    </Dialog>
  );
}

function parsePlan(json: string): TaskPlan | Error {
  try {
    return checkPlan(JSON.parse(json));
  } catch (error) {
    return error instanceof SyntaxError ? new Error(`This is not valid JSON: ${error.message}`) : (error as Error);
  }
}

function TaskList({ plan: { name, tasks } }: { plan: TaskPlan }): JSX.Element {
  return (
    <section class="plan-tasks">
      <h3 dir="auto">{visibleText(name)}</h3>
      <ol>
        {tasks.map(({ name, prompt, after, changesTests = [], agent, repository }) => (
          <li key={name}>
            <strong dir="auto">{visibleText(name)}</strong>{" "}
            <span class="soft">
              {visibleText(
                [
                  after.length === 0 ? "starts at once" : `after ${after.join(", ")}`,
                  repository && `in ${repository}`,
                  agent && `by ${agent}`,
                ]
                  .filter(Boolean)
                  .join(" · "),
              )}
            </span>
            <p dir="auto">{visibleText(prompt)}</p>
            {changesTests.length > 0 && <p class="caution">May change these tests: {visibleText(changesTests.join(", "))}</p>}
          </li>
        ))}
      </ol>
    </section>
  );
}
