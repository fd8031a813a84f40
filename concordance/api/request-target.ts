/** Scheme and host of a request target in absolute form, which clients send to proxies. */
const TARGET_ORIGIN = /^https?:\/\/[^/?#]*/i;

/** Returns the path and the query of a request target, unchanged. */
export function localTarget(target: string | undefined): string {
  if (target === undefined || target.startsWith("/")) return target ?? "/";
  return target.replace(TARGET_ORIGIN, "");
}

/** Splits a request target into the path and the query, which is empty if there is none. */
export function splitTarget(target: string): readonly [path: string, query: string] {
  const end = target.search(/[?#]/);
  return end === -1 ? [target, ""] : [target.slice(0, end), target.slice(end + 1)];
}
