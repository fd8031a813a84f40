import type { IconNode } from "lucide";
import ArrowDown from "lucide/dist/esm/icons/arrow-down.mjs";
import ArrowLeft from "lucide/dist/esm/icons/arrow-left.mjs";
import ArrowUp from "lucide/dist/esm/icons/arrow-up.mjs";
import Bot from "lucide/dist/esm/icons/bot.mjs";
import Brain from "lucide/dist/esm/icons/brain.mjs";
import CalendarClock from "lucide/dist/esm/icons/calendar-clock.mjs";
import Check from "lucide/dist/esm/icons/check.mjs";
import ChevronRight from "lucide/dist/esm/icons/chevron-right.mjs";
import CircleHelp from "lucide/dist/esm/icons/circle-question-mark.mjs";
import Ellipsis from "lucide/dist/esm/icons/ellipsis.mjs";
import FileText from "lucide/dist/esm/icons/file-text.mjs";
import Gauge from "lucide/dist/esm/icons/gauge.mjs";
import Globe from "lucide/dist/esm/icons/globe.mjs";
import Hash from "lucide/dist/esm/icons/hash.mjs";
import Inbox from "lucide/dist/esm/icons/inbox.mjs";
import ListChecks from "lucide/dist/esm/icons/list-checks.mjs";
import MessageSquare from "lucide/dist/esm/icons/message-square.mjs";
import PanelRight from "lucide/dist/esm/icons/panel-right.mjs";
import Paperclip from "lucide/dist/esm/icons/paperclip.mjs";
import Pencil from "lucide/dist/esm/icons/pencil.mjs";
import Plus from "lucide/dist/esm/icons/plus.mjs";
import Search from "lucide/dist/esm/icons/search.mjs";
import Settings from "lucide/dist/esm/icons/settings.mjs";
import ShieldQuestion from "lucide/dist/esm/icons/shield-question-mark.mjs";
import SlidersHorizontal from "lucide/dist/esm/icons/sliders-horizontal.mjs";
import SquareTerminal from "lucide/dist/esm/icons/square-terminal.mjs";
import TriangleAlert from "lucide/dist/esm/icons/triangle-exclamation-point.mjs";
import Wrench from "lucide/dist/esm/icons/wrench.mjs";
import X from "lucide/dist/esm/icons/x.mjs";
import { h, type JSX } from "preact";

const ICONS = {
  agent: Bot,
  alert: TriangleAlert,
  attach: Paperclip,
  back: ArrowLeft,
  check: Check,
  close: X,
  down: ArrowDown,
  edit: Pencil,
  fetch: Globe,
  file: FileText,
  gauge: Gauge,
  inbox: Inbox,
  message: MessageSquare,
  more: Ellipsis,
  open: ChevronRight,
  options: SlidersHorizontal,
  panel: PanelRight,
  permission: ShieldQuestion,
  plan: ListChecks,
  plus: Plus,
  question: CircleHelp,
  room: Hash,
  schedule: CalendarClock,
  search: Search,
  settings: Settings,
  terminal: SquareTerminal,
  thought: Brain,
  tool: Wrench,
  up: ArrowUp,
} satisfies Readonly<Record<string, IconNode>>;

export type IconName = keyof typeof ICONS;

/** An icon beside a text that says the same. Screen readers skip it. */
export function Icon({ name, size = 16 }: { name: IconName; size?: number }): JSX.Element {
  return <Drawing node={ICONS[name]} size={size} />;
}

/** Draws an icon of Lucide. */
export function Drawing({ node, size }: { node: IconNode; size: number }): JSX.Element {
  return (
    <svg
      class="icon"
      width={size}
      height={size}
      viewBox="0 0 24 24"
      fill="none"
      stroke="currentColor"
      stroke-width="1.75"
      stroke-linecap="round"
      stroke-linejoin="round"
      aria-hidden="true"
    >
      {node.map(([tag, attributes]) => h(tag, attributes))}
    </svg>
  );
}

/** The musical sign for "growing softer". */
export function Logo(): JSX.Element {
  return (
    <svg class="logo" viewBox="0 0 26 14" fill="none" stroke="currentColor" stroke-width="1.75" stroke-linecap="round" aria-hidden="true">
      <path d="M2 2L24 7L2 12" />
    </svg>
  );
}
