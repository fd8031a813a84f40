import type { JSX } from "preact";
import type { GatewayStatus } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { useDialog } from "../ui/use-dialog.ts";
import { MoreRow } from "./claim-parts.tsx";
import { ClaimsSection } from "./claims-section.tsx";
import { GatewayRow, STATE_NAMES } from "./gateway-row.tsx";
import { TakeoversSection } from "./takeovers-section.tsx";
import { useWatched } from "./use-watched.ts";
import "../styles/gateways.css";

/** Number of gateways that are shown at first. */
const GATEWAYS = 50;

/** The gateways, their takeovers and what they own, for operators. Updates itself. */
export function GatewaysPage(): JSX.Element {
  const list = useWatched((page) => rest.gateways.list(page), GATEWAYS);
  const { task: drained, show, close } = useDialog<GatewayStatus>();
  const gateways = list.value ?? [];
  const isCluster = gateways.some(({ address }) => address !== null);
  const isAlone = gateways.length > 0 && !isCluster;
  const latestHeartbeat = Math.max(...gateways.map(({ lastBeatAt }) => Date.parse(lastBeatAt)));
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
            ? "This gateway is alone: it keeps its data in its own folder."
            : "The gateways that serve this data. Each session runs on one of them. When a gateway is lost, the others take over its sessions."
        }
        list={list}
        empty="No gateway is running."
        searchLabel="Find a gateway"
        matches={({ id, name, version, state }, search) => containsWords(`${id} ${name} ${version} ${STATE_NAMES[state]}`, search)}
        isPartial={list.showMore !== null}
        footer={<MoreRow onClick={list.showMore} />}
      >
        {(gateway) => <GatewayRow key={gateway.id} gateway={gateway} latestHeartbeat={latestHeartbeat} onDrain={() => show(gateway)} />}
      </ListSection>
      {isAlone && (
        <p class="soft">
          To run several, give them a PostgreSQL database in DATABASE_URL, as docs/operate/cluster.md describes. To try it in a checkout:{" "}
          <code>npm run cluster</code>
        </p>
      )}
      {isCluster && <TakeoversSection />}
      {isCluster && <ClaimsSection gateways={gateways} />}
      {drained !== null && (
        <ConfirmDialog title={`Drain ${drained.name}?`} action="Drain" isDangerous onConfirm={() => drain(drained.id)} onClose={close}>
          <p>It starts no further turn, and exits when its running turns have ended. This cannot be cancelled.</p>
          <p>
            {gateways.some(({ id, state }) => id !== drained.id && state === "serving")
              ? "Its clients and sessions continue on the other gateways."
              : "No other gateway is serving. Nobody can work until a gateway is started again."}
          </p>
        </ConfirmDialog>
      )}
    </SettingsFrame>
  );
}
