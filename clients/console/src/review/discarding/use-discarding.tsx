import "../../styles/discarding.css";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { GatewayError } from "#sdk";
import { visibleText } from "../../content/visible-text.tsx";
import { client } from "../../gateway/client.ts";
import { attempt } from "../../page/problems.ts";
import { open } from "../../page/router.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { askAgent } from "../ask-agent.ts";

/** A discard, or its undo. */
interface Request {
  readonly sessionId: string;
  /** Title of the dialog for a failure. */
  readonly failure: string;
  /** Asks the agent for the same. */
  readonly prompt: string;
  readonly send: (overwrite: boolean) => Promise<unknown>;
}

interface Discarding {
  readonly start: () => void;
  readonly isBusy: boolean;
  /** Shows a failure, with the button that solves it. */
  readonly dialog: JSX.Element | null;
}

/** Sends a request without a confirmation, because each can be undone. */
export function useDiscarding({ sessionId, failure, prompt, send }: Request): Discarding {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<Error | null>(null);
  const start = (overwrite = false) => {
    if (isBusy) return;
    setBusy(true);
    send(overwrite)
      .catch(setError)
      .finally(() => setBusy(false));
  };
  const close = () => setError(null);
  const { code, details = [], retryAfterMs } = error instanceof GatewayError ? error : {};
  const ask = ["Ask the agent", () => askAgent(sessionId, prompt)] as const;
  const remedies = (): readonly (readonly [string, () => void])[] => {
    if (details.some(({ path }) => path === "/body/overwrite")) return [["Discard them and undo", () => start(true)]];
    if (code === "CONFLICT" || code === "FILE_NOT_FOUND")
      return [ask, ["Review it again", () => open({ page: "changes", sessionId }, true)]];
    if (code === "INVALID_STATE") return [["Try again", start], ask];
    if (code === "TURN_IN_PROGRESS" && retryAfterMs === undefined)
      return [
        ["Stop the turn", () => attempt(client.stopTurn({ sessionId }))],
        ["Try again", start],
      ];
    return [["Try again", start]];
  };
  const dialog = error && (
    <Dialog title={failure} onClose={close}>
      <p>{visibleText(error.message)}</p>
      <div class="dialog-actions">
        {remedies().map(([name, solve], index, all) => (
          <Button
            key={name}
            variant={index === all.length - 1 ? "primary" : "normal"}
            onClick={() => {
              close();
              solve();
            }}
          >
            {name}
          </Button>
        ))}
      </div>
    </Dialog>
  );
  return { start: () => start(), isBusy, dialog };
}
