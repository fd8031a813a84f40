import type { ComponentChildren, JSX } from "preact";
import { identity, may } from "../gateway/client.ts";
import { stepUp } from "../gateway/step-up.ts";
import { route } from "../page/router.ts";
import { roleName, text } from "../texts/en.ts";
import { Later } from "../ui/later.tsx";
import { Link } from "../ui/link.tsx";
import { PageHeader } from "../ui/page-header.tsx";
import { useIsOperator } from "./use-is-operator.ts";

const loadStepUp = async () => (await import("../shell/step-up-dialog.tsx")).StepUpDialog;

/** Frame of all pages of the settings, with the way to those that the person may see. */
export function SettingsFrame({ children }: { children: ComponentChildren }): JSX.Element {
  const person = identity.value;
  const { page: current } = route.value;
  const isOperator = useIsOperator();
  const pages = [
    { page: "settings", name: text.general, isShown: true },
    { page: "notifications", name: text.notifications, isShown: may("config:read") },
    { page: "projects", name: text.projects, isShown: may("project:read") },
    { page: "agents", name: text.agents, isShown: may("session:read") },
    { page: "members", name: text.members, isShown: may("member:read") },
    { page: "roles", name: text.rolesPage, isShown: may("member:read") },
    { page: "skills", name: text.skills, isShown: may("skill:read") },
    { page: "uploads", name: text.filesPage, isShown: may("file:read") },
    { page: "keys", name: text.apiKeys, isShown: may("config:write") },
    { page: "credentials", name: text.credentials, isShown: may("credential:read") },
    { page: "usage", name: text.usage, isShown: may("billing:read") },
    { page: "integrations", name: text.integrations, isShown: may("config:read") },
    { page: "jobs", name: text.jobs, isShown: may("automation:read") },
    { page: "webhooks", name: text.webhooks, isShown: may("integration:manage") },
    { page: "importExport", name: text.importExport, isShown: may("session:read") },
    { page: "audit", name: text.audit, isShown: may("audit:read") },
    { page: "tenants", name: text.tenants, isShown: isOperator },
    { page: "gateways", name: text.gateways, isShown: isOperator },
  ] as const;
  const tabs = (
    <nav class="tabs all" aria-label={text.settings}>
      {pages.map(({ page, name, isShown }) =>
        isShown || page === current ? (
          <Link key={page} to={{ page }} aria-current={page === current ? "page" : undefined}>
            {name}
          </Link>
        ) : null,
      )}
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
