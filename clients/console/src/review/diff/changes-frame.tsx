import { computed } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { isPhone } from "../../page/layout.ts";
import { prefer, preferences } from "../../page/preferences.ts";
import { Switch } from "../../ui/switch.tsx";

/** Whether diffs show both versions side by side. */
export const isSplit = computed(() => preferences.value.splitDiff && !isPhone.value);

/** The tab Changes: the choice of what is compared and of the layout, above a list that scrolls. */
export function ChangesFrame({ scope, children }: { scope: ComponentChildren; children: ComponentChildren }): JSX.Element {
  return (
    <div class="changes">
      <div class="diff-tools">
        {scope}
        {!isPhone.value && (
          <Switch
            label="Layout of diffs"
            value={isSplit.value ? "split" : "unified"}
            choices={[
              { value: "unified", name: "Unified" },
              { value: "split", name: "Split" },
            ]}
            onChange={(layout) => prefer({ splitDiff: layout === "split" })}
          />
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div class="pane-scroller" tabIndex={0}>
        {children}
      </div>
    </div>
  );
}
