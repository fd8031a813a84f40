import type { Agent, LimitChoice } from "#sdk";
import { resetTime } from "../../../shared/pause-text.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { SESSION } from "../../options/shared-options.ts";
import { listing } from "../../output.ts";
import { harmless } from "../../style.ts";

const NONE = "No agent has reported a limit. Claude Code and Codex do so during turns, if they use a subscription.";

export const COMMANDS = [
  command({
    name: "agents limits",
    about: "show how much of each usage limit is used, or choose what happens at a limit",
    details: "The figures are those that the agents have reported last. --then applies to your own turns, until you change it.",
    example: "diminuendo agents limits",
    arguments: [{ name: "AGENT", isOptional: true }],
    // biome-ignore lint/suspicious/noThenProperty: It is the name of the flag, and never a function.
    options: { then: { value: "CHOICE", about: "wait (default), ask, or the agent that takes over" } },
    async run({ args: [agentType], options: { then }, rest }) {
      if (then !== undefined) {
        if (agentType === "") throw new UsageError("--then requires AGENT.");
        const choice: LimitChoice = then === "wait" || then === "ask" ? { action: then } : { action: "switch", to: then };
        const { body } = await rest.limitChoices.write({ agentType, body: choice });
        return {
          json: body,
          note: `At a usage limit of ${agentType}, your sessions ${then === body.action ? then : `continue with ${then}`}.`,
        };
      }
      const agents = agentType === "" ? await Array.fromAsync(rest.agents.list()) : [(await rest.agents.read({ agentType })).body];
      return listing(agents.flatMap(limitRows), ["AGENT", "LIMIT", "USED", "RESETS", "THEN"], cellsOf, NONE);
    },
  }),
  command({
    name: "sessions resume",
    about: "continue a paused session now, or end its pause",
    example: "diminuendo sessions resume $ID",
    arguments: [SESSION],
    options: {
      agent: { value: "TYPE", about: "agent that takes over (default: the current one)" },
      stop: { about: "withdraw the interrupted work and the queued turns instead" },
    },
    confirmsDefault: ({ options }) => options.stop,
    async run({ args: [sessionId], options: { agent, stop }, rest }) {
      if (stop && agent !== undefined) throw new UsageError("Use either --agent or --stop.");
      if (stop) await rest.sessionPauses.stop({ sessionId });
      else await rest.sessionPauses.resume({ sessionId, body: agent === undefined ? {} : { agentType: agent } });
      return { json: { sessionId, stopped: stop }, note: stop ? "Withdrew the waiting turns." : "The session continues." };
    },
  }),
];

/** Returns an item for each limit of an agent. An agent with a choice has at least one. Pure. */
function limitRows({ agentType, limits = [], limitChoice }: Agent) {
  const agent = { agentType, choice: limitChoice?.to ?? limitChoice?.action ?? "wait" };
  const known: Partial<(typeof limits)[number]>[] = limits.length === 0 && limitChoice !== undefined ? [{}] : limits;
  return known.map((limit) => ({ ...agent, ...limit }));
}

function cellsOf({ agentType, name = "-", usedPercent, resetsAt, choice }: ReturnType<typeof limitRows>[number]): string[] {
  return [agentType, harmless(name), usedPercent === undefined ? "-" : `${usedPercent} %`, resetsAt ? resetTime(resetsAt) : "-", choice];
}
