import RotateCw from "lucide/dist/esm/icons/rotate-cw.mjs";
import type { JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { useProcesses } from "../gateway/use-processes.ts";
import { type PreviewPlace, placeOfInput, placeOfQuery, previewQuery } from "../page/preview-place.ts";
import { useReloads } from "../page/reloading.ts";
import { addressOf, open } from "../page/router.ts";
import type { TabProps } from "../page/tab-props.ts";
import { ProcessNotices } from "../terminal/process-notices.tsx";
import { IconButton } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Skeleton } from "../ui/status.tsx";
import { NewTabButton, PreviewFrame } from "./preview-frame.tsx";
import { RunPanel } from "./run-panel.tsx";

/** The application that listens in a session. The query of its route may have `port` and `page`; otherwise it shows the first port. */
export function PreviewTab({ session, view, route }: TabProps): JSX.Element {
  const { id: sessionId } = session;
  const { processes, ports, failure, reload } = useProcesses(sessionId);
  const [reloads, reloadFrame] = useReloads();
  const [isPanelWanted, setPanelWanted] = useState(false);
  // A route that the browser has opened has its query only in the address.
  const query = useMemo(() => route.query ?? (addressOf(route) === location.pathname ? location.search : ""), [route]);
  const first = useFirstPort(ports);
  const place = placeOfQuery(query) ?? (first === undefined ? null : { port: first, page: "/" });
  const starts = useRestarts(processes === null || place === null ? null : ports.includes(place.port));
  const go = (next: PreviewPlace) => {
    open({ page: "preview", sessionId, query: previewQuery(next) }, true);
    reloadFrame();
  };
  return (
    <section class="preview" aria-label="Preview">
      <div class="preview-bar">
        <IconButton label="Reload the preview" onClick={reloadFrame}>
          <Drawing node={RotateCw} size={14} />
        </IconButton>
        <Address place={place} ports={ports} onGo={go} />
        {ports.length > 0 && (
          <IconButton label="Command and output" aria-expanded={isPanelWanted} onClick={() => setPanelWanted(!isPanelWanted)}>
            <Icon name="terminal" size={15} />
          </IconButton>
        )}
        {place !== null && <NewTabButton sessionId={sessionId} target={place} />}
      </div>
      <Failure message={failure} onRetry={reload} />
      {processes === null && place === null && failure === null && <Skeleton lines={4} />}
      {processes !== null && ports.length === 0 && <ProcessNotices sessionId={sessionId} processes={processes} />}
      {processes !== null && (ports.length === 0 || isPanelWanted) && (
        <RunPanel
          key={sessionId}
          session={session}
          processes={processes}
          isListening={ports.length > 0}
          revision={`${view.activeTurn?.id} ${session.source?.state} ${reloads}`}
        />
      )}
      {place !== null && (
        <PreviewFrame
          key="frame"
          sessionId={sessionId}
          target={place}
          title={`Application on port ${place.port}`}
          revision={`${reloads} ${starts}`}
        />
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

/** Counts how often a port has begun to listen. Its server may then be on another worker, which needs a new link. Null is for unknown. */
function useRestarts(isListening: boolean | null): number {
  const { current: seen } = useRef({ isListening, count: 0 });
  if (isListening && seen.isListening === false) seen.count++;
  seen.isListening = isListening;
  return seen.count;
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
