import type { JSX } from "preact";
import type { GatewayStatus } from "#sdk";
import { clockTime } from "../page/format.ts";
import { gatewaysText as text } from "../texts/gateways.ts";
import { Dot } from "../ui/status.tsx";

const DOTS = { serving: "done", draining: "working", silent: "failed" } as const;

interface GatewayRowProps {
  readonly gateway: GatewayStatus;
  /** Time of the latest heartbeat of any gateway in Unix ms, which does not depend on the clock of the browser. */
  readonly latestHeartbeat: number;
  readonly onDrain: () => void;
}

/** A running gateway with its state and load. */
export function GatewayRow({ gateway, latestHeartbeat, onDrain }: GatewayRowProps): JSX.Element {
  const { name, address, version, state, startedAt, lastBeatAt, owns, runningTurns } = gateway;
  const isMute = runningTurns === undefined;
  const load = [...(isMute ? [] : [text.turns(runningTurns)]), ...owns.map(text.owns)];
  const facts = [
    text.version(version),
    text.started(clockTime(Date.parse(startedAt))),
    ...(address === null ? [] : [text.lastHeartbeat(latestHeartbeat - Date.parse(lastBeatAt)), address]),
  ];
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          <Dot state={isMute ? "failed" : DOTS[state]} />
          <span class="breakable">{name}</span>
          <span class={isMute ? "bad" : "soft"}>{isMute && state !== "silent" ? text.noAnswer : text.states[state]}</span>
        </p>
        {load.length > 0 && <p>{load.join(" · ")}</p>}
        <p class="soft facts">{facts.join(" · ")}</p>
      </div>
      {state === "serving" && !isMute && (
        <button type="button" class="button" aria-label={text.drainNamed(name)} onClick={onDrain}>
          {text.drain}
        </button>
      )}
    </div>
  );
}
