import type { Session, SessionActivity } from "#sdk";
import { columns } from "../../../packages/strings/columns.ts";
import { counted } from "../../shared/counted.ts";
import { localMinute } from "../../shared/local-time.ts";
import { trueStatus } from "../../shared/true-status.ts";
import { shortId } from "../session-reference.ts";
import { oneLine, type Style, utcMinute } from "../style.ts";
import { statusText } from "./session-status.ts";

const NAME_LENGTH = 80;
const INDENT = " ".repeat(10);

/** Formats sessions for scripts, which rely on these columns. Pure. */
export function sessionTable(all: readonly SessionActivity[]): string {
  const rows = all.map((activity) => {
    const { session } = activity;
    return [session.id, statusText(activity), utcMinute(session.updatedAt), session.agentType, titleOf(session)];
  });
  return columns([["ID", "STATUS", "UPDATED (UTC)", "AGENT", "NAME"], ...rows]);
}

/** Formats sessions for a terminal. Each has two lines, because a name and a branch do not fit into one. */
export function sessionList(all: readonly SessionActivity[], style: Style, width = 80): string {
  const lines = all.flatMap((activity) => {
    const { id, source, changes, agentType, updatedAt, archived, landing } = activity.session;
    const { kind, text } = trueStatus(activity);
    const status = archived || kind === "running" || kind === "failed" ? statusText(activity) : text || "idle";
    const time = localMinute(updatedAt);
    const room = Math.max(10, Math.min(width, 120) - `${INDENT}  ${status}  ${time}`.length);
    const size = changes?.files && `${counted(changes.files, "file")} +${changes.additions} −${changes.deletions}`;
    const facts = [source?.name, size, landing?.state === "landed" && "landed", source?.branch, agentType];
    return [
      `${shortId(id)}  ${style("bold", oneLine(titleOf(activity.session), room).padEnd(room))}  ${status}  ${style("dim", time)}`,
      INDENT + style("dim", oneLine(facts.filter(Boolean).join(" · "), width - INDENT.length)),
    ];
  });
  return lines.join("\n");
}

function titleOf({ visibility, isPersonal, name }: Session): string {
  return `${visibility === "private" ? "(private) " : ""}${isPersonal ? "(personal) " : ""}${oneLine(name, NAME_LENGTH)}`;
}
