import type { ComponentChildren, JSX } from "preact";
import { identity } from "../gateway/client.ts";
import { stepUp } from "../gateway/step-up.ts";
import { useMaySee } from "../gateway/use-may-see.ts";
import { menuPages, route } from "../page/router.ts";
import { roleName } from "../texts/en.ts";
import { settingsText as text } from "../texts/settings.ts";
import { Later } from "../ui/later.tsx";
import { Link } from "../ui/link.tsx";
import { PageHeader } from "../ui/page-header.tsx";

const loadStepUp = async () => (await import("../shell/step-up-dialog.tsx")).StepUpDialog;

/** Frame of all pages of the settings, with the way to those that the person may see. */
export function SettingsFrame({ children }: { children: ComponentChildren }): JSX.Element {
  const person = identity.value;
  const { page: current } = route.value;
  const maySee = useMaySee();
  const pages = menuPages().filter((page) => page.isTab && (maySee(page) || page.to.page === current));
  const tabs = (
    <nav class="tabs all" aria-label={text.settings}>
      {pages.map(({ to, title }) => (
        <Link key={to.page} to={to} aria-current={to.page === current ? "page" : undefined}>
          {to.page === "settings" ? text.general : title}
        </Link>
      ))}
    </nav>
  );
  return (
    <div class="plain-page">
      <PageHeader title={text.settings} tabs={tabs}>
        {person !== null && (
          <p class="soft cut">
            {text.signedInAs(person.email || person.userId, person.tenantId, roleName(person.customRole ?? person.role))}
          </p>
        )}
      </PageHeader>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div class="scroller" tabIndex={0}>
        <div class="column settings">{children}</div>
      </div>
      {stepUp.value !== null && <Later load={loadStepUp} properties={stepUp.value} />}
    </div>
  );
}
