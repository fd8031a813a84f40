import Play from "lucide/dist/esm/icons/play.mjs";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Session, SessionProcess } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { askAgent } from "../review/ask-agent.ts";
import { Button } from "../ui/button.tsx";
import { Checkbox, Problem, useAction } from "../ui/form.tsx";
import { Drawing } from "../ui/icon.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { onOneLine } from "./one-line.ts";
import { findRunCommand, rememberRunCommand } from "./run-command.ts";

const TerminalView = lazy(async () => (await import("../terminal/terminal-view.tsx")).TerminalView, true);

interface RunPanelProps {
  readonly session: Session;
  readonly processes: readonly SessionProcess[];
  /** Whether a port is open. */
  readonly isListening: boolean;
  /** Changes when the files may have changed. */
  readonly revision: string;
}

/** The command that starts the application of a session, with its state and its output. */
export function RunPanel({ session, processes, isListening, revision }: RunPanelProps): JSX.Element {
  const { id: sessionId } = session;
  const [started, setStarted] = useState<string | null>(null);
  const { value: offered } = useLoaded(() => findRunCommand(session), [revision, started]);
  const [typed, setTyped] = useState<string | null>(null);
  const [saves, setSaves] = useState(true);
  const field = useRef<HTMLTextAreaElement>(null);
  const { run, isBusy, problem } = useAction();
  if (offered === null) return <Skeleton lines={2} />;
  const { repository } = offered;
  const known = started ?? offered.command;
  const command = (typed ?? known).trim();
  // After an installation the offered command is only the end of the one that runs.
  const last = processes.findLast((process) => known !== "" && process.command?.endsWith(onOneLine(known.trim())));
  const isRunning = last !== undefined && last.exitCode === undefined;
  const isEdited = command !== known.trim();
  const stop = async () => {
    if (last !== undefined) await rest.sessionProcesses.delete({ sessionId, processId: last.id });
  };
  const start = async () => {
    if (isEdited) await rememberRunCommand(session, command, saves || command === repository?.runCommand ? repository?.id : undefined);
    // A session has room for few processes.
    await stop();
    setStarted(command);
    await rest.sessionProcesses.create({ sessionId, body: { command: onOneLine(command) } });
  };
  const submit = (event: Event) => {
    event.preventDefault();
    if (!isBusy && command !== "") run(start);
  };
  return (
    <div class="run-panel">
      <form onSubmit={submit}>
        {last === undefined && !isListening && <h2>No application is running</h2>}
        <div>
          <textarea
            ref={field}
            class="input"
            aria-label="Run command"
            placeholder="Command that starts its server"
            rows={1}
            required
            maxLength={SCALARS.SetupCommand.maxLength}
            value={typed ?? known}
            autocapitalize="off"
            spellcheck={false}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
            onKeyDown={(event) => event.key === "Enter" && !event.shiftKey && !event.isComposing && submit(event)}
          />
          <Button type="submit" variant={isRunning && !isEdited ? "normal" : "primary"} aria-busy={isBusy}>
            <Drawing node={Play} size={14} />
            {isRunning ? "Restart" : "Start"}
          </Button>
          {isRunning && <Button onClick={() => run(stop)}>Stop</Button>}
        </div>
        {isEdited && repository !== null && (
          <Checkbox checked={saves} onChange={setSaves}>
            Save for all sessions of {repository.name}
          </Checkbox>
        )}
        <RunState sessionId={sessionId} command={known} process={last} isListening={isListening} />
        {last !== undefined && !isListening && <TakenPorts sessionId={sessionId} revision={`${last.id} ${last.exitCode}`} />}
        <Problem message={problem} />
        {problem !== null && processes.length > 0 && <Link to={{ page: "terminal", sessionId }}>Show the terminals</Link>}
      </form>
      {last !== undefined && (
        <TerminalView
          key={last.id}
          sessionId={sessionId}
          process={last}
          name="Output of the command"
          isShown
          focusRequest={0}
          forScreenReader={false}
          onLeave={() => field.current?.focus()}
        />
      )}
    </div>
  );
}

/** Names the other sessions that listen on the same machine, one of which may have the port of the command. */
function TakenPorts({ sessionId, revision }: { sessionId: string; revision: string }): JSX.Element | null {
  const { value } = useLoaded(async () => (await rest.sessionProcesses.list({ sessionId })).body.takenPorts ?? null, [revision]);
  if (value === null) return null;
  return (
    <p class="soft">
      {value.map(({ port, sessionId: other }) => (
        <span key={port}>
          Port {port} is taken by{" "}
          <Link to={{ page: "preview", sessionId: other }}>{sessions.value?.get(other)?.session.name ?? "another session"}</Link>.{" "}
        </span>
      ))}
      If your command needs such a port, stop the server there, or choose another port.
    </p>
  );
}

interface RunStateProps {
  readonly sessionId: string;
  readonly command: string;
  /** Undefined if the command has not been started. */
  readonly process: SessionProcess | undefined;
  readonly isListening: boolean;
}

/** Explains why there is no page yet, and offers the agent's help. */
function RunState({ sessionId, command, process, isListening }: RunStateProps): JSX.Element | null {
  const code = process?.exitCode;
  if (isListening && code === undefined) return null;
  const ended = code === null ? "was killed" : code === 0 ? "ended without opening a port" : `exited with code ${code}`;
  const prompt =
    process === undefined
      ? "Start the development server in the background, and tell me its address."
      : `The command \`${command}\` ${code === undefined ? "opens no port" : ended}. Find the cause, fix it, and tell me the command that starts the application.`;
  return (
    <div>
      <p class={code === undefined ? "soft" : "bad"} role="status">
        {process !== undefined && code === undefined && <span class="dot working" />}
        {process === undefined
          ? "Start a server, and its page appears here."
          : code === undefined
            ? "Waiting for it to open a port…"
            : `It ${ended}.`}
      </p>
      <Button size="small" onClick={() => askAgent(sessionId, prompt)}>
        Ask the agent
      </Button>
    </div>
  );
}
