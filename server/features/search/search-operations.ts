import type * as rest from "../../../generated/gateway/operations.ts";
import type { Permission, SearchFacets } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { Listing, type ListingContext } from "../../core/request/listing.ts";
import type { Membership, Person } from "../../core/request/membership.ts";
import { offsetInCursor } from "../../core/request/paging.ts";
import { currentHits } from "./current-hits.ts";
import type { QueryRequest } from "./index/calls.ts";
import { ownerAudience, readerAudience } from "./index/document.ts";
import type { SearchService } from "./search-service.ts";

/** Permissions that are audiences of documents. */
const READING: readonly Permission[] = ["session:read", "file:read", "skill:read", "automation:read", "config:read", "audit:read"];
const NO_FACETS: SearchFacets = { type: [], agentType: [], projectId: [], userId: [], month: [] };
/** A query with a word, and without quotes, which ask for exact matches. */
const HAS_MEANING = /^(?=.*[\p{L}\p{N}])[^"“”„«»]*$/su;

/** `/api/v1/search` */
export class SearchOperations implements rest.SearchOperations<Call> {
  readonly #service: SearchService;
  readonly #context: ListingContext;

  constructor(service: SearchService, context: ListingContext) {
    this.#service = service;
    this.#context = context;
  }

  async find({ cursor, meaning, relax, ...input }: rest.SearchFindInput, { membership }: Call): Promise<rest.SearchFindResult> {
    const listing = new Listing(this.#context, membership.tenantId, cursor);
    const offset = offsetInCursor(listing.position);
    const returned = await listing.returned();
    const rest = returned === null ? { offset } : { offset: 0, earlier: { keys: returned, newest: listing.start } };
    const { result, complete } = await this.#service.find(
      { ...requestOf(input, membership), ...rest, relax },
      meaning && HAS_MEANING.test(input.q),
    );
    const { items = [], total = 0, truncated = false, facets = NO_FACETS, next, relaxedQuery } = result ?? {};
    const nextCursor = next === undefined ? null : await listing.cursorAfter([offset + input.limit], next.keys, next.newest);
    const current = await currentHits(this.#context.storage, membership, items);
    return { status: 200, body: { items: current, nextCursor, total, truncated, facets, complete, ...(relaxedQuery && { relaxedQuery }) } };
  }

  async suggest(input: rest.SearchSuggestInput, { membership }: Call): Promise<rest.SearchSuggestResult> {
    const { result, complete } = await this.#service.suggest(requestOf(input, membership));
    return { status: 200, body: { items: result ?? [], complete } };
  }
}

function requestOf(input: rest.SearchSuggestInput, membership: Membership): QueryRequest & Person {
  const { q: text, limit, type, activity, agentType, userId, sessionId, projectId, from, to } = input;
  const own = membership.may("file:read") ? [ownerAudience(membership.userId)] : [];
  const filter = {
    audiences: [...READING.filter((permission) => membership.may(permission)), ...own, readerAudience(membership.userId)],
    type,
    activity,
    agentType,
    userId,
    sessionId,
    projectId,
    from: timeOf("/from", from),
    to: timeOf("/to", to),
  };
  return { tenantId: membership.tenantId, userId: membership.userId, text, filter, limit };
}

/** @throws GatewayError INVALID_MESSAGE for a time that has the right form but does not exist */
function timeOf(path: string, instant: string | undefined): number | undefined {
  if (instant === undefined) return undefined;
  const time = Date.parse(instant);
  if (Number.isNaN(time)) throw invalidField(path, "must be a valid time");
  return time;
}
