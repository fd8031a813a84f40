import type { JSX } from "preact";
import { counted } from "../page/format.ts";

/** The numbers of added and removed lines. */
export function Counts({ added, removed }: { added: number; removed: number }): JSX.Element {
  return (
    <span class="counts">
      {added > 0 && (
        <span class="added">
          <span aria-hidden="true">+{added}</span>
          <span class="unseen">{counted(added, "line")} added</span>
        </span>
      )}
      {removed > 0 && (
        <span class="removed">
          <span aria-hidden="true">−{removed}</span>
          <span class="unseen">{counted(removed, "line")} removed</span>
        </span>
      )}
    </span>
  );
}
