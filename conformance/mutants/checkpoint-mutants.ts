import type { Mutant } from "./mutant.ts";
import { changed, onServerFrame } from "./tamper.ts";

/** Servers that violate the requirements for checkpoints. */
export const CHECKPOINT_MUTANTS: readonly Mutant[] = [
  onServerFrame(
    { name: "checkpoint-of-another-state", rule: "WS-CHECKPOINT-1", about: "Gives an unchanged workspace another checkpoint." },
    (frame) => (frame["moment"] === "before_turn" ? changed(frame, { checkpoint: "0".repeat(40) }) : frame),
  ),
];
