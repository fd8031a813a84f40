import "../styles/setup.css";
import Cloud from "lucide/dist/esm/icons/cloud.mjs";
import Laptop from "lucide/dist/esm/icons/laptop.mjs";
import Server from "lucide/dist/esm/icons/server.mjs";
import type { ComponentChildren, JSX } from "preact";
import type { AgentProgram } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { Drawing, Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { type Listed, memberLabel, PAGE, useListed, useMembers } from "../ui/use-lists.ts";
import type { Provider } from "./providers.ts";

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  anthropic: "Claude models",
  openai: "GPT models",
  google: "Gemini models",
  openrouter: "Many providers",
  ollama: "Local models, no key",
  compatible: "Any OpenAI-style URL",
};

/** Choice of a program that is not listed. */
export const COMMAND = "command";

const MAX_MANAGER_NAMES = 3;

/** Returns the programs that the person can add, installed ones first. */
export function usePrograms(): Listed<AgentProgram> {
  return useListed(async () => (may("credential:manage") ? Array.fromAsync(rest.agentPrograms.list({ limit: PAGE })) : []));
}

export function ProviderTile({ provider: { id, name, exampleUrl, needsUrl } }: { provider: Provider }): JSX.Element {
  return (
    <Tile choice={id} name={name} about={DESCRIPTIONS[id] ?? ""}>
      <Drawing node={exampleUrl === undefined ? Cloud : needsUrl ? Server : Laptop} size={18} />
    </Tile>
  );
}

export function ProgramTile({ program: { id, name, installed, installedVersion } }: { program: AgentProgram }): JSX.Element {
  return (
    <Tile choice={id} name={name} about={installed || installedVersion !== undefined ? "Installed" : "Fetched on first use"}>
      <Icon name="terminal" size={18} />
    </Tile>
  );
}

export function CommandTile(): JSX.Element {
  return (
    <Tile choice={COMMAND} name="Other program" about="Any ACP command">
      <Icon name="plus" size={18} />
    </Tile>
  );
}

interface TileProps {
  readonly choice: string;
  readonly name: string;
  readonly about: string;
  /** The icon. */
  readonly children: ComponentChildren;
}

function Tile({ choice, name, about, children }: TileProps): JSX.Element {
  return (
    <li>
      <Link to={{ page: "setup", choice }} class="card">
        <span class="tile-icon">{children}</span>
        <strong>{name}</strong> <span class="soft">{about}</span>
      </Link>
    </li>
  );
}

/** Names the people who can add agents, as far as the person may see the members. */
export function WhomToAsk(): JSX.Element {
  const managers = (useMembers().value ?? []).filter(
    ({ role, customRole }) => customRole === undefined && ["owner", "admin"].includes(role),
  );
  const names = managers.slice(0, MAX_MANAGER_NAMES).map(memberLabel);
  return <>To add an agent, ask {names.length === 0 ? "an owner or admin of this tenant" : names.join(" or ")}.</>;
}
