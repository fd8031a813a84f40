import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
import { counted } from "../page/format.ts";
import { Link } from "../ui/link.tsx";
import { PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";

/** Links to the comparisons that began in a session, or in which it is an attempt. */
export function ComparisonLinks({ sessionId }: { sessionId: string }): JSX.Element | null {
  const { value } = useLoaded(() => Array.fromAsync(rest.comparisons.list({ sessionId, limit: PAGE })), [sessionId]);
  if (!value?.length) return null;
  return (
    <nav class="banner" aria-label="Comparisons">
      {value.map(({ id, name, attempts }) => (
        <Link key={id} to={{ page: "comparison", comparisonId: id }} class="cut" title={name}>
          Comparison of {counted(attempts.length, "attempt")}: {name}
        </Link>
      ))}
    </nav>
  );
}
