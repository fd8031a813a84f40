import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { GatewayStatus } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { text as general } from "../texts/en.ts";
import { gatewaysText as text } from "../texts/gateways.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { MoreRow } from "./claim-parts.tsx";
import { ClaimsSection } from "./claims-section.tsx";
import { GatewayRow } from "./gateway-row.tsx";
import { TakeoversSection } from "./takeovers-section.tsx";
import { useWatched } from "./use-watched.ts";
import "../styles/gateways.css";

/** Number of gateways that are shown at first. */
const GATEWAYS = 50;

/** The gateways, their takeovers and what they own, for operators. Updates itself. */
export function GatewaysPage(): JSX.Element {
  const list = useWatched((page) => rest.gateways.list(page), GATEWAYS);
  const [drained, setDrained] = useState<GatewayStatus | null>(null);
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
          {text.stale(list.staleness.message)}
        </p>
      )}
      <ListSection
        title={general.gateways}
        description={isAlone ? text.alone : text.why}
        list={list}
        empty={text.none}
        searchLabel={text.find}
        matches={({ id, name, version, state }, search) => containsWords(`${id} ${name} ${version} ${text.states[state]}`, search)}
        isPartial={list.showMore !== null}
        footer={<MoreRow onClick={list.showMore} />}
      >
        {(gateway) => (
          <GatewayRow key={gateway.id} gateway={gateway} latestHeartbeat={latestHeartbeat} onDrain={() => setDrained(gateway)} />
        )}
      </ListSection>
      {isAlone && (
        <p class="soft">
          {text.more} <code>{text.moreCommand}</code>
        </p>
      )}
      {isCluster && <TakeoversSection />}
      {isCluster && <ClaimsSection gateways={gateways} />}
      {drained !== null && (
        <ConfirmDialog
          title={text.drainTitle(drained.name)}
          action={text.drain}
          cancel={text.cancel}
          isDangerous
          onConfirm={() => drain(drained.id)}
          onClose={() => setDrained(null)}
        >
          <p>{text.drainEffect}</p>
          <p>{gateways.some(({ id, state }) => id !== drained.id && state === "serving") ? text.drainOthers : text.drainLast}</p>
        </ConfirmDialog>
      )}
    </SettingsFrame>
  );
}
