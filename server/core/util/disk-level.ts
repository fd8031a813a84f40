const GIB = 1024 ** 3;
/** A level applies if the free space is below both its share and its bytes. `deploy/monitoring/alerts.yaml` has the same numbers. */
const LEVELS = [
  { name: "critical", share: 0.05, bytes: 5 * GIB },
  { name: "low", share: 0.15, bytes: 50 * GIB },
] as const;

/** Rates a file system by its size and free space in bytes; null if it has enough. Pure. */
export function diskLevel(size: number, free: number): "low" | "critical" | null {
  return LEVELS.find(({ share, bytes }) => free < Math.min(size * share, bytes))?.name ?? null;
}
