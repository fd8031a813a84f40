import { once } from "node:events";
import { performServerHandshake, type ServerHttp2Stream } from "node:http2";
import { Duplex, PassThrough, Writable } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { RunnerClient } from "./runner-client.ts";
import { RunnerConnection } from "./runner-connection.ts";

type Handler = (stream: ServerHttp2Stream) => void;

const COMMAND = { command: "true", args: [], cwd: "/", env: {}, shell: false };
const KILLED = { exitCode: null, signal: "SIGKILL" };

/** Connects to a runner that answers requests by their name, and ignores all others. */
function connectTo(handlers: Readonly<Record<string, Handler>>, replyMs = 300_000) {
  const [stdin, stdout] = [new PassThrough(), new PassThrough()];
  // The types of Node.js know only pairs of web streams.
  const pipes = Duplex.from({ readable: stdin, writable: stdout } as never).on("error", () => undefined);
  const session = performServerHandshake(pipes).on("error", () => undefined);
  session.on("stream", (stream, headers) => {
    stream.on("error", () => undefined).resume();
    handlers[String(headers[":path"]).split("/")[1] ?? ""]?.(stream as ServerHttp2Stream);
  });
  const connection = new RunnerConnection({ stdin, stdout });
  onTestFinished(() => void connection.close("the test is over"));
  return { connection, stdout, client: new RunnerClient(connection, async () => undefined, replyMs) };
}

function replying(body: unknown, headers = {}): Handler {
  return (stream) => {
    stream.respond(headers);
    stream.end(typeof body === "string" ? body : JSON.stringify(body));
  };
}

test.each<[string, Handler, string]>([
  ["no JSON", replying("{"), "invalid reply"],
  ["a negative ID", replying({ processes: [{ id: -1, ancestors: [], isOrphan: false }] }), "invalid reply"],
  ["no list", replying({ processes: { length: 1 } }), "invalid reply"],
  ["too much", replying(" ".repeat(5_000_000)), "too large"],
  ["a reset", (stream) => stream.destroy(), "dropped a request"],
])("a reply with %s closes the connection", async (_, processes, reason) => {
  const { client, connection } = connectTo({ processes });
  await expect(client.processes()).rejects.toBeInstanceOf(AgentError);
  expect(await connection.closed).toContain(reason);
});

test("silence closes the connection, and so do bytes that are not HTTP/2", async () => {
  const silent = connectTo({}, 20);
  await expect(silent.client.start(COMMAND)).rejects.toBeInstanceOf(AgentError);
  expect(await silent.connection.closed).toContain("does not answer");

  const { client, stdout } = connectTo({ hello: replying({}) });
  await client.hello("id");
  const waiting = client.processes();
  stdout.write(Buffer.alloc(100_000, 0xff));
  await expect(waiting).rejects.toBeInstanceOf(AgentError);
});

test("the end of the runner's output closes the connection, also while its input cannot be closed", async () => {
  const [stdin, stdout] = [new Writable({ write: (_chunk, _encoding, done) => done(), final: () => undefined }), new PassThrough()];
  const connection = new RunnerConnection({ stdin, stdout });
  stdout.end();
  expect(await connection.closed).toContain("has exited");
  expect(() => connection.request("/hello")).toThrow(AgentError);
});

test("a program ends although the runner lies about its exit, or does not kill it", async () => {
  const lying = connectTo({ start: replying({ exitCode: "/secret" }, { pid: 5 }) });
  expect(await (await lying.client.start(COMMAND)).ended).toEqual(KILLED);

  const { client } = connectTo({ start: (stream) => stream.respond({ pid: 5 }), kill: replying({}) }, 500);
  const program = await client.start(COMMAND);
  await Promise.all([program.end(1), once(program.stdout.resume(), "end")]);
  expect(await program.ended).toEqual(KILLED);
});

test("a runner cannot announce a bypass that was not opened", async () => {
  const { client, connection } = connectTo({ bypass: replying({}), start: replying("", { pid: 5, bypass: true }) });
  await client.openBypass(process.pid);
  expect(connection.isClosed).toBe(false);
  await expect(client.start({ ...COMMAND, isStreaming: true })).rejects.toBeInstanceOf(AgentError);
  expect(await connection.closed).toContain("invalid reply");
});

test("only the codes of system errors are passed on", async () => {
  const { client } = connectTo({ start: replying("", { code: "Visit example.com" }) });
  await expect(client.start(COMMAND)).rejects.toMatchObject({ code: "EINVAL", message: expect.not.stringContaining("Visit") });
});

test("a runner cannot open more than a number of connections at once", async () => {
  const { client } = connectTo({ listen: replying({ port: 1 }), accept: (stream) => stream.respond(), hello: replying({}) });
  const accepted: Duplex[] = [];
  await client.listen(0, (connection) => accepted.push(connection));
  await expect.poll(() => accepted.length).toBe(256);
  await client.hello("id");
  expect(accepted).toHaveLength(256);
  accepted[0]?.destroy();
  await expect.poll(() => accepted.length).toBe(257);
});
