import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Takeover, TakeoverCause } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { clockTime, duration, number } from "../page/format.ts";
import { Failure } from "../ui/failure.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Dot } from "../ui/status.tsx";
import { ClaimName, MoreRow } from "./claim-parts.tsx";
import { useWatched } from "./use-watched.ts";

const TAKEOVER_CAUSES: Record<TakeoverCause, string> = { lost: "Lost", left: "Shut down" };

/** Numbers of takeovers, and of the moves of one, that are shown at first. */
const SHOWN_TAKEOVERS = 5;
const SHOWN_MOVES = 10;

/** The gateways that have ended, and where their sessions went. The moves of the latest one are open. */
export function TakeoversSection(): JSX.Element {
  const takeovers = useWatched((page) => rest.gateways.listTakeovers(page), SHOWN_TAKEOVERS);
  return (
    <ListSection
      title="Takeovers"
      list={takeovers}
      empty="No gateway has ended yet."
      isPartial={takeovers.showMore !== null}
      footer={<MoreRow onClick={takeovers.showMore} />}
    >
      {(takeover) => <TakeoverRow key={takeover.gateway.id} takeover={takeover} isLatest={takeover === takeovers.value?.[0]} />}
    </ListSection>
  );
}

function TakeoverRow({ takeover, isLatest }: { takeover: Takeover; isLatest: boolean }): JSX.Element {
  const { gateway, cause, lastBeatAt, endedAt, receivers } = takeover;
  const [isOpen, setOpen] = useState(isLatest);
  const facts = [
    ...(cause === "lost" ? [`Noticed ${duration(Date.parse(endedAt) - Date.parse(lastBeatAt))} after its last heartbeat`] : []),
    ...(receivers.length === 0
      ? ["Nothing had to be taken over"]
      : receivers.map(({ name, count }) => `${name} took over ${number(count)}`)),
  ];
  return (
    <div class="setting job">
      <div class="job-body">
        <p class="job-name">
          <Dot state={cause === "lost" ? "failed" : "idle"} />
          <span class="breakable">{gateway.name}</span>
          <span class="soft">
            {TAKEOVER_CAUSES[cause]}, {clockTime(Date.parse(endedAt))}
          </span>
        </p>
        <p class="soft facts">{facts.join(" · ")}</p>
        {receivers.length > 0 && (
          <details class="moves" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
            <summary>What went where</summary>
            {isOpen && <Moves gatewayId={gateway.id} />}
          </details>
        )}
      </div>
    </div>
  );
}

function Moves({ gatewayId }: { gatewayId: string }): JSX.Element {
  const moves = useWatched((page) => rest.gateways.listMoves({ gatewayId, ...page }), SHOWN_MOVES);
  if (moves.problem !== null) return <Failure message={moves.problem.message} onRetry={moves.reload} />;
  return (
    <>
      <ul>
        {moves.value?.map((move) => (
          <li key={`${move.kind}/${move.id}`} class="claim">
            <ClaimName claim={move} />
            <span>→ {move.to.name}</span>
          </li>
        ))}
      </ul>
      <MoreRow onClick={moves.showMore} />
    </>
  );
}
