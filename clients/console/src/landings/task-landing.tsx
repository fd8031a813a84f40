import type { JSX, RefObject } from "preact";
import { useImperativeHandle, useRef, useState } from "preact/hooks";
import type { LandingWay, Repository, Session } from "#sdk";
import { isOpenLanding } from "../../../shared/landing.ts";
import { isReviewer } from "../../../shared/review-terms.ts";
import type { Message } from "../composer/composer.tsx";
import { NotStarted, startTask, type TaskOptions } from "../composer/start-task.ts";
import { filesOf } from "../gateway/attachments.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { choice, chosen, reloadOffered, uncommittedFiles } from "../repositories/source-choice.ts";
import { Button } from "../ui/button.tsx";
import { Choice } from "../ui/fields.tsx";
import { Checkbox, valuesOf } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { AdvanceFields, type AdvanceOptions } from "./advance-fields.tsx";
import { LandingFields, LoginField, landingOf } from "./landing-fields.tsx";
import { RepositoryConsent, requireConsent } from "./repository-consent.tsx";

/** Starts a task with its landing, and returns the ID of its session. */
export type StartLanding = (message: Message, options: TaskOptions) => Promise<string>;

const NO_FILES = "A task that lands by itself takes no attachments. Remove them, or turn off “Land when done”.";
const NO_UNCOMMITTED = "A task that lands by itself begins from the newest commit. Leave out your uncommitted files, or commit them.";
const NO_BRANCH = "To land when done, choose a registered repository and one of its branches.";

interface TaskLandingProps {
  /** Name of the draft of the task. */
  readonly draft: string;
  readonly agentType: string;
  /** Receives the function that starts the task on the shown terms. */
  readonly start: RefObject<StartLanding | null>;
}

/** The terms on which a new task is approved in advance. */
export function TaskLanding({ draft, agentType, start }: TaskLandingProps): JSX.Element {
  const repository = choice.value.pullRequest === undefined ? chosen.value : undefined;
  const form = useRef<HTMLFormElement>(null);
  const [after, setAfter] = useState<readonly Session[]>([]);
  const [advance, setAdvance] = useState<AdvanceOptions>({});
  const [wanted, setWanted] = useState<LandingWay>();
  const [asked, setAsked] = useState<{ readonly repositoryId: string; readonly url: string }>();
  const ways = repository === undefined ? [] : likelyWays(repository);
  const way = ways.find((each) => each === wanted) ?? ways[0];
  const login = way === "pull_request" && asked?.repositoryId === repository?.id ? asked?.url : undefined;
  const hasUncommitted = choice.value.includeUncommitted && uncommittedFiles.value > 0;
  const startLanding: StartLanding = async ({ text: task, attachments }, options) => {
    if (attachments.length > 0) throw new Error(NO_FILES);
    if (hasUncommitted) throw new Error(NO_UNCOMMITTED);
    if (repository === undefined || way === undefined || form.current === null) throw new Error(NO_BRANCH);
    if (!form.current.reportValidity()) throw new Error("Correct the marked field, and send the task again.");
    const { id: repositoryId } = repository;
    const values = valuesOf(new FormData(form.current));
    await requireConsent({ repository, branch: choice.value.ref, agentType });
    const { ownLogin, agrees } = values;
    if (agrees && ownLogin) await rest.repositories.update({ repositoryId, body: { ownLogin } });
    const body = { ...landingOf(way, values), ...advance, task, ...(after.length > 0 && { after: after.map(({ id }) => id) }) };
    return startTask(options, async (sessionId) => {
      // Only a session reveals the ways of its repository.
      const { ownLogin: url, landingWays = [] } = (await rest.sessionDeliveryWays.read({ sessionId })).body;
      if (landingWays.length > 0 && !landingWays.includes(way))
        throw new NotStarted(`${repository.name} cannot land this way. Choose another one.`);
      if (way === "pull_request" && url !== undefined) {
        setAsked({ repositoryId, url });
        throw new NotStarted("Pull requests need your own login. Agree to that below, or choose another way.");
      }
      await rest.landings.create({ sessionId, body });
    });
  };
  useImperativeHandle(start, () => startLanding);
  return (
    <section class="task-landing" aria-label="Land when done">
      <p>
        <strong>No person will read this work.</strong> It lands once the tests pass
        {!advance.skipReview && " and its reviewer finds nothing"}.
      </p>
      {filesOf(draft).value.length > 0 && <p class="caution">{NO_FILES}</p>}
      {hasUncommitted && <p class="caution">{NO_UNCOMMITTED}</p>}
      {way === undefined && <p class="caution">{NO_BRANCH}</p>}
      {repository && <RepositoryConsent repository={repository} branch={choice.value.ref} agentType={agentType} onDone={reloadOffered} />}
      {way !== undefined && (
        <form ref={form} onSubmit={(event) => event.preventDefault()}>
          {login !== undefined && (
            <>
              <LoginField url={login} />
              <Checkbox name="agrees">I agree</Checkbox>
            </>
          )}
          <AfterField after={after} onChange={setAfter} />
          <LandingFields way={way} ways={ways} hasTests={repository?.testCommand !== undefined} agentTypes={[agentType]} onWay={setWanted}>
            <AdvanceFields options={advance} onChange={setAdvance} />
          </LandingFields>
        </form>
      )}
    </section>
  );
}

/** Returns the ways that a kind of repository can have. A folder's default publishes nothing. */
function likelyWays({ kind }: Repository): LandingWay[] {
  const ways: LandingWay[] = kind === "folder" ? ["folder", "pull_request", "remote"] : kind === "git" ? ["remote"] : ["pull_request"];
  return ways.length === 1 ? ways : ways.filter((way) => way !== "remote" || may("credential:manage"));
}

/** The sessions, of any repository, whose work has to land before a task starts. */
function AfterField({ after, onChange }: { after: readonly Session[]; onChange: (after: readonly Session[]) => void }): JSX.Element {
  const candidates = [...(sessions.value?.values() ?? [])]
    .map(({ session }) => session)
    .filter((session) => session.source && !session.archived && !isReviewer(session) && !after.some(({ id }) => id === session.id))
    .sort((a, b) => Number(isOpenLanding(b.landing)) - Number(isOpenLanding(a.landing)) || b.createdAt.localeCompare(a.createdAt));
  const nameOf = ({ name, source }: Session) => `${name} · ${source?.name}`;
  return (
    <div class="after-field">
      <Choice
        label="After"
        value=""
        choices={[
          ["", after.length === 0 ? "Nothing: start at once" : "Add another session"],
          ...candidates.map((session) => [session.id, nameOf(session)] as const),
        ]}
        onChange={(added) => onChange([...after, ...candidates.filter(({ id }) => id === added)])}
      />
      {after.map((session) => (
        <Button
          key={session.id}
          variant="plain"
          class="choice-chip"
          aria-label={`Do not wait for ${nameOf(session)}`}
          onClick={() => onChange(after.filter((other) => other !== session))}
        >
          <span class="cut">{nameOf(session)}</span> <Icon name="close" size={12} />
        </Button>
      ))}
    </div>
  );
}
