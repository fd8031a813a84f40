import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { identity } from "../gateway/client.ts";
import { stepUp } from "../gateway/sign-in/step-up.ts";
import { useMaySee } from "../gateway/use-may-see.ts";
import { roleName } from "../page/role-name.ts";
import { menuPages, route } from "../page/router.ts";
import { SETTINGS_GROUPS } from "../page-declaration.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { PageHeader } from "../ui/page-header.tsx";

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

/** Links to the pages of the settings that the person may see, in groups. On a narrow screen a button unfolds them. */
function SettingsMenu(): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const maySee = useMaySee();
  const all = menuPages();
  const current = all.find(({ to }) => to.page === route.value.page);
  const title = current?.titleInGroup ?? current?.title;
  const pages = all.filter((page) => maySee(page) || page === current);
  return (
    <nav class={`settings-menu ${isOpen ? "open" : ""}`} aria-label="Settings">
      <Button variant="plain" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {current?.group !== title && <span class="soft">{current?.group}</span>} {title}
        <Icon name="open" />
      </Button>
      {SETTINGS_GROUPS.map((group) => {
        const members = pages.filter((page) => page.group === group);
        return (
          members.length > 0 && (
            // biome-ignore lint/a11y/useSemanticElements: a fieldset is for the controls of a form
            <div key={group} class="pages" role="group" aria-label={group}>
              <p aria-hidden="true">{group}</p>
              {members.map((page) => (
                <Link key={page.to.page} to={page.to} aria-current={page === current ? "page" : undefined} onOpen={() => setOpen(false)}>
                  {page.titleInGroup ?? page.title}
                </Link>
              ))}
            </div>
          )
        );
      })}
    </nav>
  );
}
