import { UsageError } from "../arguments.ts";
import { CommandLine } from "../command-line.ts";
import { COMMANDS, GROUPS } from "../commands.ts";
import type { Command } from "../definitions/command.ts";
import { START_VARIABLES } from "../definitions/shared-options.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { helpHint, helpOf, helpOfAll } from "../help.ts";
import { endAfter } from "../output.ts";

/** Loads and runs a command. */
const RUN: Readonly<Record<string, (line: CommandLine) => Promise<ExitCode>>> = {
  run: async (line) => (await import("./run.ts")).run(line),
  login: async (line) => (await import("./login.ts")).login(line),
  logout: async (line) => (await import("./login.ts")).logout(line),
  "agents check": async (line) => (await import("./agents.ts")).check(line),
  agents: async (line) => (await import("./agents.ts")).list(line),
  "sessions list": async (line) => (await import("./sessions.ts")).list(line),
  "sessions show": async (line) => (await import("./sessions.ts")).show(line),
  "sessions export": async (line) => (await import("./sessions.ts")).exportSession(line),
  "sessions archive": async (line) => (await import("./sessions.ts")).archive(line),
  "sessions delete": async (line) => (await import("./sessions.ts")).deleteSession(line),
  "projects list": async (line) => (await import("./projects.ts")).list(line),
  "projects create": async (line) => (await import("./projects.ts")).create(line),
  "files list": async (line) => (await import("./files.ts")).list(line),
  "files get": async (line) => (await import("./files.ts")).get(line),
  "config get": async (line) => (await import("./config.ts")).get(line),
  "config set": async (line) => (await import("./config.ts")).set(line),
  "config watch": async (line) => (await import("./config.ts")).watch(line),
  "members list": async (line) => (await import("./members.ts")).list(line),
  "members add": async (line) => (await import("./members.ts")).add(line),
  "members set-role": async (line) => (await import("./members.ts")).setRole(line),
  "members remove": async (line) => (await import("./members.ts")).remove(line),
  "invitations list": async (line) => (await import("./invitations.ts")).list(line),
  "invitations create": async (line) => (await import("./invitations.ts")).create(line),
  "invitations delete": async (line) => (await import("./invitations.ts")).deleteInvitation(line),
  "roles list": async (line) => (await import("./roles.ts")).list(line),
  "roles set": async (line) => (await import("./roles.ts")).set(line),
  "roles delete": async (line) => (await import("./roles.ts")).deleteRole(line),
  "uploads list": async (line) => (await import("./uploads.ts")).list(line),
  "uploads add": async (line) => (await import("./uploads.ts")).add(line),
  "uploads get": async (line) => (await import("./uploads.ts")).get(line),
  "uploads link": async (line) => (await import("./uploads.ts")).link(line),
  "uploads delete": async (line) => (await import("./uploads.ts")).remove(line),
  "uploads restore": async (line) => (await import("./uploads.ts")).restore(line),
  "uploads usage": async (line) => (await import("./uploads.ts")).usage(line),
  "skills list": async (line) => (await import("./skills.ts")).list(line),
  "skills add": async (line) => (await import("./skills.ts")).add(line),
  "skills remove": async (line) => (await import("./skills.ts")).remove(line),
  "skills enable": async (line) => (await import("./skills.ts")).enable(line),
  "skills disable": async (line) => (await import("./skills.ts")).disable(line),
  "skills reset": async (line) => (await import("./skills.ts")).reset(line),
  "keys list": async (line) => (await import("./keys.ts")).list(line),
  "keys create": async (line) => (await import("./keys.ts")).create(line),
  "keys rotate": async (line) => (await import("./keys.ts")).rotate(line),
  "keys delete": async (line) => (await import("./keys.ts")).deleteKey(line),
  "automations list": async (line) => (await import("./automations.ts")).list(line),
  "automations create": async (line) => (await import("./automations.ts")).create(line),
  "automations define": async (line) => (await import("./automations.ts")).define(line),
  "automations show": async (line) => (await import("./automations.ts")).show(line),
  "automations approve": async (line) => (await import("./automations.ts")).decide(line, true),
  "automations reject": async (line) => (await import("./automations.ts")).decide(line, false),
  "automations run": async (line) => (await import("./automations.ts")).run(line),
  "automations runs": async (line) => (await import("./automations.ts")).runs(line),
  "automations next": async (line) => (await import("./automations.ts")).next(line),
  "automations cancel": async (line) => (await import("./automations.ts")).cancel(line),
  "automations pause": async (line) => (await import("./automations.ts")).pause(line),
  "automations resume": async (line) => (await import("./automations.ts")).resume(line),
  "automations delete": async (line) => (await import("./automations.ts")).deleteAutomation(line),
  "tenants list": async (line) => (await import("./tenants.ts")).list(line),
  "tenants show": async (line) => (await import("./tenants.ts")).show(line),
  "tenants create": async (line) => (await import("./tenants.ts")).create(line),
  "tenants invite": async (line) => (await import("./tenants.ts")).invite(line),
  "tenants update": async (line) => (await import("./tenants.ts")).update(line),
  "tenants suspend": async (line) => (await import("./tenants.ts")).suspend(line),
  "tenants resume": async (line) => (await import("./tenants.ts")).resume(line),
  "tenants archive": async (line) => (await import("./tenants.ts")).archive(line),
  "tenants purge": async (line) => (await import("./tenants.ts")).purge(line),
  "flags list": async (line) => (await import("./flags.ts")).list(line),
  "flags set": async (line) => (await import("./flags.ts")).set(line),
  "flags delete": async (line) => (await import("./flags.ts")).deleteFlag(line),
  "flags enabled": async (line) => (await import("./flags.ts")).enabled(line),
  "gateways list": async (line) => (await import("./gateways.ts")).list(line),
  "gateways claims": async (line) => (await import("./gateways.ts")).claims(line),
  "gateways takeovers": async (line) => (await import("./gateways.ts")).takeovers(line),
  drain: async (line) => (await import("./gateways.ts")).drain(line),
  "webhooks list": async (line) => (await import("./webhooks.ts")).list(line),
  "webhooks create": async (line) => (await import("./webhooks.ts")).create(line),
  "webhooks test": async (line) => (await import("./webhooks.ts")).test(line),
  "webhooks deliveries": async (line) => (await import("./webhooks.ts")).deliveries(line),
  "webhooks redeliver": async (line) => (await import("./webhooks.ts")).redeliver(line),
  "webhooks rotate": async (line) => (await import("./webhooks.ts")).rotate(line),
  "webhooks enable": async (line) => (await import("./webhooks.ts")).enable(line),
  "webhooks disable": async (line) => (await import("./webhooks.ts")).disable(line),
  "webhooks delete": async (line) => (await import("./webhooks.ts")).deleteWebhook(line),
  "rooms list": async (line) => (await import("./rooms.ts")).list(line),
  "rooms show": async (line) => (await import("./rooms.ts")).show(line),
  "rooms create": async (line) => (await import("./rooms.ts")).create(line),
  "rooms delete": async (line) => (await import("./rooms.ts")).deleteRoom(line),
  "rooms invite": async (line) => (await import("./rooms.ts")).invite(line),
  "rooms uninvite": async (line) => (await import("./rooms.ts")).uninvite(line),
  "rooms send": async (line) => (await import("./room-events.ts")).send(line),
  "rooms watch": async (line) => (await import("./room-events.ts")).watch(line),
  export: async (line) => (await import("./transfer.ts")).exportArchive(line),
  import: async (line) => (await import("./transfer.ts")).importArchive(line),
  "jobs list": async (line) => (await import("./jobs.ts")).list(line),
  "jobs show": async (line) => (await import("./jobs.ts")).show(line),
  "jobs cancel": async (line) => (await import("./jobs.ts")).cancel(line),
  "jobs retry": async (line) => (await import("./jobs.ts")).retry(line),
  "inbox list": async (line) => (await import("./inbox.ts")).list(line),
  "inbox read": async (line) => (await import("./inbox.ts")).read(line),
  "inbox archive": async (line) => (await import("./inbox.ts")).archive(line),
  "notifications show": async (line) => (await import("./notifications.ts")).show(line),
  "notifications set": async (line) => (await import("./notifications.ts")).set(line),
  "notifications test": async (line) => (await import("./notifications.ts")).test(line),
  usage: async (line) => (await import("./usage.ts")).usage(line),
  "billing balance": async (line) => (await import("./billing.ts")).balance(line),
  "billing ledger": async (line) => (await import("./billing.ts")).ledger(line),
  "billing grant": async (line) => (await import("./billing.ts")).grant(line),
  "billing budget": async (line) => (await import("./budget.ts")).budget(line),
  "billing limit": async (line) => (await import("./budget.ts")).limit(line),
  search: async (line) => (await import("./search.ts")).search(line),
  audit: async (line) => (await import("./audit.ts")).audit(line),
  "sign-in-providers list": async (line) => (await import("./sign-in-providers.ts")).list(line),
  "sign-in-providers set": async (line) => (await import("./sign-in-providers.ts")).set(line),
  "sign-in-providers delete": async (line) => (await import("./sign-in-providers.ts")).deleteProvider(line),
  "credentials list": async (line) => (await import("./credentials.ts")).list(line),
  "credentials set": async (line) => (await import("./credentials.ts")).set(line),
  "credentials remove": async (line) => (await import("./credentials.ts")).remove(line),
  "credentials rotate": async (line) => (await import("./credentials.ts")).rotate(line),
  "integrations list": async (line) => (await import("./integrations.ts")).list(line),
  "integrations connect": async (line) => (await import("./integrations.ts")).connect(line),
  "integrations disconnect": async (line) => (await import("./integrations.ts")).disconnect(line),
  completion: async (line) => (await import("./completion.ts")).printScript(line),
};

const HELP_WORDS: readonly string[] = ["--help", "-h", "help"];

/** Programs of the gateway by the first word of their commands, which take over the process after the arguments are checked. */
const PROGRAMS: Readonly<Record<string, string>> = {
  start: "server/main",
  doctor: "server/app/commands/doctor/main",
  drain: "server/app/commands/drain/main",
  cluster: "server/app/commands/cluster-move/main",
  restart: "server/app/commands/restart/main",
  "agent-host": "server/app/commands/agent-host/main",
  operator: "server/app/commands/operator/main",
};

/** The program that `diminuendo.js` runs next; null if the command is done. */
export const next = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<string | null> {
  const command = COMMANDS.find(({ name }) => name.split(" ").every((word, index) => word === args[index]));
  // The gateway continues without its output.
  if (command?.name !== "start") process.stdout.on("error", endAfter);
  if (command === undefined) {
    process.exitCode = helpWithout(args);
    return null;
  }
  try {
    const line = CommandLine.read(command, args.slice(command.name.split(" ").length), process.env);
    if (line === null) process.stdout.write(helpOf(command.name, process.stdout.columns));
    else if (isOnHost(command, line)) return gatewayProgram(firstWordOf(command), line);
    else process.exitCode = await run(command, line);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message}\n${helpHint(command.name)}`);
    process.exitCode = EXIT.usage;
  }
  return null;
}

async function run(command: Command, line: CommandLine): Promise<ExitCode> {
  try {
    return (await RUN[command.name]?.(line)) ?? EXIT.done;
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const { failureOf } = await import("../failure.ts");
    const { message, exitCode } = failureOf(error, line.gateway);
    process.stderr.write(`${message}\n`);
    return exitCode;
  }
}

/** Prints the commands to choose from. */
function helpWithout(args: readonly string[]): ExitCode {
  const groups = args.map((_, index) => args.slice(0, index + 1).join(" "));
  const group = groups.findLast((words) => GROUPS.includes(words)) ?? "";
  const unknown = args[group === "" ? 0 : group.split(" ").length] ?? "";
  if (HELP_WORDS.includes(unknown)) {
    process.stdout.write(helpOfAll(group, process.stdout.columns));
    return EXIT.done;
  }
  const problem = `Unknown command: ${group === "" ? "" : `${group} `}${unknown}.\n${helpHint(group)}`;
  process.stderr.write(unknown === "" ? helpOfAll(group, process.stderr.columns) : problem);
  return EXIT.usage;
}

/** Whether a program of the gateway runs the command. @throws UsageError */
function isOnHost(command: Command, line: CommandLine): boolean {
  if (command.name !== "drain") return firstWordOf(command) in PROGRAMS;
  if (line.argument(0) !== "") return false;
  if (line.text("url") !== undefined) throw new UsageError("Name the gateway to drain. List them with: diminuendo gateways list");
  return true;
}

function firstWordOf({ name }: Command): string {
  return name.replace(/ .*/, "");
}

/** Sets the environment variables that options stand for, and returns the program to run. */
function gatewayProgram(name: string, line: CommandLine): string | null {
  for (const [option, variable] of Object.entries(START_VARIABLES)) {
    const value = line.text(option);
    if (value !== undefined) process.env[variable] = value;
  }
  return PROGRAMS[name] ?? null;
}
