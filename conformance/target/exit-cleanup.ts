/** Cleanup functions, run in reverse order: a server ends before its folder is removed. */
const cleanups: (() => void)[] = [];

process.on("exit", () => {
  for (const remove of cleanups.toReversed()) remove();
});

/** Runs a cleanup function when the process exits early. Returns a function that cancels it after an orderly cleanup. */
export function cleanUpAtExit(remove: () => void): () => void {
  cleanups.push(remove);
  return () => {
    const index = cleanups.indexOf(remove);
    if (index >= 0) cleanups.splice(index, 1);
  };
}
