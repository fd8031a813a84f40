import type { JSX } from "preact";
import type { ModelRetry } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { now } from "../page/clock.ts";
import { countdown } from "../page/format.ts";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";

/** A wait for the model, with a countdown. Disappears when the wait is over. */
export function RetryNote({ retry: { reason, retryAt, message } }: { retry: ModelRetry }): JSX.Element | null {
  const leftMs = retryAt - now.value;
  if (leftMs <= 0) return null;
  return (
    <p class="note">
      <Icon name="alert" />
      <span>
        <span role="status">{text.retryReasons[reason]}</span> <span role="timer">{text.retryingIn(countdown(leftMs))}</span>
        {message !== undefined && <> {visibleText(text.retryMessage(message))}</>}
      </span>
    </p>
  );
}
