import type { JSX } from "preact";
import type { ClaimCount, GatewayState, GatewayStatus } from "#sdk";
import { clockTime, counted } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Dot } from "../ui/status.tsx";
import { CLAIM_NAMES } from "./claim-parts.tsx";

/** Names of the states of a gateway. */
export const STATE_NAMES: Record<GatewayState, string> = { serving: "Serving", draining: "Draining", silent: "Silent" };

const STATE_DOTS = { serving: "done", draining: "working", silent: "failed" } as const;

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
  const load = [...(isMute ? [] : [counted(runningTurns, "running turn")]), ...owns.map(claimCount)];
  const facts = [
    `Version ${version}`,
    `Started ${clockTime(Date.parse(startedAt))}`,
    ...(address === null ? [] : [lastHeartbeat(latestHeartbeat - Date.parse(lastBeatAt)), address]),
  ];
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          <Dot state={isMute ? "failed" : STATE_DOTS[state]} />
          <span class="breakable">{name}</span>
          <span class={isMute ? "bad" : "soft"}>{isMute && state !== "silent" ? "Does not answer" : STATE_NAMES[state]}</span>
        </p>
        {load.length > 0 && <p>{load.join(" · ")}</p>}
        <p class="soft facts">{facts.join(" · ")}</p>
      </div>
      {state === "serving" && !isMute && (
        <Button aria-label={`Drain ${name}`} onClick={onDrain}>
          Drain
        </Button>
      )}
    </div>
  );
}

function claimCount({ kind, count }: ClaimCount): string {
  return counted(count, ...(CLAIM_NAMES[kind] ?? [kind, `× ${kind}`]));
}

function lastHeartbeat(ms: number): string {
  return `Last heartbeat ${ms < 1500 ? "just now" : `${Math.round(ms / 1000)} s ago`}`;
}
