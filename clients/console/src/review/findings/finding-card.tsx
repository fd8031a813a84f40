import { signal } from "@preact/signals";
import { type ComponentChildren, createContext, type JSX } from "preact";
import { useContext, useState } from "preact/hooks";
import type { Finding, FindingTest, Review } from "#sdk";
import { describeFinding, describeFindingRuns, PROOF_CAVEAT } from "#sdk/view";
import { CodeBlock } from "../../content/code-block.tsx";
import { languageOf } from "../../content/language-of.ts";
import { TestOutput, TestResult } from "../../content/test-result.tsx";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Problem, useAction } from "../../ui/form.tsx";

/** The files of the surrounding list of changes, and the way to a note in the diff of one. */
export const ListedFiles = createContext<{ files: readonly { path: string }[]; reveal: (path: string, note: string) => void } | null>(null);

/** The review that the tab Changes has last listed. Its findings also appear in the diffs. */
export const shownReview = signal<Review | null>(null);

interface FindingCardProps {
  readonly review: Review;
  readonly finding: Finding;
  readonly mayDismiss: boolean;
  /** Whether it is shown apart from its line, which it then names. */
  readonly isListed?: boolean;
}

/** A finding with its label. The claim is plain text with code spans, because Markdown can hide words that the author would receive. */
export function FindingCard({ review: { id: reviewId, sessionId }, finding, mayDismiss, isListed = false }: FindingCardProps): JSX.Element {
  const { number, path, claim, status, test, message = test?.onFix?.message } = finding;
  const { label, place, facts } = describeFinding(finding);
  const [isOpen, setOpen] = useState(false);
  const { run, problem } = useAction();
  const list = useContext(ListedFiles);
  const file = list?.files.find((each) => each.path === path);
  const isDismissed = status === "dismissed";
  const dismiss = async () =>
    void (await rest.reviews.dismiss({ sessionId, reviewId, body: { numbers: [number], dismissed: !isDismissed } }));
  const reveal = () => list?.reveal(path, `finding ${number}`);
  const name = <code>{visibleText(place)}</code>;
  return (
    <div class="finding">
      <div class="finding-facts">
        <TestResult label={label} />
        {isListed &&
          (file === undefined ? (
            name
          ) : (
            <Button variant="plain" class="finding-place" title="Show in the diff" onClick={reveal}>
              {name}
            </Button>
          ))}
      </div>
      <p dir="auto" class={isDismissed ? "soft" : undefined}>
        {withCode(claim)}
      </p>
      {message !== undefined && !isDismissed && <p class="soft">{visibleText(message)}</p>}
      <div class="finding-facts">
        <span class="soft">{facts.join(" · ")}</span>
        <span class="finding-actions">
          {test !== undefined && (
            <Button variant="quiet" aria-label={`Show test of finding ${number}`} aria-haspopup="dialog" onClick={() => setOpen(true)}>
              Show test
            </Button>
          )}
          {mayDismiss && status !== "fixed" && (
            <Button
              variant="quiet"
              aria-label={`${isDismissed ? "Undo the dismissal of" : "Dismiss"} finding ${number}`}
              onClick={() => run(dismiss)}
            >
              {isDismissed ? "Undo" : "Dismiss"}
            </Button>
          )}
        </span>
      </div>
      <Problem message={problem} />
      {isOpen && test !== undefined && <TestDialog claim={claim} test={test} onClose={() => setOpen(false)} />}
    </div>
  );
}

function withCode(claim: string): ComponentChildren {
  return claim
    .split(/`([^`\n]+)`/)
    .map((part, index) => (index % 2 === 0 ? visibleText(part) : <code key={index}>{visibleText(part)}</code>));
}

function TestDialog({ claim, test, onClose }: { claim: string; test: FindingTest; onClose: () => void }): JSX.Element {
  return (
    <Dialog title="The reviewer's test" class="large comparison-dialog" onClose={onClose}>
      <p dir="auto">{withCode(claim)}</p>
      <section class="test-output">
        <h3>{visibleText(test.path)}</h3>
        {test.onWork?.outcome === "failed" && <p class="caution">{PROOF_CAVEAT}</p>}
        <CodeBlock code={test.source.trimEnd()} language={languageOf(test.path)} isComplete />
      </section>
      {describeFindingRuns(test).map(({ title, message, output }) => (
        <section key={title} class="test-output">
          <h3>{title}</h3>
          {message !== undefined && <p>{visibleText(message)}</p>}
          <TestOutput output={output} />
        </section>
      ))}
    </Dialog>
  );
}
