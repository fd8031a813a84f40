/** Returns a promise that a check awaits only after others. If it fails before, that then fails the check instead of ending the suite. */
export function awaitedLater<Result>(promise: Promise<Result>): Promise<Result> {
  promise.catch(() => undefined);
  return promise;
}
