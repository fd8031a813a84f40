/** Returns the CPU time of a function in ms. Unlike elapsed time, it does not depend on the load of the machine. */
export function cpuTimeOf(work: () => void): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1000;
}
