import type { ProblemDetails } from "../generated/types.ts";
import { GatewayError } from "../shared/errors.ts";

/** The gateway rejected a request. */
export class RestError extends GatewayError {
  override readonly name = "RestError";
  readonly status: number;
  /** ID of the request in the gateway's log. */
  readonly requestId: string;

  constructor({ code, detail, details, retryAfterMs, status, instance }: ProblemDetails) {
    super({
      code,
      message: detail,
      ...(details === undefined ? {} : { details }),
      ...(retryAfterMs === undefined ? {} : { retryAfterMs }),
    });
    this.status = status;
    this.requestId = instance;
  }
}
