import type { JSX } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import type { ListedModel, NewAgent } from "#sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { rest } from "../gateway/rest.ts";
import { withRecentSignIn } from "../gateway/sign-in/step-up.ts";
import { number } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { TextField } from "../ui/fields.tsx";
import { Checkbox } from "../ui/form.tsx";
import { AgentForm, KeyField, PLAIN_INPUT, type Target } from "./agent-form.tsx";
import { baseUrlOf, titleOfServer, withModel } from "./definitions.ts";
import type { Provider } from "./providers.ts";

/** The form of an agent with a language model: first the address and the key, then one of the models that they give access to. */
export function ModelForm({ target, provider }: { target: Target; provider: Provider }): JSX.Element {
  const { stored } = target;
  const [url, setUrl] = useState(stored?.url ?? "");
  const [key, setKey] = useState("");
  const [model, setModel] = useState(stored?.model ?? "");
  const [title, setTitle] = useState(stored?.title ?? "");
  const [offersOthers, setOffersOthers] = useState(stored === undefined || stored.models !== undefined);
  /** Null until the provider has answered, or the person types the model. */
  const [listed, setListed] = useState<readonly ListedModel[] | null>(stored === undefined ? null : []);
  const api = stored?.api ?? provider.api;
  const base = url.trim() === stored?.url ? stored.url : baseUrlOf(url);
  const address = base === "" ? {} : { url: base };
  // The stored key was given for the stored address.
  const credential = base === (stored?.url ?? "") ? stored?.apiKey : undefined;
  const list = async () => {
    if (api === "ensemble") return;
    const access = key !== "" ? { apiKey: key } : credential === undefined ? {} : { credential };
    const { items } = (await rest.modelLists.create({ body: { api, ...address, ...access } })).body;
    setListed(items);
    setModel((chosen) => chosen || (items[0]?.model ?? ""));
  };
  useEffect(() => {
    // Without a list the model can still be typed, and the test reports what is wrong.
    if (stored !== undefined) list().catch(() => undefined);
  }, []);
  const usualTitle = (provider.needsUrl && titleOfServer(base, model)) || provider.name;
  const definitionOf = (): NewAgent => {
    const { url: _url, apiKey, ...kept } = stored ?? {};
    const keys = {
      ...(key === "" ? {} : { key }),
      ...(apiKey !== undefined && (key !== "" || credential !== undefined) ? { apiKey } : {}),
    };
    return withModel({ ...kept, api, ...address, ...keys, title: title.trim() || usualTitle }, model.trim(), listed ?? [], offersOthers);
  };
  return (
    <AgentForm
      target={target}
      heading={provider.needsUrl ? "Connect a server" : `Connect ${provider.name}`}
      definitionOf={definitionOf}
      before={listed === null ? { action: "Show models", busy: "Asking for the models…", run: () => withRecentSignIn(list) } : undefined}
      alternative={<Button onClick={() => setListed([])}>Type a model instead</Button>}
    >
      {provider.exampleUrl !== undefined && (
        <TextField
          label="URL"
          hint={
            provider.needsUrl
              ? "The base address, as the gateway's machine reaches it. It often ends in /v1."
              : "Leave it empty for the usual address."
          }
          value={url}
          onChange={setUrl}
          input={{
            type: "url",
            class: "input mono",
            required: provider.needsUrl === true,
            placeholder: provider.exampleUrl,
            ...PLAIN_INPUT,
          }}
        />
      )}
      <KeyField
        label={provider.keyPage === undefined ? "API key (optional)" : "API key"}
        hint={credential === undefined ? "It is stored encrypted, and not shown again." : "Leave it empty to keep the stored key."}
        isRequired={provider.keyPage !== undefined && stored === undefined}
        keyPage={provider.keyPage}
        value={key}
        onChange={setKey}
      />
      {listed !== null && (
        <>
          <ModelField listed={listed} value={model} hasFocus={stored === undefined} onChange={setModel} />
          {(listed.length > 1 || stored?.models !== undefined) && (
            <Checkbox checked={offersOthers} onChange={setOffersOthers}>
              Let tasks choose the other models, too
            </Checkbox>
          )}
          <TextField
            label="Name"
            value={title}
            onChange={setTitle}
            input={{ required: false, maxLength: SCALARS.AgentTitle.maxLength, placeholder: usualTitle }}
          />
        </>
      )}
    </AgentForm>
  );
}

interface ModelFieldProps {
  readonly listed: readonly ListedModel[];
  readonly value: string;
  /** Whether it takes the focus when it appears. */
  readonly hasFocus: boolean;
  readonly onChange: (model: string) => void;
}

/** The name of a model, above the provider's list. Typing narrows the list. */
function ModelField({ listed, value, hasFocus, onChange }: ModelFieldProps): JSX.Element {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [search, setSearch] = useState("");
  useEffect(() => {
    if (!hasFocus) return;
    input.current?.focus();
    input.current?.select();
  }, []);
  const found = listed.filter(({ model, title }) => containsWords(`${model} ${title}`, search));
  const type = (typed: string) => {
    setSearch(typed);
    onChange(typed);
  };
  return (
    <div class="field">
      <label for={id}>Model</label>
      <input
        ref={input}
        id={id}
        class="input mono"
        required
        maxLength={SCALARS.AgentModelName.maxLength}
        placeholder={listed.length > 0 ? "Search, or type a name" : undefined}
        value={value}
        onInput={({ currentTarget }) => type(currentTarget.value)}
        {...PLAIN_INPUT}
      />
      {listed.length > 0 && found.length === 0 && <span class="soft">No listed model matches. The name is used as you typed it.</span>}
      {found.length > 0 && (
        <fieldset class="model-list" aria-label="Models of the provider">
          {found.map(({ model, title, contextTokens }) => (
            <label key={model}>
              <input type="radio" name={id} checked={model === value} onChange={() => onChange(model)} />
              <span class="cut">{title}</span> {title !== model && <code class="soft cut">{model}</code>}{" "}
              {contextTokens !== undefined && <small class="soft">{number(contextTokens)} tokens</small>}
            </label>
          ))}
        </fieldset>
      )}
    </div>
  );
}
