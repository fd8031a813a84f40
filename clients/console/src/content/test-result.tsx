import "../styles/comparisons.css";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { ResultText } from "#sdk/view";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { colored } from "./terminal.tsx";
import { screenLines } from "./terminal-lines.ts";

/** The output of a test command, in its colours. */
export function TestOutput({ output }: { output: string }): JSX.Element | null {
  const screen = useMemo(() => colored(screenLines(output).join("\n")), [output]);
  if (output === "") return null;
  return (
    <div class="terminal card">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div class="screen" tabIndex={0}>
        <pre>{screen}</pre>
      </div>
    </div>
  );
}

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
