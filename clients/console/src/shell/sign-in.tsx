import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { SignInIssuer } from "../../../../generated/gateway/types.ts";
import { type Grant, grantOf, issuers, leaveToSignIn } from "../gateway/sign-in/authorization.ts";
import { enter, isInvited } from "../gateway/sign-in/enter.ts";
import { signInRequest } from "../gateway/sign-in/token.ts";
import { ROOT } from "../page/root.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Problem } from "../ui/form.tsx";

/** Asks for a sign-in over the page, which keeps its drafts. */
export function SignInDialog(): JSX.Element | null {
  const [problem, setProblem] = useState<string | null>(null);
  const request = signInRequest.value;
  if (request === null) return null;
  const reason = problem ?? request.reason;
  const leave = (issuer: SignInIssuer) => void leaveToSignIn(issuer).catch((error: Error) => setProblem(error.message));
  const submit = (grant: Grant) => {
    setProblem(null);
    enter(grant).catch((error: Error) => setProblem(error.message));
  };
  return (
    <Dialog title="Sign in">
      <Problem message={reason} />
      {isInvited() && reason === null && <p>You are invited. Sign in to join.</p>}
      <SignInWays onIssuer={leave} onToken={submit} />
      {isInvited() && reason !== null && <a href={ROOT.href}>I am a member already</a>}
    </Dialog>
  );
}

interface SignInWaysProps {
  /** Called when the person chooses an issuer. */
  readonly onIssuer: (issuer: SignInIssuer) => void;
  /** Called when the person has entered a token. */
  readonly onToken: (grant: Grant) => void;
}

/** Every way in which people sign in who have no account at the gateway itself. */
function SignInWays({ onIssuer, onToken }: SignInWaysProps): JSX.Element {
  if (issuers.length === 0) return <TokenForm onToken={onToken} />;
  return (
    <>
      {issuers.map((issuer) => (
        <Button variant="primary" size="wide" key={issuer.name} onClick={() => onIssuer(issuer)}>
          {issuers.length === 1 ? "Sign in" : `Sign in with ${issuer.name}`}
        </Button>
      ))}
      <details>
        <summary>Use an access token</summary>
        <TokenForm onToken={onToken} />
      </details>
    </>
  );
}

function TokenForm({ onToken }: Pick<SignInWaysProps, "onToken">): JSX.Element {
  const [token, setToken] = useState("");
  const submit = (event: Event) => {
    event.preventDefault();
    const given = token.trim().replace(/^Bearer\s+/i, "");
    setToken("");
    if (given !== "") onToken(grantOf(given));
  };
  return (
    <form onSubmit={submit}>
      <label class="field">
        Access token
        <input
          class="input mono"
          type="password"
          value={token}
          autoComplete="off"
          required
          onInput={({ currentTarget }) => setToken(currentTarget.value)}
        />
      </label>
      <p class="soft">It stays in the memory of this page, and is gone when you reload it.</p>
      <Button type="submit" variant="primary">
        Continue
      </Button>
    </form>
  );
}
