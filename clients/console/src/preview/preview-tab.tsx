import Play from "lucide/dist/esm/icons/play.mjs";
import RotateCw from "lucide/dist/esm/icons/rotate-cw.mjs";
import type { JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import type { SessionProcess } from "#sdk";
import { detectSetup, isManifest, isProjectFile } from "../../../../packages/project-setup/detect-setup.ts";
import { rest } from "../gateway/rest.ts";
import { readWorkspaceFile } from "../gateway/workspace-files.ts";
import { type PreviewPlace, placeOfInput, placeOfQuery, previewQuery } from "../page/preview-place.ts";
import { addressOf, open } from "../page/router.ts";
import type { TabProps } from "../page/tab-props.ts";
import { askAgent } from "../review/ask-agent.ts";
import { ProcessNotices } from "../terminal/process-notices.tsx";
import { useProcesses } from "../terminal/use-processes.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Drawing } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { onOneLine } from "./one-line.ts";
import { NewTabButton, PreviewFrame } from "./preview-frame.tsx";

/** Number of entries of the workspace's folder that are searched for a package. */
const MAX_SEARCHED_ENTRIES = 200;
/** Folders that show that the dependencies of a package are installed. */
const INSTALLED = ["node_modules", ".venv", "vendor"];

/** The application that listens in a session. The query of its route may have `port` and `page`; otherwise it shows the first port. */
export function PreviewTab({ session, view, route }: TabProps): JSX.Element {
  const { id: sessionId } = session;
  const { processes, ports, failure, reload } = useProcesses(sessionId);
  const [reloads, setReloads] = useState(0);
  // A route that the browser has opened has its query only in the address.
  const query = useMemo(() => route.query ?? (addressOf(route) === location.pathname ? location.search : ""), [route]);
  const first = useFirstPort(ports);
  const place = placeOfQuery(query) ?? (first === undefined ? null : { port: first, page: "/" });
  const go = (next: PreviewPlace) => {
    open({ page: "preview", sessionId, query: previewQuery(next) }, true);
    setReloads(reloads + 1);
  };
  const offer = processes !== null && (
    <StartOffer
      sessionId={sessionId}
      repositoryId={session.source?.repositoryId}
      processes={processes}
      revision={`${view.activeTurn?.id} ${session.source?.state} ${reloads}`}
    />
  );
  return (
    <section class="preview" aria-label="Preview">
      <div class="preview-bar">
        <Button variant="icon" aria-label="Reload the preview" title="Reload the preview" onClick={() => setReloads(reloads + 1)}>
          <Drawing node={RotateCw} size={14} />
        </Button>
        <Address place={place} ports={ports} onGo={go} />
        {place !== null && <NewTabButton sessionId={sessionId} target={place} />}
      </div>
      {failure !== null && <Failure message={failure} onRetry={reload} />}
      {processes === null && place === null && failure === null && <Skeleton lines={4} />}
      {processes !== null && ports.length === 0 && <ProcessNotices processes={processes} />}
      {processes !== null && ports.length === 0 && (
        <div class={place === null ? "preview-empty" : "preview-notice"}>
          {place === null && <h2>No application is running</h2>}
          {offer}
        </div>
      )}
      {place !== null && (
        <PreviewFrame key="frame" sessionId={sessionId} target={place} title={`Application on port ${place.port}`} revision={reloads} />
      )}
    </section>
  );
}

/** Returns the port that was first, for as long as it listens. */
function useFirstPort(ports: readonly number[]): number | undefined {
  const first = useRef<number | undefined>(undefined);
  first.current = ports.find((port) => port === first.current) ?? ports[0];
  return first.current;
}

interface AddressProps {
  readonly place: PreviewPlace | null;
  readonly ports: readonly number[];
  readonly onGo: (place: PreviewPlace) => void;
}

function Address({ place, ports, onGo }: AddressProps): JSX.Element {
  const [typed, setTyped] = useState<string | null>(null);
  const value = typed ?? place?.page ?? "";
  const submit = (event: SubmitEvent & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    const next = placeOfInput(value, place?.port);
    if (next === null) {
      event.currentTarget.querySelector("input")?.setCustomValidity("Enter a path, a port, or an address such as localhost:3000/path.");
      event.currentTarget.reportValidity();
      return;
    }
    setTyped(null);
    onGo(next);
  };
  return (
    <form class="preview-address" noValidate onSubmit={submit}>
      {place !== null && (
        <select
          aria-label="Port"
          value={place.port}
          onChange={({ currentTarget }) => onGo({ port: Number(currentTarget.value), page: "/" })}
        >
          {[...new Set([...ports, place.port])].map((port) => (
            <option key={port} value={port}>
              Port {port}
            </option>
          ))}
        </select>
      )}
      <input
        key="address"
        aria-label="Path or address"
        placeholder="localhost:3000/path"
        value={value}
        inputMode="url"
        autocapitalize="off"
        autocomplete="off"
        spellcheck={false}
        onInput={({ currentTarget }) => {
          currentTarget.setCustomValidity("");
          setTyped(currentTarget.value);
        }}
      />
    </form>
  );
}

interface StartOfferProps {
  readonly sessionId: string;
  readonly repositoryId: string | undefined;
  readonly processes: readonly SessionProcess[];
  /** Changes when the files may have changed. */
  readonly revision: string;
}

/** The ways to start the application of a session, and the state of the command that was chosen. */
function StartOffer({ sessionId, repositoryId, processes, revision }: StartOfferProps): JSX.Element {
  const { value: command } = useLoaded(() => findCommand(sessionId, repositoryId), [revision]);
  const { run, isBusy, problem } = useAction();
  // After an installation the offered command is only the end of the one that runs.
  const last = processes.findLast((process) => command !== null && process.command?.endsWith(onOneLine(command)));
  const isRunning = last !== undefined && last.exitCode === undefined;
  const start = async (command: string) => {
    // A session has room for few processes.
    if (last !== undefined) await rest.sessionProcesses.delete({ sessionId, processId: last.id });
    await rest.sessionProcesses.create({ sessionId, body: { command: onOneLine(command) } });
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

/** Returns the run command of the repository, or else the one that the files at the top of the workspace suggest. */
async function findCommand(sessionId: string, repositoryId: string | undefined): Promise<string | null> {
  // The repository may have been removed.
  const repository = repositoryId === undefined ? null : await rest.repositories.read({ repositoryId }).catch(() => null);
  if (repository?.body.runCommand !== undefined) return repository.body.runCommand;
  const names = (await rest.sessionFiles.list({ sessionId, limit: MAX_SEARCHED_ENTRIES })).body.items.map(({ path }) => path);
  const read = async (name: string) => [name, isManifest(name) ? await (await readWorkspaceFile(sessionId, name)).text() : ""] as const;
  const { setupCommand, runCommand } = detectSetup(new Map(await Promise.all(names.filter(isProjectFile).map(read)))).commands;
  if (runCommand === undefined) return null;
  return setupCommand === undefined || INSTALLED.some((name) => names.includes(name)) ? runCommand : `${setupCommand} && ${runCommand}`;
}

function exitNote(command = "", code: number | null = null): string {
  return code === null ? `${command} was killed.` : `${command} exited with code ${code}.`;
}
