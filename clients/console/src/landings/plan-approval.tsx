import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { LandingWay, Session } from "#sdk";
import { counted } from "../../../shared/counted.ts";
import { startPlan, type TaskPlan } from "../../../shared/job-plan.ts";
import { planTerms } from "../../../shared/job-terms.ts";
import { readWays } from "../../../shared/next-step.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction, valuesOf } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { AdvanceFields, type AdvanceOptions } from "./advance-fields.tsx";
import { LandingFields, LoginField, landingOf, landingWaysOf } from "./landing-fields.tsx";
import { RepositoryConsent, requireConsent } from "./repository-consent.tsx";

interface PlanApprovalProps {
  readonly session: Session;
  /** Null while there is no valid one. */
  readonly plan: TaskPlan | null;
  readonly onStarted: () => void;
}

/** The terms of a plan, and the button that approves exactly the shown ones. */
export function PlanApproval({ session, plan, onStarted }: PlanApprovalProps): JSX.Element {
  const { agentType } = session;
  const { run, isBusy, problem } = useAction();
  const form = useRef<HTMLFormElement>(null);
  const agreement = useRef<HTMLFormElement>(null);
  const [values, setValues] = useState<Record<string, string>>();
  const [advance, setAdvance] = useState<AdvanceOptions>({});
  const [wanted, setWanted] = useState<LandingWay>();
  const { value: known, ...waysLoad } = useLoaded(() => readWays(rest, session), []);
  const ways = known === null ? [] : landingWaysOf(session, known);
  const way = wanted ?? ways[0];
  const key = JSON.stringify([plan, values, advance, way]);
  const { value: shown, ...termsLoad } = useLoaded(async () => {
    if (plan === null || way === undefined || values === undefined) return null;
    const { way: _, ...choices } = { ...landingOf(way, values), ...advance };
    // Other repositories have their own ways.
    const isOwnWay = wanted === undefined && plan.tasks.some(({ repository }) => repository !== undefined);
    const terms = await planTerms(rest, session.id, plan, isOwnWay ? choices : { ...choices, way });
    const ids = [...new Set(terms.sessions.flatMap(({ source }) => source?.repositoryId ?? []))];
    const repositories = await Promise.all(ids.map(async (repositoryId) => (await rest.repositories.read({ repositoryId })).body));
    return { key, plan, terms, repositories };
  }, [key]);
  const login = way === "pull_request" ? known?.ownLogin : undefined;
  const approve = async ({ plan, terms, repositories }: NonNullable<typeof shown>) => {
    for (const repository of repositories) await requireConsent({ repository, agentType });
    const ownLogin = agreement.current && valuesOf(new FormData(agreement.current))["ownLogin"];
    if (ownLogin) await rest.repositories.update({ repositoryId: session.source?.repositoryId ?? "", body: { ownLogin } });
    await startPlan(rest, plan, terms);
    onStarted();
  };
  const reload = () => {
    waysLoad.reload();
    termsLoad.reload();
  };
  const read = () => setValues(form.current ? valuesOf(new FormData(form.current)) : undefined);
  // Each way has its own fields.
  useLayoutEffect(read, [way]);
  // Drawing between the two events of a list would undo its choice.
  const readText = ({ target }: Event) => target instanceof HTMLSelectElement || read();
  return (
    <div class="plan-approval" hidden={plan === null}>
      <dl>
        {shown?.terms.rows.map(({ label, value }) => (
          <div key={label}>
            <dt class="soft">{label}</dt>
            <dd>{visibleText(value)}</dd>
          </div>
        ))}
      </dl>
      {shown?.terms.warnings.map((warning) => (
        <p key={warning} class="caution">
          {visibleText(warning)}
        </p>
      ))}
      <SandboxNote choices={[{ agentType }]} approves={values?.["permissions"] === "allow"} shown="always" />
      {way !== undefined && (
        <details>
          <summary>Change these terms for each task</summary>
          <form ref={form} onInput={readText} onChange={read} onSubmit={(event) => event.preventDefault()}>
            <LandingFields way={way} ways={ways} hasTests={known?.testCommand !== undefined} agentTypes={[agentType]} onWay={setWanted}>
              <AdvanceFields options={advance} onChange={setAdvance} hidesTests />
            </LandingFields>
          </form>
        </details>
      )}
      {shown?.repositories.map((repository) => (
        <RepositoryConsent key={repository.id} repository={repository} agentType={agentType} onDone={reload} />
      ))}
      {login !== undefined && (
        <form ref={agreement} onSubmit={(event) => event.preventDefault()}>
          <LoginField url={login} />
        </form>
      )}
      <Problem
        message={
          known !== null && way === undefined
            ? "You have no way to land in this repository."
            : (waysLoad.problem ?? termsLoad.problem ?? problem)
        }
      />
      <Button variant="primary" size="wide" disabled={isBusy || shown?.key !== key} onClick={() => shown && run(() => approve(shown))}>
        {login === undefined ? "Approve" : "Agree, approve"} and start {counted(plan?.tasks.length ?? 0, "task")}
      </Button>
    </div>
  );
}
