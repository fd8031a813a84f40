import Info from "lucide/dist/esm/icons/info.mjs";
import Lightbulb from "lucide/dist/esm/icons/lightbulb.mjs";
import Megaphone from "lucide/dist/esm/icons/megaphone.mjs";
import OctagonAlert from "lucide/dist/esm/icons/octagon-exclamation-point.mjs";
import TriangleAlert from "lucide/dist/esm/icons/triangle-exclamation-point.mjs";
import type { ComponentChildren, JSX } from "preact";
import { Drawing } from "../ui/icon.tsx";
import type { AlertToken } from "./markdown-lexer.ts";

const ALERT_TITLES = { note: "Note", tip: "Tip", important: "Important", warning: "Warning", caution: "Caution" };

const ALERT_ICONS = { note: Info, tip: Lightbulb, important: Megaphone, warning: TriangleAlert, caution: OctagonAlert };

/** A note or a warning within a text. */
export function Alert({ kind, children }: { kind: AlertToken["kind"]; children: ComponentChildren }): JSX.Element {
  return (
    <div class={`prose-alert prose-${kind}`} role="note">
      <strong>
        <Drawing node={ALERT_ICONS[kind]} size={16} />
        {ALERT_TITLES[kind]}
      </strong>
      {children}
    </div>
  );
}
