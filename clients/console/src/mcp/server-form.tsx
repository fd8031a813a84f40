import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { McpServerConfig, McpTransport } from "#sdk";
import { mcpText as text } from "../texts/mcp.ts";
import { Choice, entriesOf } from "../ui/fields.tsx";
import { Field, Form } from "../ui/form.tsx";

const PLAIN_INPUT = { class: "input mono", autoComplete: "off", autoCapitalize: "none", spellcheck: false } as const;

/** The fields of a new MCP server. */
export function ServerForm({ onSave }: { onSave: (name: string, config: McpServerConfig) => Promise<void> }): JSX.Element {
  const [type, setType] = useState<McpTransport>("http");
  const submit = async ({ name = "", command = "", args = "", env = "", url = "", headers = "" }: Readonly<Record<string, string>>) => {
    const config =
      type === "stdio"
        ? { type, command: command.trim(), args: linesOf(args), env: pairsOf(env, "=", text.env) }
        : { type, url, headers: pairsOf(headers, ":", text.headers) };
    await onSave(name, config);
  };
  return (
    <Form action={text.save} onSubmit={submit}>
      <Field label={text.name} hint={text.nameHint} name="name" pattern="[A-Za-z0-9][A-Za-z0-9_\-]*" maxLength={64} {...PLAIN_INPUT} />
      <Choice label={text.transport} value={type} choices={entriesOf(text.transports)} onChange={setType} />
      {type === "stdio" && <Field label={text.command} hint={text.commandHint} name="command" {...PLAIN_INPUT} />}
      {type === "stdio" && <LinesField label={text.args} hint={text.argsHint} name="args" />}
      {type === "stdio" && <LinesField label={text.env} hint={text.envHint} name="env" />}
      {type !== "stdio" && <Field label={text.url} name="url" type="url" {...PLAIN_INPUT} />}
      {type !== "stdio" && <LinesField label={text.headers} hint={text.headersHint} name="headers" />}
    </Form>
  );
}

function LinesField({ label, hint, name }: { label: string; hint: string; name: string }): JSX.Element {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <textarea id={id} name={name} rows={2} aria-describedby={`${id}-hint`} {...PLAIN_INPUT} />
      <span id={`${id}-hint`} class="soft">
        {hint}
      </span>
    </div>
  );
}

function linesOf(lines: string): string[] {
  return lines.split("\n").flatMap((line) => line.trim() || []);
}

/** Reads lines of names and values. @throws Error with a message for the person */
function pairsOf(lines: string, separator: string, label: string): Record<string, string> {
  return Object.fromEntries(
    linesOf(lines).map((line, index) => {
      const at = line.indexOf(separator);
      if (at < 1) throw new Error(text.lacksSeparator(label, index + 1, separator));
      return [line.slice(0, at).trim(), line.slice(at + 1).trim()];
    }),
  );
}
