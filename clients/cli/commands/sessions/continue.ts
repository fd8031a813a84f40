import type { DiminuendoClient, RestClient, SessionProcess } from "#sdk";
import { GatewayError } from "#sdk/shared/errors";
import { InputQueue } from "../../../shared/input-queue.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { SESSION } from "../../options/shared-options.ts";

/** Queries that the gateway has answered already. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: They are escape sequences.
const QUERIES = /\x1b\[(>?\d*c|\??\d*n|\??\d*\$p)/g;
const CLEAR = "\x1b[H\x1b[2J";
/** Turns off what a killed program leaves on: the second screen, reports of mouse, focus, pastes and keys, and a hidden cursor. */
const RESTORE = "\x1b7\x1b[?1049l\x1b8\x1b[?1000;1002;1003;1004;1006;2004l\x1b[<u\x1b[>4m\x1b[?25h\x1b[m\n";
const RECONNECT_MS = 30_000;

export const COMMANDS = [
  command({
    name: "sessions continue",
    about: "continue in the real claude or codex, and come back",
    details:
      "The session accepts no turn until you exit the agent. It then has the changes and what was said. Run it on the gateway's machine.",
    example: "diminuendo sessions continue $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest, withSocket }) {
      if (!process.stdin.isTTY || !process.stdout.isTTY) throw new UsageError("This command needs a terminal.");
      const { body } = await rest.sessionProcesses.create({ sessionId, body: { isAgent: true, ...size() } });
      const target = { sessionId, processId: body.id };
      const exitCode = await withSocket((client) => attach(client, rest, target));
      await rest.sessionProcesses.delete(target).catch((error: unknown) => {
        if (!(error instanceof GatewayError && error.code === "NOT_FOUND")) throw error;
      });
      const { failure } = (await rest.sessions.read({ sessionId })).body;
      if (failure?.turnId === body.id) throw new CommandError(failure.message);
      if (exitCode) throw new CommandError(`The agent exited with code ${exitCode}. The session accepts turns again.`);
      return { json: { ...body, exitCode }, note: "Back in the session. It accepts turns again." };
    },
  }),
];

function size(): { columns: number; rows: number } {
  return { columns: process.stdout.columns || 80, rows: process.stdout.rows || 24 };
}

/** Connects this terminal to a process, also across reconnects. Returns its exit code; null if it was closed, or after a signal. */
async function attach(
  client: DiminuendoClient,
  rest: RestClient,
  target: { sessionId: string; processId: string },
): Promise<number | null> {
  const { unreachableFor } = await import("../../gateway/connection.ts");
  const { stdin, stdout } = process;
  const end = Promise.withResolvers<number | null>();
  // A call fails if the process or the connection has ended, and events report both.
  const ignore = () => undefined;
  const resize = () => client.resizeProcess({ ...target, ...size() }).catch(ignore);
  const checkExit = (processes: readonly SessionProcess[]) => {
    const own = processes.find(({ id }) => id === target.processId);
    if (own === undefined || own.exitCode !== undefined) end.resolve(own?.exitCode ?? null);
  };
  client.on("process.screen", ({ data, snapshot }) => void stdout.write((snapshot ? CLEAR : "") + data.replace(QUERIES, "")));
  client.on("processes.updated", ({ processes }) => checkExit(processes));
  client.on("state", ({ state }) => state === "closed" && end.resolve(null));
  client.on("session_synced", async () => {
    await resize();
    await client.attachProcess(target).catch(ignore);
    await rest.sessionProcesses.list({ sessionId: target.sessionId }).then(({ body }) => checkExit(body.items), end.reject);
  });
  for (const signal of ["SIGHUP", "SIGTERM", "SIGINT"]) process.once(signal, () => end.resolve(null));
  await client.join(target.sessionId);
  const input = new InputQueue((data) => client.writeProcess({ ...target, data }), ignore);
  stdout.on("resize", resize).on("error", ignore);
  stdin.setRawMode(true).setEncoding("utf8").on("error", ignore);
  stdin.on("data", (data: string) => client.state === "open" && input.add(data));
  try {
    return await Promise.race([end.promise, unreachableFor(client, RECONNECT_MS, (text) => stdout.write(`\r\n${text}`))]);
  } finally {
    stdin.setRawMode(false).pause();
    stdout.write(RESTORE);
  }
}
