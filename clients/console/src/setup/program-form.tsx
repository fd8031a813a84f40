import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { AgentProgram, NewAgent } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { setupText as text } from "../texts/setup.ts";
import { Choice } from "../ui/fields.tsx";
import { Field } from "../ui/form.tsx";
import { LinesField, linesOf, pairsOf } from "../ui/lines-field.tsx";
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
    <AgentForm target={target} heading={text.connect(program.name)} definitionOf={definitionOf}>
      {program.credentials.length > 1 && (
        <Choice label={text.keyKind} value={name} choices={program.credentials.map((each) => [each, each] as const)} onChange={setName} />
      )}
      <KeyField
        label={text.key}
        hint={isStored ? text.sharedKey(name) : `${text.keyHint} ${text.programKey}`}
        isRequired={!isStored}
        value={key}
        onChange={setKey}
      />
      <Field
        label={text.name}
        name="title"
        required={false}
        maxLength={SCALARS.AgentTitle.maxLength}
        placeholder={program.name}
        defaultValue={stored?.title}
      />
      {!program.installed && <p class="soft">{text.firstDownload(program.version)}</p>}
    </AgentForm>
  );
}

/** The form of a program that is not listed. */
export function CommandForm({ target }: { target: Target }): JSX.Element {
  const { stored } = target;
  const definitionOf = (data: FormData): NewAgent => {
    const field = (name: string) => String(data.get(name)).trim();
    const keys = pairsOf(field("keys"), "=", text.keys);
    return {
      ...stored,
      title: field("title"),
      command: field("command"),
      args: linesOf(field("args")),
      ...(Object.keys(keys).length === 0 ? {} : { keys }),
    };
  };
  return (
    <AgentForm target={target} heading={text.connectCommand} definitionOf={definitionOf}>
      <Field label={text.name} name="title" maxLength={SCALARS.AgentTitle.maxLength} defaultValue={stored?.title} />
      <Field
        label={text.program}
        hint={text.programHint}
        name="command"
        class="input mono"
        defaultValue={stored?.command}
        {...PLAIN_INPUT}
      />
      <LinesField label={text.args} hint={text.argsHint} name="args" lines={stored?.args} />
      <LinesField label={text.keys} hint={text.keysHint} name="keys" />
    </AgentForm>
  );
}
