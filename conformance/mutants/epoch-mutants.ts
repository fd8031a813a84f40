import type { Mutant } from "./mutant.ts";
import { changed, onServerFrame } from "./tamper.ts";

/** Servers that violate the requirements for epochs. */
export const EPOCH_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "history-without-epoch", rule: "WS-EPOCH-1", about: "Omits the epoch of the history." }, (frame) =>
    frame["type"] === "history" ? changed(frame, { epoch: undefined }) : frame,
  ),
  {
    name: "epoch-lost-by-kill",
    rule: "WS-EPOCH-2",
    about: "Resets every cursor after a restart.",
    service: "gateway",
    begin() {
      let isRestarted = false;
      return {
        restarted() {
          isRestarted = true;
        },
        socket: () => ({ toServer: (frame) => (isRestarted && "epoch" in frame ? changed(frame, { epoch: "other" }) : frame) }),
      };
    },
  },
];
