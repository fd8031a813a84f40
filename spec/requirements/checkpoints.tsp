using Protocol;

namespace Diminuendo;

/** Checkpoints of workspaces that are git repositories. */
@requirements("gateway")
enum CheckpointRules {
  /**
   * A turn that a client starts in a git repository and that completes has a `checkpoint.created` for the state before it and one for the
   * state after it, unless a checkpoint fails. Equal states have equal IDs.
   */
  `WS-CHECKPOINT-1`,

  /** If a checkpoint cannot be taken, `checkpoint.failed` reports that, and the turn continues. */
  `WS-CHECKPOINT-2`,
}
