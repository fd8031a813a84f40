import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import type { JoinedRoom } from "#sdk";
import { Button } from "../ui/button.tsx";
import { TextField } from "../ui/fields.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { requested } from "../ui/requested.ts";
import { readEventData } from "./event-data.ts";

/** Sends an event to a room. */
export function SendForm({ room }: { room: JoinedRoom }): JSX.Element {
  const names = room.joined.room.eventNames.filter((name) => name !== "*");
  const [name, setName] = useState(names[0] ?? "message");
  const [typed, setTyped] = useState("");
  const { run, isBusy, problem } = useAction();
  const list = useId();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (isBusy) return;
    run(async () => {
      await requested(() => room.trigger(name.trim(), readEventData(typed)));
      // The person may have begun the next one.
      setTyped((now) => (now.startsWith(typed) ? now.slice(typed.length) : now));
    });
  };
  return (
    <form class="room-send" aria-label="Send an event" onSubmit={submit}>
      <Problem message={problem} />
      <TextField label="Event name" value={name} onChange={setName} input={{ list, maxLength: 64, autocapitalize: "none" }} />
      <datalist id={list}>
        {names.map((each) => (
          <option key={each} value={each} />
        ))}
      </datalist>
      <TextField
        label="Data"
        value={typed}
        onChange={setTyped}
        input={{ required: false, placeholder: 'Text, or JSON such as {"x": 1}', autocomplete: "off", dir: "auto" }}
      />
      <Button type="submit" variant="primary">
        Send
      </Button>
    </form>
  );
}
