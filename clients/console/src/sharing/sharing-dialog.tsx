import type { JSX } from "preact";
import { useId } from "preact/hooks";
import type { Session } from "#sdk";
import { isReviewer } from "../../../shared/review-terms.ts";
import { identity, may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { put } from "../gateway/sessions.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { Switch } from "../ui/switch.tsx";
import { memberLabel, useMembers } from "../ui/use-lists.ts";
import { addressesOf, Person } from "./person.tsx";

/** Choices of who sees a session. */
export const VISIBILITIES = [
  { value: "tenant", name: "Everybody" },
  { value: "private", name: "Private" },
] as const;

/** Shows who can see a session, and lets its creator change that. */
export function SharingDialog({ session, onClose }: { session: Session; onClose: () => void }): JSX.Element {
  const { id: sessionId, createdBy, visibility = "tenant", members = [], attemptOf, excludesCreator } = session;
  const { run, isBusy, problem } = useAction();
  const people = useMembers().value ?? [];
  const addresses = addressesOf(people);
  const listId = useId();
  const others = people.filter(({ userId }) => (userId !== createdBy || excludesCreator) && !members.includes(userId));
  const me = identity.value?.userId;
  const mayShare = may("session:write") && (createdBy === me || may("session:manage"));
  const choose = (chosen: typeof visibility) =>
    run(async () => put((await rest.sessions.update({ sessionId, body: { visibility: chosen } })).body));
  const invite = async ({ person = "" }: Readonly<Record<string, string>>) =>
    put((await requested(() => rest.sessionInvitations.invite({ sessionId, userId: person.trim() }))).body);
  const remove = (userId: string) => run(async () => void (await rest.sessionInvitations.uninvite({ sessionId, userId })));
  return (
    <Dialog title="Who can see this session" onClose={onClose}>
      {mayShare && <Switch label="Who can see this session" value={visibility} choices={VISIBILITIES} onChange={choose} />}
      <p class="soft">
        {visibility === "private"
          ? "Only these people can see it. Administrators see that it exists and what it costs. An administrator who opens it appears here."
          : "All members of the tenant can see this session."}
      </p>
      {attemptOf !== undefined && (
        <p class="soft">
          {isReviewer(session)
            ? "A reviewer follows the session that it reviews."
            : "An attempt has the same access as the session in which it was compared."}{" "}
          You can restrict it here; to show it to more people, share that session.
        </p>
      )}
      <Problem message={problem} />
      {visibility === "private" && (
        <div class="card rows">
          <div class="setting">
            <Person userId={createdBy} addresses={addresses} />
            <span class="soft">{excludesCreator ? "Creator, without access" : "Creator"}</span>
          </div>
          {members.map((userId) => (
            <div key={userId} class="setting">
              <Person userId={userId} addresses={addresses} />
              {(mayShare || userId === me) && (
                <Button disabled={isBusy} onClick={() => remove(userId)}>
                  {userId === me ? "Leave" : "Remove"}
                </Button>
              )}
            </div>
          ))}
        </div>
      )}
      {visibility === "private" && mayShare && (
        <Form key={members.length} action="Invite" onSubmit={invite}>
          <Field label="Email address of a member" name="person" autocomplete="off" autocapitalize="off" inputMode="email" list={listId} />
          <datalist id={listId}>
            {others.map((member) =>
              member.email && !member.emailUnverified ? (
                <option key={member.userId} value={member.email} />
              ) : (
                <option key={member.userId} value={member.userId} label={memberLabel(member)} />
              ),
            )}
          </datalist>
        </Form>
      )}
    </Dialog>
  );
}
