import type { ProblemDetails, TurnResult } from "../generated/types.ts";
import { GatewayError } from "../shared/errors.ts";

/** The gateway rejected a request. */
export class RestError extends GatewayError {
  override readonly name = "RestError";
  readonly status: number;
  /** ID of the request in the gateway's log. */
  readonly requestId: string;
  /** Result so far, if `turns.run` has failed after its turn was accepted. */
  readonly turn: TurnResult | undefined;

  constructor({ code, detail, details, retryAfterMs, status, instance, turn }: ProblemDetails) {
    super({
      code,
      message: detail,
      ...(details === undefined ? {} : { details }),
      ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    });
    this.status = status;
    this.requestId = instance;
    this.turn = turn;
  }
}
