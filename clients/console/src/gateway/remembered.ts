import { computed, type ReadonlySignal, signal } from "@preact/signals";
import { identity } from "./client.ts";

/** Values by name that this browser keeps for the signed-in person in the current tenant. All tabs share them. */
export interface Remembered<Value> {
  readonly all: ReadonlySignal<ReadonlyMap<string, Value>>;
  /** Stores a value, or deletes it if it is undefined. */
  set(name: string, value: Value | undefined): void;
}

/** Maximum number of values of one kind. Those that were stored longest ago are dropped. */
const MAX_VALUES = 1000;

/** Returns the values of a kind. @param isValid drops what another version has stored */
export function remembered<Value>(kind: string, isValid: (value: unknown) => value is Value): Remembered<Value> {
  const key = computed(() => `console.${kind}.${identity.value?.tenantId}.${identity.value?.userId}`);
  const revision = signal(0);
  /** Takes the place of a storage that is full or blocked, until the page is closed. */
  const unsaved = new Map<string, string>();
  addEventListener("storage", (event) => {
    if (event.key === null || event.key === key.peek()) revision.value++;
  });
  const read = (): Map<string, Value> => {
    try {
      const entries = JSON.parse(unsaved.get(key.value) ?? localStorage.getItem(key.value) ?? "[]") as [string, unknown][];
      return new Map(entries.filter((entry): entry is [string, Value] => isValid(entry[1])));
    } catch {
      return new Map();
    }
  };
  return {
    all: computed(() => {
      void revision.value;
      return read();
    }),
    set(name, value) {
      // Another tab may have written since its last event.
      const values = read();
      values.delete(name);
      if (value !== undefined) values.set(name, value);
      const json = JSON.stringify([...values].slice(-MAX_VALUES));
      try {
        localStorage.setItem(key.value, json);
        unsaved.delete(key.value);
      } catch {
        unsaved.set(key.value, json);
      }
      revision.value++;
    },
  };
}
