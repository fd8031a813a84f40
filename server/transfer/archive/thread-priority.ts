import { getPriority, setPriority } from "node:os";

/** Niceness of threads that give way. They get a third of the share of others. */
const NICENESS = 5;

/** Lets the calling thread give way to those that serve turns. Only Linux has a priority for each thread. */
export function giveWay(): void {
  if (process.platform === "linux" && getPriority() < NICENESS) setPriority(NICENESS);
}
