import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { GatewayClaim, GatewayStatus, Takeover, TakeoverCause } from "#sdk";
import { strandedTexts } from "../../../shared/unstored-text.ts";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { clockTime, duration, number } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Select } from "../ui/select.tsx";
import { Dot } from "../ui/status.tsx";
import { useWatched } from "./use-watched.ts";

/** Number of claims that are shown at first. */
const SHOWN_CLAIMS = 20;

const TAKEOVER_CAUSES: Record<TakeoverCause, string> = { lost: "Lost", left: "Shut down" };

/** Numbers of takeovers, and of the moves of one, that are shown at first. */
const SHOWN_TAKEOVERS = 5;
const SHOWN_MOVES = 10;

/** Names of one and of several claims, by their kinds. Other kinds are shown as they are. */
export const CLAIM_NAMES: Readonly<Record<string, readonly [one: string, several: string]>> = {
  session: ["session", "sessions"],
  rooms: ["tenant’s rooms", "tenants’ rooms"],
  unstored: ["unstored session", "unstored sessions"],
};

/** The sessions and other things that the gateways own. */
export function ClaimsSection({ gateways }: { gateways: readonly GatewayStatus[] }): JSX.Element {
  const [chosen, choose] = useState("");
  const gatewayId = gateways.some(({ id }) => id === chosen) ? chosen : "";
  const claims = useWatched((page) => rest.gateways.listClaims({ ...page, ...(gatewayId === "" ? {} : { gatewayId }) }), SHOWN_CLAIMS, [
    gatewayId,
  ]);
  const owners = gateways.map(({ id, name }) => [id, name] as const);
  const filter = (
    <Select class="input job-filter" aria-label="Owner" value={gatewayId} choices={owners} onChange={choose}>
      <option value="">All gateways</option>
    </Select>
  );
  return (
    <ListSection
      title="Who owns what"
      description="A session that nobody has used for a minute has no owner, until it is opened again."
      list={claims}
      empty="Nothing is owned at the moment."
      action={filter}
      isPartial={claims.showMore !== null}
      footer={<MoreRow onClick={claims.showMore} />}
    >
      {(claim) => (
        <div key={`${claim.kind}/${claim.id}`} class="setting claim">
          <ClaimName claim={claim} />
          <span>{claim.owner.name}</span>
        </div>
      )}
    </ListSection>
  );
}

/** The gateways that have ended, and where their sessions went. The moves of the latest one are open. */
export function TakeoversSection({ gateways }: { gateways: readonly GatewayStatus[] }): JSX.Element {
  const takeovers = useWatched((page) => rest.gateways.listTakeovers(page), SHOWN_TAKEOVERS);
  return (
    <>
      {strandedTexts(gateways, takeovers.value ?? []).map((text) => (
        <Problem key={text} class="breakable" message={text} />
      ))}
      <ListSection
        title="Takeovers"
        list={takeovers}
        empty="No gateway has ended yet."
        isPartial={takeovers.showMore !== null}
        footer={<MoreRow onClick={takeovers.showMore} />}
      >
        {(takeover) => <TakeoverRow key={takeover.gateway.id} takeover={takeover} isLatest={takeover === takeovers.value?.[0]} />}
      </ListSection>
    </>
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
  if (moves.problem !== null) return <Failure message={moves.problem} onRetry={moves.reload} />;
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

type Subject = Omit<GatewayClaim, "owner">;

/** Names something that a gateway owns. Sessions of the person's own tenant have their name, and a link. */
function ClaimName({ claim: { kind, id, tenantId } }: { claim: Subject }): JSX.Element {
  const name = kind === "session" ? sessions.value?.get(id)?.session.name : undefined;
  return (
    <span class="claim-name">
      {name === undefined ? (
        <span>
          {(CLAIM_NAMES[kind]?.[0] ?? kind).replace(/^./, (first) => first.toUpperCase())} <span class="mono">{id}</span>
        </span>
      ) : (
        <Link to={{ page: "conversation", sessionId: id }}>
          <bdi>{name}</bdi>
        </Link>
      )}
      {tenantId !== null && tenantId !== id && <span class="soft">Tenant {tenantId}</span>}
    </span>
  );
}

/** Last row of a list that has further items. */
export function MoreRow({ onClick }: { onClick: (() => void) | null }): JSX.Element | null {
  return onClick === null ? null : (
    <div class="setting">
      <Button onClick={onClick}>Show more</Button>
    </div>
  );
}
