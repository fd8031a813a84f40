import type * as rest from "../../../generated/gateway/operations.ts";
import type { Landing } from "../../../generated/gateway/types.ts";
import { hashVersion } from "../../core/request/etag.ts";
import type { Person } from "../../core/request/membership.ts";
import { pageNewestFirst } from "../../core/request/paging.ts";
import { created, versioned } from "../../core/request/resource.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { placeOf, type Queue } from "./landing-queue.ts";
import type { Cause, LandingStore } from "./landing-store.ts";
import type { Landings } from "./landings.ts";
import { hasEnded, presentLanding, queueOf, type StoredLanding } from "./stored-landing.ts";

/** REST operations of landings. */
export class LandingsOperations implements rest.LandingsOperations<SessionCall> {
  readonly #store: LandingStore;
  readonly #landings: Landings;

  constructor(store: LandingStore, landings: Landings) {
    this.#store = store;
    this.#landings = landings;
  }

  async create({ sessionId, body }: rest.LandingsCreateInput, call: SessionCall) {
    const respond = (landing: StoredLanding) => {
      const view = presentLanding(landing);
      return created(`sessions/${sessionId}/landings/${view.id}`, hashVersion(view), view);
    };
    return respond(await this.#landings.start(call, body, (started) => call.storeResponse(respond(started))));
  }

  async list(request: rest.LandingsListInput, { membership }: SessionCall) {
    const page = await pageNewestFirst(request, (before, limit) => this.#store.list(membership, request, before, limit));
    const short = page.items.map((landing) => ({ ...landing, steps: landing.steps.map(({ output: _output, ...step }) => step) }));
    const items = (await this.#withPlaces(membership, short)).map(({ task: _task, ...landing }) => landing);
    return { status: 200, body: { items, nextCursor: page.nextCursor } } as const;
  }

  async read({ landingId }: rest.LandingsReadInput, call: SessionCall) {
    const [view] = (await this.#withPlaces(call.membership, [await this.#landings.find(call, landingId)])) as [Landing];
    return versioned(hashVersion(view), view);
  }

  async approve({ landingId, body }: rest.LandingsApproveInput, call: SessionCall) {
    return responseFor(await this.#landings.approve(call, landingId, body.tree, causeOf(call)));
  }

  async reject({ landingId, body }: rest.LandingsRejectInput, call: SessionCall) {
    return responseFor(await this.#landings.reject(call, landingId, body.comment, causeOf(call)));
  }

  async review({ landingId, body }: rest.LandingsReviewInput, call: SessionCall) {
    return responseFor(await this.#landings.review(call, landingId, body.reviewer, causeOf(call)));
  }

  async retry({ landingId }: rest.LandingsRetryInput, call: SessionCall) {
    return responseFor(await this.#landings.retry(call, landingId, causeOf(call)));
  }

  async stop({ landingId }: rest.LandingsStopInput, call: SessionCall) {
    return responseFor(await this.#landings.stop(call, landingId, causeOf(call)));
  }

  async #withPlaces(reader: Person, landings: readonly StoredLanding[]): Promise<Landing[]> {
    const views = new Map<string, readonly [Queue, ReadonlySet<string>]>();
    for (const name of new Set(landings.filter(({ phase }) => !hasEnded(phase)).map(queueOf)))
      views.set(name, await Promise.all([this.#store.queue(reader.tenantId, name), this.#store.visibleIn(reader, name)]));
    return landings.map((landing) => {
      const view = views.get(queueOf(landing));
      return presentLanding(landing, view && placeOf(landing, ...view));
    });
  }
}

function responseFor(landing: StoredLanding) {
  return { status: 200, body: presentLanding(landing) } as const;
}

function causeOf(call: SessionCall): Cause {
  return { actor: call.actor, also: (changed) => call.storeResponse(responseFor(changed)) };
}
