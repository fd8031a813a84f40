import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readStoredSession } from "../../agents/acp/session/agent-memory.ts";
import { copyConversations } from "../../agents/home/conversation-files.ts";
import { removeFromHome } from "../../agents/home/home-files.ts";
import type { HomePlan } from "../../agents/home/home-plan.ts";
import { KEYCHAINS, linkInHome, linkTools, unlinkTools } from "../../agents/home/home-tools.ts";
import { createLinkedParts, linkCache, setPnpmStore, unlinkCache } from "../../agents/home/package-caches.ts";
import { copySettings, copySignInFields } from "../../agents/home/settings-files.ts";
import { REWRITTEN_FILES } from "../../agents/known-agents.ts";
import type { Isolation } from "../../agents/process/isolation.ts";
import { linkSetup, NO_SETUP, type UserSetup } from "../../agents/user-setup/user-setup.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { MemoryFile } from "../agent/agent-files.ts";

/** Raise it when existing homes need other symlinks. */
const LINKS_VERSION = 2;

export interface HomePreparation {
  readonly layout: Layout;
  readonly sessionId: string;
  readonly plan: HomePlan;
  readonly setup: UserSetup;
  /** Folder of the session's package cache. */
  readonly cache: string;
  readonly isolation: Isolation | undefined;
  readonly gatewayHome: string;
  /** Whether the session may use the keychains in `gatewayHome`. */
  readonly hasKeychains?: boolean;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  /** Receives what fails in the home. That must not prevent the start, because the session's own programs can cause it. */
  readonly warn: (error: unknown) => void;
}

/** Updates a private home before its agent starts: symlinks to tools and the cache, settings, the set-up, and a fork's conversation. */
export async function prepareHome(preparation: HomePreparation): Promise<void> {
  const { layout, sessionId, plan, setup, cache, warn } = preparation;
  const home = layout.home(sessionId);
  const before = await readHomeRecord(layout, sessionId);
  const links = await updateLinks(preparation, before);
  const memory = new MemoryFile(layout, sessionId);
  const original = await memory.original();
  if (original !== null) {
    await copyConversations(layout.home(original.sessionId), home).catch(async (error: unknown) => {
      warn(error);
      // The agent must not fork a part of its conversation.
      await memory.write("");
    });
  }
  for (const path of REWRITTEN_FILES) await removeFromHome(home, path).catch(warn);
  const copied = await Promise.all(plan.settings.map((file) => copySettings(home, file, setup.replacements.get(file.path)).catch(warn)));
  // A killed agent host leaves its copy of a sign-in, which must not outlast a sign-out.
  const settings = [...plan.settings.filter((_, index) => copied[index]), ...plan.signIns].map(({ path }) => path);
  for (const path of before?.settings ?? []) if (!settings.includes(path)) await removeFromHome(home, path).catch(warn);
  await Promise.all(plan.signInFields.map((fields) => copySignInFields(home, fields).catch(warn)));
  await setPnpmStore(home, cache).catch(warn);
  const copies = [...plan.settings, ...plan.signIns, ...plan.signInFields].map(({ path }) => path);
  settings.push(...(await linkSetup(home, setup, copies, warn)));
  const hadOutsideCopies = before?.hasOutsideCopies ?? (await readStoredSession(memory)) !== null;
  const after = {
    links,
    settings,
    signIns: plan.signIns.map(({ path }) => path),
    hasOutsideCopies: hadOutsideCopies || plan.sharedFolders.length > 0,
  };
  if (!isDeepStrictEqual(before, after)) await writeHomeRecord(layout, sessionId, after);
}

/** Gives a new home its symlinks and the settings of the plan. A used home keeps its settings, because its agent may be running. */
export async function prepareHomeForTerminal({ plan, ...preparation }: HomePreparation): Promise<void> {
  const { layout, sessionId, cache, warn } = preparation;
  const before = await readHomeRecord(layout, sessionId);
  if (before === null) return prepareHome({ ...preparation, plan: { ...plan, signIns: [], signInFields: [] }, setup: NO_SETUP });
  await createLinkedParts(cache).catch(warn);
  if (before.links.endsWith(`,${LINKS_VERSION}]`) && before.links.includes(JSON.stringify(`${layout.files}/`).slice(0, -1))) return;
  await unlinkCache(layout.home(sessionId)).catch(warn);
  await Promise.all([linkCache, setPnpmStore].map((set) => set(layout.home(sessionId), cache).catch(warn)));
}

/** Returns the new value of `HomeRecord.links`. */
async function updateLinks(preparation: HomePreparation, before: HomeRecord | null): Promise<string> {
  const { layout, sessionId, cache, isolation, gatewayHome, hasKeychains, env, warn } = preparation;
  const situation = [isolation !== undefined, gatewayHome, cache, ...(hasKeychains ? [KEYCHAINS] : []), LINKS_VERSION];
  const [home, links] = [layout.home(sessionId), JSON.stringify(situation)];
  const isChanged = before?.links !== links;
  if (isChanged && before !== null) await Promise.all([unlinkTools(home).catch(warn), unlinkCache(home).catch(warn)]);
  await Promise.all([
    isChanged && linkTools(home, gatewayHome, isolation, env).catch(warn),
    isChanged && hasKeychains && linkInHome(home, KEYCHAINS, join(gatewayHome, KEYCHAINS)).catch(warn),
    // Each time, because caches are removed from homes and by their limit.
    linkCache(home, cache).catch(warn),
    createLinkedParts(cache).catch(warn),
  ]);
  return links;
}

/** State of a private home. It is stored beside the home, where the session's programs cannot change it. */
interface HomeRecord {
  /** Identifies the situation for which the symlinks in the home were made. */
  readonly links: string;
  /** Paths of the settings and sign-ins that were copied into it, and of the symlinks to the user's set-up. */
  readonly settings: readonly string[];
  /** Paths of the sign-ins among them. */
  readonly signIns?: readonly string[];
  /** Whether the agent has stored conversations of the session in the gateway's home, or in a folder that its entry names. */
  readonly hasOutsideCopies: boolean;
}

/** Whether the agent of a session had a sandbox when it last started. */
export async function wasIsolated(layout: Layout, sessionId: string): Promise<boolean> {
  return (await readHomeRecord(layout, sessionId))?.links.startsWith("[true,") === true;
}

/** Returns null if the session has no private home. */
export async function readHomeRecord(layout: Layout, sessionId: string): Promise<HomeRecord | null> {
  const text = await readFile(layout.homeRecord(sessionId), "utf8").catch(nullIfMissing);
  return parsedRecord(text ?? "") as HomeRecord | null;
}

/** Does not wait for the disk: without a record, the next start prepares the home again. */
export function writeHomeRecord(layout: Layout, sessionId: string, record: HomeRecord): Promise<void> {
  return writeFile(layout.homeRecord(sessionId), JSON.stringify(record));
}
