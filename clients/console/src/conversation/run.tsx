import "../styles/calls.css";
import type { ComponentChildren, JSX } from "preact";
import type { ToolItem } from "#sdk/view";
import { Counts } from "../content/counts.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { useFold } from "./folds.ts";
import { type CallScope, callSummary, isRejected, isRunning, Thought, Tool } from "./tool.tsx";
import { type CallPart, runTitle, type Step, type TurnPart } from "./turn-parts.ts";

interface RunProps {
  readonly steps: readonly Step[];
  readonly scope: CallScope;
  /** Whether the agent may still add steps. The latest one then stays in sight. */
  readonly isLive: boolean;
  /** Draws the work of a sub-agent, which has runs itself. */
  readonly drawWork: (parts: readonly TurnPart[], scope: CallScope, isLive: boolean) => ComponentChildren;
}

/** Tool calls that follow each other, folded into one line. Those that run, also in the background, failed or were rejected stay in sight. */
export function Run({ steps, scope, isLive, drawWork }: RunProps): JSX.Element {
  const calls = steps.filter((step) => step.kind === "tool");
  const isGroup = calls.length > 1;
  const [isOpen, choose] = useFold(`${scope.turnId} run ${steps[0]?.key}`, false);
  const needsAttention = (call: CallPart) =>
    !hasResult(call.tool) || isRejected(call.permission) || callSummary(call.tool, scope).hasFailed;
  const isShown = (step: Step) => !isGroup || isOpen || (isLive && step === steps.at(-1)) || (step.kind === "tool" && needsAttention(step));
  // The browser's search finds what is hidden in this way, and reports it.
  const onFound = { onbeforematch: () => choose(true) };
  return (
    <div class={isGroup ? "run grouped" : "run"} {...onFound}>
      {isGroup && (
        <Button variant="plain" class="call-line" aria-expanded={isOpen} onClick={() => choose(!isOpen)}>
          <RunLine calls={calls} scope={scope} />
        </Button>
      )}
      {steps.map((step) => (
        <div key={step.key} class="run-step" hidden={isShown(step) ? false : "until-found"}>
          {step.kind === "thought" ? (
            <Thought id={`${scope.turnId} ${step.key}`} thought={step.thought} />
          ) : (
            <Tool tool={step.tool} permission={step.permission} work={step.work} scope={scope} drawWork={drawWork} />
          )}
        </div>
      ))}
    </div>
  );
}

function RunLine({ calls, scope }: { calls: readonly CallPart[]; scope: CallScope }): JSX.Element {
  const summaries = calls.flatMap(({ tool, permission }) => (isRejected(permission) ? [] : [{ tool, ...callSummary(tool, scope) }]));
  const done = summaries.filter(({ tool }) => hasResult(tool));
  const sum = (name: "added" | "removed") => done.reduce((total, summary) => total + summary[name], 0);
  return (
    <>
      <Icon name="open" />
      <span class="cut">{visibleText(runTitle(done)) || counted(calls.length, "tool call")}</span>
      <Counts added={sum("added")} removed={sum("removed")} />
    </>
  );
}

function hasResult(tool: ToolItem): boolean {
  return !isRunning(tool) && tool.status !== "interrupted" && !tool.inBackground;
}
