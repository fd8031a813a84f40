// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * Request body for adding or replacing an agent. Other fields, such as {@code passEnv} and {@code sandbox}, fail with {@code INVALID_MESSAGE}.
 * @param api Provider or protocol of the model's endpoint. Required with {@code model}. Values: {@code ensemble}, {@code openai}, {@code openai-responses}, {@code anthropic}, {@code gemini}, {@code azure}, {@code openrouter}, {@code ollama}, {@code llama.cpp}. Optional.
 * @param url Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
 * {@code INTEGRATION_NETWORKS}. Optional.
 * @param model Name of the model, as the endpoint knows it. Optional.
 * @param deployment Name of the model's deployment, for {@code azure} only. Optional.
 * @param contextTokens Maximum number of tokens that the model can process in one request. Optional.
 * @param outputTokens Maximum number of tokens in one answer of the model. Optional.
 * @param reasoningEffort Reasoning effort of sessions that choose none. See {@link ReasoningEffort}. Optional.
 * @param models Models that a session can choose instead of {@code model}. Optional.
 * @param apiKey Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent. Optional.
 * @param secretHeaders Further HTTP headers of each request to the model. Each names a credential of the tenant. Optional.
 * @param tools Tools of a model. Defaults to all of them. Without a sandbox, only {@code files} is available outside of development mode. Values: {@code files}, {@code run}, {@code mcp}. Optional.
 * @param instructions Instructions for the model, in addition to those of the gateway. Optional.
 * @param programId ID of a program that the gateway lists. Optional.
 * @param command Program that speaks the Agent Client Protocol: a path, or a name to look up in {@code PATH}. Optional.
 * @param args Command-line arguments. Only with {@code command}. Optional.
 * @param authMethod ID of the authentication method to use if the agent requires authentication. Only with {@code command}. Optional.
 * @param env Environment variables of a program. They are not encrypted: use {@code credentials} for secrets. Optional.
 * @param credentials Names of the tenant's credentials that the agent receives as environment variables. Optional.
 * @param title Display name. Defaults to the name of a listed program, else to the agent type. Optional.
 * @param description Description shown to users. Optional.
 * @param defaultSettings Mode, model and other options of sessions for which neither a user nor a project has chosen them. Optional.
 * @param workerLabels Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Otherwise it fails
 * with {@code AGENT_UNAVAILABLE}.
 * <p>A new session goes to a worker that has the labels, a free slot and room on its disk. The gateway that was asked comes first, then the
 * least loaded one, and of those the one with the fewest labels. Forks, attempts and reviewers begin beside their original if they can, and
 * their tests run on any worker with the labels. Once its agent has run, a session waits for a slot of that worker. Before that, it moves
 * to any worker that gets a free slot. Changed labels count from the next start of the agent.
 * <p>While no worker fits, a session can be created, read, renamed, archived, deleted and given turns, which wait. Requests for files, git,
 * terminals, previews or forks fail with {@code OWNER_UNAVAILABLE}. Imports, comparisons and reviews wait too, and tests and sign-ins of agents
 * fail with {@code AGENT_UNAVAILABLE}. Optional.
 * @param default_ Whether this is the tenant's default agent. If several are marked, the one that was written last is used. Optional.
 * @param key Key of the model's endpoint. It is stored as the credential that {@code apiKey} names, by default <code>AGENT_{TYPE}_KEY</code>, and never returned. Optional.
 * @param keys Secrets by {@code CredentialName}. They are stored as credentials, added to {@code credentials}, and never returned. Optional.
 * @param pricing Price of the agent's turns, which is stored in {@code prices} of the budget. Requires {@code billing:write}. Without it, a stored price stays. Optional.
 * @param test True to test the agent with its new keys first, which takes up to 25 seconds and requires {@code session:create}. If it does not answer, the
 * request fails with {@code CONFLICT} and stores nothing. Optional.
 */
public record NewAgent(
    String api,
    String url,
    String model,
    String deployment,
    Long contextTokens,
    Long outputTokens,
    String reasoningEffort,
    List<ModelChoice> models,
    String apiKey,
    Map<String, String> secretHeaders,
    List<String> tools,
    String instructions,
    String programId,
    String command,
    List<String> args,
    String authMethod,
    Map<String, String> env,
    List<String> credentials,
    String title,
    String description,
    SettingValues defaultSettings,
    List<String> workerLabels,
    @JsonProperty("default") Boolean default_,
    String key,
    Map<String, String> keys,
    AgentPricing pricing,
    Boolean test) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NewAgent[api=" + api + ", url=" + url + ", model=" + model + ", deployment=" + deployment + ", contextTokens=" + contextTokens + ", outputTokens=" + outputTokens + ", reasoningEffort=" + reasoningEffort + ", models=" + models + ", apiKey=" + apiKey + ", secretHeaders=" + secretHeaders + ", tools=" + tools + ", instructions=" + instructions + ", programId=" + programId + ", command=" + command + ", args=" + args + ", authMethod=" + authMethod + ", env=" + env + ", credentials=" + credentials + ", title=" + title + ", description=" + description + ", defaultSettings=" + defaultSettings + ", workerLabels=" + workerLabels + ", default_=" + default_ + ", key=" + (key == null ? null : "***") + ", keys=" + (keys == null ? null : "***") + ", pricing=" + pricing + ", test=" + test + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String api;
    private String url;
    private String model;
    private String deployment;
    private Long contextTokens;
    private Long outputTokens;
    private String reasoningEffort;
    private List<ModelChoice> models;
    private String apiKey;
    private Map<String, String> secretHeaders;
    private List<String> tools;
    private String instructions;
    private String programId;
    private String command;
    private List<String> args;
    private String authMethod;
    private Map<String, String> env;
    private List<String> credentials;
    private String title;
    private String description;
    private SettingValues defaultSettings;
    private List<String> workerLabels;
    private Boolean default_;
    private String key;
    private Map<String, String> keys;
    private AgentPricing pricing;
    private Boolean test;

    private Builder() {}

    /** Provider or protocol of the model's endpoint. Required with {@code model}. Values: {@code ensemble}, {@code openai}, {@code openai-responses}, {@code anthropic}, {@code gemini}, {@code azure}, {@code openrouter}, {@code ollama}, {@code llama.cpp}. Optional. */
    public Builder api(String value) { this.api = value; return this; }
    /**
     * Base URL of the model's endpoint. Defaults to the provider's own address. Its host must be public, or in a network of
     * {@code INTEGRATION_NETWORKS}. Optional.
     */
    public Builder url(String value) { this.url = value; return this; }
    /** Name of the model, as the endpoint knows it. Optional. */
    public Builder model(String value) { this.model = value; return this; }
    /** Name of the model's deployment, for {@code azure} only. Optional. */
    public Builder deployment(String value) { this.deployment = value; return this; }
    /** Maximum number of tokens that the model can process in one request. Optional. */
    public Builder contextTokens(long value) { this.contextTokens = value; return this; }
    /** Maximum number of tokens in one answer of the model. Optional. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /** Reasoning effort of sessions that choose none. See {@link ReasoningEffort}. Optional. */
    public Builder reasoningEffort(String value) { this.reasoningEffort = value; return this; }
    /** Models that a session can choose instead of {@code model}. Optional. */
    public Builder models(List<ModelChoice> value) { this.models = value; return this; }
    /** Name of the tenant's credential with the key of the model's endpoint. Without it no key is sent. Optional. */
    public Builder apiKey(String value) { this.apiKey = value; return this; }
    /** Further HTTP headers of each request to the model. Each names a credential of the tenant. Optional. */
    public Builder secretHeaders(Map<String, String> value) { this.secretHeaders = value; return this; }
    /** Tools of a model. Defaults to all of them. Without a sandbox, only {@code files} is available outside of development mode. Values: {@code files}, {@code run}, {@code mcp}. Optional. */
    public Builder tools(List<String> value) { this.tools = value; return this; }
    /** Instructions for the model, in addition to those of the gateway. Optional. */
    public Builder instructions(String value) { this.instructions = value; return this; }
    /** ID of a program that the gateway lists. Optional. */
    public Builder programId(String value) { this.programId = value; return this; }
    /** Program that speaks the Agent Client Protocol: a path, or a name to look up in {@code PATH}. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /** Command-line arguments. Only with {@code command}. Optional. */
    public Builder args(List<String> value) { this.args = value; return this; }
    /** ID of the authentication method to use if the agent requires authentication. Only with {@code command}. Optional. */
    public Builder authMethod(String value) { this.authMethod = value; return this; }
    /** Environment variables of a program. They are not encrypted: use {@code credentials} for secrets. Optional. */
    public Builder env(Map<String, String> value) { this.env = value; return this; }
    /** Names of the tenant's credentials that the agent receives as environment variables. Optional. */
    public Builder credentials(List<String> value) { this.credentials = value; return this; }
    /** Display name. Defaults to the name of a listed program, else to the agent type. Optional. */
    public Builder title(String value) { this.title = value; return this; }
    /** Description shown to users. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Mode, model and other options of sessions for which neither a user nor a project has chosen them. Optional. */
    public Builder defaultSettings(SettingValues value) { this.defaultSettings = value; return this; }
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
    /** Whether this is the tenant's default agent. If several are marked, the one that was written last is used. Optional. */
    public Builder default_(boolean value) { this.default_ = value; return this; }
    /** Key of the model's endpoint. It is stored as the credential that {@code apiKey} names, by default <code>AGENT_{TYPE}_KEY</code>, and never returned. Optional. */
    public Builder key(String value) { this.key = value; return this; }
    /** Secrets by {@code CredentialName}. They are stored as credentials, added to {@code credentials}, and never returned. Optional. */
    public Builder keys(Map<String, String> value) { this.keys = value; return this; }
    /** Price of the agent's turns, which is stored in {@code prices} of the budget. Requires {@code billing:write}. Without it, a stored price stays. Optional. */
    public Builder pricing(AgentPricing value) { this.pricing = value; return this; }
    /**
     * True to test the agent with its new keys first, which takes up to 25 seconds and requires {@code session:create}. If it does not answer, the
     * request fails with {@code CONFLICT} and stores nothing. Optional.
     */
    public Builder test(boolean value) { this.test = value; return this; }

    public NewAgent build() { return new NewAgent(api, url, model, deployment, contextTokens, outputTokens, reasoningEffort, models, apiKey, secretHeaders, tools, instructions, programId, command, args, authMethod, env, credentials, title, description, defaultSettings, workerLabels, default_, key, keys, pricing, test); }
  }
}
