import { isWriting } from "../page/typing.ts";
import "@xterm/xterm/css/xterm.css";
import "../styles/terminal.css";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { SessionProcess } from "#sdk";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { AttachedTerminal } from "./attached-terminal.ts";
import { TOUCH_KEYS } from "./keys.ts";

const KEY_LABELS = { escape: "Esc", tab: "Tab", interrupt: "Ctrl C", left: "Left", up: "Up", down: "Down", right: "Right" };

const KEY_NAMES = { escape: "Esc", tab: "Tab", interrupt: "Ctrl C", left: "←", up: "↑", down: "↓", right: "→" };

interface TerminalViewProps {
  readonly sessionId: string;
  readonly process: SessionProcess;
  readonly name: string;
  readonly isShown: boolean;
  /** A number other than 0 moves the focus into the terminal, each time that it changes. */
  readonly focusRequest: number;
  readonly forScreenReader: boolean;
  /** Moves the focus to the list of terminals. */
  readonly onLeave: () => void;
}

/** The screen of one process. */
export function TerminalView({
  sessionId,
  process,
  name,
  isShown,
  focusRequest,
  forScreenReader,
  onLeave,
}: TerminalViewProps): JSX.Element {
  const screen = useRef<HTMLDivElement>(null);
  const end = useRef<HTMLSpanElement>(null);
  const [terminal, setTerminal] = useState<AttachedTerminal | null>(null);
  const { id: processId, exitCode } = process;
  useLayoutEffect(() => {
    if (screen.current === null) return;
    const leave = (isBackwards: boolean) => (isBackwards ? onLeave() : end.current?.focus());
    const attached = new AttachedTerminal({ sessionId, processId, element: screen.current, leave });
    setTerminal(attached);
    return () => attached.dispose();
  }, [sessionId, processId]);
  useEffect(() => {
    if (terminal === null) return;
    terminal.hasExited = exitCode !== undefined;
    terminal.xterm.options.screenReaderMode = forScreenReader;
    terminal.xterm.textarea?.setAttribute("aria-label", `${name}. F6 leaves the terminal.`);
  }, [terminal, exitCode, forScreenReader, name]);
  useLayoutEffect(() => {
    if (focusRequest !== 0 && isShown && !isWriting()) terminal?.xterm.focus();
  }, [terminal, focusRequest]);
  const press = (data: string) => {
    const isApplication = terminal?.xterm.modes.applicationCursorKeysMode === true;
    terminal?.xterm.input(isApplication ? data.replace("[", "O") : data);
  };
  const problem = terminal?.problem.value ?? null;
  return (
    <div class="terminal-view" hidden={!isShown}>
      <Failure message={problem} onRetry={() => terminal?.attach()} />
      <div class="terminal-screen" ref={screen} />
      <span class="terminal-end" ref={end} tabIndex={-1}>
        End of the terminal
      </span>
      <p class="terminal-state" role="status">
        {exitCode !== undefined
          ? exitCode === null
            ? "The terminal was killed."
            : `Exited with code ${exitCode}.`
          : terminal?.isAttached.value === false && "Connecting…"}
      </p>
      <fieldset class="terminal-keys" aria-label="Keys">
        {(Object.keys(TOUCH_KEYS) as (keyof typeof TOUCH_KEYS)[]).map((key) => (
          <Button
            variant="plain"
            key={key}
            aria-label={KEY_LABELS[key]}
            // The keyboard stays open.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => press(TOUCH_KEYS[key])}
          >
            {KEY_NAMES[key]}
          </Button>
        ))}
      </fieldset>
    </div>
  );
}
