import { cacheParts, sessionBytes, sharedBytes } from "../../core/storage/data-folder/folder-sizes.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { serveTasks } from "../../core/threads/serve-tasks.ts";
import type { SizeTasks } from "./size-threads.ts";

serveTasks<SizeTasks>({
  session: ({ folders, id, withinMs }) => sessionBytes(new Layout(folders), id, performance.now() + withinMs),
  caches: ({ folders, id, withinMs }) => cacheParts(new Layout(folders), id, performance.now() + withinMs),
  shared: ({ folders, id, withinMs }) => sharedBytes(new Layout(folders), id, performance.now() + withinMs),
});
