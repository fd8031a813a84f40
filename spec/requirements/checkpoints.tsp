using Protocol;

namespace Diminuendo;

/** Checkpoints of workspaces that are git repositories. */
@requirements("gateway-v2")
enum CheckpointRules {
  /** A turn in a git repository has a `checkpoint.created` before its output and one before its end. Equal states have equal IDs. */
  `WS-CHECKPOINT-1`,

  /** If a checkpoint cannot be taken, `checkpoint.failed` reports that, and the turn completes. */
  `WS-CHECKPOINT-2`,
}
