import { createInterface } from "node:readline";
import { type FromGuard, type GuardSettings, hasPassed, PAST, type ToGuard } from "./guard-protocol.ts";
import { GuardedProcesses } from "./guarded-processes.ts";

/*
 * The guard process of a gateway. It holds the processes of sessions when their permit runs out, and kills them when its input closes.
 * Neither needs the gateway, which may be frozen or killed.
 */

/** Interval at which held processes are stopped again, in ms. The gateway may have started one without reporting it. */
const REPEAT_MS = 1000;

const { marker, checkMs, killAfterMs } = JSON.parse(process.argv[2] ?? "") as GuardSettings;
const processes = new GuardedProcesses(marker);
let until = PAST;
/** The gateway holds the processes while it has no guard. */
let state: "taken over" | "running" | "held" | "killed" = "taken over";
let heldSince = 0;
let stoppedAt = 0;

function report(message: FromGuard): void {
  process.stdout.write(`${message}\n`);
}

function hold(): void {
  processes.hold();
  stoppedAt = performance.now();
}

function check(): void {
  if (!hasPassed(until)) {
    if (state !== "running") processes.resume();
    if (state === "held") report("resumed");
    state = "running";
  } else if (state === "running" || state === "taken over") {
    hold();
    state = "held";
    heldSince = performance.now();
    report("held");
  } else if (state === "held" && performance.now() - heldSince >= killAfterMs) {
    processes.kill();
    state = "killed";
    report("killed");
  } else if (state === "held" && performance.now() - stoppedAt >= REPEAT_MS) {
    hold();
  }
}

function receive(message: ToGuard): void {
  if (message.type === "permit") {
    until = message.until;
    if (state === "taken over") setInterval(check, checkMs).unref();
    check();
    report("alive");
  } else if (message.type === "remove") {
    processes.groups.delete(message.group);
  } else {
    processes.groups.add(message.group);
    if (state === "held" || state === "killed") hold();
  }
}

// Supervisors signal all processes of a service at once. The guard has to outlast its gateway.
for (const signal of ["SIGTERM", "SIGINT", "SIGHUP", "SIGUSR2"]) process.on(signal, () => undefined);
// Writing fails when the gateway has ended. The end of the input follows.
process.stdout.on("error", () => undefined);
try {
  for await (const line of createInterface({ input: process.stdin })) receive(JSON.parse(line) as ToGuard);
} finally {
  processes.kill();
}
