import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { McpServerConfig, McpTransport, TenantMcpServer } from "#sdk";
import { mcpText as text } from "../texts/mcp.ts";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";
import { LinesField, linesOf, pairsOf } from "../ui/lines-field.tsx";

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
        ? { type, command: command.trim(), args: linesOf(args), env: pairsOf(env, "=", text.env) }
        : { type, url, headers: pairsOf(headers, ":", text.headers) };
    const values = config.env ?? config.headers;
    const missing = stored?.secretNames.find((secret) => values[secret] === "");
    if (missing !== undefined) throw new Error(text.lacksValue(missing));
    await onSave(stored?.name ?? name, config);
  };
  const isOfProgram = stored?.type === "stdio";
  const variables = isOfProgram ? stored.secretNames.map((name) => `${name}=`) : [];
  const headerLines = isOfProgram ? [] : stored?.secretNames.map((name) => `${name}: `);
  return (
    <Form action={text.save} onSubmit={submit}>
      {stored !== undefined && <p class="soft">{type === "stdio" ? text.enterArgumentsAgain : text.enterUrlAgain}</p>}
      {stored === undefined && (
        <Field label={text.name} hint={text.nameHint} name="name" pattern="[A-Za-z0-9][A-Za-z0-9_\-]*" maxLength={64} {...PLAIN_INPUT} />
      )}
      <Choice label={text.transport} value={type} choices={entriesOf(text.transports)} onChange={setType} />
      {type === "stdio" && (
        <Field label={text.command} hint={text.commandHint} name="command" defaultValue={stored?.command} {...PLAIN_INPUT} />
      )}
      {type === "stdio" && <LinesField label={text.args} hint={text.argsHint} name="args" />}
      {type === "stdio" && <LinesField label={text.env} hint={text.envHint} name="env" lines={variables} />}
      {type !== "stdio" && (
        <Field label={text.url} name="url" type="url" placeholder={stored?.origin && `${stored.origin}/…`} {...PLAIN_INPUT} />
      )}
      {type !== "stdio" && <LinesField label={text.headers} hint={text.headersHint} name="headers" lines={headerLines} />}
    </Form>
  );
}
