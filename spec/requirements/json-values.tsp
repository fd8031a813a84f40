using Protocol;

namespace Diminuendo;

/** Number of values in JSON. */
@requirements("gateway")
enum JsonValuesRules {
  /** A frame with `jsonValues` values is accepted. One with more fails with `INVALID_JSON`, and the connection stays open. */
  `WS-VALUES-1`,
}

/** Integers that a double cannot represent. */
@requirements("rest")
enum LongIntegerRules {
  /** A 64-bit integer in the `metadata` of a session is accepted, and returned with the same digits. */
  `REST-INTEGERS-1`,
}
