import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { AccountTenant, Consent, ConsentQuestion } from "../../../../generated/gateway/types.ts";
import { chosenTenant } from "../page/tenant.ts";
import { Button } from "../ui/button.tsx";
import { Checkbox, Form, Problem, useAction } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { AuthError, auth, signedInUser } from "./auth-client.ts";
import { needsSso, tenants } from "./navigation.ts";
import { SignInForm } from "./sign-in-page.tsx";

interface Question extends ConsentQuestion {
  readonly email: string;
  readonly tenants: readonly AccountTenant[];
}

type Choice = Omit<Consent, "query">;

const SCOPE_TEXTS: Readonly<Record<string, string>> = {
  "session:read": "Read sessions and their files, also your private ones",
  "session:create": "Create sessions",
  "session:write": "Run agents, and approve their commands",
};
/** Errors that another sign-in resolves. */
const NEEDS_SIGN_IN = ["STEP_UP_REQUIRED", "SIGN_IN_TOO_OLD", "NOT_SIGNED_IN", "SSO_REQUIRED"];
const SIGN_IN_FIRST = "An application asks to use your sessions. Sign in to see its request.";

/** Asks whether a client of MCP may act for the person, and in which tenant. */
export function ConsentPage(): JSX.Element {
  const [question, setQuestion] = useState<Question | null>(null);
  /** Kept while the person signs in again. */
  const [choice, setChoice] = useState<Choice | null>(null);
  const [signInReason, setSignInReason] = useState<string | null>(null);
  const [outcome, setOutcome] = useState<"Allowed" | "Denied" | null>(null);
  const { run, problem } = useAction();
  const query = location.search;
  const load = async () => {
    setQuestion(null);
    setSignInReason(null);
    const user = await signedInUser();
    if (user === null) return setSignInReason(SIGN_IN_FIRST);
    const [request, all] = await Promise.all([auth("applications/request", { query }), tenants()]);
    if (all.length > 0) setQuestion({ ...request, email: user.email, tenants: all });
    else setSignInReason((await needsSso()) ? "Your company requires single sign-on." : `${user.email} is not a member of any tenant.`);
  };
  useEffect(() => run(load), []);
  const leave = (url: string, answer: typeof outcome) => {
    // The page stays open if the address is that of a program.
    setOutcome(answer);
    location.replace(url);
  };
  const allow = async (chosen: Choice) => {
    setChoice(chosen);
    try {
      leave((await auth("applications/allow", { query, ...chosen })).url, "Allowed");
    } catch (error) {
      if (!(error instanceof AuthError) || !NEEDS_SIGN_IN.includes(error.code)) throw error;
      setSignInReason(error.message);
    }
  };
  if (outcome !== null) return <p role="status">{outcome}. You can close this page.</p>;
  if (signInReason !== null) {
    return (
      <>
        <h1>Sign in</h1>
        <p role="status">{signInReason}</p>
        <SignInForm action="Sign in" onSignedIn={async () => run(load)} />
      </>
    );
  }
  return (
    <>
      <h1>Connect an application</h1>
      <Problem message={problem} />
      {question !== null && (
        <>
          <ConsentForm question={question} choice={choice} onAllow={allow} />
          <Button size="wide" onClick={() => leave(question.denialUrl, "Denied")}>
            Deny
          </Button>
          <Button variant="quiet" onClick={() => setSignInReason(SIGN_IN_FIRST)}>
            Use another account
          </Button>
        </>
      )}
    </>
  );
}

interface ConsentFormProps {
  readonly question: Question;
  readonly choice: Choice | null;
  readonly onAllow: (choice: Choice) => Promise<void>;
}

function ConsentForm({ question, choice, onAllow }: ConsentFormProps): JSX.Element {
  const { name, publisher, destination, email, scopes } = question;
  const choices = question.tenants.map(({ tenantId, role }) => [tenantId, `${tenantId} (${role})`] as const);
  const kept = choices.find(([tenantId]) => tenantId === choice?.tenantId)?.[0];
  return (
    <Form action="Allow" onSubmit={({ tenantId = "" }, data) => onAllow({ tenantId, scopes: data.getAll("scope").map(String) })}>
      <p>
        <strong>
          <bdi>{name}</bdi>
        </strong>{" "}
        asks to act as {email}. {publisher === null ? "Its name is not verified." : `Its name comes from ${publisher}.`} The access goes to{" "}
        <strong>{destination}</strong>.
      </p>
      <SelectField label="Tenant" name="tenantId" value={kept ?? chosenTenant() ?? ""} choices={choices} />
      <fieldset>
        <legend>As far as your role allows, it can:</legend>
        {scopes.map((scope) => {
          const isRequired = scope === "session:read";
          const isChosen = isRequired || (choice?.scopes.includes(scope) ?? true);
          return (
            <Checkbox key={scope} name="scope" value={scope} defaultChecked={isChosen} disabled={isRequired}>
              {SCOPE_TEXTS[scope] ?? scope}
            </Checkbox>
          );
        })}
      </fieldset>
      <p class="soft">Allow it only if you have just started this yourself. You can revoke it in your account.</p>
    </Form>
  );
}
