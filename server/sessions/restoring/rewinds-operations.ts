import type * as rest from "../../../generated/gateway/operations.ts";
import type { SessionCall } from "../session-call.ts";
import type { RewindService } from "./rewind-service.ts";

export class RewindsOperations implements rest.SessionRewindsOperations<SessionCall> {
  readonly #rewinds: RewindService;

  constructor(rewinds: RewindService) {
    this.#rewinds = rewinds;
  }

  async preview({ turnId }: rest.SessionRewindsPreviewInput, call: SessionCall) {
    return { status: 200 as const, body: await this.#rewinds.preview(turnId, call) };
  }
}
