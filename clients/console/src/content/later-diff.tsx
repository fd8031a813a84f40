import { later } from "../ui/later.tsx";

/** `FileDiff` for the first page, which does not wait for its code. */
export const LaterFileDiff = later(async () => (await import("./diff.tsx")).FileDiff);
