import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NotificationSettings } from "#sdk";
import { may } from "../gateway/client.ts";
import { Row, Section } from "../settings/row.tsx";
import { Field, Form } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { Toggle } from "../ui/toggle.tsx";
import type { ChangeSettings } from "./channel-list.tsx";

const DEFAULT_QUIET_HOURS = { from: "22:00", to: "07:00", exceptRequests: true };

/** Time zone of this browser, which is that of the person until they choose another one. */
const OWN_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Hours in which the person is left alone. */
export function QuietHoursForm({ settings, onChange }: { settings: NotificationSettings; onChange: ChangeSettings }): JSX.Element {
  const [isOn, setOn] = useState(settings.quietHours !== undefined);
  const { from, to, exceptRequests } = settings.quietHours ?? DEFAULT_QUIET_HOURS;
  const zone = settings.quietHours === undefined ? OWN_ZONE : (settings.timeZone ?? OWN_ZONE);
  const toggle = async (next: boolean) => {
    setOn(next);
    if (!next && settings.quietHours !== undefined) await onChange({ quietHours: null });
  };
  return (
    <Section title="Quiet hours" description="Emails, push messages and webhooks wait until they end.">
      <Row name="Quiet hours">
        <Toggle label="Quiet hours" isOn={isOn} isDisabled={!may("config:write")} onChange={(next) => void toggle(next)} />
      </Row>
      {isOn && (
        <div class="setting quiet-hours">
          <Form
            action="Save"
            onSubmit={(values) =>
              onChange({
                quietHours: {
                  from: values["from"] ?? from,
                  to: values["to"] ?? to,
                  exceptRequests: values["exceptRequests"] !== undefined,
                },
                timeZone: values["timeZone"] ?? zone,
              })
            }
          >
            <Field label="From" name="from" type="time" defaultValue={from} />
            <Field label="To" name="to" type="time" defaultValue={to} />
            <SelectField
              label="Time zone"
              name="timeZone"
              value={zone}
              choices={Intl.supportedValuesOf("timeZone").map((name) => [name, name])}
            />
            <label class="choice">
              <input type="checkbox" name="exceptRequests" defaultChecked={exceptRequests === true} />
              Notify me anyway when somebody waits for me
            </label>
          </Form>
        </div>
      )}
    </Section>
  );
}
