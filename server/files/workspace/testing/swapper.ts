import { spawn } from "node:child_process";
import { once } from "node:events";
import { onTestFinished } from "vitest";

/** Exchanges the names until its input ends. What an operation creates in the gap between two moves is moved aside. `SEED` determines its pauses. */
const PROGRAM = `
  const { renameSync } = require("node:fs");
  const [folder, link] = process.argv.slice(1);
  let strays = 0;
  let seed = Number(process.env.SEED ?? 1);
  const random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  const attempt = (from, to) => { try { renameSync(from, to); return true; } catch { return false; } };
  const move = (from, to) => { for (let tries = 0; tries < 100 && !attempt(from, to); tries++) attempt(to, to + ".stray" + strays++); };
  const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, random() * 0.3);
  const round = () => {
    move(folder, folder + ".aside"); move(link, folder); pause();
    move(folder, link); move(folder + ".aside", folder); pause();
    setImmediate(round);
  };
  process.stdin.on("end", () => process.exit()).resume();
  console.log("ready");
  round();`;

/** Starts a process that keeps putting a link in the place of a folder, and the folder back. Returns a function that stops it. */
export async function startSwapper(folder: string, link: string): Promise<() => Promise<void>> {
  const child = spawn(process.execPath, ["--eval", PROGRAM, folder, link], { stdio: ["pipe", "pipe", "inherit"] });
  const exited = once(child, "exit");
  const stop = async () => {
    child.stdin.end();
    await exited;
  };
  onTestFinished(stop);
  await once(child.stdout, "data");
  return stop;
}
