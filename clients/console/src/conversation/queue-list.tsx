import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { QueuedTurn } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { client, identity, may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { addToDraft, focusComposer } from "../page/drafts.ts";
import { attempt, showProblem } from "../page/problems.ts";
import { Button } from "../ui/button.tsx";
import { EditField } from "../ui/edit-field.tsx";
import { Icon } from "../ui/icon.tsx";

/** Turns that wait for the running one, in their order. Members can change, move and withdraw them. */
export function QueueList({ sessionId, queue }: { sessionId: string; queue: readonly QueuedTurn[] }): JSX.Element | null {
  if (queue.length === 0) return null;
  return (
    <ol class="queue" aria-label="Next tasks">
      {queue.map((turn, index) => (
        <Queued key={turn.turnId} sessionId={sessionId} turn={turn} position={index + 1} />
      ))}
    </ol>
  );
}

function Queued({ sessionId, turn, position }: { sessionId: string; turn: QueuedTurn; position: number }): JSX.Element {
  const { turnId, text: prompt, userId, writtenBy, truncated = false } = turn;
  const [isEditing, setEditing] = useState(false);
  const keep = (changed: string, reason: string) => {
    addToDraft(sessionId, changed);
    showProblem(`The task could not be changed, and your text is now in the text field: ${reason}`);
  };
  const save = (changed: string) =>
    client.changeQueuedTurn({ sessionId, turnId, text: changed }).catch((error: Error) => keep(changed, error.message));
  const moveToComposer = (typed: string) => {
    if (typed !== prompt) keep(typed, "It has started with its old text, or was withdrawn.");
    focusComposer();
  };
  if (isEditing) {
    return (
      <li>
        <EditField
          label={`Edit: ${prompt}`}
          text={prompt}
          isLong
          onSave={(changed) => void save(changed)}
          onClose={() => setEditing(false)}
          onRemoved={moveToComposer}
        />
      </li>
    );
  }
  return (
    <li>
      <span class="soft">{position === 1 ? "Next" : position}</span>
      <span class="cut" title={prompt} dir="auto">
        {visibleText(prompt.split("\n", 1)[0] ?? "")}
      </span>
      {writtenBy === "gateway" && <span class="soft">Diminuendo</span>}
      {userId !== identity.value?.userId && <span class="soft">{displayName(userId)}</span>}
      {may("session:write") && (
        <>
          {position > 1 && (
            <Action
              icon="up"
              label="Move up"
              description={`Move up: ${prompt}`}
              onClick={() => attempt(client.changeQueuedTurn({ sessionId, turnId, position: position - 1 }))}
            />
          )}
          {!truncated && <Action icon="edit" label="Edit" description={`Edit: ${prompt}`} onClick={() => setEditing(true)} />}
          <Action
            icon="close"
            label="Withdraw"
            description={`Withdraw: ${prompt}`}
            onClick={() => attempt(client.withdrawTurn({ sessionId, turnId }))}
          />
        </>
      )}
    </li>
  );
}

interface ActionProps {
  readonly icon: "up" | "edit" | "close";
  readonly label: string;
  /** Label for screen readers, which also names the turn. */
  readonly description: string;
  readonly onClick: () => void;
}

function Action({ icon, label, description, onClick }: ActionProps): JSX.Element {
  return (
    <Button variant="icon" title={label} aria-label={description} onClick={onClick}>
      <Icon name={icon} size={14} />
    </Button>
  );
}
