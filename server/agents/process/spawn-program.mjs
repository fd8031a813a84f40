/* Plain JavaScript without imports, because the runner of a sandbox loads it too. */

const { spawn } = process.getBuiltinModule("node:child_process");
const { closeSync, constants, existsSync, openSync, statSync } = process.getBuiltinModule("node:fs");
const { Socket } = process.getBuiltinModule("node:net");

const BASH = ["/bin/bash", "/usr/local/bin/bash", "/run/current-system/sw/bin/bash"].find((path) => existsSync(path));
const DESCRIPTORS = [3, 4, 5];
/** Node.js cannot create a pipe. A shell creates one for each here-document, empties them, and keeps them until its input ends. */
const PIPE_MAKER = `${DESCRIPTORS.map((fd) => `exec ${fd}<<END\n\nEND\nread line <&${fd}\n`).join("")}echo; read line`;

/**
 * Returns a function like `spawn`, for one program. Its shell is bash where that exists, and has its own path in `$0`. Its standard streams are
 * pipes: Node.js would use sockets, which Linux does not open as `/dev/stdout`.
 *
 * @param {boolean} needsPipes
 */
export async function prepareSpawn(needsPipes) {
  const pipes = needsPipes && process.platform === "linux" ? await createPipes().catch(() => []) : [];
  return (command, args, options) => {
    // Bash reads `~/.bashrc` if its input is a socket.
    const shell = BASH === undefined ? ["/bin/sh"] : [BASH, "--norc"];
    const inShell = options.shell && process.platform !== "win32";
    const [program, ...words] = inShell ? [...shell, "-c", command, shell[0], ...args] : [command, ...args];
    const stdio = options.stdio.map((given, index) => (given === "pipe" ? (pipes[index]?.childEnd ?? given) : given));
    let child;
    try {
      child = spawn(program, words, { ...options, stdio, shell: options.shell && !inShell });
      return child;
    } finally {
      for (const [index, { childEnd, ownEnd }] of pipes.entries()) {
        closeSync(childEnd);
        if (child?.pid === undefined || stdio[index] !== childEnd) closeSync(ownEnd);
        else child.stdio[index] = new Socket({ fd: ownEnd, readable: index > 0, writable: index === 0 });
      }
      if (child?.pid !== undefined) [child.stdin, child.stdout, child.stderr] = child.stdio;
    }
  };
}

/** Returns none if the shell uses files for here-documents, as bash before 5.1 does. */
async function createPipes() {
  const maker = spawn("/bin/sh", ["-c", PIPE_MAKER], { cwd: "/", env: {}, stdio: ["pipe", "pipe", "ignore"] });
  const exited = new Promise((resolve) => maker.on("error", resolve).on("exit", resolve));
  const opened = [];
  try {
    await new Promise((resolve, reject) => {
      maker.stdout.once("data", resolve);
      void exited.then(reject);
    });
    const paths = DESCRIPTORS.map((fd) => `/proc/${maker.pid}/fd/${fd}`).filter((path) => statSync(path).isFIFO());
    return paths.map((path, index) => {
      for (const mode of [constants.O_RDONLY, constants.O_WRONLY]) opened.push(openSync(path, mode));
      const [reader, writer] = opened.slice(-2);
      return index === 0 ? { childEnd: reader, ownEnd: writer } : { childEnd: writer, ownEnd: reader };
    });
  } catch (error) {
    for (const fd of opened) closeSync(fd);
    throw error;
  } finally {
    maker.stdin?.destroy();
    await exited;
  }
}
