import type { JSX } from "preact";
import type { Attempt } from "#sdk";
import { describeTestChanges } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";

/** Number of tests and files that are named. The link opens all of them. */
const MAX_CHANGED_TEST_NAMES = 5;

/** The existing tests that an attempt has deleted, skipped or changed. */
export function ChangedTests({ comparisonId, attempt }: { comparisonId: string; attempt: Attempt }): JSX.Element | null {
  const changes = (attempt.testChanges ?? []).filter((change) => describeTestChanges([change]).tone !== "neutral");
  if (changes.length === 0) return null;
  const { text: summary, tone } = describeTestChanges(changes);
  const names = changes.flatMap(({ path, removedTests, skippedTests }) => {
    const tests = [...removedTests, ...skippedTests];
    return tests.length === 0 ? [path] : tests.map((name) => `“${name}”`);
  });
  return (
    <Link
      to={{ page: "comparison", comparisonId, from: "base", to: attempt.sessionId }}
      class={`test-result ${tone === "bad" ? "bad" : "caution"}`}
    >
      <Icon name="alert" size={14} />
      <span>
        <strong>{summary}:</strong> {visibleText(names.slice(0, MAX_CHANGED_TEST_NAMES).join(", "))}{" "}
        {names.length > MAX_CHANGED_TEST_NAMES && `and ${names.length - MAX_CHANGED_TEST_NAMES} more`}
      </span>
    </Link>
  );
}
