import type { AgentStarting } from "#sdk";
import { usageCost } from "../../../shared/cost-text.ts";
import { answerText, failureText, RETRY_REASONS } from "../../../shared/turn-text.ts";
import { pauseOf } from "../gateway/sessions.ts";
import "../styles/turn.css";
import type { ComponentChildren, JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { ModelRetry, QuestionAnswered, QuestionRequested, TurnStarted } from "#sdk";
import { failureOf, type NoteEvent, type TurnView, textOf } from "#sdk/view";
import { relativeTitle } from "../../../shared/workspace-paths.ts";
import { CopyButton } from "../content/code-block.tsx";
import { Markdown } from "../content/markdown/markdown.tsx";
import { MediaView } from "../content/media.tsx";
import { Terminal } from "../content/terminal.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { identity } from "../gateway/client.ts";
import { displayName, nameInSentence } from "../gateway/names.ts";
import { HostOffer } from "../hosts/lazy-host-offer.ts";
import { now } from "../page/clock.ts";
import { clockTime, countdown, counted, duration, number } from "../page/format.ts";
import { GATEWAY_USER_ID } from "../requests/answer-of-others.ts";
import { approvalText } from "../requests/outcome.ts";
import { Button } from "../ui/button.tsx";
import { ErrorBoundary } from "../ui/error-boundary.tsx";
import { Icon } from "../ui/icon.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Dot } from "../ui/status.tsx";
import { endingOf } from "./ending.ts";
import { KeyRemedy } from "./key-remedy.tsx";
import { Prompt } from "./prompt.tsx";
import { Run } from "./run.tsx";
import type { CallScope } from "./tool.tsx";
import { TurnActions, TurnFiles } from "./turn-actions.tsx";
import { isQuiet, showsActivity, type TurnBlock, type TurnPart, turnBlocks, turnParts } from "./turn-parts.ts";

const TrustOffer = lazy(async () => (await import("../repositories/trust.tsx")).TrustOffer, true);

/** Errors that another key or sign-in can remedy. */
const NEEDS_KEY = /\b(?:key|credential|sign)/;
/** A sentence about a field of the agent's entry, which `KeyRemedy` replaces. */
const FOR_OPERATORS = / [^.]*`apiKey`[^.]*\./;

/** Longer remarks of an agent are folded into one line. */
const MAX_NOTICE_LENGTH = 200;

/** Shorter durations are not shown. Turns from a terminal are recorded at once, so theirs mean nothing. */
const MIN_DURATION_MS = 1000;

interface TurnProps {
  readonly turn: TurnView;
  /** The user's own folder, if the session works in it. */
  readonly cwd?: string | undefined;
  /** Runs a prompt again. Absent if the person may not. */
  readonly onRepeat?: ((start: TurnStarted) => void) | undefined;
  /** Rewinds the turn and all later ones. Absent if the person may not, or while a turn is running. */
  readonly onRewind?: ((turn: TurnView) => void) | undefined;
}

/** Number of parts of a turn that are drawn at least, and that are added with each click. */
const PARTS_AT_ONCE = 200;

/** A turn: the prompt, what the agent did, and how it ended. One without anything to report is a line that opens. */
export const Turn = memo((properties: TurnProps) => {
  const { turn } = properties;
  if (turn.start === undefined || !isQuiet(turn)) return <WholeTurn {...properties} />;
  return (
    <details class="quiet-turn">
      <summary>Looked in at {clockTime(turn.start.ts)}: nothing to report</summary>
      <WholeTurn {...properties} />
    </details>
  );
});

function WholeTurn({ turn, cwd, onRepeat, onRewind }: TurnProps): JSX.Element {
  const parts = useMemo(() => turnParts(turn.items), [turn.items]);
  const { start, end, earlierText, starting, retry } = turn;
  const scope = useMemo(() => ({ turnId: turn.id, start, cwd }), [turn.id, start, cwd]);
  const [more, setMore] = useState(0);
  // Drawing thousands of parts takes seconds. The first one changes rarely, so that nothing moves while the agent works.
  const first = Math.max(0, Math.floor(parts.length / PARTS_AT_ONCE) - 1 - more) * PARTS_AT_ONCE;
  return (
    <article class={`turn ${end === undefined ? "" : "finished"}`} aria-labelledby={`turn-${turn.id}`}>
      <h2 id={`turn-${turn.id}`} class="unseen" tabIndex={-1}>
        {start === undefined || start.startedBy === "agent"
          ? "The agent continued by itself"
          : `${authorOf(start)}: ${start.text.slice(0, 80)}`}
      </h2>
      {start !== undefined && start.startedBy === undefined && <Prompt start={start} />}
      {earlierText !== undefined && <Markdown text={earlierText} />}
      {first > 0 && (
        <Button class="earlier-parts" onClick={() => setMore(more + 1)}>
          Show {counted(first, "earlier step")}
        </Button>
      )}
      {drawAll(parts.slice(first), scope, end === undefined)}
      {end === undefined && retry === undefined && !showsActivity(turn.items) && (
        <p class="note">
          <Dot state="working" />
          {parts.length === 0 && starting !== undefined ? startText(starting) : "Working …"}
        </p>
      )}
      {end === undefined && retry !== undefined && <RetryNote retry={retry} />}
      {end !== undefined && <TurnFiles turn={turn} sessionId={end.sessionId} />}
      {end !== undefined && <End turn={turn} onRepeat={onRepeat} onRewind={onRewind} />}
    </article>
  );
}

function authorOf({ userId, writtenBy }: TurnStarted): string {
  if (writtenBy === "gateway") return "Diminuendo";
  return userId === identity.value?.userId ? "You" : displayName(userId);
}

/** @param isLive whether the agent may still add to the parts */
function drawAll(parts: readonly TurnPart[], scope: CallScope, isLive: boolean): ComponentChildren {
  return turnBlocks(parts).map((block, index, { length }) => (
    <ErrorBoundary key={block.key} instead={<pre class="value">{JSON.stringify(block)}</pre>}>
      {draw(block, scope, isLive && index === length - 1)}
    </ErrorBoundary>
  ));
}

function draw(part: TurnBlock, scope: CallScope, isLive: boolean): ComponentChildren {
  switch (part.kind) {
    case "run":
      return <Run steps={part.steps} scope={scope} isLive={isLive} drawWork={drawAll} />;
    case "question":
      return <Answered question={part.question} answer={part.answer} />;
    case "permission":
      return (
        <p class="note">
          <Icon name="permission" />
          {visibleText(relativeTitle(part.title, scope))}: {approvalText(part.answer) ?? "No answer"}
        </p>
      );
    case "item": {
      const { item } = part;
      if (item.type === "subagent") return <Markdown text={item.text} />;
      if (item.type === "note") return <Note event={item.event} />;
      if (item.type === "terminal") {
        return (
          <div class="card">
            <Terminal terminal={item.terminal} start={scope.start} />
          </div>
        );
      }
      return item.media === undefined ? <Markdown text={item.text} /> : <MediaView media={item.media} description={item.text} />;
    }
  }
}

function Answered({ question, answer }: { question: QuestionRequested; answer: QuestionAnswered }): JSX.Element {
  const { answers, dismissed, userId } = answer;
  return (
    <p class="note answered">
      <Icon name="question" />
      <span>
        {visibleText(question.question)} <strong>{dismissed ? "No answer" : visibleText(answerText(answers, question))}</strong>
        {userId !== GATEWAY_USER_ID && ` · answered by ${nameInSentence(userId)}`}
      </span>
    </p>
  );
}

/** How a turn ended. Failures are explained, and everything else is summarized in a few words. */
function End({ turn, onRepeat, onRewind }: TurnProps): JSX.Element | null {
  const { start, startedAt = start?.ts, end, items } = turn;
  if (end === undefined) return null;
  const took = startedAt === undefined || end.ts - startedAt < MIN_DURATION_MS ? null : duration(end.ts - startedAt);
  const written = textOf({ items });
  const reason = endingOf(end);
  if (reason === null) {
    const { code, message = "" } = failureOf(end) ?? {};
    const needsKey = code === "AGENT_UNAVAILABLE" && onRepeat !== undefined && NEEDS_KEY.test(message);
    return (
      <div class="failure" role="note">
        <Icon name="alert" size={18} />
        <p>
          {visibleText(failureText(needsKey ? message.replace(FOR_OPERATORS, "") : message, turn))}{" "}
          {needsKey && <KeyRemedy sessionId={end.sessionId} />}
        </p>
        {onRepeat !== undefined && start !== undefined && start.startedBy === undefined && !pauseOf(end.sessionId) && (
          <Button onClick={() => onRepeat(start)}>Run it again</Button>
        )}
        <TurnActions turn={turn} end={end} onRewind={onRewind} />
      </div>
    );
  }
  const { inputTokens = 0, cachedInputTokens = 0, cacheWriteTokens = 0, outputTokens = 0 } = end.usage ?? {};
  const tokens = inputTokens + outputTokens;
  const facts = [
    reason,
    end.type === "turn_stopped" && end.untakenGuidance && "guidance not delivered",
    took,
    tokens > 0 && counted(tokens, "token"),
    end.usage && usageCost(end.usage),
  ];
  return (
    <footer class="turn-end">
      <span
        title={
          cachedInputTokens + cacheWriteTokens === 0
            ? undefined
            : `${counted(cachedInputTokens, "token")} read from the cache, ${number(cacheWriteTokens)} written to it`
        }
      >
        {facts.filter(Boolean).join(" · ")}
      </span>
      <TurnActions turn={turn} end={end} onRewind={onRewind}>
        {written !== "" && <CopyButton content={written} label="Copy answer" />}
      </TurnActions>
    </footer>
  );
}

/** An incident of a turn in one line. */
function Note({ event }: { event: NoteEvent }): JSX.Element | null {
  if (event.type === "steered") {
    return (
      <div class="guidance">
        <span class="soft">Guidance by {nameInSentence(event.userId)}</span>
        <p dir="auto">{visibleText(event.content)}</p>
      </div>
    );
  }
  if (event.type === "agent.notice" && event.isGrantable && event.host !== undefined) {
    return (
      <div class="note">
        <Icon name="alert" />
        <div>
          {visibleText(event.title)}
          <HostOffer sessionId={event.sessionId} host={event.host} />
        </div>
      </div>
    );
  }
  if (event.type === "agent.notice" && event.consent !== undefined) {
    return (
      <div class="note left-out">
        <Icon name="permission" />
        <div>
          <strong>{visibleText(event.title)}</strong>
          <TrustOffer request={event.consent} description={event.description ?? ""} />
        </div>
      </div>
    );
  }
  const content = noteText(event);
  if (content === null) return null;
  if (event.type === "mcp_server.failed" && event.needsConnection) {
    return (
      <p class="note">
        <Icon name="alert" />
        <span>
          {visibleText(content)} <Link to={{ page: "mcpServers", query: `?session=${event.sessionId}` }}>Connect {event.name}</Link>
        </span>
      </p>
    );
  }
  const isError = event.type === "sandbox.limit_exceeded" || (event.type === "agent.notice" && event.severity === "error");
  if (event.type === "agent.notice" && !isError && event.code === undefined && (event.description ?? "").length > MAX_NOTICE_LENGTH) {
    return (
      <details class="call">
        <summary class="call-line">
          <Icon name="alert" />
          <span class="cut">{visibleText(content)}</span>
        </summary>
        <p class="call-body soft">{visibleText(event.description ?? "")}</p>
      </details>
    );
  }
  return (
    <p class={isError ? "note bad" : "note"}>
      <Icon name="alert" />
      {visibleText(content)}
    </p>
  );
}

function noteText(event: Exclude<NoteEvent, { type: "steered" }>): string | null {
  switch (event.type) {
    case "agent.notice":
      return event.description === undefined ? event.title : `${event.title.replace(/\.$/, "")}: ${event.description}`;
    case "context.restored":
      if (event.how === "loaded") return null;
      return event.how === "lost"
        ? "The agent was restarted and does not know the earlier conversation."
        : `The agent was restarted with the last ${counted(event.messages, "message")} of the conversation.`;
    case "mcp_server.failed":
      return `The MCP server “${event.name}” is not available. ${event.reason}`;
    case "files_skipped":
      return `${counted(event.count, "changed file has", "changed files have")} no stored version.`;
    case "sandbox.limit_exceeded":
      return event.message;
    case "sandbox.provisioning":
      return event.message ?? "A sandbox is being prepared …";
    case "sandbox.init":
    case "sandbox.removed":
      return event.message ?? null;
  }
}

/** A wait for the model, with a countdown. Disappears when the wait is over. */
function RetryNote({ retry: { reason, retryAt, message } }: { retry: ModelRetry }): JSX.Element | null {
  const leftMs = retryAt - now.value;
  if (leftMs <= 0) return null;
  return (
    <p class="note">
      <Icon name="alert" />
      <span>
        <span role="status">{RETRY_REASONS[reason]}</span> <span role="timer">Retrying in {countdown(leftMs)}.</span>
        {message !== undefined && <> {visibleText(`Reason: ${message}`)}</>}
      </span>
    </p>
  );
}

function startText({ isWaiting, workerLabels, output }: AgentStarting): string {
  if (workerLabels) return `The turn is ${output ?? "waiting for a worker"}.`;
  if (isWaiting) return "Waiting for another agent to finish: the gateway is at its limit.";
  return output === undefined ? "The agent is starting …" : `The agent is starting: ${output}`;
}
