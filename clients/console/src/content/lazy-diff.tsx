import { lazy } from "../ui/lazy.tsx";

/** `FileDiff` for the first page, which does not wait for its code. */
export const LazyFileDiff = lazy(async () => (await import("./diff.tsx")).FileDiff);
