import { getPriority, setPriority } from "node:os";

/** Gives a thread a third of the share of the others when processors are scarce. */
const NICER = 5;
const NICEST = 19;

/** Lets the calling thread give way to those that serve turns. Call it once. Only Linux has a priority for each thread. */
export function giveWay(): void {
  if (process.platform === "linux") setPriority(Math.min(getPriority() + NICER, NICEST));
}
