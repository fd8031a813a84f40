import type { ComponentChildren, JSX } from "preact";
import { changeOf, type TurnEnding, type TurnView } from "#sdk/view";
import { comparedTurn } from "../comparisons/compared-turn.ts";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { Button } from "../ui/button.tsx";
import { Link } from "../ui/link.tsx";
import { forking } from "./continuing.ts";

/** Maximum number of files that the end of a turn names. */
const MAX_FILES = 6;

/** The files that a turn has changed, each as a link to its diff. */
export function TurnFiles({ turn, sessionId }: { turn: TurnView; sessionId: string }): JSX.Element | null {
  const files = turn.files.filter((file) => changeOf(file) !== null);
  if (files.length === 0) return null;
  const changes = { page: "changes", sessionId, turnId: turn.id } as const;
  return (
    <p class="turn-files">
      <Link to={changes} class="soft" aria-label="Changes of this turn">
        Changes
      </Link>
      {files.slice(0, MAX_FILES).map(({ path }) => (
        <Link key={path} to={{ ...changes, query: `?${new URLSearchParams({ file: path })}` }} class="mono">
          {visibleText(path)}
        </Link>
      ))}
      {files.length > MAX_FILES && <Link to={changes}>{files.length - MAX_FILES} more</Link>}
    </p>
  );
}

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
