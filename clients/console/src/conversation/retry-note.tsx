import type { JSX } from "preact";
import type { ModelRetry } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { now } from "../page/clock.ts";
import { countdown } from "../page/format.ts";
import { Icon } from "../ui/icon.tsx";

const RETRY_REASONS = { overloaded: "The model is overloaded.", rate_limited: "The model's rate limit is reached." };

/** A wait for the model, with a countdown. Disappears when the wait is over. */
export function RetryNote({ retry: { reason, retryAt, message } }: { retry: ModelRetry }): JSX.Element | null {
  const leftMs = retryAt - now.value;
  if (leftMs <= 0) return null;
  return (
    <p class="note">
      <Icon name="alert" />
      <span>
        <span role="status">{RETRY_REASONS[reason]}</span> <span role="timer">Retrying in {countdown(leftMs)}.</span>
        {message !== undefined && <> {visibleText(`Reason: ${message}`)}</>}
      </span>
    </p>
  );
}
