import { randomUUID } from "node:crypto";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Layout } from "./layout.ts";

/** Calls a function with the path for a new file, and removes the file afterwards. */
export async function withTemporaryPath<T>({ incoming }: Layout, use: (path: string) => Promise<T>): Promise<T> {
  const path = join(incoming, randomUUID());
  await mkdir(incoming, { recursive: true });
  try {
    return await use(path);
  } finally {
    await rm(path, { force: true });
  }
}
