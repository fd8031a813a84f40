/** Limit on the total size of the entries of a `BoundedMap`. */
export interface ByteLimit<Value> {
  readonly maxBytes: number;
  /** Must return the same size for a value each time. */
  readonly bytesOf: (value: Value) => number;
}

/** A map that evicts its oldest entries when it is full. `set` and `use` make an entry the newest, so it can serve as an LRU cache. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #maxSize: number;
  readonly #byteLimit: ByteLimit<Value> | undefined;
  #bytes = 0;

  constructor(maxSize: number, byteLimit?: ByteLimit<Value>) {
    super();
    this.#maxSize = maxSize;
    this.#byteLimit = byteLimit;
  }

  /** Total size of the entries; 0 without a `ByteLimit`. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns a value like `get`, and makes its entry the newest. */
  use(key: Key): Value | undefined {
    const value = this.get(key);
    if (super.delete(key)) super.set(key, value as Value);
    return value;
  }

  /** Returns a value like `use`, and adds it if it is missing. Calls that overlap get the value that is created first. */
  async cached(key: Key, create: () => Value | Promise<Value>): Promise<Value> {
    const created = this.get(key) ?? (await create());
    const value = this.get(key) ?? created;
    this.set(key, value);
    return value;
  }

  override set(key: Key, value: Value): this {
    this.delete(key);
    super.set(key, value);
    this.#bytes += this.#byteLimit?.bytesOf(value) ?? 0;
    while (this.size > this.#maxSize || this.#bytes > (this.#byteLimit?.maxBytes ?? 0)) this.delete(this.keys().next().value as Key);
    return this;
  }

  override delete(key: Key): boolean {
    if (this.#byteLimit !== undefined && this.has(key)) this.#bytes -= this.#byteLimit.bytesOf(this.get(key) as Value);
    return super.delete(key);
  }

  override clear(): void {
    super.clear();
    this.#bytes = 0;
  }
}
