import type { JSX } from "preact";
import { forkName } from "../../../shared/session-names.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { openFork } from "../page/open-fork.ts";
import { attempt } from "../page/problems.ts";
import { Button } from "../ui/button.tsx";

/** In place of the text field of another person's personal session: the reason, and the way to continue it. */
export function PersonalNote({ sessionId, onStop }: { sessionId: string; onStop: (() => void) | undefined }): JSX.Element {
  const fork = async () => {
    const { body: original } = await rest.sessions.read({ sessionId });
    openFork((await rest.sessions.fork({ sessionId, body: { name: forkName(original.name) } })).body);
  };
  return (
    <p class="soft closed">
      This session uses a personal key or sign-in of its creator.
      {may("session:create") && <Button onClick={() => attempt(fork())}>Continue in a fork</Button>}
      {onStop !== undefined && <Button onClick={onStop}>Stop the turn</Button>}
    </p>
  );
}
