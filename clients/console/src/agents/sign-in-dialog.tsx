import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Agent, AgentSignIn } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { agentsText as text } from "../texts/agents.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Field, Form, Problem } from "../ui/form.tsx";

const POLL_MS = 1000;

/** Signs an agent in: shows its link and instructions, and takes a code. Closing the dialog cancels the sign-in. */
export function SignInDialog({ agent, onClose }: { agent: Agent; onClose: () => void }): JSX.Element {
  const [methodId, setMethodId] = useState<string>();
  const { signIn, problem } = useSignIn(agent.agentType, methodId);
  const { status = "starting", methods = [], url, message } = signIn ?? {};
  return (
    <Dialog title={text.signInAgent(agent.title)} onClose={onClose} isForm>
      <p class="soft">{text.signInScope}</p>
      {methods.length > 1 && status !== "complete" && (
        <Choice
          label={text.method}
          value={signIn?.methodId ?? ""}
          choices={methods.map((method) => [method.methodId, method.name] as const)}
          onChange={setMethodId}
        />
      )}
      <div role="status">
        {status === "starting" && problem === null && <p class="soft">{text.starting}</p>}
        {url !== undefined && (
          <>
            <p>
              <a href={url} target="_blank" rel="noreferrer">
                {text.openLink(new URL(url).host)}
              </a>
            </p>
            {message?.split("\n").map((line) => (
              <p key={line}>{line}</p>
            ))}
          </>
        )}
        {status === "complete" && <p class="good">{text.signedIn}</p>}
        {status === "cancelled" && <p class="bad">{text.cancelled}</p>}
      </div>
      <Problem message={problem ?? (status === "failed" ? (message ?? text.fails) : null)} />
      {signIn?.needsCode === true && (
        <Form
          action={text.sendCode}
          onSubmit={async ({ code = "" }) => void (await rest.agentSignIns.sendCode({ signInId: signIn.id, body: { code: code.trim() } }))}
        >
          <Field label={text.code} name="code" autocomplete="off" spellcheck={false} />
        </Form>
      )}
    </Dialog>
  );
}

/** Runs a sign-in for as long as its component is drawn. */
function useSignIn(agentType: string, methodId: string | undefined): { signIn: AgentSignIn | null; problem: string | null } {
  const [signIn, setSignIn] = useState<AgentSignIn | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    let isShown = true;
    const follow = async () => {
      let { body } = await rest.agentSignIns.start({ body: { agentType, ...(methodId === undefined ? {} : { methodId }) } });
      while (isShown) {
        setSignIn(body);
        if (body.status !== "starting" && body.status !== "waiting") return;
        await new Promise((resolve) => setTimeout(resolve, POLL_MS));
        ({ body } = await rest.agentSignIns.read({ signInId: body.id }));
      }
      await rest.agentSignIns.cancel({ signInId: body.id });
    };
    setSignIn(null);
    setProblem(null);
    follow().catch((error: Error) => {
      if (!isShown) return;
      setSignIn(null);
      setProblem(error.message);
    });
    return () => {
      isShown = false;
    };
  }, [agentType, methodId]);
  return { signIn, problem };
}
