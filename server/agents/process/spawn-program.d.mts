import type { ChildProcess, SpawnOptions } from "node:child_process";

export function prepareSpawn(
  needsPipes: boolean,
): Promise<(command: string, args: readonly string[], options: SpawnOptions & { stdio: unknown[] }) => ChildProcess>;
