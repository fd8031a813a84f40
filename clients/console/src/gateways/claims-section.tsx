import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { GatewayStatus } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ListSection } from "../ui/list-section.tsx";
import { ClaimName, MoreRow } from "./claim-parts.tsx";
import { useWatched } from "./use-watched.ts";

/** Number of claims that are shown at first. */
const SHOWN_CLAIMS = 20;

/** The sessions and other things that the gateways own. */
export function ClaimsSection({ gateways }: { gateways: readonly GatewayStatus[] }): JSX.Element {
  const [chosen, choose] = useState("");
  const gatewayId = gateways.some(({ id }) => id === chosen) ? chosen : "";
  const claims = useWatched((page) => rest.gateways.listClaims({ ...page, ...(gatewayId === "" ? {} : { gatewayId }) }), SHOWN_CLAIMS, [
    gatewayId,
  ]);
  const filter = (
    <select class="input job-filter" aria-label="Owner" value={gatewayId} onChange={({ currentTarget }) => choose(currentTarget.value)}>
      <option value="">All gateways</option>
      {gateways.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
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
