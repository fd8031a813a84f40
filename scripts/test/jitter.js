/*
 * Preloaded with `JITTER=1`, to provoke the races that a busy machine shows once in many runs. It delays some messages of threads and some
 * file operations, and pauses the Node.js programs that tests start. It never reorders the events of one thread.
 */

import { ChildProcess } from "node:child_process";
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { isMainThread, Worker } from "node:worker_threads";

/** Share of the operations that are delayed. */
const SHARE = 0.06;
const MAX_DELAY_MS = 60;
/** Average time between two pauses of a program, in ms. */
const PAUSE_INTERVAL_MS = 300;
const FILE_OPERATIONS = ["mkdir", "open", "readdir", "readFile", "rename", "rm", "stat", "writeFile"];

// Tests may replace the timers.
const { setTimeout } = globalThis;
const isChosen = () => Math.random() < SHARE;
const delay = () => new Promise((resolve) => setTimeout(resolve, Math.random() * MAX_DELAY_MS));

/** Events that wait, by thread. */
const delayed = new WeakMap();
const { emit } = Worker.prototype;
Worker.prototype.emit = function (...event) {
  const [type] = event;
  if (type !== "message" && type !== "exit" && type !== "error") return emit.apply(this, event);
  if (delayed.has(this)) {
    delayed.get(this).push(event);
  } else if (type === "message" && isChosen()) {
    delayed.set(this, [event]);
    void delay().then(async () => {
      // Like Node.js, let the promises of one event settle before the next.
      for (const next of delayed.get(this)) await new Promise((resolve) => process.nextTick(resolve, emit.apply(this, next)));
      delayed.delete(this);
    });
  } else {
    return emit.apply(this, event);
  }
  return true;
};

for (const name of FILE_OPERATIONS) {
  const operation = fs[name];
  fs[name] = (...args) => (isChosen() ? delay().then(() => operation(...args)) : operation(...args));
}
syncBuiltinESMExports();

const { spawn } = ChildProcess.prototype;
ChildProcess.prototype.spawn = function (options) {
  if (options.file === process.execPath) options.args.splice(1, 0, `--import=${new URL("?pauses", import.meta.url)}`);
  return spawn.call(this, options);
};

function pauseLater() {
  setTimeout(
    () => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.random() * MAX_DELAY_MS);
      pauseLater();
    },
    Math.random() * 2 * PAUSE_INTERVAL_MS,
  ).unref();
}
if (isMainThread && import.meta.url.endsWith("?pauses")) pauseLater();
