interface Version<Resource> {
  readonly body: Resource;
  readonly etag: string | null;
}

/** The version that the person was warned of, by the resource that their editor shows. */
const warnedOf = new WeakMap<object, string | null>();

/**
 * Returns the precondition with which an editor saves. Lists have no `ETag`s, so it compares the fields that the editor showed with the
 * current ones. After one warning, the same version may be replaced, so that the person need not type their change again.
 *
 * @param shown the resource with which the editor began
 * @param change an object with the fields that saving replaces
 * @throws Error if somebody else has changed one of them
 */
export async function ifUnchanged<Resource extends object>(
  shown: Resource,
  reading: Version<Resource> | PromiseLike<Version<Resource>>,
  change: object,
): Promise<{ ifMatch: string }> {
  const { body: current, etag } = await reading;
  const differs = (name: string) => JSON.stringify(Reflect.get(shown, name)) !== JSON.stringify(Reflect.get(current, name));
  const changed = Object.keys(change).filter(differs);
  if (changed.length === 0 || warnedOf.get(shown) === etag) return { ifMatch: etag ?? "*" };
  warnedOf.set(shown, etag);
  const names = changed.map((name) => name.replace(/\.|(?=[A-Z])/g, " ").toLowerCase()).join(", ");
  throw new Error(`Somebody else has changed this in the meantime: ${names}. Reload to see their change, or save again to replace it.`);
}

let lastSave: Promise<unknown> = Promise.resolve();

/** Runs a save after the earlier ones. Controls that save at once would otherwise outdate each other's `ETag`. */
export function afterEarlierSaves<Result>(save: () => Promise<Result>): Promise<Result> {
  const saving = lastSave.then(save, save);
  lastSave = saving;
  return saving;
}
