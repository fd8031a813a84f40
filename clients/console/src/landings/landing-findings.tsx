import type { JSX } from "preact";
import type { Landing } from "#sdk";
import { counted } from "../../../shared/counted.ts";
import { landingFinding } from "../../../shared/landing.ts";
import { visibleText } from "../content/visible-text.tsx";

/** The findings that concern a landing. The list is open if an approval would dismiss some. */
export function LandingFindings({ landing: { state, findings = [] } }: { landing: Landing }): JSX.Element {
  const isBlocked = state === "held" && findings.some(({ effect }) => effect === "blocking");
  return (
    <details class="landing-findings" open={isBlocked}>
      <summary>
        {counted(findings.length, "finding")}
        {isBlocked && ". An approval dismisses those that block."}
      </summary>
      <ul>
        {findings.map((finding) => (
          <li key={`${finding.reviewId}.${finding.number}`}>{visibleText(landingFinding(finding))}</li>
        ))}
      </ul>
    </details>
  );
}
