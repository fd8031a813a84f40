import type { JSX } from "preact";
import { Button } from "./button.tsx";

interface FailureProps {
  readonly message: string;
  /** Tries again what has failed. */
  readonly onRetry: () => void;
}

/** The reason why something is missing on the page, with another try. */
export function Failure({ message, onRetry }: FailureProps): JSX.Element {
  return (
    <p class="banner bad" role="alert">
      {message}
      <Button onClick={onRetry}>Try again</Button>
    </p>
  );
}
