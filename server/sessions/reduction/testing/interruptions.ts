import { installWorkGuard, type WorkGuard } from "../../../core/util/work-guard.ts";

/** Runs work as a process that dies before a step that changes files: from then on, every such step fails. Returns whether it came to that. */
export async function killedAt(step: number, work: () => Promise<unknown>): Promise<boolean> {
  let left = step;
  const guard: WorkGuard = {
    get isHeld() {
      return --left < 0;
    },
    changed: () => Promise.reject(new Error("killed")),
    environment: {},
    expectProcesses: () => undefined,
    watch: () => () => undefined,
  };
  installWorkGuard(guard);
  try {
    await work();
  } catch (error) {
    if (left >= 0) throw error;
  } finally {
    installWorkGuard(null);
  }
  return left < 0;
}
