import type { JSX } from "preact";
import type { ResultText } from "#sdk/view";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";

/** A result, as a button that opens its output. Only verdicts have a tick or a cross. */
export function TestResult({ label: { text, tone }, onOpen }: { label: ResultText; onOpen?: (() => void) | undefined }): JSX.Element {
  const isVerdict = tone === "good" || tone === "bad";
  const className = `test-result ${isVerdict ? tone : tone === "warning" ? "caution" : "soft"}`;
  const content = (
    <>
      {isVerdict && <Icon name={tone === "good" ? "check" : "close"} size={14} />}
      {text}
    </>
  );
  return onOpen === undefined ? (
    <span class={className}>{content}</span>
  ) : (
    <Button variant="plain" class={className} aria-haspopup="dialog" onClick={onOpen}>
      {content}
    </Button>
  );
}
