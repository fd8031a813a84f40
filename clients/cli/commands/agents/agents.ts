import { createInterface } from "node:readline";
import type { AgentCheck, AgentProgram, AgentSignIn, NewAgent, ProgramInstallation, RestClient, SignedInAgent } from "#sdk";
import { accountText } from "../../../shared/account-text.ts";
import { programStatus } from "../../../shared/program-status.ts";
import { parseLabels } from "../../../shared/worker-labels.ts";
import { command } from "../../command.ts";
import { CommandError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { agentList } from "../../format/agent-list.ts";
import { settingsTable } from "../../format/settings-table.ts";
import { namesPrice, PRICE_OPTIONS, priceOfOptions } from "../../options/price-options.ts";
import { readSecret } from "../../options/secrets.ts";
import { listing, print } from "../../output.ts";
import { harmless, oneLine } from "../../style.ts";

const MESSAGE_LENGTH = 500;

const PERSONAL = {
  personal: { about: "for the sessions that you create (default: as an operator)" },
} as const;

function resultText({ ready, message, account }: AgentCheck): string {
  const detail = message ?? (account === undefined ? undefined : accountText(account));
  return `${ready ? "ready" : "not ready"}${detail === undefined ? "" : `. ${oneLine(detail, MESSAGE_LENGTH)}`}`;
}

export const COMMANDS = [
  command({
    name: "agents add",
    about: "add a language model or a known agent program to the tenant, or replace it",
    details:
      "With --key, the key is asked for or read from standard input, and stored as that credential. Budgets cover only agents with a price; setting one requires billing:read and billing:write, and keeps the amounts that no option names.",
    example: "diminuendo agents add sonnet --api anthropic --model claude-sonnet-5-5 --key ANTHROPIC_API_KEY",
    arguments: [{ name: "AGENT" }],
    options: {
      api: { value: "API", about: "provider or protocol of the model, for example anthropic or openai" },
      model: { value: "NAME", about: "name of the model" },
      endpoint: { value: "URL", about: "base URL of the model; by default the provider's" },
      program: { value: "ID", about: "listed program in place of a model, for example claude-code" },
      key: { value: "NAME", about: "name of the credential for the key" },
      "worker-labels": { value: "LABELS", about: "comma-separated labels that a worker of a cluster needs for its sessions" },
      ...PRICE_OPTIONS,
    },
    async run({ args: [agentType], options, rest }) {
      const { api, model, endpoint: url, program: programId, key: name, "worker-labels": labels } = options;
      const workerLabels = labels === undefined ? undefined : parseLabels(labels);
      const pricing = namesPrice(options) ? priceOfOptions(options, (await rest.billing.readBudget()).body.prices?.[agentType]) : undefined;
      const key = name === undefined ? undefined : await readSecret("Key (not shown): ");
      const secret = name === undefined ? {} : programId === undefined ? { apiKey: name, key } : { keys: { [name]: key } };
      // The gateway checks the values.
      const { body } = await rest.agents.write({
        agentType,
        body: { api, model, url, programId, workerLabels, pricing, ...secret } as NewAgent,
      });
      return { json: body, note: `Stored the agent. Test it with: diminuendo agents check ${body.agentType}` };
    },
  }),
  command({
    name: "agents remove",
    about: "delete an agent of the tenant",
    example: "diminuendo agents remove sonnet",
    arguments: [{ name: "AGENT" }],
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
    /** Tests one agent, or all of them one after the other. Fails if one cannot be used. */
    async run({ args: [wanted], options, rest }) {
      const agentTypes = wanted === "" ? (await Array.fromAsync(rest.agents.list())).map(({ agentType }) => agentType) : [wanted];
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
    name: "agents programs",
    about: "list the agent programs with their installed and tested versions",
    example: "diminuendo agents programs --newest",
    options: { newest: { about: "also ask the npm registry for the newest versions, as an operator" } },
    async run({ options: { newest }, rest }) {
      const withNewest = async (program: AgentProgram): Promise<AgentProgram & { newestVersion?: string }> =>
        newest ? { ...program, newestVersion: (await rest.agentPrograms.readNewest({ programId: program.id })).body.version } : program;
      const programs = await Promise.all((await Array.fromAsync(rest.agentPrograms.list())).map(withNewest));
      return listing(programs, ["PROGRAM", "TESTED", ...(newest ? ["NEWEST"] : []), "STATE"], (program) => [
        program.id,
        program.version,
        ...(program.newestVersion === undefined ? [] : [program.newestVersion]),
        oneLine(programStatus(program), MESSAGE_LENGTH),
      ]);
    },
  }),
  command({
    name: "agents update",
    about: "install another version of an agent program for all tenants, as an operator",
    details: "Running agents keep their version. After Ctrl-C, the installation continues in the background.",
    example: "diminuendo agents update claude-code --to tested",
    arguments: [{ name: "PROGRAM" }],
    options: { to: { value: "VERSION", about: "newest (default), tested, or an exact version" } },
    async run({ args: [programId], options: { to = "newest" }, rest }) {
      const { version: tested } = await findProgram(rest, programId);
      const version = to === "newest" ? (await rest.agentPrograms.readNewest({ programId })).body.version : to === "tested" ? tested : to;
      const { body } = await rest.agentPrograms.install({ programId, body: { version } });
      const installation = await followInstallation(rest, programId, body);
      if (installation.state === "failed") throw new CommandError(oneLine(installation.message, MESSAGE_LENGTH));
      const back = version === tested ? "" : ` It is not tested. To go back, run: diminuendo agents update ${programId} --to tested`;
      return { json: installation, note: `Agents that start from now on run version ${version}.${back}` };
    },
  }),
  command({
    name: "agents sign-in",
    about: "sign an agent in with your subscription",
    details:
      "On your own gateway, the sign-in serves all sessions. On a team's server, it serves only those that you create. Shows the link or the device code of the agent's program, and reads a code from standard input if the agent needs one. Ctrl-C cancels.",
    example: "diminuendo agents sign-in codex --personal",
    arguments: [{ name: "AGENT" }],
    options: { method: { value: "ID", about: "sign-in method; by default the agent's first" }, ...PERSONAL },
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
    options: PERSONAL,
    async run({ options: { personal }, rest }) {
      const found = await Array.fromAsync((personal ? rest.personalSignedInAgents : rest.signedInAgents).list());
      const none = `No agent is signed in. Sign one in with: diminuendo agents sign-in AGENT${personal ? " --personal" : ""}`;
      const since = ({ agentType, signedInAt, isUnused }: SignedInAgent) =>
        `${signedInAt.slice(0, 10)}${isUnused ? `, unused. To use it yourself, run: diminuendo agents claim ${agentType}` : ""}`;
      return listing(found, ["AGENT", "SIGNED IN"], (signIn) => [signIn.agentType, since(signIn)], none);
    },
  }),
  command({
    name: "agents claim",
    about: "make a sign-in that you have stored for all tenants your personal one, as an operator",
    example: "diminuendo agents claim codex",
    arguments: [{ name: "AGENT" }],
    async run({ args: [agentType], rest }) {
      await rest.signedInAgents.claim({ agentType });
      return { json: { agentType, claimed: true }, note: "The sign-in now serves the sessions that you create." };
    },
  }),
  command({
    name: "agents sign-out",
    about: "delete the sign-in of an agent",
    example: "diminuendo agents sign-out codex --personal",
    arguments: [{ name: "AGENT" }],
    options: PERSONAL,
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
    async run({ rest }) {
      const agents = await Array.fromAsync(rest.agents.list());
      return { json: agents, text: agentList(agents, process.stdout.columns) };
    },
  }),
];

/** @throws CommandError if the gateway does not list the program */
async function findProgram(rest: RestClient, programId: string): Promise<AgentProgram> {
  const programs = await Array.fromAsync(rest.agentPrograms.list());
  const program = programs.find(({ id }) => id === programId);
  if (program === undefined) throw new CommandError(`The program must be one of ${programs.map(({ id }) => id).join(", ")}.`);
  return program;
}

/** Shows the progress of an installation until it has ended. */
async function followInstallation(rest: RestClient, programId: string, started: ProgramInstallation): Promise<ProgramInstallation> {
  let shown = "";
  const onUpdate = ({ message }: ProgramInstallation) => {
    if (message !== shown) process.stderr.write(`${oneLine(message, MESSAGE_LENGTH)}\n`);
    shown = message;
  };
  if (started.state === "running") onUpdate(started);
  // A gateway forgets its installations when it restarts.
  const ended = await rest.agentPrograms
    .waitForInstallation({ programId }, { onUpdate })
    .catch((error) => (error.code === "NOT_FOUND" ? undefined : Promise.reject(error)));
  if (ended?.body.version !== started.version)
    throw new CommandError("The installation was interrupted or replaced. Run the command again.");
  return ended.body;
}

/** Formats what a person has to do; empty if there is nothing. Pure. */
function signInInstructions({ url, message, methods, methodId }: AgentSignIn): string {
  if (url === undefined) return "";
  const others = methods.flatMap((method) => (method.methodId === methodId ? [] : `--method ${method.methodId} (${method.name})`));
  const lines = [...(others.length === 0 ? [] : [`Other methods: ${others.join(", ")}`]), "Open this link:", `  ${url}`, message ?? ""];
  return `${harmless(lines.join("\n").trimEnd())}\n`;
}

/** Shows a sign-in until it has ended, and passes the lines of standard input on as codes. Ctrl-C cancels it. */
async function followSignIn(agentSignIns: RestClient["agentSignIns" | "personalSignIns"], started: AgentSignIn): Promise<AgentSignIn> {
  const signInId = started.id;
  const codes: string[] = [];
  let isInterrupted = false;
  const interrupt = () => {
    isInterrupted = true;
  };
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  const input = createInterface({ input: process.stdin, terminal: false }).on("line", (line) => {
    if (line.trim() !== "") codes.push(line.trim());
  });
  let shown = started;
  const onUpdate = async (signIn: AgentSignIn) => {
    if (signIn.url !== shown.url) process.stderr.write(signInInstructions(signIn));
    else process.stderr.write(harmless(newLines(shown.message, signIn.message)));
    if (signIn.needsCode && !shown.needsCode) process.stderr.write("Paste the code that the page shows, and press Enter.\n");
    shown = signIn;
    const code = signIn.needsCode ? codes.shift() : undefined;
    if (isInterrupted) await agentSignIns.cancel({ signInId });
    else if (code !== undefined) shown = (await agentSignIns.sendCode({ signInId, body: { code } })).body;
  };
  try {
    return (await agentSignIns.wait({ signInId }, { untilFinal: true, onUpdate })).body;
  } catch (error) {
    await agentSignIns.cancel({ signInId }).catch(() => undefined);
    throw error;
  } finally {
    input.close();
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  }
}

function newLines(before = "", after = ""): string {
  const known = new Set(["", ...before.split("\n")]);
  return after
    .split("\n")
    .flatMap((line) => (known.has(line) ? [] : `${line}\n`))
    .join("");
}
