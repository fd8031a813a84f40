/** Restores the class of a buffer, which arrives from another thread as a `Uint8Array`. Does not copy it. */
export function asBuffer({ buffer, byteOffset, byteLength }: Uint8Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}
