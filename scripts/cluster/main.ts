import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { LocalCluster, type LocalGateway } from "./local-cluster.ts";
import type { Role } from "./machine.ts";

/* `npm run cluster`: three gateways on PostgreSQL, to try them and to practise docs/operate/cluster.md. */

const USAGE = `Usage: npm run cluster -- [--workers] [--gateways 3] [--port 8080]

  --workers   the gateways are workers behind one front, and share a bucket instead of a folder. Needs Linux and SeaweedFS`;
const COMMANDS = `Type a command and Enter:
  kill 2      kill gateway 2, as kill -9 does
  lose 2      kill it, and delete its disk
  drain 2     let its running turns end, then shut it down
  stop 2      shut it down, as SIGTERM does
  start       start another gateway. Also: start front, start worker LABEL,LABEL
  failover    crash the primary of PostgreSQL, and promote its standby
  list        print the gateways
  env         print the variables for diminuendo operator, doctor and pg_dump
Ctrl-C stops everything, and removes the data.`;
const SIGNALS = new Map<string, NodeJS.Signals>([
  ["kill", "SIGKILL"],
  ["drain", "SIGQUIT"],
  ["stop", "SIGTERM"],
]);
const MAX_GATEWAYS = 20;
const EXIT_USAGE = 2;

const print = (text: string) => void process.stdout.write(`${text}\n`);
const describe = ({ number, name, pid, role }: LocalGateway) =>
  `  gateway ${number}   ${name}   process ${pid}${role === "all" ? "" : `   ${role}`}`;

const { port, count, hasWorkers } = readArguments();
const usualRole: Role = hasWorkers ? "worker" : "all";
const cluster = new LocalCluster({ port, hasBucket: hasWorkers, report: print });
let isEnding = false;
/** Commands run one after the other, and the end after them, so that nothing starts later. */
let work = start().catch((error: NodeJS.ErrnoException) => {
  const isTaken = error.code === "EADDRINUSE";
  process.stderr.write(`${isTaken ? `Port ${port} is in use. Choose another one: npm run cluster -- --port 9000` : error.message}\n`);
  end(1);
});
// npm passes Ctrl-C on, so it can arrive twice.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => end(0));
// The terminal may be gone before the processes are.
process.stdout.on("error", () => end(0));
createInterface({ input: process.stdin }).on("line", (line) => {
  work = work.then(() => (isEnding ? undefined : run(line))).catch((error: Error) => print(error.message));
});

function readArguments(): { port: number; count: number; hasWorkers: boolean } {
  try {
    const options = {
      workers: { type: "boolean", default: false },
      gateways: { type: "string", default: "3" },
      port: { type: "string", default: process.env["PORT"] || "8080" },
    } as const;
    const { values } = parseArgs({ options });
    const within = (text: string, min: number, max: number, option: string) => {
      if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
      throw new Error(`${option} must be a number from ${min} to ${max}.`);
    };
    if (values.workers && process.platform !== "linux") throw new Error("--workers needs Linux.");
    return {
      hasWorkers: values.workers,
      port: within(values.port, 0, 65_000, "--port"),
      count: within(values.gateways, 1, MAX_GATEWAYS, "--gateways"),
    };
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n${USAGE}\n`);
    process.exit(EXIT_USAGE);
  }
}

async function start(): Promise<void> {
  const others = hasWorkers ? `SeaweedFS, a front, and ${count} worker` : `and ${count} gateway`;
  print(`Starting PostgreSQL with a standby, ${others}${count === 1 ? "" : "s"} ...`);
  await cluster.open();
  if (hasWorkers && !isEnding) await cluster.startGateway("front");
  const starts = await Promise.allSettled(Array.from({ length: isEnding ? 0 : count }, () => cluster.startGateway(usualRole)));
  for (const result of starts) if (result.status === "rejected") throw result.reason;
  if (isEnding) return;
  print(`
${cluster.gateways.map(describe).join("\n")}

Console    ${cluster.url}
Gateways   ${cluster.url}/settings/gateways
Logs       ${cluster.folder}
Key        ${cluster.folder}/owner-key, created when an error asks for it

Start a turn in the console, and see on the page Gateways which one runs it. Then kill that one, here or with kill -9.

${COMMANDS}`);
}

async function run(line: string): Promise<void> {
  const [command = "", argument = "", labels] = line.trim().toLowerCase().split(/\s+/);
  const signal = SIGNALS.get(command);
  if (signal !== undefined || command === "lose") {
    const gateway = cluster.gateways.find(({ number, name }) => String(number) === argument || name.toLowerCase() === argument);
    if (gateway === undefined) print(`Name a running gateway by its number:\n${cluster.gateways.map(describe).join("\n")}`);
    else if (signal === undefined) await cluster.lose(gateway);
    else process.kill(gateway.pid, signal);
  } else if (command === "start" && (argument === "" || argument === "front" || argument === "worker")) {
    print(describe(await cluster.startGateway(argument || usualRole, labels === undefined ? {} : { WORKER_LABELS: labels })));
  } else if (command === "list") print(cluster.gateways.map(describe).join("\n") || "No gateway is running.");
  else if (command === "env") for (const [name, value] of Object.entries(cluster.env)) print(`export ${name}='${value}'`);
  else if (command === "failover") {
    await cluster.failOver();
    print("The standby is the primary now, and has a new standby.");
  } else if (command !== "") print(COMMANDS);
}

function end(code: number): void {
  if (isEnding) return;
  isEnding = true;
  print("Stopping ...");
  void work.then(() => cluster.stop()).then(() => process.exit(code));
}
