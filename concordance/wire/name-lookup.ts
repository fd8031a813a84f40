import { lookup } from "node:dns";
import type { LookupFunction } from "node:net";

/** Names that are looked up at a time. */
const MAX_CONCURRENT = 2;

type Callback = Parameters<LookupFunction>[2];

/**
 * Looks up host names. While a name server does not respond, the system takes up to a minute for each, and blocks one of the four threads
 * that also write the log. So some of them stay free, and attempts to connect to one node share a lookup.
 *
 * @param find looks up one name
 */
export function nameLookup(find: LookupFunction = lookup as LookupFunction): LookupFunction {
  const callbacks = new Map<string, Callback[]>();
  const waiting: (() => void)[] = [];
  let underWay = 0;
  const next = () => {
    if (underWay === MAX_CONCURRENT) return;
    const start = waiting.shift();
    if (start === undefined) return;
    underWay += 1;
    start();
  };
  return (host, options, callback) => {
    const name = JSON.stringify([host, options]);
    const known = callbacks.get(name);
    if (known !== undefined) {
      known.push(callback);
      return;
    }
    callbacks.set(name, [callback]);
    waiting.push(() =>
      find(host, options, (...answer) => {
        const all = callbacks.get(name) ?? [];
        callbacks.delete(name);
        underWay -= 1;
        next();
        for (const each of all) each(...answer);
      }),
    );
    next();
  };
}
