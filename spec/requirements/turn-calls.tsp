using Protocol;

namespace Diminuendo;

/** A turn as a function call. */
@requirements("rest")
enum TurnCallRules {
  /** `POST /api/v1/turns` runs a turn in a new or given session, and responds at its end with the agent's last message and the changed files. */
  `REST-TURN-CALL-1`,

  /**
   * With `outputSchema`, a response with status 200 has an `output` that matches it. If no answer of the agent does, the request fails with
   * `OUTPUT_INVALID`.
   */
  `REST-TURN-CALL-2`,

  /**
   * With `Prefer: wait`, a turn that has not ended in time is answered with status 202. A request that is repeated with the same
   * `Idempotency-Key` refers to the same turn.
   */
  `REST-TURN-CALL-3`,

  /**
   * An `outputSchema` with a misspelt constraint, or with unknown keywords and no constraint but `type`, fails with `INVALID_MESSAGE`.
   * Keywords that begin with `x-`, or have a text of at least 1,000 characters, are annotations.
   */
  `REST-TURN-CALL-4`,

  /** The `outputSchema` `{}` accepts every answer that is JSON, and returns it as `output`. */
  `REST-TURN-CALL-5`,
}
