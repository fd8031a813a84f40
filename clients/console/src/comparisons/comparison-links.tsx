import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
import { comparisonsText as text } from "../texts/comparisons.ts";
import { Link } from "../ui/link.tsx";
import { all, PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";

/** Links to the comparisons that began in a session, or in which it is an attempt. */
export function ComparisonLinks({ sessionId }: { sessionId: string }): JSX.Element | null {
  const { value } = useLoaded(() => all(rest.comparisons.list({ sessionId, limit: PAGE })), [sessionId]);
  if (!value?.length) return null;
  return (
    <nav class="banner" aria-label={text.comparisons}>
      {value.map(({ id, name, attempts }) => (
        <Link key={id} to={{ page: "comparison", comparisonId: id }} class="cut" title={name}>
          {text.linkTo(attempts.length, name)}
        </Link>
      ))}
    </nav>
  );
}
