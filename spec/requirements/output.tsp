using Protocol;

namespace Diminuendo;

/** Output of agents. */
@requirements("gateway")
enum OutputRules {
  /** Reports of an agent about a running tool are sent before the tool ends, as `tool_call_update` with the changed fields. */
  `WS-OUTPUT-1`,

  /** `permission_requested` contains the kind, input, locations and content of the tool call, as reported by the agent. */
  `WS-OUTPUT-2`,

  /**
   * Images, audio and files of an agent are sent as `media` beside a text that describes them: with their bytes, with the `url` to download
   * them from, or with their `path` in the workspace.
   */
  `WS-OUTPUT-3`,

  /** An empty line separates two messages of an agent, both in the streamed text and in `finalText`. */
  `WS-OUTPUT-4`,

  /** `terminal.stream` names the tool call that runs the command, if the agent has reported which one that is. */
  `WS-OUTPUT-5`,

  /**
   * While a command only redraws a short line, as for a progress bar, and the turn has no other output, its `terminal.stream` events are at
   * least `redrawTime` apart, except at the end of the command. The last state of the line is sent.
   */
  `WS-REDRAW-1`,

  /**
   * While an agent only replaces the `content` of a running tool call, its `tool_call_update` events are at least `redrawTime` apart,
   * except at the end of the call.
   */
  `WS-REDRAW-2`,
}
