import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { AgentProgram, NewAgent } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { Choice } from "../ui/fields.tsx";
import { Field } from "../ui/form.tsx";
import { LinesField, nonEmptyLines, pairsOf } from "../ui/lines-field.tsx";
import { useCredentials } from "../ui/use-lists.ts";
import { AgentForm, KeyField, PLAIN_INPUT, type Target } from "./agent-form.tsx";

/** The form of a listed program, which needs one of its keys. */
export function ProgramForm({ target, program }: { target: Target; program: AgentProgram }): JSX.Element {
  const { stored } = target;
  const previous = program.credentials.find((name) => stored?.credentials?.includes(name));
  const [name, setName] = useState(previous ?? program.credentials[0] ?? "");
  const [key, setKey] = useState("");
  const credentials = useCredentials().value;
  const isStored = credentials?.some((credential) => credential.name === name) === true;
  const definitionOf = (data: FormData): NewAgent => ({
    ...stored,
    programId: program.id,
    title: String(data.get("title")).trim() || program.name,
    credentials: [name, ...(stored?.credentials ?? []).filter((other) => other !== previous && other !== name)],
    ...(key === "" ? {} : { keys: { [name]: key } }),
  });
  return (
    <AgentForm target={target} heading={`Connect ${program.name}`} definitionOf={definitionOf} replacesKey={isStored}>
      {program.credentials.length > 1 && (
        <Choice label="Kind of key" value={name} choices={program.credentials.map((each) => [each, each] as const)} onChange={setName} />
      )}
      <KeyField
        label="API key"
        hint={
          isStored
            ? `${name} is stored already. Leave the field empty to use it. A new key replaces it for all agents.`
            : `It is stored encrypted as ${name}, and not shown again. The program does not use a sign-in of the gateway's machine.`
        }
        isRequired={!isStored}
        value={key}
        onChange={setKey}
      />
      <Field
        label="Name"
        name="title"
        required={false}
        maxLength={SCALARS.AgentTitle.maxLength}
        placeholder={program.name}
        defaultValue={stored?.title}
      />
      {!program.usesOwnCommand && program.installedVersion === undefined && (
        <p class="soft">The first start installs version {program.version}. If that takes longer than the test waits, test again.</p>
      )}
    </AgentForm>
  );
}

/** The form of a program that is not listed. */
export function CommandForm({ target }: { target: Target }): JSX.Element {
  const { stored } = target;
  const definitionOf = (data: FormData): NewAgent => {
    const field = (name: string) => String(data.get(name)).trim();
    const keys = pairsOf(field("keys"), "=", "Keys");
    return {
      ...stored,
      title: field("title"),
      command: field("command"),
      args: nonEmptyLines(field("args")),
      ...(Object.keys(keys).length === 0 ? {} : { keys }),
    };
  };
  return (
    <AgentForm target={target} heading="Connect a program" definitionOf={definitionOf}>
      <Field label="Name" name="title" maxLength={SCALARS.AgentTitle.maxLength} defaultValue={stored?.title} />
      <Field
        label="Program"
        hint="It runs on the gateway's machine, and speaks the Agent Client Protocol."
        name="command"
        class="input mono"
        defaultValue={stored?.command}
        {...PLAIN_INPUT}
      />
      <LinesField label="Arguments" hint="One per line." name="args" lines={stored?.args} />
      <LinesField
        label="Keys"
        hint="One per line, as NAME=value. Each is stored as the tenant's credential of that name, and not shown again."
        name="keys"
      />
    </AgentForm>
  );
}
