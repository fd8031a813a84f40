import { type ChildProcess, spawn } from "node:child_process";

/** Interval of the checks, in ms. Systems sleep after a minute at the earliest. */
const CHECK_MS = 20_000;
/** Prevents sleep while `cat` runs. That ends with its input, so also if the gateway is killed. */
const [PROGRAM, ...ARGS]: [string, ...string[]] =
  process.platform === "darwin"
    ? ["caffeinate", "-i", "cat"]
    : ["systemd-inhibit", "--what=sleep", "--who=Diminuendo", "--why=An agent is working", "cat"];

/** Keeps the machine awake whenever a condition holds, if it has a program for that. Returns the function that ends this. */
export function keepAwake(isNeeded: () => Promise<boolean>): () => void {
  let inhibitor: ChildProcess | undefined;
  const release = () => {
    inhibitor?.stdin?.destroy();
    inhibitor = undefined;
  };
  const timer = setInterval(async () => {
    if (!(await isNeeded().catch(() => false))) release();
    else inhibitor ??= spawn(PROGRAM, ARGS, { stdio: ["pipe", "ignore", "ignore"] }).on("error", () => undefined);
  }, CHECK_MS).unref();
  return () => {
    clearInterval(timer);
    release();
  };
}
