import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { LandingWay, NewLanding, Session } from "#sdk";
import { readWays } from "../../../shared/next-step.ts";
import { Counts } from "../content/counts.tsx";
import { rest } from "../gateway/rest.ts";
import { TestCommandHint } from "../repositories/test-command-hint.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Checkbox, Form, Problem } from "../ui/form.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { LandingFields, LoginField, landingOf, landingWaysOf } from "./landing-fields.tsx";

/** Lands some sessions of one repository, in the listed order. Those that fail stay listed. @param sessions at least one */
export function SeveralDialog({ sessions, onClose }: { sessions: readonly Session[]; onClose: () => void }): JSX.Element {
  const first = sessions[0] as Session;
  const { value: known, problem, reload } = useLoaded(() => readWays(rest, first), []);
  const [left, setLeft] = useState(sessions);
  const ways = known === null ? [] : landingWaysOf(first, known);
  const [way = ways[0], setWay] = useState<LandingWay>();
  const login = way === "pull_request" ? known?.ownLogin : undefined;
  const land = async (body: NewLanding, chosen: readonly unknown[], ownLogin: string | undefined) => {
    if (chosen.length === 0) throw new Error("Choose the sessions to land.");
    if (ownLogin !== undefined) await rest.repositories.update({ repositoryId: first.source?.repositoryId ?? "", body: { ownLogin } });
    const failures: string[] = [];
    for (const { id: sessionId, name } of left.filter(({ id }) => chosen.includes(id))) {
      // Without `tree`, the gateway rejects work that would publish the person's own files or commits, which this dialog does not show.
      await rest.landings.create({ sessionId, body }).then(
        () => setLeft((all) => all.filter(({ id }) => id !== sessionId)),
        ({ message }: Error) => failures.push(`${name}: ${message}`),
      );
    }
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
          onSubmit={(values, data) => land(landingOf(way, values), data.getAll("session"), values["ownLogin"])}
        >
          <p class="soft">This approves their present files. Uncommitted work gets the name of its session as its commit message.</p>
          <div class="paths">
            {left.map(({ id, name, changes }) => (
              <Checkbox key={id} name="session" value={id}>
                {name} {changes && <Counts added={changes.additions} removed={changes.deletions} />}
              </Checkbox>
            ))}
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
