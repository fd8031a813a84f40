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
  /** Whether it is also shown for agents that ask first. */
  readonly isPermanent?: boolean;
}

/** The notice for every place where an agent without a sandbox is about to act without asking. Empty otherwise. */
export function SandboxNote({ choices, approves = false, isPermanent = false }: SandboxNoteProps): JSX.Element | null {
  const exposed = (agents.value ?? []).filter(lacksSandbox);
  const unasked = exposed.filter((agent) => {
    const [, { usual }] = mainSettings(agent, offers.all.value.get(agent.agentType));
    return actsUnasked(agent, choices, approves, usual);
  });
  const chosen = exposed.filter((agent) => isPermanent && choices.some(({ agentType }) => agentType === agent.agentType));
  if (unasked.length === 0 && chosen.length === 0) return null;
  return (
    <p class="soft sandbox-note">
      <Drawing node={ShieldOff} size={14} /> {unsandboxedText(unasked.length > 0 ? unasked : chosen, unasked.length > 0)}{" "}
      <Link to={{ page: "agents" }}>How to turn it on</Link>
    </p>
  );
}
