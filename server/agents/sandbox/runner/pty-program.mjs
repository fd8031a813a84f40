/*
 * Runs one shell or command on a pseudoterminal, and keeps its screen. `PtyProcess` is the other side; they exchange JSON on a line each.
 *
 * It is a program of the sandbox for two reasons. The master descriptor would leak into every later child of a shared process. And a few
 * escape sequences can occupy a terminal emulator for minutes, which must count towards the limits of the session.
 * One file of plain JavaScript, because it runs without the gateway's files.
 */

const { constants, existsSync, openSync, readFileSync, readSync, writeSync } = process.getBuiltinModule("node:fs");
const { basename } = process.getBuiltinModule("node:path");
const { createInterface } = process.getBuiltinModule("node:readline");
const { StringDecoder } = process.getBuiltinModule("node:string_decoder");
const { ReadStream } = process.getBuiltinModule("node:tty");
const load = process.getBuiltinModule("node:module").createRequire(import.meta.url);

/** Interval in ms of attempts to write to a terminal that is full. */
const RETRY_MS = 2;
/** Time in ms between SIGHUP and SIGKILL. */
const HANGUP_MS = 500;
/** Number of bytes that may be written at once before the rate applies. */
const BURST_BYTES = 128 * 1024;
/** Modes that the serializer omits, with their defaults: the visible cursor, and the encodings of the mouse. */
const OMITTED_MODES = { 25: true, 1006: false, 1016: false };
/** Mode that most shells set while they show their prompt. */
const BRACKETED_PASTE = 2004;

/** @type {import("./pty-process.ts").PtySettings} */
const { libraries, command, banner, limits, ...size } = JSON.parse(process.argv[2]);
// Keeps `pkill node` from ending the terminal.
process.title = "terminal";

const screen = new (load(libraries.screen).Terminal)({
  cols: size.columns,
  rows: size.rows,
  scrollback: limits.scrollback,
  allowProposedApi: true,
  logLevel: "off",
});
const serializer = new (load(libraries.serializer).SerializeAddon)();
screen.loadAddon(serializer);
const modes = { ...OMITTED_MODES };
let marksPrompt = false;
for (const final of ["h", "l"]) {
  screen.parser.registerCsiHandler({ prefix: "?", final }, (numbers) => {
    for (const mode of numbers) if (mode in modes) modes[mode] = final === "h";
    marksPrompt ||= final === "h" && numbers.includes(BRACKETED_PASTE);
    return false;
  });
}
screen.parser.registerEscHandler({ final: "c" }, () => !Object.assign(modes, OMITTED_MODES));
if (banner !== undefined) screen.write(`${banner}\r\n`);

// The addon is used directly: its wrapper drops the end of the output, and blocks while the terminal is full.
const addon = load(libraries.addon);
const shell = [process.env.SHELL ?? "", "/bin/bash"].find((path) => existsSync(path) && !/\/(nologin|false)$/.test(path)) ?? "/bin/sh";
const variables = Object.entries({ ...process.env, SHELL: shell, PWD: process.cwd() }).map(([name, value]) => `${name}=${value}`);
// The terminals of macOS and WSL start a login shell. Elsewhere a shell inherits what the login has set.
const interactive = process.platform === "darwin" || process.env.WSL_DISTRO_NAME ? ["-l"] : [];
// Further arguments name a program that runs without a shell.
const [file, ...args] =
  process.argv.length > 3 ? process.argv.slice(3) : [shell, ...(command === undefined ? interactive : ["-c", command])];
const exit = Promise.withResolvers();
const { pid, fd, pty } = addon.fork(
  file,
  args,
  variables,
  process.cwd(),
  size.columns,
  size.rows,
  -1,
  -1,
  true,
  libraries.addon.replace(/pty\.node$/, "spawn-helper"),
  (code, signal) => exit.resolve(signal ? 128 + signal : code),
);
// Otherwise Node.js would close the terminal, with unread output, as soon as the program closes its side.
openSync(pty, constants.O_RDWR | constants.O_NOCTTY);
const master = new ReadStream(fd);
const decoder = new StringDecoder("utf8");
let unread = Buffer.alloc(0);
let isFull = false;
/** Time at which the output so far is within the rate. */
let dueAt = 0;

/** @param {object} message */
function send(message) {
  process.stdout.write(`${JSON.stringify(message)}\n`);
}

/** @param {string} data */
function updateOf(data) {
  return { data, columns: screen.cols, rows: screen.rows };
}

/** Sends output once the screen has it, so that a snapshot contains exactly what was sent before. @param {Buffer} bytes */
function print(bytes) {
  const data = decoder.write(bytes);
  if (data !== "") screen.write(data, () => send(updateOf(data)));
}

/** Runs a function after the screen has processed the output so far. @param {() => void} run */
function afterOutput(run) {
  screen.write("", run);
}

function sendSnapshot() {
  const changed = Object.entries(modes).filter(([mode, isSet]) => isSet !== OMITTED_MODES[mode]);
  const suffix = changed.map(([mode, isSet]) => `\x1b[?${mode}${isSet ? "h" : "l"}`).join("");
  const fits = (data) => Buffer.byteLength(JSON.stringify(data)) <= limits.snapshotBytes;
  let data = serializer.serialize();
  for (let scrollback = limits.scrollback; scrollback > 0 && !fits(data);) {
    scrollback >>= 2;
    data = serializer.serialize({ scrollback });
  }
  send({ ...updateOf((fits(data) ? data : "[The screen is too large to restore.]\r\n") + suffix), snapshot: true });
}

/** @param {string} data */
function type(data) {
  const isWaiting = unread.length > 0;
  unread = Buffer.concat([unread, Buffer.from(data)]);
  if (isWaiting) reportFull();
  else writeInput();
}

function writeInput() {
  try {
    while (!master.destroyed && unread.length > 0) unread = unread.subarray(writeSync(fd, unread));
  } catch (error) {
    if (error.code === "EAGAIN") setTimeout(writeInput, RETRY_MS);
    else unread = Buffer.alloc(0);
  }
  reportFull();
}

function reportFull() {
  if (isFull === unread.length > limits.inputBytes) return;
  isFull = !isFull;
  send({ isFull });
}

/** Reads the last output after the exit. Background processes may continue to write. */
function readRest() {
  master.removeAllListeners("data");
  for (let bytes = master.read(); bytes !== null; bytes = master.read()) print(bytes);
  const buffer = Buffer.alloc(4096);
  try {
    for (let total = 0, count = 1; !master.destroyed && count > 0 && total < BURST_BYTES; total += count) {
      count = readSync(fd, buffer);
      print(buffer.subarray(0, count));
    }
  } catch {
    // Nothing is left.
  }
}

/** Whether the program is an interactive shell that runs nothing: no child, no builtin, and no program in its place. */
function isAtPrompt() {
  if (command !== undefined || process.argv.length > 3 || (marksPrompt && !screen.modes.bracketedPasteMode)) return false;
  const children = `/proc/${pid}/task/${pid}/children`;
  try {
    return basename(addon.process(fd, pty)) === basename(shell) && !(existsSync(children) && readFileSync(children, "utf8") !== "");
  } catch {
    return false;
  }
}

function hangUp() {
  const signal = (name) => {
    try {
      process.kill(-pid, name);
    } catch {
      // It has exited.
    }
  };
  signal("SIGHUP");
  setTimeout(() => signal("SIGKILL"), HANGUP_MS);
}

// Pausing here leaves the pipes behind it empty, so that Ctrl-C takes effect at once.
master.on("data", (bytes) => {
  print(bytes);
  master.pause();
  const now = performance.now();
  dueAt = Math.max(dueAt, now) + (bytes.length / limits.outputRate) * 1000;
  const wait = dueAt - now - (BURST_BYTES / limits.outputRate) * 1000;
  afterOutput(() => (wait > 0 ? setTimeout(() => master.resume(), wait) : master.resume()));
});
// Some systems close the terminal at the exit.
master.on("error", () => undefined);
// Responses to queries, such as that for the position of the cursor.
screen.onData((data) => isFull || type(data));

createInterface({ input: process.stdin })
  .on("line", (line) => {
    const { input, columns, rows, probe } = JSON.parse(line);
    if (probe) return afterOutput(() => send({ isAtPrompt: isAtPrompt() }));
    if (input !== undefined) return type(input);
    if (columns === undefined) return sendSnapshot();
    if (!master.destroyed) addon.resize(fd, columns, rows);
    screen.resize(columns, rows);
    send(updateOf(""));
  })
  .on("close", hangUp);
process.stdout.on("error", hangUp);
process.on("SIGTERM", hangUp);
sendSnapshot();

const exitCode = await exit.promise;
readRest();
afterOutput(() => {
  sendSnapshot();
  process.stdout.write("", () => process.exit(exitCode));
});
