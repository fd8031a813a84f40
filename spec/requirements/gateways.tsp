using Protocol;

namespace Diminuendo;

/** The gateways that serve the same data, as operators see and drain them. */
@requirements("rest")
enum GatewayRules {
  /** The list of gateways has each running gateway, and a session whose turn runs is a claim of one of them. */
  `REST-GATEWAYS-1`,

  /** A gateway that is drained is listed as `draining`, and does not end its running turns before `DRAIN_TIME`. */
  `REST-GATEWAYS-2`,
}
