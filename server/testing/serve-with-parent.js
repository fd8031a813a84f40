// The gateway as tests start it: a stopped test run closes its standard input and leaves no gateway behind.
process.stdin.once("end", end).once("error", end).resume();
process.stdin.unref();

function end() {
  process.kill(process.pid, "SIGKILL");
}

await import("../serve.js");
