// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An agent that sessions can be created with.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param title Display name.
 * @param description Description for users; empty if there is none.
 * @param runtime {@code demo} for demonstration agents that are built into the gateway, {@code acp} for all others.
 * @param kind Runtime of the agent's catalogue entry, for example {@code acp} or {@code ensemble}. See {@link AgentKind}.
 * @param isDefault True for the agent that clients propose for new sessions.
 * @param model Name of the language model. Absent if the agent chooses it by itself. Optional.
 * @param models Language models that a session can use, {@code model} first. Absent if the agent chooses its model by itself. Optional.
 * @param modeId Mode that the agent's entry sets for new sessions. Absent if the agent chooses it by itself. Optional.
 * @param pricing Price of the agent's turns: that of the operator, else that of the tenant's budget. Absent if they cost no credits. Optional.
 * @param sandbox Isolation of the agent's sessions. Absent if the agent starts no programs on the gateway's machine. Optional.
 * @param meteredByProxy Whether the key proxy holds the key of the agent's model and counts its tokens. False if the agent uses a sign-in or runs without a
 * sandbox: usage is then what it reports. Present only for agents of the kind {@code acp}. Optional.
 * @param personalCredentials Names of the personal credentials that the agent uses if a member stores them. Absent if there are none. Optional.
 * @param workerLabels Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
 * with {@code AGENT_UNAVAILABLE}.
 * <p>A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
 * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
 * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
 * to any worker that gets a free slot. Changed labels count from the next start of the agent.
 * <p>While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
 * terminals, previews or forks fail with {@code OWNER_UNAVAILABLE}. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
 * fail with {@code AGENT_UNAVAILABLE}. Optional.
 * @param problem Requirement that the agent lacks for the caller, for example a key. Absent if nothing is known to be missing. Optional.
 * @param editable True if the tenant has added the agent, and can replace or delete it. False for built-in agents and those of the operator. Optional.
 * @param definition Definition of an editable agent. Present only for callers with the permission {@code credential:manage}. Optional.
 * @param settings Modes and options of a new session. Present only if the agent has reported them to this gateway in the last ten minutes. Optional.
 * @param limits Limits of the subscription that the agent uses for the caller, as last reported in a session of the tenant. Absent if none is known. Optional.
 * @param limitChoice The caller's standing choice for a usage limit of this agent. Absent if their sessions wait, which is the default. Optional.
 */
public record Agent(
    String agentType,
    String title,
    String description,
    String runtime,
    String kind,
    boolean isDefault,
    String model,
    List<AgentModel> models,
    String modeId,
    AgentPricing pricing,
    AgentSandbox sandbox,
    Boolean meteredByProxy,
    List<String> personalCredentials,
    List<String> workerLabels,
    String problem,
    Boolean editable,
    AgentDefinition definition,
    AgentSettings settings,
    List<UsageLimit> limits,
    LimitChoice limitChoice) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private String title;
    private String description;
    private String runtime;
    private String kind;
    private boolean isDefault;
    private String model;
    private List<AgentModel> models;
    private String modeId;
    private AgentPricing pricing;
    private AgentSandbox sandbox;
    private Boolean meteredByProxy;
    private List<String> personalCredentials;
    private List<String> workerLabels;
    private String problem;
    private Boolean editable;
    private AgentDefinition definition;
    private AgentSettings settings;
    private List<UsageLimit> limits;
    private LimitChoice limitChoice;

    private Builder() {}

    /** Agent type: the name of an entry in the agent catalogue. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Display name. */
    public Builder title(String value) { this.title = value; return this; }
    /** Description for users; empty if there is none. */
    public Builder description(String value) { this.description = value; return this; }
    /** {@code demo} for demonstration agents that are built into the gateway, {@code acp} for all others. */
    public Builder runtime(String value) { this.runtime = value; return this; }
    /** Runtime of the agent's catalogue entry, for example {@code acp} or {@code ensemble}. See {@link AgentKind}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** True for the agent that clients propose for new sessions. */
    public Builder isDefault(boolean value) { this.isDefault = value; return this; }
    /** Name of the language model. Absent if the agent chooses it by itself. Optional. */
    public Builder model(String value) { this.model = value; return this; }
    /** Language models that a session can use, {@code model} first. Absent if the agent chooses its model by itself. Optional. */
    public Builder models(List<AgentModel> value) { this.models = value; return this; }
    /** Mode that the agent's entry sets for new sessions. Absent if the agent chooses it by itself. Optional. */
    public Builder modeId(String value) { this.modeId = value; return this; }
    /** Price of the agent's turns: that of the operator, else that of the tenant's budget. Absent if they cost no credits. Optional. */
    public Builder pricing(AgentPricing value) { this.pricing = value; return this; }
    /** Isolation of the agent's sessions. Absent if the agent starts no programs on the gateway's machine. Optional. */
    public Builder sandbox(AgentSandbox value) { this.sandbox = value; return this; }
    /**
     * Whether the key proxy holds the key of the agent's model and counts its tokens. False if the agent uses a sign-in or runs without a
     * sandbox: usage is then what it reports. Present only for agents of the kind {@code acp}. Optional.
     */
    public Builder meteredByProxy(boolean value) { this.meteredByProxy = value; return this; }
    /** Names of the personal credentials that the agent uses if a member stores them. Absent if there are none. Optional. */
    public Builder personalCredentials(List<String> value) { this.personalCredentials = value; return this; }
    /**
     * Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
     * with {@code AGENT_UNAVAILABLE}.
     * <p>A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
     * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
     * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
     * to any worker that gets a free slot. Changed labels count from the next start of the agent.
     * <p>While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
     * terminals, previews or forks fail with {@code OWNER_UNAVAILABLE}. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
     * fail with {@code AGENT_UNAVAILABLE}. Optional.
     */
    public Builder workerLabels(List<String> value) { this.workerLabels = value; return this; }
    /** Requirement that the agent lacks for the caller, for example a key. Absent if nothing is known to be missing. Optional. */
    public Builder problem(String value) { this.problem = value; return this; }
    /** True if the tenant has added the agent, and can replace or delete it. False for built-in agents and those of the operator. Optional. */
    public Builder editable(boolean value) { this.editable = value; return this; }
    /** Definition of an editable agent. Present only for callers with the permission {@code credential:manage}. Optional. */
    public Builder definition(AgentDefinition value) { this.definition = value; return this; }
    /** Modes and options of a new session. Present only if the agent has reported them to this gateway in the last ten minutes. Optional. */
    public Builder settings(AgentSettings value) { this.settings = value; return this; }
    /** Limits of the subscription that the agent uses for the caller, as last reported in a session of the tenant. Absent if none is known. Optional. */
    public Builder limits(List<UsageLimit> value) { this.limits = value; return this; }
    /** The caller's standing choice for a usage limit of this agent. Absent if their sessions wait, which is the default. Optional. */
    public Builder limitChoice(LimitChoice value) { this.limitChoice = value; return this; }

    public Agent build() { return new Agent(agentType, title, description, runtime, kind, isDefault, model, models, modeId, pricing, sandbox, meteredByProxy, personalCredentials, workerLabels, problem, editable, definition, settings, limits, limitChoice); }
  }
}
