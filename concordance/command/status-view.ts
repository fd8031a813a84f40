import type { ClusterMember, ClusterStatus, MemberRole, NodeRole } from "#concordance-client";
import { TOLERANCE_MS } from "../clock/store-clock.ts";

/** A member as reported by itself and by the leader. Null if not known. */
export interface NodeView {
  readonly nodeId: string;
  readonly address: string;
  readonly isReachable: boolean;
  readonly role: NodeRole | null;
  readonly membership: MemberRole;
  readonly term: number | null;
  /** Its log matches the leader's up to this index. */
  readonly matchIndex: number | null;
  /** Number of committed entries missing in its log. */
  readonly lag: number | null;
  /** Time since its last message to the leader, in ms. Null for the leader itself. */
  readonly lastContactMs: number | null;
  /** Time by which the clock of its machine is ahead of the time of the store, in ms. */
  readonly clockDifferenceMs: number | null;
  /** Reason why the node serves no entries, with the remedy. */
  readonly problem: string | null;
  /** Reason why it rejects its TLS files. */
  readonly tlsProblem: string | null;
}

export interface ClusterView {
  readonly clusterId: string;
  readonly leader: string | null;
  readonly term: number;
  /** Without a leader, only what one node has applied, which can be 0 after a restart. */
  readonly revision: number;
  readonly commitIndex: number;
  readonly nodes: readonly NodeView[];
}

type Styled = (style: "bold" | "dim" | "red" | "green", text: string) => string;

/**
 * Combines the status reports of the nodes.
 *
 * @param asked report of the node that was asked first
 * @param own reports of its members, in the order of the members; null for those without a response
 */
export function clusterView(asked: ClusterStatus, own: readonly (ClusterStatus | null)[]): ClusterView {
  const reports = own.filter((status) => status?.clusterId === asked.clusterId) as ClusterStatus[];
  const statuses = [asked, ...reports].sort((a, b) => b.term - a.term);
  // If two nodes claim to be the leader, the one with the higher term is right.
  const leading = statuses.find(({ role }) => role === "leader");
  const best = leading ?? statuses[0] ?? asked;
  const leader = leading?.nodeId ?? null;
  return {
    clusterId: best.clusterId,
    leader,
    term: best.term,
    revision: best.revision,
    commitIndex: best.commitIndex,
    nodes: best.members.map((member) => {
      const at = asked.members.findIndex(({ nodeId }) => nodeId === member.nodeId);
      const report = own[at] ?? null;
      // After a move, another node may have the address.
      const isOwn = report?.nodeId === member.nodeId && report.clusterId === best.clusterId;
      return nodeOf(member, isOwn ? report : null, leading ?? null);
    }),
  };
}

function nodeOf(member: ClusterMember, own: ClusterStatus | null, leading: ClusterStatus | null): NodeView {
  const { nodeId, address, role } = member;
  const isLeader = leading?.nodeId === nodeId;
  const matchIndex = leading === null ? null : isLeader ? (member.matchIndex ?? leading.commitIndex) : member.matchIndex;
  return {
    nodeId,
    address,
    isReachable: own !== null,
    role: own?.role ?? null,
    membership: role,
    term: own?.term ?? null,
    matchIndex,
    lag: leading === null || matchIndex === null ? null : Math.max(0, leading.commitIndex - matchIndex),
    lastContactMs: isLeader ? null : member.lastContactMs,
    clockDifferenceMs: own?.clockDifferenceMs ?? null,
    problem: own?.problem ?? null,
    tlsProblem: own?.tlsProblem ?? null,
  };
}

const NO_LEADER =
  'A leader needs a majority of the voters. Start the other nodes. If they are lost, use `recover`: see "Lost majority" in concordance/operations.md.';
const ELECTING = "A majority of the voters responds, so an election may be under way. If this lasts, check that they reach each other.";

const HEADINGS = ["", "NODE", "ADDRESS", "ROLE", "VOTER", "TERM", "MATCH", "LAG", "LAST CONTACT"];
/** Columns with numbers, which are right-aligned. */
const NUMBERS = new Set([5, 6, 7]);

/** Formats the view as a table, without a line break at the end. */
export function statusTable(view: ClusterView, styled: Styled): string {
  const { clusterId, leader, term, revision, nodes } = view;
  const rows = nodes.map((node) => [
    node.nodeId === leader ? "*" : node.isReachable && node.problem === null ? "" : "!",
    node.nodeId,
    node.address,
    node.role ?? "unreachable",
    node.membership === "voter" ? "yes" : `no (${node.membership})`,
    known(node.term),
    known(node.matchIndex),
    known(node.lag),
    node.lastContactMs === null ? "-" : ago(node.lastContactMs),
  ]);
  const widths = HEADINGS.map((heading, column) =>
    Math.max(...[heading, ...rows.map((row) => row[column] ?? "")].map(({ length }) => length)),
  );
  const lineOf = (cells: readonly string[]) =>
    cells
      .map((cell, column) => (NUMBERS.has(column) ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0)))
      .join("  ")
      .trimEnd();
  const voters = nodes.filter(({ membership }) => membership === "voter");
  const hasMajority = voters.filter(({ isReachable, problem }) => isReachable && problem === null).length > voters.length / 2;
  return [
    `Cluster ${clusterId}: ${leader === null ? styled("red", "no leader") : `${leader} leads`} in term ${term}, revision ${leader === null ? "unknown" : revision}`,
    "",
    styled("dim", lineOf(HEADINGS)),
    ...rows.map((row) => (row[0] === "!" ? styled("red", lineOf(row)) : row[0] === "*" ? styled("bold", lineOf(row)) : lineOf(row))),
    ...(leader === null ? [styled("red", hasMajority ? ELECTING : NO_LEADER)] : []),
    ...nodes.flatMap(({ problem }) => (problem === null ? [] : [styled("red", problem)])),
    ...nodes.flatMap(({ nodeId, tlsProblem }) =>
      tlsProblem === null ? [] : [styled("red", `${nodeId} would not start again. ${tlsProblem}`)],
    ),
    ...nodes.flatMap((node) => clockWarningOf(node).map((warning) => styled("red", warning))),
  ].join("\n");
}

function clockWarningOf({ nodeId, clockDifferenceMs }: NodeView): string[] {
  if (clockDifferenceMs === null || Math.abs(clockDifferenceMs) <= TOLERANCE_MS) return [];
  const direction = clockDifferenceMs > 0 ? "ahead of" : "behind";
  return [
    `The clock of ${nodeId} is ${ago(Math.abs(clockDifferenceMs))} ${direction} the time of the store. Set the clock of its machine.`,
  ];
}

function known(count: number | null): string {
  return count === null ? "-" : String(count);
}

function ago(ms: number): string {
  if (ms < 1000) return `${ms} ms`;
  const seconds = ms / 1000;
  return seconds < 120 ? `${seconds.toFixed(1)} s` : `${Math.round(seconds / 60)} min`;
}
