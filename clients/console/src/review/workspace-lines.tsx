import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { ConversationStarted, ProcessStarted } from "#sdk";
import { processOf, type TurnView, type WorkspaceEvent } from "#sdk/view";
import { updateText } from "../../../shared/branch-text.ts";
import { lossText } from "../../../shared/turn-text.ts";
import { Terminal } from "../content/terminal.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { nameInSentence } from "../gateway/names.ts";
import { duration } from "../page/format.ts";
import { Icon } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import { Dot } from "../ui/status.tsx";
import { DiscardLine } from "./discarding/discard-line.tsx";
import { GitIcon } from "./git-icons.tsx";
import { HostLink } from "./pull-request/host-link.tsx";
import { shortHash } from "./session-origin.ts";

const PULL_REQUEST_CHANGES = { open: "was opened", closed: "was closed", merged: "was merged" };

interface WorkspaceLinesProps {
  readonly events: readonly WorkspaceEvent[];
  readonly previous: TurnView | undefined;
  readonly next: TurnView | undefined;
}

/** The set-up command, discards, commits, deliveries and starts of conversations between two turns. */
export const WorkspaceLines = memo(({ events, previous, next }: WorkspaceLinesProps) => (
  <div class="workspace-lines">
    {eventsBetween(events, previous, next).map((event) =>
      event.type === "process.started" ? (
        <Process key={event.seq} start={event} events={events} />
      ) : (
        <Line key={event.seq} event={event} events={events} />
      ),
    )}
  </div>
));

function Line({ event, events }: { event: Exclude<ShownEvent, ProcessStarted>; events: readonly WorkspaceEvent[] }): JSX.Element {
  switch (event.type) {
    case "conversation.started":
      return <Divider start={event} />;
    case "changes.discarded":
      return <DiscardLine discard={event} events={events} />;
    case "checkpoint.failed":
      return (
        <p class="note">
          <Icon name="alert" />
          <span>{visibleText(`No checkpoint was stored, so a rewind to here does not restore commits. ${event.message}`)}</span>
        </p>
      );
    case "files_lost":
      return (
        <p class="note">
          <Icon name="alert" />
          <span>{lossText(event)}</span>
        </p>
      );
    case "commit.created":
      return (
        <p class="note">
          <GitIcon name="commit" />
          <span>
            {sentence(`${actorOf(event)} committed`)} <code>{shortHash(event.commit)}</code> {visibleText(event.subject)}
          </span>
        </p>
      );
    case "branch.updated":
      return (
        <p class="note">
          <GitIcon name="branch" />
          <span>{visibleText(sentence(`${actorOf(event)} ${updateText(event)}`))}</span>
        </p>
      );
    case "commit.delivered":
      return (
        <p class="note">
          <GitIcon name="branch" />
          <span>{visibleText(deliveryText(actorOf(event), event.how, event.branch))}</span>
        </p>
      );
    case "pull_request.updated": {
      const { url, number, state } = event.pullRequest;
      return (
        <p class="note">
          <GitIcon name="pullRequest" />
          <span>
            <HostLink url={url}>Pull request #{number}</HostLink> {PULL_REQUEST_CHANGES[state]}
          </span>
        </p>
      );
    }
  }
}

/** The line between two conversations, with the summary that the agent has received. */
function Divider({ start }: { start: ConversationStarted }): JSX.Element {
  const { userId, agentType, previousAgentType, takesOver, summary } = start;
  const deed = takesOver === undefined ? "started a new conversation" : "continued the paused work";
  const agent = previousAgentType === undefined ? "" : ` with ${agentTitle(agentType)} instead of ${agentTitle(previousAgentType)}`;
  return (
    <>
      <p class="soft conversation-divider">
        <span>{visibleText(sentence(`${nameInSentence(userId)} ${deed}${agent}`))}</span>
      </p>
      {summary !== undefined && (
        <details class="card process">
          <summary>
            <span class="push">Summary for the agent</span>
            <Icon name="open" />
          </summary>
          <p class="padded conversation-summary" dir="auto">
            {visibleText(summary)}
          </p>
        </details>
      )}
    </>
  );
}

/** A command of the gateway. Its output is open while it runs, and if it has failed. */
function Process({ start, events }: { start: ProcessStarted; events: readonly WorkspaceEvent[] }): JSX.Element {
  const { terminal, end } = useMemo(() => processOf(events, start), [events, start]);
  const hasFailed = end !== undefined && end.exitCode !== 0;
  return (
    <details class="card process" open={end === undefined || hasFailed}>
      <summary>
        {end === undefined ? <Dot state="working" /> : <Icon name="tool" />}
        <span>{start.purpose === "setup" ? "Set-up" : "Command"}</span>
        <code class="cut push" title={start.command}>
          {visibleText(start.command)}
        </code>
        <span class={hasFailed ? "bad" : "soft"}>{end === undefined ? "Running" : hasFailed ? "Failed" : duration(end.ts - start.ts)}</span>
        <Icon name="open" />
      </summary>
      <Terminal terminal={terminal} start={undefined} />
      {terminal.text === "" && !hasFailed && <p class="soft padded">No output.</p>}
      {start.purpose === "setup" && hasFailed && end.exitCode !== null && (
        <p class="soft padded">The turn started anyway, and the agent received the end of this output.</p>
      )}
      {end?.message !== undefined && <p class="bad padded">{visibleText(end.message)}</p>}
    </details>
  );
}

/** Capitalizes "you" at the start of a sentence. */
function sentence(words: string): string {
  return words.replace(/^you /, "You ");
}

function deliveryText(name: string, how: "branch" | "merge" | "apply" | "push", branch = ""): string {
  return sentence(
    {
      branch: `${name} brought the branch ${branch} to the folder`,
      merge: `${name} merged the work into ${branch}`,
      apply: `${name} applied the changes to the folder`,
      push: `${name} pushed ${branch}`,
    }[how],
  );
}

type TurnLimits = Pick<TurnView, "start" | "end"> | undefined;

/** An event that gets a line in the conversation. */
type ShownEvent = Exclude<WorkspaceEvent, { type: "process.output" | "process.exited" | "changes.restored" }>;

/**
 * Returns the events that are shown between two turns. One that happened during a turn follows it, except for the start of a process,
 * for which the turn has waited. A pull request gets a line when its state changes. Pure.
 */
function eventsBetween(events: readonly WorkspaceEvent[], previous: TurnLimits, next: TurnLimits): ShownEvent[] {
  const startOf = (turn: TurnLimits, absent: number) => (turn === undefined ? absent : (turn.start?.seq ?? 0));
  const endOf = (turn: TurnLimits, absent: number) => (turn === undefined ? absent : (turn.end?.seq ?? Number.POSITIVE_INFINITY));
  let known = "";
  return events.filter((event): event is ShownEvent => {
    if (event.type === "process.output" || event.type === "process.exited" || event.type === "changes.restored") return false;
    if (event.type === "pull_request.updated") {
      const state = `${event.pullRequest.number} ${event.pullRequest.state}`;
      if (state === known) return false;
      known = state;
    }
    const limitOf = event.type === "process.started" ? endOf : startOf;
    return event.seq > limitOf(previous, 0) && event.seq < limitOf(next, Number.POSITIVE_INFINITY);
  });
}

function actorOf({ userId, doneBy }: { userId: string; doneBy?: "gateway" }): string {
  return doneBy === undefined ? nameInSentence(userId) : "The gateway";
}
