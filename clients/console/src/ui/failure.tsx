import type { JSX } from "preact";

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
      <button type="button" class="button" onClick={onRetry}>
        Try again
      </button>
    </p>
  );
}
