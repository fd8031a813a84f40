import type { Gateways } from "../../core/util/gateways.ts";
import type { OwnerSearch } from "./owner-search.ts";

/** The means by which a gateway reaches the others. */
export interface PeerAccess {
  readonly gateways: Gateways;
  readonly search: OwnerSearch;
  /** Headers that authenticate a request to the peer port. */
  readonly headers: Readonly<Record<string, string>>;
}
