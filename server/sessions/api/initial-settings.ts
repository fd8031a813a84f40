import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { SettingValues } from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { SessionDefaults } from "../session-repositories.ts";

/** The part of a request for a new session that determines its settings. */
interface SettingsRequest {
  readonly agentType: string;
  readonly settings: SettingValues | undefined;
  readonly userId: string;
}

/** Returns the events with which the log of a new session begins: the settings of its project, then those of its creator. */
export function initialSettingsEvents({ agentType, settings, userId }: SettingsRequest, project: SessionDefaults): DurableEventBody[] {
  // Modes and options differ between agents.
  const ofProject = (project.agentType ?? agentType) === agentType ? project.settings : undefined;
  return [...choiceEvents(ofProject), ...choiceEvents(settings, userId)];
}

/** Returns the events that follow the copied log of a fork. With another agent, it begins like a new session. */
export function forkSettingsEvents(request: SettingsRequest, isSameAgent: boolean, project: SessionDefaults): DurableEventBody[] {
  const { settings, userId } = request;
  if (isSameAgent) return choiceEvents(settings, userId);
  return [
    { type: "settings.updated", modes: null, options: [], userId, isReset: true },
    { type: "commands.updated", commands: [] },
    ...initialSettingsEvents(request, project),
  ];
}

function choiceEvents({ modeId, options }: SettingValues = {}, userId?: string): DurableEventBody[] {
  if (modeId === undefined && Object.keys(options ?? {}).length === 0) return [];
  return [{ type: "settings.updated", modes: null, options: [], ...omitUndefined({ userId }), chosen: omitUndefined({ modeId, options }) }];
}
