import ShieldOff from "lucide/dist/esm/icons/shield-off.mjs";
import type { JSX } from "preact";
import { type AgentChoice, actsUnasked, lacksSandbox, unsandboxedText } from "../../../shared/sandbox-notes.ts";
import { agents } from "../gateway/agents.ts";
import { Drawing } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { mainSettings } from "./main-settings.ts";
import { offers } from "./task-choices.ts";

interface SandboxNoteProps {
  readonly choices: readonly AgentChoice[];
  /** Whether requests get approved without a person, whatever the mode is. */
  readonly approves?: boolean;
  /** Also shows it for agents that ask first: permanently, or because a request offers to always allow something. */
  readonly shown?: "always" | "offered";
}

/** The notice for every place where an agent without a sandbox is about to act without asking. Empty otherwise. */
export function SandboxNote({ choices, approves = false, shown }: SandboxNoteProps): JSX.Element | null {
  const exposed = (agents.value ?? []).filter(lacksSandbox);
  const unasked = exposed.filter((agent) => {
    const [, { usual }] = mainSettings(agent, offers.all.value.get(agent.agentType));
    return actsUnasked(agent, choices, approves, usual);
  });
  const chosen = exposed.filter((agent) => choices.some(({ agentType }) => agentType === agent.agentType));
  const [concerned, exposure] = shown !== "offered" && unasked.length > 0 ? [unasked, "unasked" as const] : [chosen, shown];
  if (concerned.length === 0 || exposure === undefined) return null;
  return (
    <p key={exposure} class="soft sandbox-note">
      <Drawing node={ShieldOff} size={14} /> {unsandboxedText(concerned, exposure)}{" "}
      <Link to={{ page: "agents" }}>How to get {exposure === "offered" ? "a sandbox" : "one"}</Link>
    </p>
  );
}
