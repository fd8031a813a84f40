import { unstoredText } from "../../../../packages/conversation/unstored-warnings.ts";
import { drainWarning } from "../../../shared/unstored-text.ts";
import { isStarting, waitingTexts } from "../../../shared/worker-labels.ts";
import "../styles/gateways.css";
import type { JSX } from "preact";
import type { ClaimCount, GatewayState, GatewayStatus } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { clockTime, counted } from "../page/format.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { Dot } from "../ui/status.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { CLAIM_NAMES, ClaimsSection, MoreRow, TakeoversSection } from "./claim-sections.tsx";
import { useWatched } from "./use-watched.ts";

/** Number of gateways that are shown at first. */
const GATEWAYS = 50;

/** Names of the states of a gateway. */
const STATE_NAMES: Record<GatewayState, string> = { serving: "Serving", draining: "Draining", silent: "Silent" };

const ROLE_NAMES: Readonly<Record<string, string>> = { all: "Front and worker", front: "Front", worker: "Worker" };

const STATE_DOTS = { serving: "done", draining: "working", silent: "failed" } as const;

/** The gateways, their takeovers and what they own, for operators. Updates itself. */
export function GatewaysPage(): JSX.Element {
  const list = useWatched((page) => rest.gateways.list(page), GATEWAYS);
  const { task: drained, show, close } = useDialog<GatewayStatus>();
  const gateways = list.value ?? [];
  const isCluster = gateways.some(({ address }) => address !== null);
  const isAlone = gateways.length > 0 && !isCluster;
  const latestHeartbeat = Math.max(...gateways.map(({ lastBeatAt }) => Date.parse(lastBeatAt)));
  const warning = drained === null || drained.role === "front" ? null : drainWarning(drained, gateways);
  const drain = async (gatewayId: string) => {
    await requested(() => rest.gateways.drain({ gatewayId }));
    list.reload();
  };
  return (
    <SettingsFrame>
      {list.staleness !== null && (
        <p class="bad" role="alert">
          This page is not up to date, and keeps trying. {list.staleness.message}
        </p>
      )}
      <ListSection
        title="Gateways"
        description={
          isAlone
            ? "This gateway is not part of a cluster. It keeps its data in its own folder."
            : "The gateways that serve this data. Each session runs on one of them. When a gateway is lost, the others take over its sessions."
        }
        list={list}
        empty="No gateway is running."
        searchLabel="Find a gateway"
        matches={(one, search) =>
          containsWords([one.id, one.name, one.version, STATE_NAMES[one.state], ...capacity(one)].join(" "), search)
        }
        isPartial={list.showMore !== null}
        footer={<MoreRow onClick={list.showMore} />}
      >
        {(gateway) => <GatewayRow key={gateway.id} gateway={gateway} latestHeartbeat={latestHeartbeat} onDrain={() => show(gateway)} />}
      </ListSection>
      {waitingTexts(gateways).map((text) => (
        <p key={text} class="breakable" role="status">
          {text}
        </p>
      ))}
      {isAlone && (
        <p class="soft">
          To run several, give them a PostgreSQL database in DATABASE_URL, as docs/operate/cluster.md describes. To try it in a checkout:{" "}
          <code>npm run cluster</code>
        </p>
      )}
      {isCluster && <TakeoversSection gateways={gateways} />}
      {isCluster && <ClaimsSection gateways={gateways} />}
      {drained !== null && (
        <ConfirmDialog title={`Drain ${drained.name}?`} action="Drain" isDangerous onConfirm={() => drain(drained.id)} onClose={close}>
          <p>It starts no further turn, and exits when its running turns have ended. This cannot be cancelled.</p>
          {warning === null ? <p>{drainEffect(drained, gateways)}</p> : <p class="bad breakable">{warning}</p>}
        </ConfirmDialog>
      )}
    </SettingsFrame>
  );
}

interface GatewayRowProps {
  readonly gateway: GatewayStatus;
  /** Time of the latest heartbeat of any gateway in Unix ms, which does not depend on the clock of the browser. */
  readonly latestHeartbeat: number;
  readonly onDrain: () => void;
}

/** A running gateway with its state and load. */
function GatewayRow({ gateway, latestHeartbeat, onDrain }: GatewayRowProps): JSX.Element {
  const { name, address, version, state, startedAt, lastBeatAt, owns, runningTurns } = gateway;
  const isMute = runningTurns === undefined;
  const [stateName, dot] = shownState(gateway);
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
          <Dot state={dot} />
          <span class="breakable">{name}</span>
          <span class={dot === "failed" ? "bad" : "soft"}>{stateName}</span>
        </p>
        {gateway.role !== undefined && <p class="breakable">{capacity(gateway).join(" · ")}</p>}
        {load.length > 0 && <p>{load.join(" · ")}</p>}
        {gateway.unstoredSessions !== undefined && (
          <p class="bad breakable" role="alert">
            {unstoredText(gateway.unstoredSessions)} {state === "draining" && "It exits once they are stored."}
          </p>
        )}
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

function shownState(gateway: GatewayStatus): [name: string, dot: (typeof STATE_DOTS)[GatewayState]] {
  const { state, runningTurns } = gateway;
  if (isStarting(gateway)) return ["Starting", "working"];
  return runningTurns === undefined && state !== "silent" ? ["Does not answer", "failed"] : [STATE_NAMES[state], STATE_DOTS[state]];
}

function capacity({ role, labels = [], load }: GatewayStatus): string[] {
  return [
    ...(role === undefined ? [] : [ROLE_NAMES[role] ?? role]),
    ...(load?.slots ? [`${load.usedSlots} of ${counted(load.slots, "slot")} used`] : []),
    ...(labels.length > 0 ? [`Labels: ${labels.join(", ")}`] : []),
  ];
}

/** Describes what remains of a cluster without one of its gateways. */
function drainEffect(drained: GatewayStatus, gateways: readonly GatewayStatus[]): string {
  const others = gateways.filter(({ id, state }) => id !== drained.id && state === "serving");
  if (others.every(({ role }) => role === "worker"))
    return "No other gateway is serving. Nobody can work until a gateway is started again.";
  const workers = others.filter(({ role }) => role !== "front");
  if (workers.length === 0) return "No other gateway runs sessions. Turns wait until a worker is started.";
  const lost = drained.labels?.filter((label) => !workers.some(({ labels }) => labels?.includes(label))) ?? [];
  if (lost.length > 0) return `No other worker has ${lost.join(", ")}. Turns that need that wait until one is started.`;
  return "Its clients and sessions continue on the other gateways.";
}

function claimCount({ kind, count }: ClaimCount): string {
  return counted(count, ...(CLAIM_NAMES[kind] ?? [kind, `× ${kind}`]));
}

function lastHeartbeat(ms: number): string {
  return `Last heartbeat ${ms < 1500 ? "just now" : `${Math.round(ms / 1000)} s ago`}`;
}
