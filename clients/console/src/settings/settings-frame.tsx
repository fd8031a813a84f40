import type { ComponentChildren, JSX } from "preact";
import { identity } from "../gateway/client.ts";
import { stepUp } from "../gateway/step-up.ts";
import { Lazy } from "../ui/later.tsx";
import { PageHeader } from "../ui/page-header.tsx";
import { roleName } from "../ui/role-name.ts";
import { SettingsMenu } from "./settings-menu.tsx";

const loadStepUp = async () => (await import("../shell/step-up-dialog.tsx")).StepUpDialog;

/** Frame of all pages of the settings, with the way to those that the person may see. */
export function SettingsFrame({ children }: { children: ComponentChildren }): JSX.Element {
  const person = identity.value;
  return (
    <div class="plain-page">
      <PageHeader title="Settings">
        {person !== null && (
          <p class="soft cut">
            {person.email || person.userId} · {person.tenantId} · {roleName(person.customRole ?? person.role)}
          </p>
        )}
      </PageHeader>
      <div class="settings-body">
        <SettingsMenu />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
        <div class="scroller" tabIndex={0}>
          <div class="column settings">{children}</div>
        </div>
      </div>
      {stepUp.value !== null && <Lazy load={loadStepUp} properties={stepUp.value} />}
    </div>
  );
}
