import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { QueuedTurn, Session, SessionPause } from "#sdk";
import { pauseText } from "../../../shared/pause-text.ts";
import { visibleText } from "../content/visible-text.tsx";
import { agents, agentTitle, loadAgents, useCurrentLimits } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { isForeign } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { draftOf, joined } from "../page/drafts.ts";
import { attempt, showProblem } from "../page/problems.ts";
import { agentChoices } from "../shell/features-in-use.ts";
import { Button } from "../ui/button.tsx";
import { Checkbox, Problem, useAction } from "../ui/form.tsx";
import { Select } from "../ui/select.tsx";

interface PauseBannerProps {
  readonly session: Session;
  readonly pause: SessionPause;
  readonly queue: readonly QueuedTurn[];
}

/** Explains why a session waits and until when, with the ways to end that. */
export function PauseBanner({ session, pause, queue }: PauseBannerProps): JSX.Element {
  const { id: sessionId, agentType } = session;
  useCurrentLimits();
  const action = useAction();
  const [chosen, choose] = useState<string | null>(null);
  const [isStanding, setStanding] = useState(false);
  const others = may("session:create") ? otherAgents(agentType) : [];
  const other = chosen ?? others[0]?.[0];
  const mayDirect = may("session:write") && !isForeign(session);
  const resume = async (body: { agentType?: string }) => void (await rest.sessionPauses.resume({ sessionId, body }));
  const switchTo = async (to: string) => {
    await resume({ agentType: to });
    // The banner is gone by now, and cannot show a failure.
    if (isStanding) attempt(rest.limitChoices.write({ agentType, body: { action: "switch", to } }).then(loadAgents));
  };
  const stop = async () => {
    await rest.sessionPauses.stop({ sessionId });
    const own = queue.filter(({ userId, writtenBy }) => userId === identity.value?.userId && writtenBy === undefined);
    const draft = draftOf(sessionId);
    draft.value = own.map(({ text }) => text).reduce(joined, draft.value.trimEnd());
    if (own.some(({ truncated, attachments }) => truncated || attachments?.length))
      showProblem("The text field lacks the files of your queued turns, and the end of very long ones.");
  };
  return (
    <section class="pause" aria-label="Pause">
      <p role="status">{visibleText(pauseText(pause, agentTitle(agentType)))}</p>
      <div class="pause-actions">
        {mayDirect && other !== undefined && (
          <Button variant="primary" disabled={action.isBusy} onClick={() => action.run(() => switchTo(other))}>
            Continue with {agentTitle(other)}
          </Button>
        )}
        {mayDirect && (
          <Button disabled={action.isBusy} onClick={() => action.run(() => resume({}))}>
            Try now
          </Button>
        )}
        {may("session:write") && (
          <Button disabled={action.isBusy} title="Your queued turns return to the text field." onClick={() => action.run(stop)}>
            Stop
          </Button>
        )}
        {mayDirect && others.length > 1 && <Select aria-label="Agent that takes over" value={other} choices={others} onChange={choose} />}
      </div>
      {mayDirect && other !== undefined && pause.reason === "usageLimit" && (
        <Checkbox checked={isStanding} onChange={setStanding}>
          Also switch at later limits of {agentTitle(agentType)}
        </Checkbox>
      )}
      <Problem message={action.problem} />
    </section>
  );
}

/** Returns the choices of agents that could take over: programs before models, and those at a limit last. */
function otherAgents(current: string): [agentType: string, title: string][] {
  const usable = (agents.value ?? []).filter(({ agentType, kind, problem }) => agentType !== current && kind !== "demo" && !problem);
  const rank = ({ runtime, limits = [] }: (typeof usable)[number]) =>
    limits.some(({ usedPercent }) => usedPercent === 100) ? 2 : Number(runtime !== "acp");
  const titles = new Map(agentChoices(current));
  return usable
    .toSorted((left, right) => rank(left) - rank(right))
    .map(({ agentType, title }) => [agentType, titles.get(agentType) ?? title]);
}
