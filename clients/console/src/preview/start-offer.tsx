import Play from "lucide/dist/esm/icons/play.mjs";
import type { JSX } from "preact";
import type { SessionProcess } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { readWorkspaceFile } from "../gateway/workspace-files.ts";
import { askAgent } from "../review/ask-agent.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Drawing } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { startCommand } from "./start-command.ts";

/** Number of entries of the workspace's folder that are searched for a package. */
const MAX_SEARCHED_ENTRIES = 200;

interface StartOfferProps {
  readonly sessionId: string;
  readonly processes: readonly SessionProcess[];
  /** Changes when the files may have changed. */
  readonly revision: string;
}

/** The ways to start the application of a session, and the state of the command that was chosen. */
export function StartOffer({ sessionId, processes, revision }: StartOfferProps): JSX.Element {
  const { value: command } = useLoaded(() => findCommand(sessionId), [revision]);
  const { run, isBusy, problem } = useAction();
  // After an installation the offered command is only the end of the one that runs.
  const last = processes.findLast((process) => command !== null && process.command?.endsWith(command));
  const isRunning = last !== undefined && last.exitCode === undefined;
  const start = async (command: string) => {
    // A session has room for few processes.
    if (last !== undefined) await rest.sessionProcesses.delete({ sessionId, processId: last.id });
    await rest.sessionProcesses.create({ sessionId, body: { command } });
  };
  return (
    <div class="start-offer">
      <p class="soft" role="status">
        {isRunning && <span class="dot working" />}
        {last === undefined
          ? "Start a server, and its page appears here."
          : isRunning
            ? `Waiting for ${last.command ?? ""} to open a port…`
            : exitNote(last.command, last.exitCode)}
      </p>
      <div>
        {command !== null && !isRunning && (
          <Button variant="primary" disabled={isBusy} onClick={() => run(() => start(command))}>
            <Drawing node={Play} size={14} />
            Start with {command}
          </Button>
        )}
        {!isRunning && (
          <Button onClick={() => askAgent(sessionId, "Start the development server in the background, and tell me its address.")}>
            Ask the agent
          </Button>
        )}
        {last !== undefined && (
          <Link to={{ page: "terminal", sessionId }} class="button">
            Show its output
          </Link>
        )}
      </div>
      <Problem message={problem} />
    </div>
  );
}

async function findCommand(sessionId: string): Promise<string | null> {
  const names = (await rest.sessionFiles.list({ sessionId, limit: MAX_SEARCHED_ENTRIES })).body.items.map(({ path }) => path);
  return names.includes("package.json") ? startCommand(await (await readWorkspaceFile(sessionId, "package.json")).text(), names) : null;
}

function exitNote(command = "", code: number | null = null): string {
  return code === null ? `${command} was killed.` : `${command} exited with code ${code}.`;
}
