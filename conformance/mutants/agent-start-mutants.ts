import type { Mutant } from "./mutant.ts";
import { changed, onServerFrame } from "./tamper.ts";

/** Servers that violate the requirements for the start of agent processes, and for their models. */
export const AGENT_START_MUTANTS: readonly Mutant[] = [
  onServerFrame(
    {
      name: "context-pretended",
      rule: "WS-CONTEXT-1",
      about: "Reports that an agent continued its session although it started a new one.",
    },
    (frame) => (frame["type"] === "context.restored" ? changed(frame, { how: "loaded" }) : frame),
  ),
  onServerFrame({ name: "start-unexplained", rule: "WS-START-1", about: "Omits the output of an agent that is starting." }, (frame) =>
    frame["type"] === "agent.starting" ? changed(frame, { output: undefined }) : frame,
  ),
  onServerFrame({ name: "models-hidden", rule: "WS-MODELS-1", about: "Offers no option for the models of an agent." }, (frame) =>
    frame["type"] === "settings.updated" && JSON.stringify(frame).includes('"larger"') ? changed(frame, { options: [] }) : frame,
  ),
  onServerFrame(
    { name: "acp-start-unexplained", rule: "ACP-NOTICE-1", about: "Does not report on `/acp` that an agent is starting." },
    (frame) => (frame["method"] === "session/update" && JSON.stringify(frame).includes('"notice":') ? null : frame),
  ),
];
