import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { Session, SummaryDraft } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { forkName } from "../../../shared/session-names.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { SettingFields, settingsIn } from "../composer/setting-fields.tsx";
import { useCurrentLimits } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { openFork } from "../page/open-fork.ts";
import { route } from "../page/router.ts";
import { agentChoices } from "../shell/features-in-use.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Form, Problem, useAction } from "../ui/form.tsx";

interface ContinueProps {
  readonly session: Session;
  readonly onClose: () => void;
}

/** Starts a new conversation in a session. @param text the first text of the summary */
export function ClearDialog({ session, text, onClose }: ContinueProps & { readonly text: string }): JSX.Element {
  const { id: sessionId } = session;
  const [agentType, setAgentType] = useState(session.agentType);
  const [summary, setSummary] = useState(text);
  const [drafted, setDrafted] = useState<SummaryDraft | null>(null);
  const drafting = useAction();
  const id = useId();
  const draft = async () => {
    const { body } = await rest.sessionConversations.summarize({ sessionId });
    setDrafted(body);
    // Keep what the person has written.
    setSummary((own) => `${own.replace(drafted?.summary ?? "", "").trim()}\n\n${body.summary ?? ""}`.trim());
  };
  const start = async (fields: Readonly<Record<string, string>>) => {
    const settings = settingsIn(fields);
    await rest.sessionConversations.start({
      sessionId,
      body: { agentType, ...(settings && { settings }), ...(summary.trim() === "" ? {} : { summary }) },
    });
    onClose();
  };
  return (
    <Dialog title="New conversation" onClose={onClose} isForm>
      <Form action="Start the conversation" onSubmit={start}>
        <p class="soft">
          The agent starts with an empty context. Files, branch and terminals stay, and you can still read the earlier turns.
        </p>
        {may("session:create") && <AgentChoice session={session} agentType={agentType} onChange={setAgentType} />}
        <div class="field">
          <div class="summary-label">
            <label for={id}>Summary (optional)</label>
            <Button disabled={drafting.isBusy} onClick={() => drafting.run(draft)}>
              {drafting.isBusy ? "Drafting …" : "Draft a summary"}
            </Button>
          </div>
          <textarea
            id={id}
            class="input"
            rows={8}
            dir="auto"
            maxLength={SCALARS.ConversationSummary.maxLength}
            placeholder="What should the agent know of the work so far?"
            value={summary}
            onInput={({ currentTarget }) => setSummary(currentTarget.value)}
          />
          <span class="soft" role="status">
            {drafted !== null && draftNote(drafted)}
          </span>
        </div>
        <Problem message={drafting.problem} />
      </Form>
    </Dialog>
  );
}

function draftNote({ summary, source, problem }: SummaryDraft): string {
  if (summary === undefined) return "There is nothing to summarize yet.";
  if (source === "agent") return "The agent has written this draft. Check it before you start.";
  return `These are excerpts of the latest messages. ${problem?.message ?? ""}`;
}

/** Forks a session at the end of a turn. */
export function ForkDialog({ session, seq, onClose }: ContinueProps & { readonly seq: number }): JSX.Element {
  const { id: sessionId } = session;
  const [agentType, setAgentType] = useState(session.agentType);
  const fork = async (fields: Readonly<Record<string, string>>) => {
    const settings = settingsIn(fields);
    const name = forkName(session.name);
    const { body } = await rest.sessions.fork({
      sessionId,
      body: { seq, name, ...(settings && { settings }), ...(agentType === session.agentType ? {} : { agentType }) },
    });
    // Copying a large repository takes a while, in which the person may have left.
    const shown = route.peek();
    if (!("sessionId" in shown) || shown.sessionId !== sessionId) return;
    onClose();
    openFork(body);
  };
  return (
    <Dialog title="Fork the session" onClose={onClose}>
      <Form action="Fork" onSubmit={fork}>
        <p class="soft">A new session gets the conversation and the files as they were after this turn.</p>
        <AgentChoice session={session} agentType={agentType} onChange={setAgentType} />
      </Form>
    </Dialog>
  );
}

interface AgentChoiceProps {
  readonly session: Session;
  readonly agentType: string;
  readonly onChange: (agentType: string) => void;
}

function AgentChoice({ session, agentType, onChange }: AgentChoiceProps): JSX.Element {
  useCurrentLimits();
  const choices = agentChoices(session.agentType);
  return (
    <>
      <Choice label="Agent" value={agentType} choices={choices} onChange={onChange} />
      {agentType !== session.agentType && <SettingFields key={agentType} agentType={agentType} values={undefined} />}
      {agentType !== session.agentType && <SandboxNote choices={[{ agentType }]} />}
    </>
  );
}
