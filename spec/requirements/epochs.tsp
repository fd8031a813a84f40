using Protocol;

namespace Diminuendo;

/** Epochs of logs. */
@requirements("gateway")
enum EpochRules {
  /** `history` has the `epoch` of the log, with which `join_session` continues after its `lastSeq`. */
  `WS-EPOCH-1`,

  /** If only the process of the server is killed, a session keeps its epoch, and a cursor from before is continued. */
  `WS-EPOCH-2`,

  /**
   * If a crash of the machine has lost events that clients have received, their session or room gets a new epoch. A join after a lost event
   * is answered with `resume: "reset"`, with the old epoch and without one.
   */
  // Not a MUST, each of which has a check: the suite cannot crash a machine.
  @level(Level.should)
  `WS-EPOCH-3`,
}
