import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { chooseTenant, chosenTenant } from "../page/tenant.ts";
import { accountText as text } from "../texts/account.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form, Problem, useAction } from "../ui/form.tsx";
import { AuthError, auth, currentSignIn, type User } from "./auth-client.ts";
import { NewPassword } from "./join-page.tsx";
import { addPasskey } from "./passkeys.ts";
import { go, type TenantOfPerson, tenants } from "./places.ts";
import { SignInForm } from "./sign-in-page.tsx";
import { SingleSignOn, type SsoProvider, ssoProblem } from "./single-sign-on.tsx";
import { leaveFor, type Service, socialProblem, useServices } from "./social-sign-in.tsx";
import { TwoFactor } from "./two-factor.tsx";

interface Account {
  readonly user: User;
  readonly sessions: readonly Session[];
  readonly passkeys: readonly { readonly id: string; readonly name?: string; readonly createdAt: string }[];
  readonly tenants: readonly TenantOfPerson[];
  readonly ssoProviders: readonly SsoProvider[];
  /** Whether the person has signed in with single sign-on. Such a session cannot change passkeys, codes or the password. */
  readonly isSso: boolean;
  readonly services: readonly Service[];
  readonly hasPassword: boolean;
}

interface Session {
  readonly id: string;
  readonly updatedAt: string;
  readonly address: string;
  readonly userAgent: string;
  readonly isCurrent: boolean;
}

/** Ways to sign in, and the devices that are signed in. */
export function AccountPage(): JSX.Element {
  const [account, setAccount] = useState<Account | null>(null);
  /** A change that waits for a recent sign-in. */
  const [waiting, setWaiting] = useState<{ readonly action: () => Promise<unknown> } | null>(null);
  const offered = useServices();
  const { run, isBusy, problem } = useAction();
  const load = async () => setAccount(await loaded());
  useEffect(() => run(load), []);
  const change = (path: string, body: object) =>
    run(async () => {
      await auth(path, body);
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
  const link = (service: Service) => withRecentSignIn(() => leaveFor(service, "services/link", location.href));
  const unlink = (provider: Service) => withRecentSignIn(() => auth("services/unlink", { provider }).then(load));
  const signOut = () =>
    run(async () => {
      await auth("sign-out", {});
      go("sign-in");
    });
  if (account === null) return <Problem message={problem} />;
  const { user, sessions, passkeys, isSso, hasPassword, services } = account;
  const linkable = isSso ? [] : offered.filter((service) => !services.includes(service));
  return (
    <div class="settings">
      <header>
        <h1>{text.account}</h1>
        <p class="soft">
          {user.name} · {user.email}
        </p>
        <Problem message={problem ?? socialProblem() ?? ssoProblem()} />
        <p class="actions">
          <a class="button" href="./">
            {text.backToConsole}
          </a>
          <button type="button" class="button" disabled={isBusy} onClick={signOut}>
            {text.signOut}
          </button>
        </p>
      </header>
      {account.tenants.length > 1 && <Tenants tenants={account.tenants} />}
      {!isSso && (
        <section>
          <h2>{text.passkeys}</h2>
          <p class="soft">{text.passkeysHint}</p>
          <div class="card rows">
            {passkeys.map(({ id, name, createdAt }) => (
              <Entry key={id} name={name || text.passkey} description={text.added(dateOf(createdAt))}>
                <button type="button" class="button small" disabled={isBusy} onClick={() => change("passkey/delete-passkey", { id })}>
                  {text.remove}
                </button>
              </Entry>
            ))}
            <div class="setting alone">
              <button type="button" class="button small" disabled={isBusy} onClick={() => run(add)}>
                {text.addPasskey}
              </button>
            </div>
          </div>
        </section>
      )}
      {account.ssoProviders.length === 0 && <SingleSignOn isInAccount />}
      {account.ssoProviders.length > 0 && (
        <section>
          <h2>{text.sso}</h2>
          <p class="soft">{isSso ? text.signedInWithSso : text.ssoHint}</p>
          <div class="card rows">
            {account.ssoProviders.map(({ id, company, tenantId }) => (
              <Entry key={id} name={company} description={tenantId} />
            ))}
          </div>
        </section>
      )}
      {services.length + linkable.length > 0 && (
        <section>
          <h2>{text.linkedAccounts}</h2>
          <div class="card rows">
            {services.map((service) => (
              <Entry key={service} name={text.services[service]} description={text.linkedHint}>
                {!isSso && (hasPassword || services.length > 1) && (
                  <button type="button" class="button small" disabled={isBusy} onClick={() => run(() => unlink(service))}>
                    {text.remove}
                  </button>
                )}
              </Entry>
            ))}
            {linkable.map((service) => (
              <Entry key={service} name={text.services[service]} description={text.unlinkedHint}>
                <button type="button" class="button small" disabled={isBusy} onClick={() => run(() => link(service))}>
                  {text.link(text.services[service])}
                </button>
              </Entry>
            ))}
          </div>
        </section>
      )}
      {waiting !== null && (
        <Dialog title={text.secondStep} isForm onClose={() => setWaiting(null)}>
          <p>{text.recentSignIn}</p>
          <SignInForm
            action={text.confirm}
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
      <section>
        <h2>{text.sessions}</h2>
        <div class="card rows">
          {sessions.map(({ id, userAgent, updatedAt, address, isCurrent }) => (
            <Entry key={id} name={deviceName(userAgent)} description={text.lastUsed(dateOf(updatedAt), address)}>
              {isCurrent ? (
                <span class="soft">{text.thisDevice}</span>
              ) : (
                <button type="button" class="button small" disabled={isBusy} onClick={() => change("sessions/end", { id })}>
                  {text.endSession}
                </button>
              )}
            </Entry>
          ))}
          {sessions.length > 1 && (
            <div class="setting alone">
              <button type="button" class="button small" disabled={isBusy} onClick={() => change("sessions/end", { others: true })}>
                {text.endOthers}
              </button>
            </div>
          )}
        </div>
      </section>
    </div>
  );
}

function Entry({ name, description, children }: { name: string; description: string; children?: ComponentChildren }): JSX.Element {
  return (
    <div class="setting">
      <div>
        <span>{name}</span>
        <p class="soft">{description}</p>
      </div>
      {children}
    </div>
  );
}

function Tenants({ tenants }: Pick<Account, "tenants">): JSX.Element {
  const open = (tenantId: string) => {
    chooseTenant(tenantId);
    go("");
  };
  return (
    <section>
      <h2>{text.tenant}</h2>
      <p class="soft">{text.tenantHint}</p>
      <div class="card rows">
        {tenants.map(({ tenantId, role }) => (
          <Entry key={tenantId} name={tenantId} description={role}>
            <button type="button" class="button small" aria-current={tenantId === chosenTenant()} onClick={() => open(tenantId)}>
              {text.open}
            </button>
          </Entry>
        ))}
      </div>
    </section>
  );
}

function ChangePassword({ onChange }: { onChange: () => Promise<void> }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const [isDone, setDone] = useState(false);
  const submit = async ({ current = "", password = "" }: Readonly<Record<string, string>>) => {
    await auth("change-password", { currentPassword: current, newPassword: password, revokeOtherSessions: true });
    setOpen(false);
    setDone(true);
    await onChange();
  };
  return (
    <section>
      <h2>{text.password}</h2>
      <div class="card rows">
        <div class="setting">
          <p role="status">{isDone ? text.passwordChanged : text.passwordEnds}</p>
          <button type="button" class="button small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {text.changePassword}
          </button>
        </div>
        {isOpen && (
          <div class="padded">
            <Form action={text.changePassword} onSubmit={submit}>
              <Field label={text.currentPassword} name="current" type="password" autoComplete="current-password" autoFocus />
              <NewPassword />
            </Form>
          </div>
        )}
      </div>
    </section>
  );
}

/** Reads everything that the page shows. Without a session, the person signs in first. */
async function loaded(): Promise<Account | null> {
  const signIn = await currentSignIn();
  if (signIn === null) {
    go("sign-in#account");
    return null;
  }
  const [{ sessions }, passkeys, ofPerson, { providers: ssoProviders }, ways] = await Promise.all([
    auth<Pick<Account, "sessions">>("sessions"),
    auth<Account["passkeys"]>("passkey/list-user-passkeys"),
    tenants(),
    auth<{ readonly providers: readonly SsoProvider[] }>("providers/linked"),
    auth<Pick<Account, "services" | "hasPassword">>("services/linked"),
  ]);
  return { user: signIn.user, isSso: Boolean(signIn.session.provider), sessions, passkeys, tenants: ofPerson, ssoProviders, ...ways };
}

/** Returns browser and system of a device, as far as its user agent names them. */
function deviceName(userAgent: string): string {
  const browser = /Edg|Firefox|Chrome|Safari|diminuendo/i.exec(userAgent)?.[0];
  const system = /Windows|Android|iPhone|iPad|Mac|Linux/.exec(userAgent)?.[0];
  return [browser === "Edg" ? "Edge" : browser, system].filter((part) => part !== undefined).join(", ") || text.unknownDevice;
}

function dateOf(time: string): string {
  return new Date(time).toLocaleDateString(undefined, { dateStyle: "medium" });
}
