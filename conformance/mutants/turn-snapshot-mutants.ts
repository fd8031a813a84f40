import type { Mutant } from "./mutant.ts";
import { changed, onServerFrame } from "./tamper.ts";

/** Returns a server that omits a field of the running turn from its snapshots. */
function omittingTurnField(field: string, description: Parameters<typeof onServerFrame>[0]): Mutant {
  return onServerFrame(description, (frame) =>
    frame["type"] === "state_snapshot" && frame["activeTurn"]
      ? changed(frame, { activeTurn: changed(frame["activeTurn"] as typeof frame, { [field]: undefined }) })
      : frame,
  );
}

/** Servers that violate the requirements for the running turn in a snapshot. */
export const TURN_SNAPSHOT_MUTANTS: readonly Mutant[] = [
  omittingTurnField("retry", { name: "wait-unexplained", rule: "WS-RETRYING-1", about: "Omits a wait for the model from the snapshot." }),
  omittingTurnField("separatedText", {
    name: "texts-joined",
    rule: "WS-SEPARATED-1",
    about: "Joins the texts around a tool call in the snapshot.",
  }),
];
