// The gateway as tests start it: a stopped test run closes its standard input and leaves no gateway behind.
import { bundledGateway } from "../../scripts/test/bundle-folder.js";

process.stdin.once("end", end).once("error", end).resume();
process.stdin.unref();

function end() {
  process.kill(process.pid, "SIGKILL");
}

// A preloaded module may patch modules of the gateway, of which the bundle has copies.
const isPatched = process.env["NODE_OPTIONS"]?.includes("--import") ?? false;
await import((isPatched ? null : bundledGateway()) ?? "../serve.js");
