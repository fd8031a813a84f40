import type { AgentContext } from "../../agents/runtime/agent-runtime.ts";
import type { SecretValues } from "../../core/security/secret-values.ts";

/** Removes secrets from everything that an agent reports outside of turns, or stores. */
export function redactedContext(context: AgentContext, secrets: SecretValues): AgentContext {
  if (secrets.isEmpty) return context;
  const { memory, transcripts } = context;
  return {
    ...context,
    memory: {
      read: () => memory.read(),
      write: (text) => memory.write(secrets.remove(text)),
      ofOriginal: async () => (await memory.ofOriginal?.()) ?? null,
    },
    transcripts: {
      read: (turnId) => transcripts.read(turnId),
      create: (turnId, text) => transcripts.create(turnId, secrets.remove(text)),
      append: (turnId, text) => transcripts.append(turnId, secrets.remove(text)),
    },
    settingsChanged: (settings) => context.settingsChanged(secrets.removeFrom(settings)),
    commandsChanged: (commands) => context.commandsChanged(secrets.removeFrom(commands)),
    titleChanged: (title) => context.titleChanged?.(secrets.remove(title)),
    starting: (elapsedMs, output) => context.starting(elapsedMs, output === undefined ? undefined : secrets.remove(output)),
    keepFile: (bytes) => context.keepFile(secrets.removeFromFile(bytes)),
    warn: (message, detail) => context.warn(secrets.remove(message), secrets.removeFrom(detail)),
  };
}
