import Undo from "lucide/dist/esm/icons/undo-2.mjs";
import type { JSX } from "preact";
import type { ChangesDiscarded } from "#sdk";
import type { WorkspaceEvent } from "#sdk/view";
import { visibleText } from "../../content/visible-text.tsx";
import { mayChange } from "../../gateway/may-change.ts";
import { nameInSentence } from "../../gateway/names.ts";
import { rest } from "../../gateway/rest.ts";
import { sessions } from "../../gateway/sessions.ts";
import { Button } from "../../ui/button.tsx";
import { Drawing } from "../../ui/icon.tsx";
import { useDiscarding } from "./use-discarding.tsx";

/** A discard, and the button that undoes it. @param events show whether it was undone */
export function DiscardLine({ discard, events }: { discard: ChangesDiscarded; events: readonly WorkspaceEvent[] }): JSX.Element {
  const { sessionId, discardId, path, hunk, landingId, userId } = discard;
  const isRepair = landingId !== undefined;
  const session = sessions.value?.get(sessionId)?.session;
  const { start, isBusy, dialog } = useDiscarding({
    sessionId,
    failure: "The discard was not undone",
    prompt: `Bring back ${isRepair ? "your repair" : `the changes of ${path}`} that I have discarded.`,
    send: (overwrite) => rest.sessionDiscards.undo({ sessionId, discardId, body: { overwrite } }),
  });
  const name = nameInSentence(userId);
  return (
    <div class="note discard-line">
      <Drawing node={Undo} size={16} />
      <span>
        {name === "you" ? "You" : name} discarded{" "}
        {isRepair ? (
          "the agent's repair"
        ) : (
          <>
            {hunk === undefined ? "the changes" : "a hunk"} of <code>{visibleText(path)}</code>
          </>
        )}
      </span>
      {isUndone(discard, events) ? (
        <span class="undone">Undone</span>
      ) : (
        (session === undefined || mayChange(session)) && (
          <Button
            size="small"
            aria-label={isRepair ? "Undo the discard of the repair" : `Undo the discard in ${path}`}
            aria-busy={isBusy}
            onClick={start}
          >
            Undo
          </Button>
        )
      )}
      {dialog}
    </div>
  );
}

export function isUndone({ discardId }: ChangesDiscarded, events: readonly WorkspaceEvent[]): boolean {
  return events.some((event) => event.type === "changes.restored" && event.discardId === discardId);
}
