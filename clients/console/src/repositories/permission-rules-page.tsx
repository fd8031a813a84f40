import type { JSX } from "preact";
import type { PermissionRule } from "#sdk";
import { ruleText } from "../../../shared/rule-text.ts";
import { visibleText } from "../content/visible-text.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { rest } from "../gateway/rest.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { containsWords } from "../ui/contains-words.ts";
import { ListSection } from "../ui/list-section.tsx";
import { PAGE, useListed } from "../ui/use-lists.ts";

/** The commands and tools that the person has always allowed. */
export function PermissionRulesPage(): JSX.Element {
  const rules = useListed(() => Array.fromAsync(rest.permissionRules.list({ limit: PAGE })));
  const withdraw = ({ id: ruleId }: PermissionRule) => attempt(rest.permissionRules.delete({ ruleId }).finally(rules.reload));
  return (
    <SettingsFrame>
      <ListSection
        title="Always allowed"
        description="In your turns, the agent does this without asking, in every session of the repository."
        list={rules}
        empty="Nothing yet. Answer a request with “don't ask again” to add a rule."
        searchLabel="Find a rule"
        matches={({ pattern, repositoryName }, search) => containsWords(`${pattern} ${repositoryName}`, search)}
      >
        {(rule) => (
          <div key={rule.id} class="setting wraps">
            <div class="repository">
              <code>{visibleText(ruleText(rule))}</code>
              <p class="soft">
                {[rule.repositoryName, agentTitle(rule.agentType), ago(Date.parse(rule.createdAt), now.value)].join(" · ")}
              </p>
            </div>
            <Button size="small" aria-label={`Withdraw ${rule.pattern}`} onClick={() => withdraw(rule)}>
              Withdraw
            </Button>
          </div>
        )}
      </ListSection>
    </SettingsFrame>
  );
}
