/* Writes GGUF, the file format of llama.cpp's models: https://github.com/ggml-org/ggml/blob/master/docs/gguf.md */

export type GgufValue =
  | { readonly uint32: number }
  | { readonly float32: number }
  | { readonly string: string }
  | { readonly strings: readonly string[] }
  | { readonly int32s: readonly number[] };

export interface Tensor {
  readonly name: string;
  readonly type: "F32" | "BF16";
  /** Sizes, outermost first. */
  readonly shape: readonly number[];
  readonly data: Buffer;
}

const GGUF_VERSION = 3;
const ALIGNMENT = 32;
const VALUE_TYPES = { uint32: 4, int32: 5, float32: 6, string: 8, array: 9 } as const;
const TENSOR_TYPES = { F32: 0, BF16: 30 } as const;

/** Returns the file in parts. */
export function encodeGguf(metadata: Readonly<Record<string, GgufValue>>, tensors: readonly Tensor[]): Buffer[] {
  const entries = Object.entries(metadata);
  const header = [Buffer.from("GGUF"), uint32(GGUF_VERSION), uint64(tensors.length), uint64(entries.length)];
  for (const [key, value] of entries) header.push(text(key), Buffer.concat(encodeValue(value)));
  let offset = 0;
  for (const { name, type, shape, data } of tensors) {
    header.push(text(name), uint32(shape.length), ...shape.toReversed().map(uint64), uint32(TENSOR_TYPES[type]), uint64(offset));
    offset += data.length + paddingOf(data).length;
  }
  return [Buffer.concat(header), ...tensors.map(({ data }) => data)].flatMap((part) => [part, paddingOf(part)]);
}

function encodeValue(value: GgufValue): Buffer[] {
  if ("uint32" in value) return [uint32(VALUE_TYPES.uint32), uint32(value.uint32)];
  if ("float32" in value) return [uint32(VALUE_TYPES.float32), Buffer.from(Float32Array.of(value.float32).buffer)];
  if ("string" in value) return [uint32(VALUE_TYPES.string), text(value.string)];
  const [type, items] = "strings" in value ? [VALUE_TYPES.string, value.strings.map(text)] : [VALUE_TYPES.int32, value.int32s.map(uint32)];
  return [uint32(VALUE_TYPES.array), uint32(type), uint64(items.length), Buffer.concat(items)];
}

function paddingOf({ length }: Buffer): Buffer {
  return Buffer.alloc((ALIGNMENT - (length % ALIGNMENT)) % ALIGNMENT);
}

function text(value: string): Buffer {
  return Buffer.concat([uint64(Buffer.byteLength(value)), Buffer.from(value)]);
}

function uint32(value: number): Buffer {
  return Buffer.from(Uint32Array.of(value).buffer);
}

function uint64(value: number): Buffer {
  return Buffer.from(BigUint64Array.of(BigInt(value)).buffer);
}
