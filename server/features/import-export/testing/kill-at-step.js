// Loaded into a gateway before its code. Kills it before the step KILL_AT_STEP of an export or import. Steps are the calls to the archive's
// thread, the transactions, and the moves of files.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { isMainThread, Worker } from "node:worker_threads";

const last = Number(process.env["KILL_AT_STEP"]);
let step = 0;

function count() {
  if (step > 0 && step++ === last) process.kill(process.pid, "SIGKILL");
}

if (isMainThread && last > 0) {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message, ...rest) {
    if (message?.call === "start" && "work" in message.request) step ||= 1;
    const isChange = message?.call === "transact" && /INSERT|state = 'done'/.test(JSON.stringify(message.request));
    if (isChange || Array.isArray(message?.request)) count();
    return postMessage.call(this, message, ...rest);
  };
  const { rename } = fs.promises;
  fs.promises.rename = (...paths) => {
    count();
    return rename(...paths);
  };
  syncBuiltinESMExports();
}
