import type { ComponentChildren, JSX } from "preact";
import type { TurnEnding, TurnView } from "#sdk/view";
import { comparedTurn } from "../comparisons/compared-turn.ts";
import { may } from "../gateway/client.ts";
import { Button } from "../ui/button.tsx";
import { Link } from "../ui/link.tsx";
import { forking } from "./continuing.ts";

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
      {may("session:create") && (
        <Button
          variant="quiet"
          title="Continues in a new session, with the conversation and the files as they were after this turn"
          onClick={() => {
            forking.value = end.seq;
          }}
        >
          Fork
        </Button>
      )}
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
