import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { McpServerConfig, McpTransport, TenantMcpServer } from "#sdk";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { LinesField, nonEmptyLines, pairsOf } from "../ui/lines-field.tsx";

const TRANSPORTS = { http: "HTTP", stdio: "Program (stdio)", sse: "Server-sent events (SSE)" };

const PLAIN_INPUT = { class: "input mono", autoComplete: "off", autoCapitalize: "none", spellcheck: false } as const;

interface ServerFormProps {
  /** The server that is replaced. The gateway does not return what may be secret. */
  readonly stored?: TenantMcpServer | undefined;
  readonly onSave: (name: string, config: McpServerConfig) => Promise<void>;
}

/** The fields of an MCP server. */
export function ServerForm({ stored, onSave }: ServerFormProps): JSX.Element {
  const [type, setType] = useState<McpTransport>(stored?.type ?? "http");
  const submit = async ({ name = "", command = "", args = "", env = "", url = "", headers = "" }: Readonly<Record<string, string>>) => {
    const config =
      type === "stdio"
        ? { type, command: command.trim(), args: nonEmptyLines(args), env: pairsOf(env, "=", "Environment variables") }
        : { type, url, headers: pairsOf(headers, ":", "Headers") };
    const values = config.env ?? config.headers;
    const missing = stored?.secretNames.find((secret) => values[secret] === "");
    if (missing !== undefined) throw new Error(`Enter the value of ${missing} again, or remove its line.`);
    await onSave(stored?.name ?? name, config);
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
