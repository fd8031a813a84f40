using Protocol;

namespace Diminuendo;

/** Text of an agent around its tool calls. */
@requirements("gateway")
enum SeparatedTextRules {
  /**
   * If an agent has written text before and after a tool call, and `text` has no empty line there, its message in the history and
   * `activeTurn` of `state_snapshot` have `separatedText` with one.
   */
  `WS-SEPARATED-1`,
}
