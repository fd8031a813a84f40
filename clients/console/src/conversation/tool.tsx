import type { ComponentChildren, JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { TurnStarted } from "#sdk";
import type { TerminalView, ThoughtItem, ToolItem } from "#sdk/view";
import { withoutMiddle } from "../../../../packages/strings/without-middle.ts";
import { type CallSummary, gapIn, summaryOf } from "../../../shared/call-summary.ts";
import { commandOf, subjectOf } from "../../../shared/request-subject.ts";
import { relativePaths } from "../../../shared/workspace-paths.ts";
import { Counts } from "../content/counts.tsx";
import { FileDiff } from "../content/diff.tsx";
import { Markdown } from "../content/markdown/markdown.tsx";
import { MediaView } from "../content/media.tsx";
import { Terminal } from "../content/terminal.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { counted, duration } from "../page/format.ts";
import { approvalText } from "../requests/outcome.ts";
import { SubjectView } from "../requests/subject-view.tsx";
import { Icon, type IconName } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import { Dot } from "../ui/status.tsx";
import { useFold } from "./folds.ts";
import type { Permission, TurnPart } from "./turn-parts.ts";

const ICONS: Readonly<Record<string, IconName>> = {
  delete: "edit",
  edit: "edit",
  execute: "terminal",
  fetch: "fetch",
  move: "edit",
  plan: "plan",
  read: "file",
  search: "search",
  think: "agent",
};

/** Calls and thoughts that take less time are shown without it, in ms. */
const SHORT_MS = 1000;
/** Longest output that is shown whole, in characters. */
const MAX_LENGTH = 20_000;
/** Longest title that is drawn. The style sheet cuts it sooner. */
const MAX_TITLE_LENGTH = 300;
/** Length of a result above which its line may be too short for it. */
const SHORT_LENGTH = 24;
/** Longest command that wraps in the line of its open call. A longer one stands above its output. */
const MAX_WRAPPED_LENGTH = 80;
/** Number of steps of a sub-agent above which they are drawn only when its call is open. */
const MAX_FOLDED_STEPS = 200;

/** The turn to which calls belong. */
export interface CallScope {
  readonly turnId: string;
  /** Absent if it is not known. */
  readonly start: TurnStarted | undefined;
  /** The user's own folder, if the session works in it. */
  readonly cwd: string | undefined;
}

const summaries = new WeakMap<ToolItem, { readonly cwd: string | undefined; readonly summary: CallSummary }>();

/** Returns the summary of a call. It is computed once, because a turn is drawn again for each of its events. */
export function callSummary(tool: ToolItem, { cwd }: CallScope): CallSummary {
  const known = summaries.get(tool);
  if (known !== undefined && known.cwd === cwd) return known.summary;
  const summary = summaryOf(tool, { cwd });
  summaries.set(tool, { cwd, summary });
  return summary;
}

export function isRunning({ status }: ToolItem): boolean {
  return status === "pending" || status === "in_progress";
}

/** Agents report a rejected call as failed, with a message that is meant for their model. */
export function isRejected(permission: Permission | undefined): boolean {
  return typeof permission === "object" && !permission.approved;
}

interface ToolProps {
  readonly tool: ToolItem;
  readonly permission: Permission | undefined;
  readonly work: readonly TurnPart[] | undefined;
  readonly scope: CallScope;
  readonly drawWork: (parts: readonly TurnPart[], scope: CallScope, isLive: boolean) => ComponentChildren;
}

/** A tool call as one line with its result. A failure, a running command and an approved plan are open by themselves. */
export const Tool = memo(({ tool, permission, work, scope, drawWork }: ToolProps) => {
  const summary = callSummary(tool, scope);
  const { kind, title, hasFailed, text } = summary;
  const hasOutput = text !== "" || tool.terminals.some((terminal) => terminal.text !== "");
  const isDecided = permission !== "waiting" && !isRejected(permission);
  const isOpenByItself = isDecided && hasOutput && (hasFailed || kind === "plan" || (kind === "execute" && isRunning(tool)));
  const [isOpen, choose] = useFold(`${scope.turnId} ${tool.key}`, isOpenByItself);
  // The browser's search finds only what is drawn. The files that were read are too many and too large for that.
  const isDrawn = isOpen || (permission !== "waiting" && kind !== "read" && (work?.length ?? 0) <= MAX_FOLDED_STEPS);
  return (
    <details
      class={`call ${isOpenByItself && kind !== "plan" ? "glimpse" : ""}`}
      open={isOpen}
      onToggle={({ currentTarget }) => currentTarget.open !== isOpen && choose(currentTarget.open)}
    >
      <summary class="call-line">
        {isRunning(tool) ? <Dot state={permission === "waiting" ? "needs-you" : "working"} /> : <Icon name={ICONS[kind] ?? "tool"} />}
        <span class={kind === "execute" ? `cut mono ${fitsLine(title) ? "whole" : ""}` : "cut"}>
          {visibleText(title.slice(0, MAX_TITLE_LENGTH))}
        </span>
        <Result tool={tool} permission={permission} work={work} summary={summary} />
      </summary>
      {isDrawn && (
        <div class="call-body">
          {work !== undefined && <div class="subagent">{drawWork(work, scope, isRunning(tool))}</div>}
          {(hasFailed || work?.at(-1)?.kind !== "item") && <Body tool={tool} permission={permission} summary={summary} scope={scope} />}
        </div>
      )}
    </details>
  );
});

function fitsLine(command: string): boolean {
  return command.length <= MAX_WRAPPED_LENGTH && !command.includes("\n");
}

type Summarized = Pick<ToolProps, "tool" | "permission"> & { readonly summary: CallSummary };

function Result({ tool, permission, work, summary }: Summarized & Pick<ToolProps, "work">): JSX.Element {
  const { kind, result, hasFailed, added, removed } = summary;
  if (permission === "waiting") return <span class="call-result needs-you">waits for you</span>;
  const approval = permission === undefined ? tool.allowedByRule && "always allowed" : approvalText(permission);
  if (isRejected(permission)) return <span class="call-result">{approval || "no answer"}</span>;
  // A tool works only from the permission on.
  const took = permission === undefined ? (tool.durationMs ?? 0) : (tool.endedAt ?? 0) - permission.ts;
  const time = took >= SHORT_MS && duration(took);
  const resultText =
    work !== undefined && !hasFailed && !tool.inBackground ? counted(work.length, "step") : result === "done" && time ? "" : result;
  const facts = [time, kind === "plan" && approval ? approval.replace("allowed", "approved") : approval].filter(Boolean);
  // That nobody was asked is never cut.
  const isUnasked = permission === undefined ? tool.allowedByRule : permission.byPolicy;
  const look = hasFailed ? "bad" : resultText.length > SHORT_LENGTH ? "aside" : "";
  return (
    <>
      {isRunning(tool) && <span class="unseen">Running</span>}
      {resultText !== "" && <span class={`call-result ${look}`}>{visibleText(resultText)}</span>}
      {added + removed > 0 && <Counts added={added} removed={removed} />}
      {facts.length > 0 && <span class={isUnasked ? "call-result" : "call-result aside"}>{facts.join(" · ")}</span>}
    </>
  );
}

function Body({ tool, permission, summary, scope }: Summarized & Pick<ToolProps, "scope">): ComponentChildren {
  const { kind, title, text, hasFailed } = summary;
  const diffs = isRejected(permission) ? (tool.content ?? []).filter((block) => block.type === "diff") : summary.diffs;
  if (kind === "plan") {
    return (
      <div class="card proposed-plan">
        <Markdown text={text} />
      </div>
    );
  }
  if (diffs.length > 0) {
    const gap = gapIn(tool);
    return [gap !== "" && <p class="soft">{gap}</p>, diffs.map((diff, index) => <FileDiff key={index} {...diff} />)];
  }
  const isCommand = kind === "execute";
  const output = isRejected(permission) ? "" : text;
  const hasInput = kind === "other" || (!isCommand && output === "" && !hasFailed);
  const subject = hasInput ? subjectOf({ title, input: tool.input }, scope) : null;
  return (
    <div class="card">
      {isCommand && !fitsLine(title) && <Value class="value command" text={commandOf(tool.input) ?? title} />}
      {subject !== null && <SubjectView subject={subject} hasTitle={subject.isCommand} />}
      {tool.terminals.map((terminal) => (
        <Output key={terminal.id} terminal={terminal} scope={scope} />
      ))}
      {output !== "" && isCommand && <Terminal terminal={{ id: tool.id, text: output, hasEnded: true }} start={undefined} />}
      {output !== "" && !isCommand && <Value class="value" text={output} />}
      {tool.content?.map(
        (block, index) => block.type === "text" && block.media && <MediaView key={index} media={block.media} description={block.text} />,
      )}
    </div>
  );
}

/** The output of a command. The line of its call shows how it has ended. */
function Output({ terminal, scope }: { terminal: TerminalView; scope: CallScope }): JSX.Element {
  const shown = useMemo(() => ({ ...terminal, text: relativePaths(terminal.text, scope), hasEnded: false }), [terminal, scope]);
  return <Terminal terminal={shown} start={scope.start} />;
}

function Value({ text, class: className }: { text: string; class: string }): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
    <pre class={className} tabIndex={0}>
      {visibleText(withoutMiddle(text, MAX_LENGTH))}
    </pre>
  );
}

/** The reasoning of an agent, behind one line. @param id see `useFold` */
export const Thought = memo(({ id, thought }: { id: string; thought: Pick<ThoughtItem, "text" | "startedAt" | "endedAt"> }) => {
  const { startedAt, endedAt, text } = thought;
  const [isOpen, choose] = useFold(id, false);
  const took = startedAt === undefined || endedAt === undefined ? 0 : endedAt - startedAt;
  return (
    <details class="call" open={isOpen} onToggle={({ currentTarget }) => currentTarget.open !== isOpen && choose(currentTarget.open)}>
      <summary class="call-line">
        {endedAt === undefined ? <Dot state="working" /> : <Icon name="thought" />}
        <span class="cut">{endedAt === undefined ? "Thinking …" : took < SHORT_MS ? "Thought" : `Thought for ${duration(took)}`}</span>
      </summary>
      <div class="call-body thought">
        <Markdown text={text} />
      </div>
    </details>
  );
});
