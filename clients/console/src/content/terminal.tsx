import Anser from "anser";
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { TurnStarted } from "#sdk";
import type { TerminalView } from "#sdk/view";
import { bytes } from "../page/format.ts";
import { showProblem } from "../page/problems.ts";
import { saveFile } from "../page/save-file.ts";
import { Button } from "../ui/button.tsx";
import { memo } from "../ui/memo.ts";
import { outputTail, screenLines } from "./terminal-lines.ts";
import { visibleText } from "./visible-text.tsx";

interface TerminalProps {
  readonly terminal: TerminalView;
  /** Start of its turn. Absent if it is not known. */
  readonly start: TurnStarted | undefined;
}

/** Output of a command in the colours that it chose. */
export const Terminal = memo(({ terminal, start }: TerminalProps) => {
  const { text: output, omitted = 0, hasEnded, exitCode, signal } = terminal;
  const end = outputTail(output);
  const lines = useMemo(() => screenLines(end), [end]);
  const hasFailed = hasEnded && (signal !== undefined || (exitCode !== undefined && exitCode !== 0));
  if (lines.length === 0 && !hasFailed) return null;
  return (
    <div class="terminal">
      {(omitted > 0 || end.length < output.length) && (
        <p class="soft only-end">
          This is the end of a long output.
          {start !== undefined && <SaveOutput start={start} terminalId={terminal.id} size={omitted + output.length} />}
        </p>
      )}
      {lines.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
        <div class="screen" tabIndex={0}>
          <pre>{colored(lines.join("\n"))}</pre>
        </div>
      )}
      {hasFailed && <p class="bad">{signal === undefined ? `Exit code ${exitCode ?? 0}` : `Ended by ${signal}`}</p>}
    </div>
  );
});

function SaveOutput({ start, terminalId, size }: { start: TurnStarted; terminalId: string; size: number }): JSX.Element {
  const [isReading, setReading] = useState(false);
  const save = async () => {
    setReading(true);
    try {
      const { readOutput } = await import("./read-output.ts");
      saveFile(await readOutput(start, terminalId), "output.txt");
    } catch (error) {
      showProblem((error as Error).message);
    } finally {
      setReading(false);
    }
  };
  return (
    <Button variant="quiet" disabled={isReading} onClick={save}>
      {isReading ? "Loading …" : `Save all output (${bytes(size)})`}
    </Button>
  );
}

/** Draws text in the colours of its escape sequences. */
export function colored(output: string): (JSX.Element | ReturnType<typeof visibleText>)[] {
  if (!output.includes("\u001b")) return [visibleText(output)];
  return Anser.ansiToJson(output, { use_classes: true, remove_empty: true }).map(({ content, fg, bg, decorations }) => {
    const classes = [fg, bg === null || bg === undefined ? null : `${bg}-bg`, ...decorations].filter(Boolean).join(" ");
    return classes === "" ? visibleText(content) : <span class={classes}>{visibleText(content)}</span>;
  });
}
