import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { McpOAuthConfig, McpTransport, TenantMcpServer, TenantMcpServerConfig } from "#sdk";
import { ROOT } from "../page/root.ts";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { LinesField, nonEmptyLines, pairsOf } from "../ui/lines-field.tsx";

const TRANSPORTS = { http: "HTTP", stdio: "Program (stdio)", sse: "Server-sent events (SSE)" };

const SIGN_INS = { headers: "None, or a token in a header", oauth: "OAuth, for each member" };

const PLAIN_INPUT = { class: "input mono", autoComplete: "off", autoCapitalize: "none", spellcheck: false } as const;

interface ServerFormProps {
  /** The server that is replaced. The gateway does not return what may be secret. */
  readonly stored?: TenantMcpServer | undefined;
  /** Only servers of the tenant can have OAuth. */
  readonly isOfTenant?: boolean;
  readonly onSave: (name: string, config: TenantMcpServerConfig) => Promise<void>;
}

/** The fields of an MCP server. */
export function ServerForm({ stored, isOfTenant = false, onSave }: ServerFormProps): JSX.Element {
  const [type, setType] = useState<McpTransport>(stored?.type ?? "http");
  const [signIn, setSignIn] = useState<keyof typeof SIGN_INS>(stored?.oauth === undefined ? "headers" : "oauth");
  const [name, setName] = useState(stored?.name ?? "");
  const hasOAuth = type === "http" && signIn === "oauth";
  const submit = async (fields: Readonly<Record<string, string>>) => {
    const { command = "", args = "", env = "", url = "", headers = "" } = fields;
    const config =
      type === "stdio"
        ? { type, command: command.trim(), args: nonEmptyLines(args), env: pairsOf(env, "=", "Environment variables") }
        : { type, url, headers: pairsOf(headers, ":", "Headers") };
    const values = config.env ?? config.headers;
    const missing = stored?.secretNames.find((secret) => values[secret] === "");
    if (missing !== undefined) throw new Error(`Enter the value of ${missing} again, or remove its line.`);
    await onSave(name, hasOAuth ? { ...config, oauth: oauthOf(fields, stored) } : config);
  };
  const isOfProgram = stored?.type === "stdio";
  const variables = isOfProgram ? stored.secretNames.map((name) => `${name}=`) : [];
  const headerLines = isOfProgram ? [] : stored?.secretNames.map((name) => `${name}: `);
  return (
    <Form action="Save" onSubmit={submit}>
      {stored !== undefined && (
        <p class="soft">
          {type === "stdio"
            ? "The arguments and the values of variables may be secret, so they are not shown. Enter them again."
            : "The URL and the values of headers may be secret, so they are not shown. Enter them again."}
        </p>
      )}
      {stored === undefined && (
        <Field
          label="Name"
          hint="Letters, digits, _ and -. A server of the same name is replaced."
          name="name"
          pattern="[A-Za-z0-9][A-Za-z0-9_\-]*"
          maxLength={64}
          onInput={({ currentTarget }) => setName(currentTarget.value)}
          {...PLAIN_INPUT}
        />
      )}
      <Choice label="Transport" value={type} choices={entriesOf(TRANSPORTS)} onChange={setType} />
      {type === "stdio" && (
        <Field
          label="Program"
          hint="It runs on the gateway's machine, in the workspace of the session. For example npx."
          name="command"
          defaultValue={stored?.command}
          {...PLAIN_INPUT}
        />
      )}
      {type === "stdio" && <LinesField label="Arguments" hint="One per line." name="args" />}
      {type === "stdio" && (
        <LinesField
          label="Environment variables"
          hint="One per line, as NAME=value. They are stored encrypted, and not shown again."
          name="env"
          lines={variables}
        />
      )}
      {type !== "stdio" && (
        <Field label="URL" name="url" type="url" placeholder={stored?.origin && `${stored.origin}/…`} {...PLAIN_INPUT} />
      )}
      {type === "http" && isOfTenant && <Choice label="Sign-in" value={signIn} choices={entriesOf(SIGN_INS)} onChange={setSignIn} />}
      {type === "http" && !isOfTenant && <p class="soft">Add a server that needs OAuth under Settings, MCP servers instead.</p>}
      {hasOAuth && <OAuthFields name={name || "NAME"} oauth={stored?.oauth} />}
      {type !== "stdio" && (
        <LinesField
          label="Headers"
          hint="One per line, as Name: value. They are stored encrypted, and not shown again."
          name="headers"
          lines={headerLines}
        />
      )}
    </Form>
  );
}

function OAuthFields({ name, oauth }: { name: string; oauth: TenantMcpServer["oauth"] }): JSX.Element {
  const optional = { ...PLAIN_INPUT, required: false };
  const hint = `Only if the provider requires a registered client. Its redirect URI is ${ROOT.href}settings/mcp-servers/${name}`;
  return (
    <>
      {oauth !== undefined && <p class="soft">A change of the URL, the client ID, the scopes or the issuer disconnects all members.</p>}
      <Field label="Client ID (optional)" hint={hint} name="clientId" defaultValue={oauth?.clientId} {...optional} />
      <Field label="Client secret (optional)" name="clientSecret" type="password" {...optional} autoComplete="new-password" />
      <Field
        label="Scopes (optional)"
        hint="Separate the scopes with spaces. By default, the gateway requests those that the server asks for."
        name="scope"
        defaultValue={oauth?.scope}
        {...optional}
      />
      <Field
        label="Issuer (optional)"
        hint="Only this authorization server may be used. By default, it is that of the first connection."
        name="issuer"
        defaultValue={oauth?.issuer}
        {...optional}
      />
    </>
  );
}

/** @throws Error if the secret of the stored client would be lost */
function oauthOf(fields: Readonly<Record<string, string>>, stored: TenantMcpServer | undefined): McpOAuthConfig {
  const [clientId, clientSecret, scope, issuer] = ["clientId", "clientSecret", "scope", "issuer"].map((field) => fields[field]?.trim());
  if (stored?.oauth?.hasClientSecret && clientId === stored.oauth.clientId && !clientSecret)
    throw new Error("Enter the client secret again.");
  return { ...(clientId && { clientId }), ...(clientSecret && { clientSecret }), ...(scope && { scope }), ...(issuer && { issuer }) };
}
