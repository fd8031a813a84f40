import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { resolve } from "node:path";
import type { Layout } from "./layout.ts";
import { removeTree } from "./remove-tree.ts";

/** Calls a function with an unused path in `incoming`, and removes the file or folder that it leaves there. */
export async function withTemporaryPath<T>({ incoming }: Pick<Layout, "incoming">, use: (path: string) => Promise<T>): Promise<T> {
  const path = resolve(incoming, randomUUID());
  await mkdir(incoming, { recursive: true });
  try {
    return await use(path);
  } finally {
    await removeTree(path);
  }
}
