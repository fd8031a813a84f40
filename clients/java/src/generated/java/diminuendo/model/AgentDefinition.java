// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * An agent that a tenant adds: a language model ({@code model}), a listed program ({@code programId}), or another program ({@code command}). It has exactly
 * one of these fields. The fields have the meaning that they have in {@code AGENTS_FILE}, but never refer to variables of the gateway.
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
 * @param workerLabels Labels that a worker of a cluster must all have to run a session. A gateway without a cluster must have them itself. Optional.
 * @param default_ Whether this is the tenant's default agent. If several are marked, the one that was written last is used. Optional.
 */
public record AgentDefinition(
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
    @JsonProperty("default") Boolean default_) {}
