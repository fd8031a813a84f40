import type { AgentCheck, NewAgent } from "#sdk";
import { accountText } from "../../shared/account-text.ts";
import { agentList } from "../agent-list.ts";
import { followSignIn } from "../agent-sign-in.ts";
import { collect } from "../collect.ts";
import { command } from "../command.ts";
import { CommandError } from "../errors.ts";
import { EXIT } from "../exit-codes.ts";
import { listing, print } from "../output.ts";
import { PRICE_OPTIONS, priceOfOptions } from "../price-options.ts";
import { readSecret } from "../secret-input.ts";
import { settingsTable } from "../settings-table.ts";
import { COMMON } from "../shared-options.ts";
import { oneLine } from "../style.ts";

const MESSAGE_LENGTH = 500;

const PERSONAL = {
  personal: { type: "boolean", about: "for the sessions that you create (default: for all tenants, as an operator)" },
} as const;

function resultText({ ready, message, account }: AgentCheck): string {
  const detail = message ?? (account === undefined ? undefined : accountText(account));
  return `${ready ? "ready" : "not ready"}${detail === undefined ? "" : `. ${oneLine(detail, MESSAGE_LENGTH)}`}`;
}

export const COMMANDS = [
  command({
    name: "agents add",
    about: "add a language model or a listed program to the tenant, or replace it",
    details:
      "With --key, the key is asked for or read from standard input, and stored as that credential. Budgets cover only agents with a price; setting one requires billing:write.",
    example: "diminuendo agents add sonnet --api anthropic --model claude-sonnet-5-5 --key ANTHROPIC_API_KEY",
    arguments: [{ name: "AGENT" }],
    options: {
      api: { type: "string", value: "API", about: "provider or protocol of the model, for example anthropic or openai" },
      model: { type: "string", value: "NAME", about: "name of the model" },
      endpoint: { type: "string", value: "URL", about: "base URL of the model; by default the provider's" },
      program: { type: "string", value: "ID", about: "listed program in place of a model, for example claude-code" },
      key: { type: "string", value: "NAME", about: "name of the credential for the key" },
      ...PRICE_OPTIONS,
      ...COMMON,
    },
    async run({ args: [agentType], options, rest }) {
      const { api, model, endpoint: url, program: programId, key: name } = options;
      const pricing = priceOfOptions(options);
      const key = name === undefined ? undefined : await readSecret("Key (not shown): ");
      const secret = name === undefined ? {} : programId === undefined ? { apiKey: name, key } : { keys: { [name]: key } };
      // The gateway checks the values.
      const { body } = await rest.agents.write({ agentType, body: { api, model, url, programId, pricing, ...secret } as NewAgent });
      return { json: body, note: `Stored the agent. Test it with: diminuendo agents check ${body.agentType}` };
    },
  }),
  command({
    name: "agents remove",
    about: "delete an agent of the tenant",
    example: "diminuendo agents remove sonnet",
    arguments: [{ name: "AGENT" }],
    options: COMMON,
    async run({ args: [agentType], rest }) {
      await rest.agents.delete({ agentType });
      return { json: { agentType, deleted: true }, note: "Deleted the agent. Its credentials stay." };
    },
  }),
  command({
    name: "agents check",
    about: "test whether agents can be used",
    details:
      "Sends a short prompt to the program or the model of an agent, for which its provider charges. Without AGENT it tests all of them.",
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
        if (!options.json) print(`${agentType}: ${resultText(body)}`);
      }
      return { json: checks, exitCode: checks.every(({ ready }) => ready) ? EXIT.done : EXIT.failed };
    },
  }),
  command({
    name: "agents sign-in",
    about: "sign an agent in at its provider, for your own sessions or for all tenants",
    details:
      "Shows the link or the device code of the agent's program, and reads a code from standard input if the agent needs one. Ctrl-C cancels.",
    example: "diminuendo agents sign-in codex --personal",
    arguments: [{ name: "AGENT" }],
    options: { method: { type: "string", value: "ID", about: "sign-in method; by default the agent's first" }, ...PERSONAL, ...COMMON },
    async run({ args: [agentType], options: { method, personal }, rest }) {
      const signIns = personal ? rest.personalSignIns : rest.agentSignIns;
      const { body } = await signIns.start({ body: { agentType, ...(method === undefined ? {} : { methodId: method }) } });
      const signIn = await followSignIn(signIns, body);
      if (signIn.status === "failed") throw new CommandError(oneLine(signIn.message ?? "The sign-in failed.", MESSAGE_LENGTH));
      if (signIn.status !== "complete") return { json: signIn, note: "The sign-in was cancelled.", exitCode: EXIT.interrupted };
      return { json: signIn, note: `Signed in. Test the agent with: diminuendo agents check ${agentType}` };
    },
  }),
  command({
    name: "agents sign-ins",
    about: "list the agents that are signed in",
    example: "diminuendo agents sign-ins --personal",
    options: { ...PERSONAL, ...COMMON },
    async run({ options: { personal }, rest }) {
      const found = await collect((personal ? rest.personalSignedInAgents : rest.signedInAgents).list());
      const none = `No agent is signed in. Sign one in with: diminuendo agents sign-in AGENT${personal ? " --personal" : ""}`;
      return listing(found, ["AGENT", "SIGNED IN"], ({ agentType, signedInAt }) => [agentType, signedInAt.slice(0, 10)], none);
    },
  }),
  command({
    name: "agents sign-out",
    about: "delete the sign-in of an agent",
    example: "diminuendo agents sign-out codex --personal",
    arguments: [{ name: "AGENT" }],
    options: { ...PERSONAL, ...COMMON },
    async run({ args: [agentType], options: { personal }, rest }) {
      await (personal ? rest.personalSignedInAgents : rest.signedInAgents).delete({ agentType });
      return { json: { agentType, deleted: true }, note: "Signed out. To revoke the sign-in, use your account at the provider." };
    },
  }),
  command({
    name: "agents settings",
    about: "list the modes, models and options that an agent offers",
    details: "Starts the agent, and sends it no prompt. VALUE is the default of a new session.",
    example: "diminuendo agents settings coding-agent",
    arguments: [{ name: "AGENT" }],
    options: COMMON,
    async run({ args: [agentType], rest }) {
      const { body } = await rest.agents.settings({ agentType });
      return { json: body, text: settingsTable(body) };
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
