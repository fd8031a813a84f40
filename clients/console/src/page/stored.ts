import { type Signal, signal } from "@preact/signals";

/** A value that this browser keeps, and that its tabs share. */
export interface Stored<Value> {
  readonly current: Signal<Value>;
  /** Changes the value. Returns false if the browser has no room for it, so that it lasts only as long as the page. */
  readonly set: (value: Value) => boolean;
}

const known = new Map<string, Stored<unknown>>();

/** Returns the value with a key. @param read returns the value for parsed JSON, and the default for null or anything unexpected */
export function stored<Value>(key: string, read: (json: unknown) => Value): Stored<Value> {
  const existing = known.get(key);
  if (existing !== undefined) return existing as Stored<Value>;
  const load = () => {
    try {
      return read(JSON.parse(localStorage.getItem(key) ?? "null"));
    } catch {
      return read(null);
    }
  };
  const current = signal(load());
  addEventListener("storage", (event) => {
    if (event.key === key) current.value = load();
  });
  const set = (value: Value) => {
    current.value = value;
    try {
      const json = JSON.stringify(value);
      if (json === JSON.stringify(read(null))) localStorage.removeItem(key);
      else localStorage.setItem(key, json);
      return true;
    } catch {
      return false;
    }
  };
  known.set(key, { current, set } as Stored<unknown>);
  return { current, set };
}
