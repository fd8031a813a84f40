import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Agent, AgentSignIn, RestClient } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form, Problem } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";

export interface SignInDialogProps {
  readonly agent: Pick<Agent, "agentType" | "title">;
  /** Whether the sign-in is that of a member instead of an operator. */
  readonly isPersonal?: boolean;
  readonly onClose: () => void;
}

/** Signs an agent in: shows its link and instructions, and takes a code. Closing the dialog cancels the sign-in. */
export function SignInDialog({ agent, isPersonal = false, onClose }: SignInDialogProps): JSX.Element {
  const signIns = isPersonal ? rest.personalSignIns : rest.agentSignIns;
  const [methodId, setMethodId] = useState<string>();
  const { signIn, problem } = useSignIn(signIns, agent.agentType, methodId);
  const { status = "starting", methods = [], url, message } = signIn ?? {};
  return (
    <Dialog title={`Sign in ${agent.title}`} onClose={onClose} isForm>
      <p class="soft">
        {isPersonal
          ? "Only sessions that you create use this sign-in."
          : "On your own gateway, all sessions without a key use this sign-in. On a team's server, only those that you create use it."}
      </p>
      {methods.length > 1 && status !== "complete" && (
        <Choice
          label="Method"
          value={signIn?.methodId ?? ""}
          choices={methods.map((method) => [method.methodId, method.name] as const)}
          onChange={setMethodId}
        />
      )}
      <div role="status">
        {status === "starting" && problem === null && <p class="soft">Starting the agent…</p>}
        {url !== undefined && (
          <>
            <p>
              <a href={url} target="_blank" rel="noreferrer">
                Open the sign-in page at {new URL(url).host}
              </a>
            </p>
            {message?.split("\n").map((line) => (
              <p key={line}>{line}</p>
            ))}
          </>
        )}
        {status === "complete" && <p class="good">Signed in.</p>}
        {status === "cancelled" && <p class="bad">The sign-in was cancelled.</p>}
      </div>
      <Problem message={problem ?? (status === "failed" ? (message ?? "The agent does not work.") : null)} />
      {signIn?.needsCode === true && (
        <Form
          action="Send code"
          onSubmit={async ({ code = "" }) => void (await signIns.sendCode({ signInId: signIn.id, body: { code: code.trim() } }))}
        >
          <Field label="Code from that page" name="code" autocomplete="off" spellcheck={false} />
        </Form>
      )}
    </Dialog>
  );
}

/** Runs a sign-in for as long as its component is drawn. */
function useSignIn(
  signIns: RestClient["agentSignIns" | "personalSignIns"],
  agentType: string,
  methodId: string | undefined,
): { signIn: AgentSignIn | null; problem: string | null } {
  const [signIn, setSignIn] = useState<AgentSignIn | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    const shown = new AbortController();
    const { signal } = shown;
    const follow = async () => {
      const { body } = await requested(() => signIns.start({ body: { agentType, ...(methodId === undefined ? {} : { methodId }) } }));
      const key = { signInId: body.id };
      try {
        setSignIn((await signIns.wait(key, { signal, untilFinal: true, onUpdate: setSignIn })).body);
      } finally {
        if (signal.aborted) await signIns.cancel(key);
      }
    };
    setSignIn(null);
    setProblem(null);
    follow().catch((error: Error) => {
      if (signal.aborted) return;
      setSignIn(null);
      setProblem(error.message);
    });
    return () => shown.abort();
  }, [agentType, methodId]);
  return { signIn, problem };
}

/** Deletes the stored sign-in of an agent, after a confirmation. */
export function SignOutDialog({ agent: { agentType, title }, isPersonal = false, onClose }: SignInDialogProps): JSX.Element {
  const signOut = async () => {
    await requested(() => (isPersonal ? rest.personalSignedInAgents : rest.signedInAgents).delete({ agentType }));
    onClose();
  };
  return (
    <ConfirmDialog title={`Sign out of “${title}”?`} action="Sign out" isDangerous onConfirm={signOut} onClose={onClose}>
      <p>The gateway deletes the sign-in, and sessions lose it with their next turn. To revoke it, use your account at the provider.</p>
    </ConfirmDialog>
  );
}
