import type { JSX } from "preact";
import { Button } from "./button.tsx";

interface FailureProps {
  /** Null if nothing has failed. */
  readonly message: Error | string | null;
  /** Tries again what has failed. */
  readonly onRetry: () => void;
}

/** The reason why something is missing on the page, with another try. */
export function Failure({ message, onRetry }: FailureProps): JSX.Element | null {
  if (message === null) return null;
  return (
    <p class="banner bad" role="alert">
      {typeof message === "string" ? message : message.message}
      <Button onClick={onRetry}>Try again</Button>
    </p>
  );
}
