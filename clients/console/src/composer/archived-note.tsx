import type { JSX } from "preact";
import { client, may } from "../gateway/client.ts";
import { Button } from "../ui/button.tsx";
import { useAction } from "../ui/form.tsx";

/** In place of the text field of an archived session: the reason, and the way to continue it. */
export function ArchivedNote({ sessionId }: { sessionId: string }): JSX.Element {
  const { run, problem } = useAction();
  const unarchive = () => run(() => client.unarchiveSession({ sessionId }));
  return (
    <p class="soft closed">
      This session is archived. Unarchive it to continue.
      {may("session:archive") && <Button onClick={unarchive}>Unarchive</Button>}
      {problem !== null && (
        <span class="bad" role="alert">
          {problem}
        </span>
      )}
    </p>
  );
}
