import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { TurnEnding, TurnView } from "#sdk/view";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { comparedTurn } from "../comparisons/compared-turn.ts";
import { may } from "../gateway/client.ts";
import { sessions } from "../gateway/sessions.ts";
import { attempt } from "../page/problems.ts";
import { open, route } from "../page/router.ts";
import { Button } from "../ui/button.tsx";
import { Link } from "../ui/link.tsx";

interface TurnActionsProps {
  readonly turn: TurnView;
  readonly end: TurnEnding;
  readonly onRewind: ((turn: TurnView) => void) | undefined;
  /** Further actions. */
  readonly children?: ComponentChildren;
}

/** The actions below a turn that has ended. */
export function TurnActions({ turn, end, onRewind, children }: TurnActionsProps): JSX.Element {
  return (
    <span class="turn-actions">
      {turn.files.length > 0 && (
        <Link to={{ page: "changes", sessionId: end.sessionId, turnId: turn.id }} class="quiet" aria-label="Changes of this turn">
          Changes
        </Link>
      )}
      {may("session:create") && <ForkButton end={end} />}
      {may("session:create") && may("session:write") && (
        <Button
          variant="quiet"
          title="Gives the next prompt to several agents, each with the conversation and the files as they were after this turn"
          onClick={() => {
            comparedTurn.value = end;
          }}
        >
          Compare
        </Button>
      )}
      {onRewind !== undefined && (
        <Button variant="quiet" title="Returns the conversation and the files to the time before this turn" onClick={() => onRewind(turn)}>
          Rewind
        </Button>
      )}
      {children}
    </span>
  );
}

function ForkButton({ end: { sessionId, seq } }: { end: TurnEnding }): JSX.Element {
  const [isForking, setForking] = useState(false);
  const fork = async () => {
    setForking(true);
    const original = sessions.peek()?.get(sessionId)?.session.name;
    const name = original && [...`Fork of ${original}`].slice(0, SCALARS.SessionName.maxLength).join("");
    try {
      const { rest } = await import("../gateway/rest.ts");
      const { body } = await rest.sessions.fork({ sessionId, body: { seq, ...(name && { name }) } });
      // Copying a large repository takes a while, in which the person may have left.
      const shown = route.peek();
      if ("sessionId" in shown && shown.sessionId === sessionId) open({ page: "conversation", sessionId: body.id });
    } finally {
      setForking(false);
    }
  };
  return (
    <Button
      variant="quiet"
      title="Continues in a new session, with the conversation and the files as they were after this turn"
      disabled={isForking}
      onClick={() => attempt(fork())}
    >
      {isForking ? "Forking …" : "Fork"}
    </Button>
  );
}
