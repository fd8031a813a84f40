using Protocol;

namespace Diminuendo;

/** Names of sessions. */
@requirements("gateway")
enum NameRules {
  /** A session without a name is named after the first line of its first prompt. A given name stays. */
  `WS-NAME-1`,

  /** `query` of `list_sessions` finds sessions by words of their names, whatever their case and accents. */
  `WS-NAME-2`,
}
