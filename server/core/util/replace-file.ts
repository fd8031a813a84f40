import { open, rename } from "node:fs/promises";
import { whenNotHeld } from "./work-guard.ts";

/** Replaces a file atomically, or creates it. Only its owner can read it. The text is on the disk when the promise resolves. */
export async function replaceFile(path: string, text: string): Promise<void> {
  await whenNotHeld();
  const file = await open(`${path}.new`, "w", 0o600);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  await whenNotHeld();
  await rename(`${path}.new`, path);
}
