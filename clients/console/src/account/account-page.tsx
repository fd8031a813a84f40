import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { AuthCalls } from "../../../../generated/gateway/custom-routes.ts";
import type { SocialService } from "../../../../generated/gateway/types.ts";
import { chooseTenant, chosenTenant } from "../page/tenant.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { Row, Section } from "../ui/row.tsx";
import { AuthError, auth } from "./auth-client.ts";
import { NewPassword } from "./join-page.tsx";
import { openPage, tenants } from "./navigation.ts";
import { addPasskey } from "./passkeys.ts";
import { SignInForm } from "./sign-in-page.tsx";
import { SINGLE_SIGN_ON_HINT, SingleSignOn, ssoProblem } from "./single-sign-on.tsx";
import { leaveFor, SERVICE_NAMES, socialProblem, useServices } from "./social-sign-in.tsx";
import { TwoFactor } from "./two-factor.tsx";

type Account = NonNullable<Awaited<ReturnType<typeof loaded>>>;

/** Ways to sign in, and the devices that are signed in. */
export function AccountPage(): JSX.Element {
  const [account, setAccount] = useState<Account | null>(null);
  /** A change that waits for a recent sign-in. */
  const [waiting, setWaiting] = useState<{ readonly action: () => Promise<unknown> } | null>(null);
  const offered = useServices();
  const { run, isBusy, problem } = useAction();
  const load = async () => setAccount(await loaded());
  useEffect(() => run(load), []);
  const change = <Path extends keyof AuthCalls>(path: Path, ...request: AuthCalls[Path]["request"]) =>
    run(async () => {
      await auth(path, ...request);
      await load();
    });
  const withRecentSignIn = async (action: () => Promise<unknown>) => {
    try {
      await action();
    } catch (error) {
      if (!(error instanceof AuthError) || error.code !== "STEP_UP_REQUIRED") throw error;
      setWaiting({ action });
    }
  };
  const add = () => withRecentSignIn(() => addPasskey(deviceName(navigator.userAgent)).then(load));
  const link = (service: SocialService) => withRecentSignIn(() => leaveFor(service, "services/link", location.href));
  const unlink = (provider: SocialService) => withRecentSignIn(() => auth("services/unlink", { provider }).then(load));
  const signOut = () =>
    run(async () => {
      await auth("sign-out", {});
      openPage("sign-in");
    });
  if (account === null) return <Problem message={problem} />;
  const { user, sessions, passkeys, isSso, hasPassword, services } = account;
  const linkable = isSso ? [] : offered.filter((service) => !services.includes(service));
  return (
    <div class="settings">
      <header>
        <h1>Your account</h1>
        <p class="soft">
          {user.name} · {user.email}
        </p>
        <Problem message={problem ?? socialProblem() ?? ssoProblem()} />
        <p class="actions">
          <a class="button" href="./">
            Open the console
          </a>
          <Button disabled={isBusy} onClick={signOut}>
            Sign out
          </Button>
        </p>
      </header>
      {account.tenants.length > 1 && <Tenants tenants={account.tenants} />}
      {!isSso && (
        <Section title="Passkeys" description="Sign in with your fingerprint, your face or the PIN of your device, without a password.">
          {passkeys.map(({ id, name, createdAt }) => (
            <Row key={id} name={name || "Passkey"} description={`Added on ${formatDate(createdAt)}`}>
              <Button size="small" disabled={isBusy} onClick={() => change("passkey/delete-passkey", { id })}>
                Remove
              </Button>
            </Row>
          ))}
          <div class="setting alone">
            <Button size="small" disabled={isBusy} onClick={() => run(add)}>
              Add a passkey
            </Button>
          </div>
        </Section>
      )}
      {account.ssoProviders.length === 0 && <SingleSignOn isInAccount />}
      {account.ssoProviders.length > 0 && (
        <Section
          title="Single sign-on"
          description={
            isSso
              ? "You have signed in with single sign-on. If you also have a password or a passkey here, sign in with it to change them."
              : SINGLE_SIGN_ON_HINT
          }
        >
          {account.ssoProviders.map(({ id, company, tenantId }) => (
            <Row key={id} name={company} description={tenantId} />
          ))}
        </Section>
      )}
      {services.length + linkable.length > 0 && (
        <Section title="Linked accounts">
          {services.map((service) => (
            <Row
              key={service}
              name={SERVICE_NAMES[service]}
              description="You can sign in with this account. Removing it signs your other devices out."
            >
              {!isSso && (hasPassword || services.length > 1) && (
                <Button size="small" disabled={isBusy} onClick={() => run(() => unlink(service))}>
                  Remove
                </Button>
              )}
            </Row>
          ))}
          {linkable.map((service) => (
            <Row key={service} name={SERVICE_NAMES[service]} description="Not linked.">
              <Button size="small" disabled={isBusy} onClick={() => run(() => link(service))}>
                Link {SERVICE_NAMES[service]}
              </Button>
            </Row>
          ))}
        </Section>
      )}
      {waiting !== null && (
        <Dialog title="Confirm that it is you" isForm onClose={() => setWaiting(null)}>
          <p>Your last sign-in was some time ago. Sign in again to change how you sign in.</p>
          <SignInForm
            action="Confirm"
            email={user.email}
            onSignedIn={async () => {
              setWaiting(null);
              run(() => withRecentSignIn(waiting.action));
            }}
          />
        </Dialog>
      )}
      {!isSso && hasPassword && <TwoFactor isOn={user.twoFactorEnabled === true} onChange={load} />}
      {!isSso && hasPassword && <ChangePassword onChange={load} />}
      <Section title="Devices">
        {sessions.map(({ id, userAgent, updatedAt, address, isCurrent }) => (
          <Row
            key={id}
            name={deviceName(userAgent)}
            description={`Last used ${formatDate(updatedAt)}${address === "" ? "" : ` from ${address}`}`}
          >
            {isCurrent ? (
              <span class="soft">This device</span>
            ) : (
              <Button size="small" disabled={isBusy} onClick={() => change("sessions/end", { id })}>
                Sign out
              </Button>
            )}
          </Row>
        ))}
        {sessions.length > 1 && (
          <div class="setting alone">
            <Button size="small" disabled={isBusy} onClick={() => change("sessions/end", { others: true })}>
              Sign out all other devices
            </Button>
          </div>
        )}
      </Section>
      {account.applications.length > 0 && (
        <Section
          title="Applications"
          description="These applications use sessions in your name. A new password, or signing out all other devices, also revokes them."
        >
          {account.applications.map(({ id, name, publisher, destination, tenantId, scopes, updatedAt }) => (
            <Row
              key={id}
              name={`${name} (${publisher ?? destination})`}
              description={`${tenantId} · ${scopes.join(", ")} · Last used ${formatDate(updatedAt)}`}
            >
              <Button size="small" aria-label={`Revoke ${name}`} disabled={isBusy} onClick={() => change("applications/revoke", { id })}>
                Revoke
              </Button>
            </Row>
          ))}
        </Section>
      )}
    </div>
  );
}

function Tenants({ tenants }: Pick<Account, "tenants">): JSX.Element {
  const open = (tenantId: string) => {
    chooseTenant(tenantId);
    openPage("");
  };
  return (
    <Section title="Tenant" description="What the console shows in this tab">
      {tenants.map(({ tenantId, role }) => (
        <Row key={tenantId} name={tenantId} description={role}>
          <Button size="small" aria-current={tenantId === chosenTenant()} onClick={() => open(tenantId)}>
            Open
          </Button>
        </Row>
      ))}
    </Section>
  );
}

function ChangePassword({ onChange }: { onChange: () => Promise<void> }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const [isDone, setDone] = useState(false);
  const submit = async ({ current = "", password = "" }: Readonly<Record<string, string>>) => {
    await auth("change-password", { currentPassword: current, newPassword: password });
    setOpen(false);
    setDone(true);
    await onChange();
  };
  return (
    <Section title="Password">
      <div class="setting">
        <p role="status">
          {isDone ? "The password was changed, and all other devices were signed out." : "A new password signs out all other devices."}
        </p>
        <Button size="small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          Change password
        </Button>
      </div>
      {isOpen && (
        <div class="padded">
          <Form action="Change password" onSubmit={submit}>
            <Field label="Current password" name="current" type="password" autoComplete="current-password" autoFocus />
            <NewPassword />
          </Form>
        </div>
      )}
    </Section>
  );
}

/** Reads everything that the page shows. Without a session, the person signs in first. */
async function loaded() {
  const signIn = await auth("get-session");
  if (signIn === null) {
    openPage("sign-in#account");
    return null;
  }
  const [{ sessions }, passkeys, ofPerson, { providers: ssoProviders }, ways, allowed] = await Promise.all([
    auth("sessions"),
    auth("passkey/list-user-passkeys"),
    tenants(),
    auth("providers/linked"),
    auth("services/linked"),
    auth("applications"),
  ]);
  return {
    user: signIn.user,
    // Such a session cannot change passkeys, codes or the password.
    isSso: Boolean(signIn.session.provider),
    sessions,
    passkeys,
    tenants: ofPerson,
    ssoProviders,
    ...ways,
    ...allowed,
  };
}

/** Returns browser and system of a device, as far as its user agent names them. */
function deviceName(userAgent: string): string {
  const browser = /Edg|Firefox|Chrome|Safari|diminuendo/i.exec(userAgent)?.[0];
  const system = /Windows|Android|iPhone|iPad|Mac|Linux/.exec(userAgent)?.[0];
  return [browser === "Edg" ? "Edge" : browser, system].filter((part) => part !== undefined).join(", ") || "Unknown device";
}

function formatDate(time: string): string {
  return new Date(time).toLocaleDateString(undefined, { dateStyle: "medium" });
}
