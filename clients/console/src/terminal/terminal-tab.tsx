import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Session, SessionProcess } from "#sdk";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { useProcesses } from "../gateway/use-processes.ts";
import { attempt } from "../page/problems.ts";
import { route } from "../page/router.ts";
import { Button, IconButton } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { ProcessNotices } from "./process-notices.tsx";
import { TerminalView } from "./terminal-view.tsx";

/** The terminal that was shown last, by session. It outlasts a reload. */
const shownKey = (sessionId: string) => `console.terminal ${sessionId}`;

/** The terminals of a session. Fills the height of its container. */
export function TerminalTab({ session }: { session: Session }): JSX.Element {
  if (!mayChange(session))
    return <p class="terminal-empty soft">Only people who can send prompts to this session can use its terminals.</p>;
  return <Terminals key={session.id} sessionId={session.id} />;
}

function Terminals({ sessionId }: { sessionId: string }): JSX.Element {
  const { processes, failure, reload } = useProcesses(sessionId);
  const isAskedFor = route.value?.page === "terminal";
  const [chosen, setChosen] = useState(() => ({ id: sessionStorage.getItem(shownKey(sessionId)), focusRequest: 0 }));
  const [opening, setOpening] = useState<{ readonly failure: string } | boolean>(false);
  const [forScreenReader, setForScreenReader] = useState(false);
  const bar = useRef<HTMLDivElement>(null);
  const nameOf = useNames(processes ?? []);
  const shown = processes?.find(({ id }) => id === chosen.id) ?? processes?.at(-1);
  const choose = (id: string) => {
    sessionStorage.setItem(shownKey(sessionId), id);
    setChosen(({ focusRequest }) => ({ id, focusRequest: focusRequest + 1 }));
  };
  const open = async () => {
    if (opening === true) return;
    setOpening(true);
    try {
      choose((await rest.sessionProcesses.create({ sessionId, body: {} })).body.id);
      setOpening(false);
    } catch (error) {
      setOpening({ failure: (error as Error).message });
    }
  };
  const focusBar = () => bar.current?.querySelector<HTMLElement>("[aria-current], .terminal-add")?.focus();
  const close = ({ id: processId }: SessionProcess) => {
    const next = processes?.findLast(({ id }) => id !== processId);
    if (bar.current?.parentElement?.contains(document.activeElement)) {
      if (next === undefined) bar.current.querySelector<HTMLElement>(".terminal-add")?.focus();
      else choose(processId === shown?.id ? next.id : (shown ?? next).id);
    }
    const isGone = (error: Error) => "code" in error && error.code === "NOT_FOUND";
    attempt(rest.sessionProcesses.delete({ sessionId, processId }).catch((error: Error) => isGone(error) || Promise.reject(error)));
  };
  useEffect(() => {
    if (!isAskedFor || processes === null) return;
    if (shown === undefined) void open();
    else choose(shown.id);
  }, [isAskedFor, processes === null]);
  const agent = processes?.find(({ isAgent, exitCode }) => isAgent && exitCode === undefined);
  useEffect(() => agent && choose(agent.id), [agent?.id]);
  // `exit` closes a shell, as in other terminals.
  const left = (shown?.command === undefined || shown.isAgent) && shown?.exitCode === 0 ? shown : undefined;
  useEffect(() => left && close(left), [left?.id]);
  return (
    <section class="terminals" aria-label="Terminals">
      <div class="terminal-bar" ref={bar}>
        {shown !== undefined && (
          <ul>
            {processes?.map((process) => (
              <li key={process.id}>
                <Button
                  variant="plain"
                  aria-current={process === shown || undefined}
                  title={process.command}
                  onClick={() => choose(process.id)}
                >
                  {process.command !== undefined && process.exitCode === undefined && <span class="dot done" />}
                  <span>{nameOf(process)}</span>
                </Button>
                <Button variant="plain" aria-label={`Close ${nameOf(process)}`} onClick={() => close(process)}>
                  <Icon name="close" size={13} />
                </Button>
              </li>
            ))}
          </ul>
        )}
        <IconButton class="terminal-add" label="New terminal" onClick={open}>
          <Icon name="plus" />
        </IconButton>
        <Button size="small" class="terminal-reader" aria-pressed={forScreenReader} onClick={() => setForScreenReader(!forScreenReader)}>
          Screen reader mode
        </Button>
        <span class="terminal-hint soft" aria-hidden="true">
          <kbd class="key">F6</kbd> leaves the terminal
        </span>
      </div>
      <Failure message={failure} onRetry={reload} />
      {typeof opening === "object" && <Failure message={opening.failure} onRetry={open} />}
      {shown !== undefined && <ProcessNotices sessionId={sessionId} processes={[shown]} />}
      {processes?.length === 0 && typeof opening === "boolean" && (
        <div class="terminal-empty">
          <p class="soft" role="status">
            {opening ? "Opening a terminal…" : "Run commands in the workspace of this session. They continue when you leave the page."}
          </p>
          {!opening && <Button onClick={open}>Open a terminal</Button>}
        </div>
      )}
      {processes?.map((process) => (
        <TerminalView
          key={process.id}
          sessionId={sessionId}
          process={process}
          name={nameOf(process)}
          isShown={process === shown}
          focusRequest={process.id === chosen.id ? chosen.focusRequest : 0}
          forScreenReader={forScreenReader}
          onLeave={focusBar}
        />
      ))}
    </section>
  );
}

/** Names processes by their command, and shells by the lowest free number. A shell keeps its number when others are closed. */
function useNames(processes: readonly SessionProcess[]): (process: SessionProcess) => string {
  const [numbers] = useState(() => new Map<string, number>());
  for (const id of numbers.keys()) if (!processes.some((process) => process.id === id)) numbers.delete(id);
  for (const { id, command } of processes) {
    for (let number = 1; command === undefined && !numbers.has(id); number++) {
      if (![...numbers.values()].includes(number)) numbers.set(id, number);
    }
  }
  return ({ id, command }) => command ?? shellName(numbers.get(id) ?? 1);
}

function shellName(number: number): string {
  return number === 1 ? "Shell" : `Shell ${number}`;
}
