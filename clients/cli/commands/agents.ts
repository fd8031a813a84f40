import type { AgentCheck } from "#sdk";
import { agentList } from "../agent-list.ts";
import { collect } from "../collect.ts";
import { command } from "../command.ts";
import { EXIT } from "../exit-codes.ts";
import { print } from "../output.ts";
import { COMMON } from "../shared-options.ts";
import { oneLine } from "../style.ts";

const MESSAGE_LENGTH = 500;

export const COMMANDS = [
  command({
    name: "agents check",
    about: "test whether agents can be used",
    details: "Starts the program of an agent, or sends a short request to its model. Without AGENT it tests all of them.",
    example: "diminuendo agents check claude",
    arguments: [{ name: "AGENT", isOptional: true }],
    options: COMMON,
    /** Tests one agent, or all of them one after the other. Fails if one cannot be used. */
    async run({ args: [wanted], options, rest }) {
      const agentTypes = wanted === "" ? (await collect(rest.agents.list())).map(({ agentType }) => agentType) : [wanted];
      const checks: (AgentCheck & { agentType: string })[] = [];
      for (const agentType of agentTypes) {
        const { body } = await rest.agents.check({ agentType });
        checks.push({ agentType, ...body });
        if (!options.json) print(`${agentType}: ${body.ready ? "ready" : oneLine(body.message ?? "not ready", MESSAGE_LENGTH)}`);
      }
      return { json: checks, exitCode: checks.every(({ ready }) => ready) ? EXIT.done : EXIT.failed };
    },
  }),
  command({
    name: "agents",
    about: "list the agents of the gateway",
    example: "diminuendo agents",
    details: "Prices are credits for a turn, and for 1,000 tokens in and out. Below the list is what an agent lacks, for example a key.",
    options: COMMON,
    async run({ rest }) {
      const agents = await collect(rest.agents.list());
      return { json: agents, text: agentList(agents, process.stdout.columns) };
    },
  }),
];
