/** Identifies a resumable upload. */
export interface UploadKey {
  readonly tenantId: string;
  readonly id: string;
}

/** The bytes of unfinished uploads. Callers change each upload one after the other. */
export interface UploadBytes {
  /** Returns the number of stored bytes. */
  lengthOf(upload: UploadKey): Promise<number>;
  /** Appends bytes. Those that `lengthOf` has counted stay if the source fails. */
  append(upload: UploadKey, bytes: AsyncIterable<Uint8Array>): Promise<void>;
  /** Undoes an `append`. @param length that before it */
  truncate(upload: UploadKey, length: number): Promise<void>;
  /** Calls a function with the path of a local file that has all bytes. The function must not change it. */
  withFile(upload: UploadKey, use: (path: string) => Promise<void>): Promise<void>;
  remove(upload: UploadKey): Promise<void>;
  /** Removes the remains of writes that began before a time. Returns the IDs of the uploads that have bytes. */
  sweep(tenantId: string, before: number): Promise<string[]>;
}
