/*
 * The first program of a sandbox. It serves HTTP/2 on its standard input and output, and exits when its input ends. `RunnerClient` is the
 * other side. Plain JavaScript, because it runs without the gateway's files, and stripping types would double its memory.
 */

// `import` would also load every lazy part of these modules.
const { spawn } = process.getBuiltinModule("node:child_process");
const { readdirSync, readFileSync, readlinkSync } = process.getBuiltinModule("node:fs");
const { performServerHandshake } = process.getBuiltinModule("node:http2");
const { connect, createServer } = process.getBuiltinModule("node:net");
const { Duplex } = process.getBuiltinModule("node:stream");

// A launcher without the placeholders for mounts shows only this file.
const { prepareSpawn } = await import("../../process/spawn-program.mjs").catch(() => ({ prepareSpawn: async () => spawn }));

/** @typedef {import("node:http2").ServerHttp2Stream} Stream */

/** Variable by which processes are found that have outlived their parent. */
const MARKER = "DIMINUENDO_SANDBOX";
/** Interval in ms and maximum number of checks whether processes have exited. */
const CHECK_MS = 5;
const CHECKS = 100;
/** Maximum time in ms for which the exit of a program waits for the end of its output. */
const OUTPUT_MS = 50;
/** Time in ms after which the first program has usually started. */
const STARTED_MS = 1_000;
/** Maximum number of listening sockets in a reply. */
const MAX_LISTENERS = 10_000;
/** Script of the bypass. It ignores the same signals as this process, and prints a line once `cat` is known to exist. */
const BYPASS = "trap '' HUP INT TERM USR1 USR2; command -v cat >/dev/null && echo && exec cat";

let sandboxId = "";
/** @type {Map<string, Stream>} Streams for programs that have not started yet, by path. */
const pipes = new Map();
/** @type {Map<string, number>} Process IDs of the running programs, by the key that the client has chosen. */
const programs = new Map();
/** @type {Map<string, { sockets: import("node:net").Socket[], streams: Stream[] }>} Connections and requests that wait for each other, by port. */
const listeners = new Map();
/** @type {import("node:net").Server | undefined} Accepts the connection of the bypass, until the first program starts. */
let bypassServer;
/** @type {import("node:child_process").ChildProcess | undefined} Copies the output of one program to the client. */
let bypass;

/** Requests with a JSON body and a JSON response. */
const CALLS = {
  /** @param {{ id: string }} request */
  hello({ id }) {
    sandboxId = id;
    // The client finds the process by this title. It also keeps `pkill node` from ending the sandbox.
    process.title = `sandbox ${id}`;
    return {};
  },

  /** @param {{ key: string, signal: string }} request */
  kill({ key, signal }) {
    if (programs.has(key)) send(-programs.get(key), signal);
    return {};
  },

  /** @param {{ ids: number[], signal: string }} request */
  async signal({ ids, signal }) {
    for (const id of ids) send(id, signal);
    await until(() => ids.every((id) => statusOf(id) === null));
    return {};
  },

  /** @param {{ variable?: string }} request */
  processes({ variable }) {
    const all = ownProcesses().filter(({ id }) => id !== bypass?.pid);
    const known = new Set(all.map(({ id }) => id));
    const started = new Set(programs.values());
    const processes = all
      .filter(({ id }) => variable === undefined || hasVariable(id, variable))
      .map(({ id, ancestors }) => ({ id, ancestors, isOrphan: !started.has(id) && !known.has(ancestors[0]) }));
    return { processes };
  },

  daemons() {
    const table = processTable();
    const known = new Set([bypass?.pid, ...programs.values()]);
    for (let id = process.pid; id > 0 && !known.has(id); id = table.find((row) => row.id === id)?.parent) known.add(id);
    return { found: table.some(({ id, parent }) => parent === 1 && !known.has(id) && !hasVariable(id, MARKER)) };
  },

  socketTable() {
    const listening = socketLines().filter((line) => line.includes(" 0A "));
    return { table: listening.length > MAX_LISTENERS ? "" : listening.join("\n") };
  },

  /** @param {{ inodes: string[] }} request */
  ownSockets({ inodes }) {
    return { inodes: socketsOf(ownProcesses(), inodes) };
  },

  /** @param {{ variable: string, port: number }} request */
  markedSockets({ variable, port }) {
    const rows = socketLines().map((line) => line.trim().split(/\s+/));
    const inodes = rows.filter(([, local = ""]) => Number.parseInt(local.slice(-4), 16) === port).map((row) => row[9]);
    const marked = processTable().filter(({ id }) => hasVariable(id, variable));
    return { inodes: socketsOf(marked, inodes) };
  },

  /** @param {{ path: string }} request */
  bypass({ path }) {
    bypassServer = createServer({ pauseOnConnect: true }, (socket) => {
      bypassServer.close();
      bypass = spawn("/bin/sh", ["-c", BYPASS], {
        cwd: "/",
        env: { PATH: "/usr/bin:/bin" },
        detached: true,
        stdio: ["pipe", socket, "ignore"],
      });
      bypass.on("error", ignore).on("exit", () => {
        bypass = undefined;
      });
      socket.destroy();
    });
    return new Promise((resolve, reject) => bypassServer.on("error", reject).listen(path, () => resolve({})));
  },

  /** Listens on all addresses. DNS queries by UDP become connections to `dnsPort`. @param {{ port: number, dnsPort: number }} request */
  intercept({ port, dnsPort }) {
    const server = process.getBuiltinModule("node:dgram").createSocket("udp4", (query, from) => {
      const socket = connect(dnsPort, "127.0.0.1").on("error", ignore);
      socket.end(Buffer.concat([Buffer.from([query.length >> 8, query.length]), query]));
      void bytesOf(socket).then((response) => attempt(() => server.send(response.subarray(2), from.port, from.address), undefined));
    });
    server.on("error", ignore).bind(port, "127.0.0.1");
    return CALLS.listen({ port, host: "" });
  },

  /** @param {{ port: number, host?: string }} request */
  listen({ port, host = "127.0.0.1" }) {
    const waiting = { sockets: [], streams: [] };
    const server = createServer({ allowHalfOpen: true, noDelay: true, pauseOnConnect: true }, (socket) => {
      waiting.sockets.push(socket.on("error", ignore));
      relay(waiting);
    });
    return new Promise((resolve, reject) => {
      server.on("error", reject).listen({ port, host }, () => {
        listeners.set(String(server.address().port), waiting);
        resolve({ port: server.address().port });
      });
    });
  },
};

/** @param {Stream} stream @param {string} path */
async function serve(stream, path) {
  const [, name, key] = path.split("/");
  if (name === "pipe") {
    pipes.set(path, stream);
    stream.respond();
  } else if (name === "accept") {
    listeners.get(key).streams.push(stream);
    relay(listeners.get(key));
  } else if (name === "connect") {
    const socket = await connectTo("127.0.0.1", Number(key)).catch(() => connectTo("::1", Number(key)));
    relay({ sockets: [socket], streams: [stream] });
  } else {
    const request = JSON.parse((await bytesOf(stream)).toString());
    const response = await (name === "start" ? start(stream, key, request) : CALLS[name](request));
    if (!stream.headersSent) stream.respond();
    stream.end(JSON.stringify(response));
  }
}

/**
 * Runs a program in its own process group. Responds with its ID at once, and returns its exit status.
 *
 * @param {Stream} stream
 * @param {string} key
 * @param {import("../../process/process-group.ts").Command} command
 */
async function start(stream, key, { command, args, cwd, env, shell, isStreaming, isPlain }) {
  const [stdin, stdout, stderr] = ["stdin", "stdout", "stderr"].map((name) => takePipe(`/pipe/${key}/${name}`));
  bypassServer?.close();
  const spawnProgram = await prepareSpawn(!isPlain);
  const output = isStreaming && bypass?.stdin?.writable ? bypass.stdin : undefined;
  const stdio = ["pipe", output ?? "pipe", "pipe"];
  const child = spawnProgram(command, args, { cwd, env: { ...env, [MARKER]: sandboxId }, shell, detached: true, stdio });
  const { pid } = child.on("error", ignore);
  if (pid === undefined) throw await eventOf(child, "error");
  programs.set(key, pid);
  stream.respond({ pid, bypass: output !== undefined });

  stdin.pipe(child.stdin.on("error", ignore).on("close", () => stdin.destroy()));
  stdin.on("close", () => child.stdin.end());
  // The bypass exits when the program has closed its copy.
  if (output === undefined) forward(child.stdout, stdout);
  else output.destroy();
  forward(child.stderr, stderr);

  const closed = Promise.all([child.stdout, child.stderr].map((pipe) => pipe && eventOf(pipe, "close")));
  await eventOf(child, "exit");
  programs.delete(key);
  send(-pid, "SIGKILL");
  // A zombie process still accepts signals.
  await until(() => !send(-pid, 0) || !processTable().some(({ group }) => group === pid));
  await Promise.race([closed, delay(OUTPUT_MS)]);
  return { exitCode: child.exitCode, signal: child.signalCode };
}

/** @param {string} path */
function takePipe(path) {
  const stream = pipes.get(path);
  pipes.delete(path);
  return stream;
}

/** @param {import("node:stream").Readable} output @param {Stream} stream */
function forward(output, stream) {
  output.on("error", () => stream.end()).pipe(stream);
  stream.on("close", () => output.destroy()).resume();
}

/** @param {string} host @param {number} port */
function connectTo(host, port) {
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port, allowHalfOpen: true, noDelay: true }, () => resolve(socket)).on("error", reject);
  });
}

/** Joins the next connection of a listener with the next request for one. */
function relay({ sockets, streams }) {
  if (sockets.length === 0 || streams.length === 0) return;
  const [socket, stream] = [sockets.shift(), streams.shift()];
  stream.respond({ "local-address": socket.localAddress, "remote-address": socket.remoteAddress, "remote-port": socket.remotePort });
  socket.pipe(stream).pipe(socket);
  stream.on("close", () => socket.destroySoon());
  socket.on("close", (hadError) => (hadError ? stream.destroy() : stream.resume().end()));
}

/** Lists the running programs and their descendants. A launcher may leave other processes visible. */
function ownProcesses() {
  const parents = new Map(processTable().map(({ id, parent }) => [id, parent]));
  const all = [...parents.keys()].map((id) => {
    const ancestors = new Set();
    for (let next = parents.get(id); next > 0 && !ancestors.has(next); next = parents.get(next)) ancestors.add(next);
    return { id, ancestors: [...ancestors] };
  });
  return all.filter(({ id, ancestors }) => ancestors.includes(process.pid) || environmentOf(id).includes(`${MARKER}=${sandboxId}`));
}

function processTable() {
  const names = attempt(() => readdirSync("/proc"), []);
  return names.flatMap((name) => (/^\d+$/.test(name) ? (statusOf(Number(name)) ?? []) : []));
}

/** Returns null if the process has exited. @param {number} id */
function statusOf(id) {
  const stat = attempt(() => readFileSync(`/proc/${id}/stat`, "utf8"), "");
  const [state, parent, group] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return group === undefined || state === "Z" ? null : { id, parent: Number(parent), group: Number(group) };
}

/** @param {number} id */
function environmentOf(id) {
  return attempt(() => readFileSync(`/proc/${id}/environ`, "utf8").split("\0"), []);
}

/** @param {number} id @param {string} variable */
function hasVariable(id, variable) {
  return environmentOf(id).some((entry) => entry.startsWith(`${variable}=`));
}

function socketLines() {
  return ["tcp", "tcp6"].flatMap((name) => attempt(() => readFileSync(`/proc/net/${name}`, "utf8"), "").split("\n"));
}

/** Returns the inodes of the sockets that some processes have open. @param {{ id: number }[]} processes @param {string[]} inodes */
function socketsOf(processes, inodes) {
  const paths = processes.flatMap(({ id }) => attempt(() => readdirSync(`/proc/${id}/fd`), []).map((fd) => `/proc/${id}/fd/${fd}`));
  const open = new Set(paths.map((path) => attempt(() => readlinkSync(path), "")));
  return inodes.filter((inode) => open.has(`socket:[${inode}]`));
}

/** Returns false if there is no such process. @param {number} id @param {string | 0} signal */
function send(id, signal) {
  return attempt(() => process.kill(id, signal), false);
}

/** @template T @param {() => T} work @param {T} fallback */
function attempt(work, fallback) {
  try {
    return work();
  } catch {
    return fallback;
  }
}

/** @param {import("node:stream").Readable} stream */
async function bytesOf(stream) {
  const chunks = [];
  stream.on("data", (chunk) => chunks.push(chunk));
  await eventOf(stream, "end");
  return Buffer.concat(chunks);
}

/** @param {() => boolean} isDone */
async function until(isDone) {
  for (let check = 0; check < CHECKS && !isDone(); check++) await delay(CHECK_MS);
}

/** @param {import("node:events").EventEmitter} emitter @param {string} name */
function eventOf(emitter, name) {
  return new Promise((resolve) => emitter.once(name, resolve));
}

/** @param {number} ms */
function delay(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function ignore() {
  // The other side sees that the stream has closed.
}

const connection = new Duplex({
  read: ignore,
  writev: (batch, done) => process.stdout.write(Buffer.concat(batch.map(({ chunk }) => chunk)), done),
});
// Never pause: HTTP/2 stops reading while it writes, so both sides could wait for each other. Its flow control limits the buffer.
process.stdin.on("data", (chunk) => connection.push(chunk));
process.stdout.on("error", () => process.exit());
const session = performServerHandshake(connection, {
  // The client is trusted.
  maxSessionMemory: 4096,
  streamResetBurst: 1e9,
  streamResetRate: 1e9,
});
session.setLocalWindowSize(16 * 1024 * 1024);
session.on("stream", (stream, headers) => {
  serve(stream.on("error", ignore), headers[":path"]).catch((error) => {
    attempt(() => stream.respond({ code: error.code ?? "EINVAL" }, { endStream: true }), undefined);
  });
});
session.on("error", ignore).on("close", () => process.exit());
process.stdin.on("end", () => process.exit());
// These save memory. On the command line they would disable the compiled code of Node's own modules, and slow the start by half.
setTimeout(() => process.getBuiltinModule("node:v8").setFlagsFromString("--optimize-for-size --no-opt"), STARTED_MS);
// Signals that a command sends to all processes. SIGUSR1 would start the debugger.
for (const signal of ["SIGHUP", "SIGINT", "SIGTERM", "SIGUSR1", "SIGUSR2"]) process.on(signal, ignore);
// Not every launcher ends the other processes with this one.
process.on("exit", () => {
  // A git that is killed leaves its lock files.
  if (process.argv.includes("--spare-programs")) return;
  for (const id of programs.values()) send(-id, "SIGKILL");
  for (const { id } of ownProcesses()) send(id, "SIGKILL");
});
