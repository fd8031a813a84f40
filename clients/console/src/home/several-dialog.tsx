import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import type { ChangedFilePage, LandingWay, NewLanding, Session } from "#sdk";
import { readWays } from "../../../shared/next-step.ts";
import { Counts } from "../content/counts.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { LandingFields, LoginField, landingOf, landingWaysOf } from "../landings/landing-fields.tsx";
import { counted } from "../page/format.ts";
import { markSaved, markUnsaved } from "../page/unsaved.ts";
import { TestCommandHint } from "../repositories/test-command-hint.tsx";
import { ChangedSinceReview, LeftBehind, Remarks, seenTree } from "../review/approval.tsx";
import { AlsoPublished } from "../review/delivery/also-published.tsx";
import { readChanges } from "../review/use-changes.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Failure } from "../ui/failure.tsx";
import { Checkbox, Form, Problem } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

/** Maximum number of files that are named for a session. */
const MAX_LISTED = 50;

/** Lands some sessions of one repository, in the listed order. Those that fail stay listed. @param sessions at least one */
export function SeveralDialog({ sessions, onClose }: { sessions: readonly Session[]; onClose: () => void }): JSX.Element {
  const first = sessions[0] as Session;
  const { value: known, problem, reload } = useLoaded(() => readWays(rest, first), []);
  const [left, setLeft] = useState(sessions);
  const ways = known === null ? [] : landingWaysOf(first, known);
  const [way = ways[0], setWay] = useState<LandingWay>();
  const login = way === "pull_request" ? known?.ownLogin : undefined;
  /** The changes of the chosen sessions, or the reason why they were not read. Null while they load. */
  const [chosen, setChosen] = useState<ReadonlyMap<string, ChangedFilePage | Error | null>>(new Map());
  const choose = (id: string) => {
    setChosen((all) => new Map(all).set(id, null));
    const show = (changes: ChangedFilePage | Error) => setChosen((all) => (all.has(id) ? new Map(all).set(id, changes) : all));
    readChanges(id, "branch", MAX_LISTED).then(show, show);
  };
  const drop = (id: string) => setChosen((all) => new Map([...all].filter(([other]) => other !== id)));
  const list = useRef<HTMLDivElement>(null);
  const land = async (body: NewLanding, ownLogin: string | undefined) => {
    if (!left.some(({ id }) => chosen.has(id))) throw new Error("Choose the sessions to land.");
    if (ownLogin !== undefined) await rest.repositories.update({ repositoryId: first.source?.repositoryId ?? "", body: { ownLogin } });
    const failures: string[] = [];
    // Closing the tab would leave the rest without an approval.
    markUnsaved(list.current);
    for (const { id: sessionId, name } of left) {
      const changes = chosen.get(sessionId);
      if (!changes) continue;
      const landing =
        changes instanceof Error ? Promise.reject(changes) : rest.landings.create({ sessionId, body: { ...body, tree: changes.to } });
      await landing.then(
        () => setLeft((all) => all.filter(({ id }) => id !== sessionId)),
        ({ message }: Error) => {
          failures.push(`${name}: ${message}`);
          choose(sessionId);
        },
      );
    }
    markSaved(list.current);
    if (failures.length > 0) throw new Error(failures.join("\n"));
    onClose();
  };
  return (
    <Dialog title="Land several sessions" class="large review-dialog" isForm onClose={onClose}>
      <Problem message={known !== null && way === undefined ? "You have no way to land in this repository." : problem} />
      {known !== null && known.testCommand === undefined && (
        <TestCommandHint repositoryId={first.source?.repositoryId} effect="only a pull request with checks can land" onSaved={reload} />
      )}
      {way !== undefined && (
        <Form
          action={login === undefined ? "Approve and land" : "Agree, approve and land"}
          isDisabled={[...chosen.values()].includes(null)}
          onSubmit={(values) => land(landingOf(way, values), values["ownLogin"])}
        >
          <p class="soft">This approves the listed files. Uncommitted work gets the name of its session as its commit message.</p>
          <div ref={list} class="several-sessions">
            {left.map(({ id, name, changes }) => {
              const read = chosen.get(id);
              const totals = read instanceof Error ? changes : (read?.totals ?? changes);
              return (
                <div key={id}>
                  <Checkbox checked={chosen.has(id)} onChange={(isChecked) => (isChecked ? choose : drop)(id)}>
                    {name} {totals && <Counts added={totals.additions} removed={totals.deletions} />}
                  </Checkbox>
                  {read === null && <p class="soft">Listing the files…</p>}
                  {read instanceof Error && <Failure message={read} onRetry={() => choose(id)} />}
                  {read && !(read instanceof Error) && <ListedWork sessionId={id} changes={read} way={way} onLeave={onClose} />}
                </div>
              );
            })}
          </div>
          <LandingFields
            agentTypes={left.map(({ agentType }) => agentType)}
            way={way}
            ways={ways}
            hasTests={known?.testCommand !== undefined}
            onWay={setWay}
          />
          {login !== undefined && <LoginField url={login} />}
        </Form>
      )}
    </Dialog>
  );
}

interface ListedWorkProps {
  readonly sessionId: string;
  readonly changes: ChangedFilePage;
  readonly way: LandingWay;
  readonly onLeave: () => void;
}

/** The files that a session would land, with the warnings that its own page has. */
function ListedWork({ sessionId, changes, way, onLeave }: ListedWorkProps): JSX.Element {
  const { items, totals, to } = changes;
  return (
    <>
      <p class="soft">
        {counted(totals.files, "file")} <code class="breakable">{visibleText(items.map(({ path }) => path).join(", "))}</code>
        {items.length < totals.files && ` and ${totals.files - items.length} more`}
      </p>
      {(seenTree(sessionId) ?? to) !== to && <ChangedSinceReview sessionId={sessionId} onOpen={onLeave} />}
      <LeftBehind sessionId={sessionId} />
      <Remarks changes={changes} />
      {(way !== "folder" || changes.committedPersonal) && <AlsoPublished changes={changes} />}
    </>
  );
}
