using Protocol;

namespace Diminuendo;

/** Number of values in JSON. */
@requirements("gateway-v2")
enum JsonValuesRules {
  /** A frame with `jsonValues` values is accepted. One with more fails with `INVALID_JSON`, and the connection stays open. */
  `WS-VALUES-1`,
}
