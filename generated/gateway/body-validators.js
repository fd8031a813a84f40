// Generated from spec/main.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, lowerUuid, normalizeTime } from "../runtime/validation.ts";
export const SessionsCreate_body = validate_whole_NewSession;
export const SessionsUpdate_body = validate_whole_SessionPatch;
export const SessionsRunTurn_body = validate_whole_NewTurn;
export const SessionsSteer_body = validate_whole_Guidance;
export const SessionsAnswer_body = validate_whole_NewAnswer;
export const SessionsRewind_body = validate_whole_Rewind;
export const SessionsRestoreFile_body = validate_whole_FileVersion;
export const SessionsFork_body = validate_whole_Fork;
export const PreparedSessionPrepare_body = validate_whole_NewSession;
export const TurnsRun_body = validate_whole_TurnRequest;
export const AgUiThreadsRun_body = validate_whole_AgUiRun;
export const AgUiRun_body = validate_whole_AgUiRun;
export const AgUiConnect_body = validate_whole_AgUiRunIds;
export const McpSend_body = validate_whole_McpRequest;
export const SessionQueueUpdate_body = validate_whole_QueuedTurnPatch;
export const SessionPausesResume_body = validate_whole_PauseEnd;
export const LimitChoicesWrite_body = validate_whole_LimitChoice;
export const SessionSettingsUpdate_body = validate_whole_AgentSettingsPatch;
export const SessionValuesUpdate_body = validate_whole_SessionValueSet;
export const SessionConversationsStart_body = validate_whole_NewConversation;
export const SessionPreviewsCreate_body = validate_whole_NewSessionPreview;
export const SessionProcessesCreate_body = validate_whole_NewSessionProcess;
export const RepositoriesCreate_body = validate_whole_NewRepository;
export const RepositoriesUpdate_body = validate_whole_RepositoryPatch;
export const SessionHostGrantsCreate_body = validate_whole_NewHostGrant;
export const SessionCommitsCreate_body = validate_whole_NewCommit;
export const SessionCommitsDeliver_body = validate_whole_NewDelivery;
export const SessionDraftsCreate_body = validate_whole_NewDraft;
export const SessionBranchUpdate_body = validate_whole_NewBranchUpdate;
export const SessionDiscardsCreate_body = validate_whole_NewDiscard;
export const SessionDiscardsUndo_body = validate_whole_NewUndo;
export const SessionPullRequestsPush_body = validate_whole_NewPush;
export const SessionPullRequestsPropose_body = validate_whole_PullRequestProposal;
export const SessionPullRequestsSendFeedback_body = validate_whole_FeedbackSelection;
export const SessionPullRequestsMerge_body = validate_whole_PullRequestMerge;
export const SessionPullRequestsReply_body = validate_whole_ThreadReply;
export const SessionPullRequestsRequestReview_body = validate_whole_ReviewerSelection;
export const SessionPullRequestsRerunChecks_body = validate_whole_CheckSelection;
export const SessionBranchNamesRename_body = validate_whole_BranchName;
export const ComparisonsCreate_body = validate_whole_NewComparison;
export const ComparisonsEstimate_body = validate_whole_ComparisonEstimateRequest;
export const ComparisonsFeedback_body = validate_whole_AttemptReference;
export const ComparisonsKeep_body = validate_whole_AttemptReference;
export const ReviewsCreate_body = validate_whole_NewReview;
export const ReviewsSend_body = validate_whole_FindingsToSend;
export const ReviewsDismiss_body = validate_whole_FindingsToDismiss;
export const LandingsCreate_body = validate_whole_NewLanding;
export const LandingsApprove_body = validate_whole_LandingApproval;
export const LandingsReject_body = validate_whole_LandingRejection;
export const LandingsReview_body = validate_whole_LandingReview;
export const FilesSign_body = validate_whole_NewFileLink;
export const AgentsWrite_body = validate_whole_NewAgent;
export const AgentSignInsStart_body = validate_whole_AgentSignInRequest;
export const AgentSignInsSendCode_body = validate_whole_AgentSignInCode;
export const AgentProgramsInstall_body = validate_whole_AgentProgramVersion;
export const ModelListsCreate_body = validate_whole_ModelListRequest;
export const SessionMcpServersWrite_body = validate_whole_McpServerConfig;
export const AgentMcpServersWrite_body = validate_whole_McpServerConfig;
export const McpServersWrite_body = validate_whole_TenantMcpServerConfig;
export const McpConnectionsComplete_body = validate_whole_McpAuthorizationResponse;
export const MeUpdatePreferences_body = validate_whole_PreferencesPatch;
export const MeWriteDevice_body = validate_whole_NewDevice;
export const MembersCreate_body = validate_whole_NewMember;
export const MembersUpdate_body = validate_whole_MemberPatch;
export const NotificationsReplace_body = validate_whole_NotificationSettings;
export const NotificationsTest_body = validate_whole_NotificationTest;
export const TenantSettingsUpdate_body = validate_whole_SettingsPatch;
export const RetentionPreview_body = validate_whole_RetentionPreviewRequest;
export const RetentionPreviewAutomation_body = validate_whole_RetentionPreviewRequest;
export const ProjectsCreate_body = validate_whole_NewProject;
export const ProjectsUpdate_body = validate_whole_ProjectPatch;
export const RoomsCreate_body = validate_whole_NewRoom;
export const RoomsUpdate_body = validate_whole_RoomPatch;
export const RoomsTrigger_body = validate_whole_NewRoomEvent;
export const RoomTokensCreate_body = validate_whole_NewRoomToken;
export const RoomTokensRevoke_body = validate_whole_RoomTokenRevocation;
export const ApiKeysCreate_body = validate_whole_NewApiKey;
export const ApiKeysUpdate_body = validate_whole_ApiKeyPatch;
export const ApiKeysRotate_body = validate_whole_ApiKeyRotation;
export const RolesWrite_body = validate_whole_NewRole;
export const JobsRetryAll_body = validate_whole_JobRetry;
export const SkillsEnable_body = validate_whole_SkillScope;
export const SkillsDisable_body = validate_whole_SkillScope;
export const SkillsReset_body = validate_whole_SkillScope;
export const SignInProvidersWrite_body = validate_whole_NewSignInProvider;
export const DirectoriesWrite_body = validate_whole_DirectoryRules;
export const CredentialsWrite_body = validate_whole_NewCredential;
export const CredentialsRotate_body = validate_whole_NewKeyRotation;
export const PersonalCredentialsWrite_body = validate_whole_NewCredential;
export const PersonalSignInsStart_body = validate_whole_AgentSignInRequest;
export const PersonalSignInsSendCode_body = validate_whole_AgentSignInCode;
export const InvitationsCreate_body = validate_whole_NewInvitation;
export const InvitationsAccept_body = validate_whole_InvitationToken;
export const IntegrationsWrite_body = validate_whole_NewIntegration;
export const WebhooksCreate_body = validate_whole_NewWebhook;
export const WebhooksUpdate_body = validate_whole_WebhookPatch;
export const TenantsCreate_body = validate_whole_NewTenant;
export const TenantsUpdate_body = validate_whole_TenantPatch;
export const TenantsPurge_body = validate_whole_TenantPurge;
export const FlagsWrite_body = validate_whole_FlagSet;
export const StorageFree_body = validate_whole_StorageToFree;
export const BillingGrant_body = validate_whole_NewGrant;
export const BillingWriteBudget_body = validate_whole_Budget;
export const AutomationsCreate_body = validate_whole_NewAutomation;
export const AutomationsPreview_body = validate_whole_TriggerPreview;
export const AutomationsUpdate_body = validate_whole_AutomationPatch;
export const AutomationRunStepsDecide_body = validate_whole_StepDecision;
export const ExportsCreate_body = validate_whole_NewExport;
export const ImportsCreate_body = validate_whole_NewImport;
export const GithubCreateIssue_body = validate_whole_NewGithubIssue;
export const GithubComment_body = validate_whole_NewGithubComment;
export const GithubCreatePullRequest_body = validate_whole_NewGithubPullRequest;
export const PairedDevicesCreateLink_body = validate_whole_NewPairingLink;

const func_0044e423799d = codePoints;

const func_223810ecdb56 = lowerUuid;

const func_d00d3541ce50 = jsonBytes;

const func_d0331ab67afa = normalizeTime;

const pattern_056f81440661 = new RegExp("^[a-z_]{1,50}[.][a-z_]{1,49}$");

const pattern_0a49ff91cd0e = new RegExp("^[!-~]+$");

const pattern_0b426fb2f296 = new RegExp("^(?!\\.\\.?$)[A-Za-z0-9._-]+$");

const pattern_0c384b868124 = new RegExp("^[ -~]*$");

const pattern_1401a3e7c43e = new RegExp("^[0-9a-f]{40}$");

const pattern_2cc762e757a6 = new RegExp("^[a-z0-9][a-z0-9._-]*$");

const pattern_2d869bb73753 = new RegExp("^https?://\\S+$");

const pattern_33e7e49a4ba8 = new RegExp("^[0-9a-f]{12}$");

const pattern_3e76c19b4089 = new RegExp("^[^\\x00-\\x20\\x7f-\\x9f]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\x9f])?$");

const pattern_44b24c003954 = new RegExp("^[a-z][a-z0-9_.]{0,99}$");

const pattern_4557c6f7301c = new RegExp("^[A-Za-z0-9][A-Za-z0-9_-]*$");

const pattern_47499711b604 = new RegExp("^[A-Za-z0-9][A-Za-z0-9_-]*/(?!\\.\\.?$)[A-Za-z0-9._-]+$");

const pattern_49f64bfce65b = new RegExp("^([01]\\d|2[0-3]):[0-5]\\d$");

const pattern_4ba7c4dde302 = new RegExp("^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$");

const pattern_5787833d7c7c = new RegExp("^[^\\x00\\n]*$");

const pattern_687decad65c9 = new RegExp("^[^\\s/]+(/[^\\s/]+)?$");

const pattern_6b97c13b3d6d = new RegExp("^[^@\\s]+@[^@\\s]+$");

const pattern_7048d6116204 = new RegExp("^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$");

const pattern_7fd537dcad87 = new RegExp("^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$");

const pattern_8060aaa4331c = new RegExp("^https?://[^\\s?#]+$");

const pattern_83e0a27f3ae0 = new RegExp("^[A-Za-z0-9._:@|+-]*$");

const pattern_86aef179bceb = new RegExp("^[A-Za-z0-9.]+$");

const pattern_885eed47a3d4 = new RegExp("^https?://[^\\s?#@]+$");

const pattern_8aad5ce69ab7 = new RegExp("^[a-z0-9][a-z0-9._=-]*$");

const pattern_8ab744787fec = new RegExp("^https?://[^\\s/?#@]+([/?][^\\s#]*)?$");

const pattern_95f1ff475fbc = new RegExp("^(\\*|[A-Za-z0-9._:/-]*)$");

const pattern_9a65581a910d = new RegExp("^https?://");

const pattern_a354d9ad4da9 = new RegExp("^\\S(.*\\S)?$");

const pattern_a6cc2ab1cf2f = new RegExp("^[a-z][a-z0-9._-]{0,63}$");

const pattern_a72eaae34926 = new RegExp("^[^\\u0000-\\u0020\\u007f]+$");

const pattern_a85a7a2707df = new RegExp("^https?://[^\\s/?#@]+(/[^\\s?#]*)?$");

const pattern_a9ecf3101f00 = new RegExp("^[a-z][a-z0-9_]{0,39}$");

const pattern_abf094b85c3e = new RegExp("^/");

const pattern_be135fba95f1 = new RegExp("^-?\\d{1,18}(\\.\\d{1,18})?$");

const pattern_bf830335d8bf = new RegExp("^[0-9A-Fa-f.:]+(/[0-9]{1,3})?$");

const pattern_c53adc2f12d8 = new RegExp("^[a-z][a-z0-9_-]*$");

const pattern_c55edb89f249 = new RegExp("^[0-9a-f]{64}$");

const pattern_c618be416424 = new RegExp("^(body|headers)([.][A-Za-z0-9_-]+)+$");

const pattern_c722d28f5dfe = new RegExp("^[A-Za-z0-9._:/-]*$");

const pattern_c794f214068d = new RegExp("^[A-Za-z0-9_][A-Za-z0-9_.-]*$");

const pattern_cbd14d94e8de = new RegExp("^[!#-\\[\\]-~]+$");

const pattern_cfff0627bab8 = new RegExp("^[^,\\s\\x00-\\x1f]([^,\\x00-\\x1f]*[^,\\s\\x00-\\x1f])?$");

const pattern_d19ac9e43a5d = new RegExp("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$");

const pattern_d5982f8a3cdc = new RegExp("^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$");

const pattern_d718591ce245 = new RegExp("^[a-z0-9._-]*$");

const pattern_e1f53a5e26a6 = new RegExp("^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?$");

const pattern_f950d5ebe423 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$");

const pattern_ff2eb8677a2e = new RegExp("^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$");

const schema_0345012993e9 = {"type":"string","enum":["own","new"]};

const schema_03ec75acade2 = {"type":"string","enum":["none","minimal","low","medium","high","xhigh","max"]};

const schema_07c92cbaafdd = {"type":"string","enum":["session:create","session:read","session:write","session:delete","session:delete_own","session:archive","session:steer","session:manage","host:grant","member:read","member:write","member:delete","billing:read","billing:read_own","billing:write","tenant:admin","project:read","project:write","project:manage","automation:read","automation:write","automation:manage","skill:read","skill:write","skill:manage","file:read","file:write","file:manage","room:read","room:write","room:create","room:manage","credential:read","credential:manage","integration:manage","config:read","config:write","config:manage","audit:read"]};

const schema_1e5362b5672a = {"type":"object","properties":{"kind":{"type":"string","enum":["folder","git","github","gitlab","gitea"]},"location":{"type":"string","minLength":1,"maxLength":4096},"name":{"$ref":"spec://protocol/#/$defs/RepositoryTitle"},"credential":{"$ref":"spec://protocol/#/$defs/CredentialName"},"isTrusted":{"type":"boolean"},"setupCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"copyFiles":{"$ref":"spec://protocol/#/$defs/CopyFiles"},"runCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"fixCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"branchPattern":{"$ref":"spec://protocol/#/$defs/BranchPattern"},"testCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"testPaths":{"$ref":"spec://protocol/#/$defs/TestPaths"},"testTimeLimitMs":{"$ref":"spec://protocol/#/$defs/TestTimeLimit"},"workerLabels":{"$ref":"spec://protocol/#/$defs/WorkerLabels"},"unneededFilters":{"$ref":"spec://protocol/#/$defs/UnneededFilters"}},"required":["kind","location"]};

const schema_336ec9814ac7 = {"type":"string","enum":["public","private"]};

const schema_363474f2183e = {"type":"object","properties":{"action":{"type":"string","enum":["start","continue","abort"],"default":"start"},"from":{"type":"string","enum":["base","folder","pushed"]},"method":{"$ref":"spec://protocol/#/$defs/UpdateMethod"},"skipHooks":{"type":"boolean"},"skipSigning":{"type":"boolean"}},"required":[]};

const schema_374a78063643 = {"type":"object","required":["type"],"properties":{"type":{"enum":["schedule","interval","event","webhook"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/ScheduleTrigger"},{"$ref":"spec://protocol/#/$defs/IntervalTrigger"},{"$ref":"spec://protocol/#/$defs/EventTrigger"},{"$ref":"spec://protocol/#/$defs/WebhookTrigger"}]};

const schema_389c56272dfc = {"type":"object","properties":{"whenBusy":{"type":"string","enum":["reject","queue","interrupt"]},"whenDisconnected":{"type":"string","enum":["continue","stop"]},"replacesMessageId":{"type":"string"},"confirmRewind":{"type":"boolean"}},"required":[]};

const schema_3b104feb6af1 = {"type":"object","required":["type"],"properties":{"type":{"enum":["agent","approval"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/AgentStep"},{"$ref":"spec://protocol/#/$defs/ApprovalStep"}]};

const schema_3ee2a09774ee = {"type":"string","enum":["stdio","http","sse"]};

const schema_4c678271dd69 = {"type":"object","properties":{"permissions":{"type":"string","enum":["reject","allow","ask"]},"questions":{"type":"string","enum":["dismiss","ask"]},"git":{"type":"string","enum":["read","write"]},"hosts":{"$ref":"spec://protocol/#/$defs/PermittedHosts"},"land":{"$ref":"spec://protocol/#/$defs/AutomationLanding"}},"required":[]};

const schema_5156802085c9 = {"type":"string","enum":["never","always","findings"]};

const schema_64166388ae46 = {"type":"string","enum":["folder","remote","pull_request"]};

const schema_7435901a9386 = {"type":"string","enum":["skip","queue","allow"]};

const schema_872e042f7e6b = {"type":"object","properties":{"text":{"$ref":"spec://protocol/#/$defs/Prompt"},"writtenBy":{"type":"string","const":"gateway"},"clientTurnId":{"$ref":"spec://protocol/#/$defs/ClientTurnId"},"whenBusy":{"type":"string","enum":["reject","queue","interrupt"],"default":"reject"},"whenLimited":{"type":"string","enum":["wait","fail"]},"attachments":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/Attachment"},"maxItems":20}},"required":["text"]};

const schema_8a67a9fc4e37 = {"type":"string","enum":["tenant","sessions","session"]};

const schema_8aa546904c18 = {"type":"string","enum":["none","github","slack","stripe","standard"]};

const schema_99f7d392414a = {"type":"object","properties":{"action":{"type":"string","enum":["wait","ask","switch"]},"to":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["action"]};

const schema_a1c15f938a10 = {"type":"string","enum":["merge","squash","rebase","fastForward"]};

const schema_a5503637e5f9 = {"type":"string","enum":["MON","TUE","WED","THU","FRI","SAT","SUN"]};

const schema_aad0f22b1bc9 = {"type":"object","properties":{"api":{"type":"string","enum":["openai","openai-responses","anthropic","gemini","azure","openrouter","ollama","llama.cpp"]},"url":{"type":"string","maxLength":2000,"pattern":"^https?://[^\\s/?#@]+(/[^\\s?#]*)?$"},"apiKey":{"type":"string","minLength":1,"maxLength":16384,"format":"password"},"credential":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"required":["api"]};

const schema_ae2666ce0fee = {"type":"string","enum":["comment","review","pullRequest"]};

const schema_b287c5f549b7 = {"type":"string","enum":["branch","merge","apply"]};

const schema_c1090c707069 = {"type":"object","properties":{"text":{"$ref":"spec://protocol/#/$defs/Prompt"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"},"name":{"$ref":"spec://protocol/#/$defs/SessionName"},"visibility":{"$ref":"spec://protocol/#/$defs/SessionVisibility"},"projectId":{"$ref":"spec://protocol/#/$defs/ProjectId"},"repository":{"anyOf":[{"$ref":"spec://protocol/#/$defs/RepositoryReference"},{"type":"null"}]},"source":{"$ref":"spec://protocol/#/$defs/SourceReference"},"branchHint":{"$ref":"spec://protocol/#/$defs/SessionName"},"settings":{"$ref":"spec://protocol/#/$defs/SettingValues","x-max-json-bytes":32768},"metadata":{"type":"object","additionalProperties":true,"x-max-json-bytes":16384},"instructions":{"$ref":"spec://protocol/#/$defs/SessionInstructions"},"mcpServers":{"type":"object","additionalProperties":{"$ref":"spec://protocol/#/$defs/McpServerConfig"}},"mcpServerNames":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/McpServerName"},"maxItems":20},"whenBusy":{"type":"string","enum":["reject","queue","interrupt"],"default":"reject"},"attachments":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/Attachment"},"maxItems":20},"outputSchema":{"type":"object","additionalProperties":true,"x-max-json-bytes":65536},"maxCorrections":{"type":"integer","minimum":0,"maximum":5,"default":2},"permissions":{"type":"string","enum":["reject","allow","ask"],"default":"reject"},"questions":{"type":"string","enum":["dismiss","ask"],"default":"dismiss"},"timeLimitMs":{"type":"integer","minimum":1,"maximum":43200000,"default":3600000}},"required":["text"]};

const schema_c250f6aa36c8 = {"type":"object","properties":{"tree":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"confirmUnread":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"task":{"$ref":"spec://protocol/#/$defs/LandingTask"},"after":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/SessionId"},"maxItems":20},"job":{"$ref":"spec://protocol/#/$defs/LandingJob"},"way":{"$ref":"spec://protocol/#/$defs/LandingWay"},"maxRounds":{"type":"integer","minimum":0,"maximum":20,"default":3},"maxCost":{"$ref":"spec://protocol/#/$defs/CreditAmount"},"maxMinutes":{"type":"integer","minimum":1,"maximum":1440},"reviewer":{"$ref":"spec://protocol/#/$defs/AgentType"},"skipReview":{"type":"boolean"},"changesTests":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ChangeableTests"},"maxItems":100},"permissions":{"type":"string","enum":["routine","ask","allow","reject"],"default":"routine"},"stopBeforeMerge":{"type":"boolean","default":false},"allowNoChecks":{"type":"boolean","default":false},"bots":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ReviewerName"},"maxItems":20},"commitMessage":{"type":"string","minLength":1,"maxLength":65536},"title":{"$ref":"spec://protocol/#/$defs/GithubTitle"},"body":{"$ref":"spec://protocol/#/$defs/GithubText"},"skipHooks":{"type":"boolean"},"skipSigning":{"type":"boolean"}},"required":[]};

const schema_c85bb902a502 = {"type":"object","properties":{"api":{"type":"string","enum":["ensemble","openai","openai-responses","anthropic","gemini","azure","openrouter","ollama","llama.cpp"]},"url":{"type":"string","maxLength":2000,"pattern":"^https?://[^\\s/?#@]+(/[^\\s?#]*)?$"},"model":{"$ref":"spec://protocol/#/$defs/AgentModelName"},"deployment":{"type":"string","minLength":1,"maxLength":200},"contextTokens":{"type":"integer","minimum":2000,"maximum":100000000},"outputTokens":{"type":"integer","minimum":1,"maximum":10000000},"reasoningEffort":{"$ref":"spec://protocol/#/$defs/ReasoningEffort"},"models":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ModelChoice"},"maxItems":100},"apiKey":{"$ref":"spec://protocol/#/$defs/CredentialName"},"secretHeaders":{"type":"object","additionalProperties":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"tools":{"type":"array","items":{"type":"string","enum":["files","run","mcp"]},"maxItems":3},"instructions":{"type":"string","maxLength":10000},"programId":{"type":"string","minLength":1,"maxLength":100},"command":{"type":"string","minLength":1,"maxLength":4096},"args":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/AgentValue"},"maxItems":200},"authMethod":{"type":"string","maxLength":200},"env":{"type":"object","additionalProperties":{"$ref":"spec://protocol/#/$defs/AgentValue"}},"credentials":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/CredentialName"},"maxItems":50},"title":{"$ref":"spec://protocol/#/$defs/AgentTitle"},"description":{"type":"string","maxLength":1000},"defaultSettings":{"$ref":"spec://protocol/#/$defs/SettingValues"},"workerLabels":{"$ref":"spec://protocol/#/$defs/WorkerLabels"},"default":{"type":"boolean"},"key":{"type":"string","minLength":1,"maxLength":16384,"format":"password"},"keys":{"type":"object","additionalProperties":{"$ref":"spec://protocol/#/$defs/AgentSecret"}},"pricing":{"$ref":"spec://protocol/#/$defs/AgentPricing"},"test":{"type":"boolean"}},"required":[]};

const schema_ca30926f3506 = {"type":"string","enum":["inbox","email","push","webhook"]};

const schema_d59bf77bb137 = {"type":"object","properties":{"interruptId":{"$ref":"spec://protocol/#/$defs/RequestId"},"status":{"type":"string","enum":["resolved","cancelled"]},"payload":{"anyOf":[{"type":"object","additionalProperties":true},{"type":"null"}]}},"required":["interruptId","status"]};

const schema_e27d11a01dc3 = {"type":"object","properties":{"text":{"$ref":"spec://protocol/#/$defs/Prompt"},"attachments":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/Attachment"},"maxItems":20},"seq":{"type":"integer","minimum":1},"attempts":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/NewAttempt"},"minItems":2,"maxItems":4},"permissions":{"type":"string","enum":["ask","allow","reject"],"default":"ask"}},"required":["text","attempts"]};

const schema_f310077e0c3e = {"type":"string","enum":["session","repository"]};

const schema_f46cc0ba2aae = {"type":"string","enum":["none","one","all"]};

const schema_f4b55b3b1cea = {"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"},"settings":{"$ref":"spec://protocol/#/$defs/SettingValues","x-max-json-bytes":32768},"text":{"$ref":"spec://protocol/#/$defs/ReviewNote"},"permissions":{"type":"string","enum":["ask","allow","reject"]},"maxCost":{"$ref":"spec://protocol/#/$defs/CreditAmount"}},"required":[]};

const schema_f7d30ee76013 = {"type":"string","enum":["merge","rebase"]};

const schema_fe340a616086 = {"type":"string","enum":["tenant","private"]};

function validate_type_AcceptedVersions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate_type_AcceptedVersions.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_c55edb89f249.test(data0)){
validate_type_AcceptedVersions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_AcceptedVersions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_AcceptedVersions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_AcceptedVersions.errors = vErrors;
return errors === 0;
}

function validate_type_ActiveHours(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.from === undefined) && (missing0 = "from")) || ((data.to === undefined) && (missing0 = "to"))) || ((data.timeZone === undefined) && (missing0 = "timeZone"))){
validate_type_ActiveHours.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.from !== undefined){
let data0 = data.from;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_49f64bfce65b.test(data0)){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.to !== undefined){
let data1 = data.to;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_49f64bfce65b.test(data1)){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.days !== undefined){
let data2 = data.days;
const _errs7 = errors;
if(errors === _errs7){
if(Array.isArray(data2)){
if(data2.length > 7){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/maxItems",keyword:"maxItems",params:{limit: 7},message:"must NOT have more than 7 items"}];
return false;
}
else {
if(data2.length < 1){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs9 = errors;
if(typeof data3 !== "string"){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days/" + i0,schemaPath:"spec://protocol/#/$defs/Weekday/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data3 === "MON") || (data3 === "TUE")) || (data3 === "WED")) || (data3 === "THU")) || (data3 === "FRI")) || (data3 === "SAT")) || (data3 === "SUN"))){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days/" + i0,schemaPath:"spec://protocol/#/$defs/Weekday/enum",keyword:"enum",params:{allowedValues: schema_a5503637e5f9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid3 = _errs9 === errors;
if(!valid3){
break;
}
}
}
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.timeZone !== undefined){
let data4 = data.timeZone;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern_d5982f8a3cdc.test(data4)){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_ActiveHours.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ActiveHours.errors = vErrors;
return errors === 0;
}

function validate_type_AgUiAnswer(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.interruptId === undefined) && (missing0 = "interruptId")) || ((data.status === undefined) && (missing0 = "status"))){
validate_type_AgUiAnswer.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.interruptId !== undefined){
let data0 = data.interruptId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_type_AgUiAnswer.errors = [{instancePath:instancePath+"/interruptId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_AgUiAnswer.errors = [{instancePath:instancePath+"/interruptId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_AgUiAnswer.errors = [{instancePath:instancePath+"/interruptId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.status !== undefined){
let data1 = data.status;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_type_AgUiAnswer.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data1 === "resolved") || (data1 === "cancelled"))){
validate_type_AgUiAnswer.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/enum",keyword:"enum",params:{allowedValues: schema_d59bf77bb137.properties.status.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.payload !== undefined){
let data2 = data.payload;
const _errs6 = errors;
const _errs7 = errors;
let valid2 = false;
const _errs8 = errors;
if(errors === _errs8){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
const err0 = {instancePath:instancePath+"/payload",schemaPath:"#/properties/payload/anyOf/0/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
var _valid0 = _errs8 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs11 = errors;
if(data2 !== null){
const err1 = {instancePath:instancePath+"/payload",schemaPath:"#/properties/payload/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
var _valid0 = _errs11 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err2 = {instancePath:instancePath+"/payload",schemaPath:"#/properties/payload/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
validate_type_AgUiAnswer.errors = vErrors;
return false;
}
else {
errors = _errs7;
if(vErrors !== null){
if(_errs7){
vErrors.length = _errs7;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_AgUiAnswer.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgUiAnswer.errors = vErrors;
return errors === 0;
}

function validate_type_AgentPricing(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.turn === undefined){
data.turn = "0";
}
if(data.inputTokens === undefined){
data.inputTokens = "0";
}
if(data.outputTokens === undefined){
data.outputTokens = "0";
}
let missing0;
if((data.reserve === undefined) && (missing0 = "reserve")){
validate_type_AgentPricing.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.reserve !== undefined){
let data0 = data.reserve;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_be135fba95f1.test(data0)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/reserve",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/reserve",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.turn;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_be135fba95f1.test(data1)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/turn",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/turn",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
let data2 = data.inputTokens;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_be135fba95f1.test(data2)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
if(valid0){
if(data.cachedInputTokens !== undefined){
let data3 = data.cachedInputTokens;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern_be135fba95f1.test(data3)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cacheWriteTokens !== undefined){
let data4 = data.cacheWriteTokens;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data4 === "string"){
if(!pattern_be135fba95f1.test(data4)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data5 = data.outputTokens;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data5 === "string"){
if(!pattern_be135fba95f1.test(data5)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
if(valid0){
if(data.models !== undefined){
let data6 = data.models;
const _errs19 = errors;
if(errors === _errs19){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
for(const key0 in data6){
const _errs22 = errors;
if(!(validate_type_TokenPricing(data6[key0], {instancePath:instancePath+"/models/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data6,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_TokenPricing.errors : vErrors.concat(validate_type_TokenPricing.errors);
errors = vErrors.length;
}
var valid7 = _errs22 === errors;
if(!valid7){
break;
}
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cost !== undefined){
let data8 = data.cost;
const _errs23 = errors;
if(errors === _errs23){
if(data8 && typeof data8 == "object" && !Array.isArray(data8)){
for(const key1 in data8){
let data9 = data8[key1];
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data9 === "string"){
if(!pattern_be135fba95f1.test(data9)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cost/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cost/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid8 = _errs26 === errors;
if(!valid8){
break;
}
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/cost",schemaPath:"#/properties/cost/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unreported !== undefined){
let data10 = data.unreported;
const _errs29 = errors;
const _errs30 = errors;
if(errors === _errs30){
if(typeof data10 === "string"){
if(!pattern_be135fba95f1.test(data10)){
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/unreported",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_AgentPricing.errors = [{instancePath:instancePath+"/unreported",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_AgentPricing.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentPricing.errors = vErrors;
return errors === 0;
}

function validate_type_AgentStep(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.prompt === undefined) && (missing0 = "prompt"))){
validate_type_AgentStep.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent" !== data0){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_a9ecf3101f00.test(data1)){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.after !== undefined){
const _errs6 = errors;
if(!(validate_type_EarlierSteps(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData}))){
vErrors = vErrors === null ? validate_type_EarlierSteps.errors : vErrors.concat(validate_type_EarlierSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data3 = data.agentType;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data3)){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prompt !== undefined){
let data4 = data.prompt;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(data4.length > 100000 && func_0044e423799d(data4) > 100000){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.continues !== undefined){
let data5 = data.continues;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(!pattern_a9ecf3101f00.test(data5)){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/continues",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/continues",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data6 = data.settings;
const _errs16 = errors;
if(!(validate_type_SettingValues(data6, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data6 !== "string" || data6.length > 5461) && func_d00d3541ce50(data6) > 32768){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_AgentStep.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentStep.errors = vErrors;
return errors === 0;
}

function validate_type_ApprovalStep(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.withinHours === undefined){
data.withinHours = 168;
}
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.question === undefined) && (missing0 = "question"))){
validate_type_ApprovalStep.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("approval" !== data0){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "approval"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_a9ecf3101f00.test(data1)){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.after !== undefined){
const _errs6 = errors;
if(!(validate_type_EarlierSteps(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData}))){
vErrors = vErrors === null ? validate_type_EarlierSteps.errors : vErrors.concat(validate_type_EarlierSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.question !== undefined){
let data3 = data.question;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 100000 && func_0044e423799d(data3) > 100000){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.withinHours;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 720 || isNaN(data4)){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/maximum",keyword:"maximum",params:{comparison: "<=", limit: 720},message:"must be <= 720"}];
return false;
}
else {
if(data4 < 1 || isNaN(data4)){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs10 === errors;
}
}
}
}
}
}
else {
validate_type_ApprovalStep.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ApprovalStep.errors = vErrors;
return errors === 0;
}

function validate_type_Attachment(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
const _errs0 = errors;
let valid0 = false;
const _errs1 = errors;
if(!(validate_type_InlineAttachment(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_InlineAttachment.errors : vErrors.concat(validate_type_InlineAttachment.errors);
errors = vErrors.length;
}
var _valid0 = _errs1 === errors;
valid0 = valid0 || _valid0;
if(!valid0){
const _errs2 = errors;
if(!(validate_type_FileAttachment(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileAttachment.errors : vErrors.concat(validate_type_FileAttachment.errors);
errors = vErrors.length;
}
var _valid0 = _errs2 === errors;
valid0 = valid0 || _valid0;
}
if(!valid0){
const err0 = {instancePath,schemaPath:"#/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
validate_type_Attachment.errors = vErrors;
return false;
}
else {
errors = _errs0;
if(vErrors !== null){
if(_errs0){
vErrors.length = _errs0;
}
else {
vErrors = null;
}
}
}
validate_type_Attachment.errors = vErrors;
return errors === 0;
}

function validate_type_AutoReview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.agentType === undefined) && (missing0 = "agentType")) || ((data.maxRounds === undefined) && (missing0 = "maxRounds"))){
validate_type_AutoReview.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxRounds !== undefined){
let data1 = data.maxRounds;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 5 || isNaN(data1)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 5},message:"must be <= 5"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCost !== undefined){
let data2 = data.maxCost;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_ff2eb8677a2e.test(data2)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_AutoReview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutoReview.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationLanding(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.maxRounds === undefined){
data.maxRounds = 3;
}
if(data.stopBeforeMerge === undefined){
data.stopBeforeMerge = false;
}
if(data.allowNoChecks === undefined){
data.allowNoChecks = false;
}
let missing0;
if((data.way === undefined) && (missing0 = "way")){
validate_type_AutomationLanding.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.way !== undefined){
let data0 = data.way;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/way",schemaPath:"spec://protocol/#/$defs/LandingWay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "folder") || (data0 === "remote")) || (data0 === "pull_request"))){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/way",schemaPath:"spec://protocol/#/$defs/LandingWay/enum",keyword:"enum",params:{allowedValues: schema_64166388ae46.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.maxRounds;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 20 || isNaN(data1)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 20},message:"must be <= 20"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.maxCost !== undefined){
let data2 = data.maxCost;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_ff2eb8677a2e.test(data2)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxMinutes !== undefined){
let data3 = data.maxMinutes;
const _errs9 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxMinutes",schemaPath:"#/properties/maxMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs9){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1440 || isNaN(data3)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxMinutes",schemaPath:"#/properties/maxMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/maxMinutes",schemaPath:"#/properties/maxMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reviewer !== undefined){
let data4 = data.reviewer;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data4)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipReview !== undefined){
const _errs14 = errors;
if(typeof data.skipReview !== "boolean"){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/skipReview",schemaPath:"#/properties/skipReview/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.changesTests !== undefined){
let data6 = data.changesTests;
const _errs16 = errors;
if(errors === _errs16){
if(Array.isArray(data6)){
if(data6.length > 100){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/changesTests",schemaPath:"#/properties/changesTests/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid4 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data7 === "string"){
if(data7.length > 500 && func_0044e423799d(data7) > 500){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/changesTests/" + i0,schemaPath:"spec://protocol/#/$defs/ChangeableTests/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/changesTests/" + i0,schemaPath:"spec://protocol/#/$defs/ChangeableTests/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/changesTests/" + i0,schemaPath:"spec://protocol/#/$defs/ChangeableTests/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs18 === errors;
if(!valid4){
break;
}
}
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/changesTests",schemaPath:"#/properties/changesTests/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs21 = errors;
if(typeof data.stopBeforeMerge !== "boolean"){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/stopBeforeMerge",schemaPath:"#/properties/stopBeforeMerge/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs21 === errors;
if(valid0){
const _errs23 = errors;
if(typeof data.allowNoChecks !== "boolean"){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/allowNoChecks",schemaPath:"#/properties/allowNoChecks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs23 === errors;
if(valid0){
if(data.bots !== undefined){
let data10 = data.bots;
const _errs25 = errors;
if(errors === _errs25){
if(Array.isArray(data10)){
if(data10.length > 20){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/bots",schemaPath:"#/properties/bots/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid6 = true;
const len1 = data10.length;
for(let i1=0; i1<len1; i1++){
let data11 = data10[i1];
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data11 === "string"){
if(data11.length > 255 && func_0044e423799d(data11) > 255){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/bots/" + i1,schemaPath:"spec://protocol/#/$defs/ReviewerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(!pattern_687decad65c9.test(data11)){
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/bots/" + i1,schemaPath:"spec://protocol/#/$defs/ReviewerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\s/]+(/[^\\s/]+)?$\""}];
return false;
}
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/bots/" + i1,schemaPath:"spec://protocol/#/$defs/ReviewerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid6 = _errs27 === errors;
if(!valid6){
break;
}
}
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath:instancePath+"/bots",schemaPath:"#/properties/bots/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_AutomationLanding.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationLanding.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationPolicy(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.permissions !== undefined){
let data0 = data.permissions;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "reject") || (data0 === "allow")) || (data0 === "ask"))){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/enum",keyword:"enum",params:{allowedValues: schema_4c678271dd69.properties.permissions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.questions !== undefined){
let data1 = data.questions;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/questions",schemaPath:"#/properties/questions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data1 === "dismiss") || (data1 === "ask"))){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/questions",schemaPath:"#/properties/questions/enum",keyword:"enum",params:{allowedValues: schema_4c678271dd69.properties.questions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.git !== undefined){
let data2 = data.git;
const _errs5 = errors;
if(typeof data2 !== "string"){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/git",schemaPath:"#/properties/git/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "read") || (data2 === "write"))){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/git",schemaPath:"#/properties/git/enum",keyword:"enum",params:{allowedValues: schema_4c678271dd69.properties.git.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hosts !== undefined){
const _errs7 = errors;
if(!(validate_type_PermittedHosts(data.hosts, {instancePath:instancePath+"/hosts",parentData:data,parentDataProperty:"hosts",rootData}))){
vErrors = vErrors === null ? validate_type_PermittedHosts.errors : vErrors.concat(validate_type_PermittedHosts.errors);
errors = vErrors.length;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.land !== undefined){
const _errs8 = errors;
if(!(validate_type_AutomationLanding(data.land, {instancePath:instancePath+"/land",parentData:data,parentDataProperty:"land",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationLanding.errors : vErrors.concat(validate_type_AutomationLanding.errors);
errors = vErrors.length;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_AutomationPolicy.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationPolicy.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationReview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.repositoryId === undefined) && (missing0 = "repositoryId")){
validate_type_AutomationReview.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.repositoryId !== undefined){
let data0 = data.repositoryId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "repositoryId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_AutomationReview.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AutomationReview.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_AutomationReview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationReview.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationStep(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((data0 === "agent") || (data0 === "approval"))){
validate_type_AutomationStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_3b104feb6af1.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "agent"){
if(!(validate_type_AgentStep(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentStep.errors : vErrors.concat(validate_type_AgentStep.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval"){
if(!(validate_type_ApprovalStep(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ApprovalStep.errors : vErrors.concat(validate_type_ApprovalStep.errors);
errors = vErrors.length;
}
}
else {
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationStep.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationSteps(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate_type_AutomationSteps.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data.length < 1){
validate_type_AutomationSteps.errors = [{instancePath,schemaPath:"#/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_AutomationStep(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_AutomationStep.errors : vErrors.concat(validate_type_AutomationStep.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
}
else {
validate_type_AutomationSteps.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_AutomationSteps.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((((data0 === "schedule") || (data0 === "interval")) || (data0 === "event")) || (data0 === "webhook"))){
validate_type_AutomationTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_374a78063643.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "schedule"){
if(!(validate_type_ScheduleTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ScheduleTrigger.errors : vErrors.concat(validate_type_ScheduleTrigger.errors);
errors = vErrors.length;
}
}
else if(tag0 === "interval"){
if(!(validate_type_IntervalTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_IntervalTrigger.errors : vErrors.concat(validate_type_IntervalTrigger.errors);
errors = vErrors.length;
}
}
else if(tag0 === "event"){
if(!(validate_type_EventTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_EventTrigger.errors : vErrors.concat(validate_type_EventTrigger.errors);
errors = vErrors.length;
}
}
else if(tag0 === "webhook"){
if(!(validate_type_WebhookTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_WebhookTrigger.errors : vErrors.concat(validate_type_WebhookTrigger.errors);
errors = vErrors.length;
}
}
else {
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationTriggers(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 10){
validate_type_AutomationTriggers.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_AutomationTrigger(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_AutomationTrigger.errors : vErrors.concat(validate_type_AutomationTrigger.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_AutomationTriggers.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_AutomationTriggers.errors = vErrors;
return errors === 0;
}

function validate_type_CopyFiles(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_CopyFiles.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 500 && func_0044e423799d(data0) > 500){
validate_type_CopyFiles.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_CopyFiles.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_CopyFiles.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_CopyFiles.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_CopyFiles.errors = vErrors;
return errors === 0;
}

function validate_type_EarlierSteps(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate_type_EarlierSteps.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_a9ecf3101f00.test(data0)){
validate_type_EarlierSteps.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_EarlierSteps.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_EarlierSteps.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_EarlierSteps.errors = vErrors;
return errors === 0;
}

function validate_type_EntryTypePrefixes(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_EntryTypePrefixes.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
if(data.length < 1){
validate_type_EntryTypePrefixes.errors = [{instancePath,schemaPath:"#/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_44b24c003954.test(data0)){
validate_type_EntryTypePrefixes.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_.]{0,99}$\""}];
return false;
}
}
else {
validate_type_EntryTypePrefixes.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
}
else {
validate_type_EntryTypePrefixes.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_EntryTypePrefixes.errors = vErrors;
return errors === 0;
}

function validate_type_EventTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.types === undefined) && (missing0 = "types"))){
validate_type_EventTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("event" !== data0){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "event"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.types !== undefined){
let data1 = data.types;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern_44b24c003954.test(data2)){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_.]{0,99}$\""}];
return false;
}
}
else {
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_EventTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_EventTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_FileAttachment(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.fileId === undefined) && (missing0 = "fileId")){
validate_type_FileAttachment.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mimeType !== undefined){
let data1 = data.mimeType;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 127 && func_0044e423799d(data1) > 127){
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fileId !== undefined){
let data2 = data.fileId;
const _errs5 = errors;
const _errs6 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "fileId");
}
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FileAttachment.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_FileAttachment.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FileAttachment.errors = vErrors;
return errors === 0;
}

function validate_type_FindingNumbers(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate_type_FindingNumbers.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data.length < 1){
validate_type_FindingNumbers.errors = [{instancePath,schemaPath:"#/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_FindingNumbers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/FindingNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 20 || isNaN(data0)){
validate_type_FindingNumbers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/FindingNumber/maximum",keyword:"maximum",params:{comparison: "<=", limit: 20},message:"must be <= 20"}];
return false;
}
else {
if(data0 < 1 || isNaN(data0)){
validate_type_FindingNumbers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/FindingNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
}
else {
validate_type_FindingNumbers.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_FindingNumbers.errors = vErrors;
return errors === 0;
}

function validate_type_Flag(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.percentage === undefined) && (missing0 = "percentage"))){
validate_type_Flag.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_a6cc2ab1cf2f.test(data0)){
validate_type_Flag.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/FlagName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9._-]{0,63}$\""}];
return false;
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/FlagName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.percentage !== undefined){
let data1 = data.percentage;
const _errs4 = errors;
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 100 || isNaN(data1)){
validate_type_Flag.errors = [{instancePath:instancePath+"/percentage",schemaPath:"#/properties/percentage/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_type_Flag.errors = [{instancePath:instancePath+"/percentage",schemaPath:"#/properties/percentage/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/percentage",schemaPath:"#/properties/percentage/type",keyword:"type",params:{type: "number"},message:"must be number"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_type_Flag.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.onFor !== undefined){
let data3 = data.onFor;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 1000){
validate_type_Flag.errors = [{instancePath:instancePath+"/onFor",schemaPath:"#/properties/onFor/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(!pattern_d19ac9e43a5d.test(data4)){
validate_type_Flag.errors = [{instancePath:instancePath+"/onFor/" + i0,schemaPath:"spec://protocol/#/$defs/TenantId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$\""}];
return false;
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/onFor/" + i0,schemaPath:"spec://protocol/#/$defs/TenantId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs10 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/onFor",schemaPath:"#/properties/onFor/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.offFor !== undefined){
let data5 = data.offFor;
const _errs13 = errors;
if(errors === _errs13){
if(Array.isArray(data5)){
if(data5.length > 1000){
validate_type_Flag.errors = [{instancePath:instancePath+"/offFor",schemaPath:"#/properties/offFor/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
var valid4 = true;
const len1 = data5.length;
for(let i1=0; i1<len1; i1++){
let data6 = data5[i1];
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data6 === "string"){
if(!pattern_d19ac9e43a5d.test(data6)){
validate_type_Flag.errors = [{instancePath:instancePath+"/offFor/" + i1,schemaPath:"spec://protocol/#/$defs/TenantId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$\""}];
return false;
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/offFor/" + i1,schemaPath:"spec://protocol/#/$defs/TenantId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs15 === errors;
if(!valid4){
break;
}
}
}
}
else {
validate_type_Flag.errors = [{instancePath:instancePath+"/offFor",schemaPath:"#/properties/offFor/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_Flag.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Flag.errors = vErrors;
return errors === 0;
}

function validate_type_GithubResults(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.post !== undefined){
let data0 = data.post;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/post",schemaPath:"spec://protocol/#/$defs/GithubPostKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "comment") || (data0 === "review")) || (data0 === "pullRequest"))){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/post",schemaPath:"spec://protocol/#/$defs/GithubPostKind/enum",keyword:"enum",params:{allowedValues: schema_ae2666ce0fee.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.labels !== undefined){
let data1 = data.labels;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 50){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels",schemaPath:"#/properties/labels/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels",schemaPath:"#/properties/labels/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 50 && func_0044e423799d(data2) > 50){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 50 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_cfff0627bab8.test(data2)){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^,\\s\\x00-\\x1f]([^,\\x00-\\x1f]*[^,\\s\\x00-\\x1f])?$\""}];
return false;
}
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels",schemaPath:"#/properties/labels/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data3 = data.repository;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 201 && func_0044e423799d(data3) > 201){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 201 characters"}];
return false;
}
else {
if(!pattern_47499711b604.test(data3)){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*/(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.number !== undefined){
let data4 = data.number;
const _errs11 = errors;
const _errs12 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/number",schemaPath:"spec://protocol/#/$defs/GithubNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 1 || isNaN(data4)){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/number",schemaPath:"spec://protocol/#/$defs/GithubNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_GithubResults.errors = vErrors;
return errors === 0;
}

function validate_type_GroupRole(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.group === undefined) && (missing0 = "group")) || ((data.role === undefined) && (missing0 = "role"))){
validate_type_GroupRole.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.group !== undefined){
let data0 = data.group;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_type_GroupRole.errors = [{instancePath:instancePath+"/group",schemaPath:"#/properties/group/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_GroupRole.errors = [{instancePath:instancePath+"/group",schemaPath:"#/properties/group/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_GroupRole.errors = [{instancePath:instancePath+"/group",schemaPath:"#/properties/group/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.role !== undefined){
let data1 = data.role;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_type_GroupRole.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_GroupRole.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data1)){
validate_type_GroupRole.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_GroupRole.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_GroupRole.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_GroupRole.errors = vErrors;
return errors === 0;
}

function validate_type_HunkRange(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.oldStart === undefined) && (missing0 = "oldStart")) || ((data.oldLines === undefined) && (missing0 = "oldLines"))) || ((data.newStart === undefined) && (missing0 = "newStart"))) || ((data.newLines === undefined) && (missing0 = "newLines"))){
validate_type_HunkRange.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.oldStart !== undefined){
let data0 = data.oldStart;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldStart",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldStart",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.oldLines !== undefined){
let data1 = data.oldLines;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldLines",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldLines",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.newStart !== undefined){
let data2 = data.newStart;
const _errs7 = errors;
const _errs8 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newStart",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newStart",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.newLines !== undefined){
let data3 = data.newLines;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newLines",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newLines",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_HunkRange.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HunkRange.errors = vErrors;
return errors === 0;
}

function validate_type_InlineAttachment(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.mimeType === undefined) && (missing0 = "mimeType"))) || ((data.data === undefined) && (missing0 = "data"))){
validate_type_InlineAttachment.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mimeType !== undefined){
let data1 = data.mimeType;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 127 && func_0044e423799d(data1) > 127){
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.data !== undefined){
let data2 = data.data;
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern_7fd537dcad87.test(data2)){
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/data",schemaPath:"spec://protocol/#/$defs/Base64/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$\""}];
return false;
}
}
else {
validate_type_InlineAttachment.errors = [{instancePath:instancePath+"/data",schemaPath:"spec://protocol/#/$defs/Base64/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_InlineAttachment.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_InlineAttachment.errors = vErrors;
return errors === 0;
}

function validate_type_IntervalTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.seconds === undefined) && (missing0 = "seconds"))){
validate_type_IntervalTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("interval" !== data0){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "interval"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seconds !== undefined){
let data1 = data.seconds;
const _errs3 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 31536000 || isNaN(data1)){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 31536000},message:"must be <= 31536000"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.activeHours !== undefined){
const _errs5 = errors;
if(!(validate_type_ActiveHours(data.activeHours, {instancePath:instancePath+"/activeHours",parentData:data,parentDataProperty:"activeHours",rootData}))){
vErrors = vErrors === null ? validate_type_ActiveHours.errors : vErrors.concat(validate_type_ActiveHours.errors);
errors = vErrors.length;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_IntervalTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_IntervalTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_McpServerConfig(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.command !== undefined){
let data0 = data.command;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 4096 && func_0044e423799d(data0) > 4096){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
let data1 = data.args;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 200){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/maxItems",keyword:"maxItems",params:{limit: 200},message:"must NOT have more than 200 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 16384 && func_0044e423799d(data2) > 16384){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/args/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/args/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.env !== undefined){
let data3 = data.env;
const _errs8 = errors;
if(errors === _errs8){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
for(const key0 in data3){
let data4 = data3[key0];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 16384 && func_0044e423799d(data4) > 16384){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/env/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/env/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs11 === errors;
if(!valid3){
break;
}
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/env",schemaPath:"#/properties/env/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data5 = data.url;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4096 && func_0044e423799d(data5) > 4096){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.headers !== undefined){
let data6 = data.headers;
const _errs16 = errors;
if(errors === _errs16){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
for(const key1 in data6){
let data7 = data6[key1];
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data7 === "string"){
if(data7.length > 16384 && func_0044e423799d(data7) > 16384){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/headers/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/headers/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid5 = _errs19 === errors;
if(!valid5){
break;
}
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/headers",schemaPath:"#/properties/headers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data8 = data.type;
const _errs22 = errors;
if(typeof data8 !== "string"){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/McpTransport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "stdio") || (data8 === "http")) || (data8 === "sse"))){
validate_type_McpServerConfig.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/McpTransport/enum",keyword:"enum",params:{allowedValues: schema_3ee2a09774ee.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_McpServerConfig.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_McpServerConfig.errors = vErrors;
return errors === 0;
}

function validate_type_ModelChoice(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.model === undefined) && (missing0 = "model")){
validate_type_ModelChoice.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.model !== undefined){
let data0 = data.model;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deployment !== undefined){
let data1 = data.deployment;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.contextTokens !== undefined){
let data2 = data.contextTokens;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs6){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 100000000 || isNaN(data2)){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000000},message:"must be <= 100000000"}];
return false;
}
else {
if(data2 < 2000 || isNaN(data2)){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/minimum",keyword:"minimum",params:{comparison: ">=", limit: 2000},message:"must be >= 2000"}];
return false;
}
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data3 = data.outputTokens;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 10000000 || isNaN(data3)){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/maximum",keyword:"maximum",params:{comparison: "<=", limit: 10000000},message:"must be <= 10000000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reasoningEffort !== undefined){
let data4 = data.reasoningEffort;
const _errs10 = errors;
if(typeof data4 !== "string"){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/reasoningEffort",schemaPath:"spec://protocol/#/$defs/ReasoningEffort/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data4 === "none") || (data4 === "minimal")) || (data4 === "low")) || (data4 === "medium")) || (data4 === "high")) || (data4 === "xhigh")) || (data4 === "max"))){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/reasoningEffort",schemaPath:"spec://protocol/#/$defs/ReasoningEffort/enum",keyword:"enum",params:{allowedValues: schema_03ec75acade2.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data5 = data.title;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data5 === "string"){
if(data5.length > 200 && func_0044e423799d(data5) > 200){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ModelChoice.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ModelChoice.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ModelChoice.errors = vErrors;
return errors === 0;
}

function validate_type_NewAttempt(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.agentType === undefined) && (missing0 = "agentType")){
validate_type_NewAttempt.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data1 = data.settings;
const _errs4 = errors;
if(!(validate_type_SettingValues(data1, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data1 !== "string" || data1.length > 5461) && func_d00d3541ce50(data1) > 32768){
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data2 = data.name;
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 200 && func_0044e423799d(data2) > 200){
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_NewAttempt.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_NewAttempt.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_NewAttempt.errors = vErrors;
return errors === 0;
}

function validate_type_NotificationChannels(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.request !== undefined){
let data0 = data.request;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/request",schemaPath:"#/properties/request/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/request/" + i0,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data1 === "inbox") || (data1 === "email")) || (data1 === "push")) || (data1 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/request/" + i0,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/request",schemaPath:"#/properties/request/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnEnded !== undefined){
let data2 = data.turnEnded;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnEnded",schemaPath:"#/properties/turnEnded/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid3 = true;
const len1 = data2.length;
for(let i1=0; i1<len1; i1++){
let data3 = data2[i1];
const _errs8 = errors;
if(typeof data3 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnEnded/" + i1,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data3 === "inbox") || (data3 === "email")) || (data3 === "push")) || (data3 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnEnded/" + i1,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid3 = _errs8 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnEnded",schemaPath:"#/properties/turnEnded/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.jobDead !== undefined){
let data4 = data.jobDead;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
if(data4.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/jobDead",schemaPath:"#/properties/jobDead/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid5 = true;
const len2 = data4.length;
for(let i2=0; i2<len2; i2++){
let data5 = data4[i2];
const _errs13 = errors;
if(typeof data5 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/jobDead/" + i2,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data5 === "inbox") || (data5 === "email")) || (data5 === "push")) || (data5 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/jobDead/" + i2,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid5 = _errs13 === errors;
if(!valid5){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/jobDead",schemaPath:"#/properties/jobDead/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.webhookDisabled !== undefined){
let data6 = data.webhookDisabled;
const _errs16 = errors;
if(errors === _errs16){
if(Array.isArray(data6)){
if(data6.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/webhookDisabled",schemaPath:"#/properties/webhookDisabled/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid7 = true;
const len3 = data6.length;
for(let i3=0; i3<len3; i3++){
let data7 = data6[i3];
const _errs18 = errors;
if(typeof data7 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/webhookDisabled/" + i3,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data7 === "inbox") || (data7 === "email")) || (data7 === "push")) || (data7 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/webhookDisabled/" + i3,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid7 = _errs18 === errors;
if(!valid7){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/webhookDisabled",schemaPath:"#/properties/webhookDisabled/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.automationFailed !== undefined){
let data8 = data.automationFailed;
const _errs21 = errors;
if(errors === _errs21){
if(Array.isArray(data8)){
if(data8.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/automationFailed",schemaPath:"#/properties/automationFailed/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid9 = true;
const len4 = data8.length;
for(let i4=0; i4<len4; i4++){
let data9 = data8[i4];
const _errs23 = errors;
if(typeof data9 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/automationFailed/" + i4,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data9 === "inbox") || (data9 === "email")) || (data9 === "push")) || (data9 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/automationFailed/" + i4,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid9 = _errs23 === errors;
if(!valid9){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/automationFailed",schemaPath:"#/properties/automationFailed/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.budgetExceeded !== undefined){
let data10 = data.budgetExceeded;
const _errs26 = errors;
if(errors === _errs26){
if(Array.isArray(data10)){
if(data10.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/budgetExceeded",schemaPath:"#/properties/budgetExceeded/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid11 = true;
const len5 = data10.length;
for(let i5=0; i5<len5; i5++){
let data11 = data10[i5];
const _errs28 = errors;
if(typeof data11 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/budgetExceeded/" + i5,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data11 === "inbox") || (data11 === "email")) || (data11 === "push")) || (data11 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/budgetExceeded/" + i5,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid11 = _errs28 === errors;
if(!valid11){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/budgetExceeded",schemaPath:"#/properties/budgetExceeded/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.approval !== undefined){
let data12 = data.approval;
const _errs31 = errors;
if(errors === _errs31){
if(Array.isArray(data12)){
if(data12.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/approval",schemaPath:"#/properties/approval/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid13 = true;
const len6 = data12.length;
for(let i6=0; i6<len6; i6++){
let data13 = data12[i6];
const _errs33 = errors;
if(typeof data13 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/approval/" + i6,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data13 === "inbox") || (data13 === "email")) || (data13 === "push")) || (data13 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/approval/" + i6,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid13 = _errs33 === errors;
if(!valid13){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/approval",schemaPath:"#/properties/approval/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.report !== undefined){
let data14 = data.report;
const _errs36 = errors;
if(errors === _errs36){
if(Array.isArray(data14)){
if(data14.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/report",schemaPath:"#/properties/report/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid15 = true;
const len7 = data14.length;
for(let i7=0; i7<len7; i7++){
let data15 = data14[i7];
const _errs38 = errors;
if(typeof data15 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/report/" + i7,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data15 === "inbox") || (data15 === "email")) || (data15 === "push")) || (data15 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/report/" + i7,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid15 = _errs38 === errors;
if(!valid15){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/report",schemaPath:"#/properties/report/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs36 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.filesLost !== undefined){
let data16 = data.filesLost;
const _errs41 = errors;
if(errors === _errs41){
if(Array.isArray(data16)){
if(data16.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/filesLost",schemaPath:"#/properties/filesLost/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid17 = true;
const len8 = data16.length;
for(let i8=0; i8<len8; i8++){
let data17 = data16[i8];
const _errs43 = errors;
if(typeof data17 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/filesLost/" + i8,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data17 === "inbox") || (data17 === "email")) || (data17 === "push")) || (data17 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/filesLost/" + i8,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid17 = _errs43 === errors;
if(!valid17){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/filesLost",schemaPath:"#/properties/filesLost/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs41 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnFailed !== undefined){
let data18 = data.turnFailed;
const _errs46 = errors;
if(errors === _errs46){
if(Array.isArray(data18)){
if(data18.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnFailed",schemaPath:"#/properties/turnFailed/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid19 = true;
const len9 = data18.length;
for(let i9=0; i9<len9; i9++){
let data19 = data18[i9];
const _errs48 = errors;
if(typeof data19 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnFailed/" + i9,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data19 === "inbox") || (data19 === "email")) || (data19 === "push")) || (data19 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnFailed/" + i9,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid19 = _errs48 === errors;
if(!valid19){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/turnFailed",schemaPath:"#/properties/turnFailed/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.landingHeld !== undefined){
let data20 = data.landingHeld;
const _errs51 = errors;
if(errors === _errs51){
if(Array.isArray(data20)){
if(data20.length > 4){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/landingHeld",schemaPath:"#/properties/landingHeld/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
var valid21 = true;
const len10 = data20.length;
for(let i10=0; i10<len10; i10++){
let data21 = data20[i10];
const _errs53 = errors;
if(typeof data21 !== "string"){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/landingHeld/" + i10,schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data21 === "inbox") || (data21 === "email")) || (data21 === "push")) || (data21 === "webhook"))){
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/landingHeld/" + i10,schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid21 = _errs53 === errors;
if(!valid21){
break;
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath:instancePath+"/landingHeld",schemaPath:"#/properties/landingHeld/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs51 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_NotificationChannels.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_NotificationChannels.errors = vErrors;
return errors === 0;
}

function validate_type_PermittedHosts(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_PermittedHosts.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 300 && func_0044e423799d(data0) > 300){
validate_type_PermittedHosts.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/HostEntry/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 300 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_PermittedHosts.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/HostEntry/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PermittedHosts.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/HostEntry/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_PermittedHosts.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_PermittedHosts.errors = vErrors;
return errors === 0;
}

function validate_type_QuietHours(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.exceptRequests === undefined){
data.exceptRequests = false;
}
let missing0;
if(((data.from === undefined) && (missing0 = "from")) || ((data.to === undefined) && (missing0 = "to"))){
validate_type_QuietHours.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.from !== undefined){
let data0 = data.from;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_49f64bfce65b.test(data0)){
validate_type_QuietHours.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate_type_QuietHours.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.to !== undefined){
let data1 = data.to;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_49f64bfce65b.test(data1)){
validate_type_QuietHours.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate_type_QuietHours.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs7 = errors;
if(typeof data.exceptRequests !== "boolean"){
validate_type_QuietHours.errors = [{instancePath:instancePath+"/exceptRequests",schemaPath:"#/properties/exceptRequests/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_type_QuietHours.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_QuietHours.errors = vErrors;
return errors === 0;
}

function validate_type_RepositoryReference(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))){
validate_type_RepositoryReference.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data0)){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 100 && func_0044e423799d(data1) > 100){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0b426fb2f296.test(data1)){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data2 = data.ref;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 250 && func_0044e423799d(data2) > 250){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data2)){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RepositoryReference.errors = vErrors;
return errors === 0;
}

function validate_type_RetentionPolicy(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.archiveAfterDays !== undefined){
let data0 = data.archiveAfterDays;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/archiveAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 3650 || isNaN(data0)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/archiveAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3650},message:"must be <= 3650"}];
return false;
}
else {
if(data0 < 1 || isNaN(data0)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/archiveAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deleteAfterDays !== undefined){
let data1 = data.deleteAfterDays;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/deleteAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 3650 || isNaN(data1)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/deleteAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3650},message:"must be <= 3650"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/deleteAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_type_RetentionPolicy.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RetentionPolicy.errors = vErrors;
return errors === 0;
}

function validate_type_RoomAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.agentType === undefined) && (missing0 = "agentType")) || ((data.events === undefined) && (missing0 = "events"))) || ((data.answerEvent === undefined) && (missing0 = "answerEvent"))){
validate_type_RoomAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
let data1 = data.events;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data2)){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.answerEvent !== undefined){
let data3 = data.answerEvent;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c722d28f5dfe.test(data3)){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data4 = data.instructions;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 10000 && func_0044e423799d(data4) > 10000){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visitors !== undefined){
const _errs14 = errors;
if(!(validate_type_VisitorBudget(data.visitors, {instancePath:instancePath+"/visitors",parentData:data,parentDataProperty:"visitors",rootData}))){
vErrors = vErrors === null ? validate_type_VisitorBudget.errors : vErrors.concat(validate_type_VisitorBudget.errors);
errors = vErrors.length;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomAgent.errors = vErrors;
return errors === 0;
}

function validate_type_RoomAgents(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 5){
validate_type_RoomAgents.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 5},message:"must NOT have more than 5 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_RoomAgent(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgent.errors : vErrors.concat(validate_type_RoomAgent.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomAgents.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomAgents.errors = vErrors;
return errors === 0;
}

function validate_type_RoomEventDefinition(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_type_RoomEventDefinition.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data0)){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data1 = data.description;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.schema !== undefined){
let data2 = data.schema;
const _errs7 = errors;
if((typeof data2 !== "string" || data2.length > 2730) && func_d00d3541ce50(data2) > 16384){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/schema",schemaPath:"#/properties/schema/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs7){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/schema",schemaPath:"#/properties/schema/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.history !== undefined){
let data3 = data.history;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
let missing1;
if(((data3.enabled === undefined) && (missing1 = "enabled")) || ((data3.limit === undefined) && (missing1 = "limit"))){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history",schemaPath:"spec://protocol/#/$defs/RoomHistory/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data3.enabled !== undefined){
const _errs13 = errors;
if(typeof data3.enabled !== "boolean"){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/enabled",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid4 = _errs13 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data3.limit !== undefined){
let data5 = data3.limit;
const _errs15 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 100000 || isNaN(data5)){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid4 = _errs15 === errors;
}
else {
var valid4 = true;
}
}
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history",schemaPath:"spec://protocol/#/$defs/RoomHistory/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.backendOnly !== undefined){
const _errs17 = errors;
if(typeof data.backendOnly !== "boolean"){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/backendOnly",schemaPath:"#/properties/backendOnly/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.droppable !== undefined){
const _errs19 = errors;
if(typeof data.droppable !== "boolean"){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/droppable",schemaPath:"#/properties/droppable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomEventDefinition.errors = vErrors;
return errors === 0;
}

function validate_type_RoomEventDefinitions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_RoomEventDefinitions.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_RoomEventDefinition(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinition.errors : vErrors.concat(validate_type_RoomEventDefinition.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomEventDefinitions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomEventDefinitions.errors = vErrors;
return errors === 0;
}

function validate_type_RoomGrant(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.roomId === undefined) && (missing0 = "roomId")) || ((data.send === undefined) && (missing0 = "send"))) || ((data.receive === undefined) && (missing0 = "receive"))){
validate_type_RoomGrant.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.roomId !== undefined){
let data0 = data.roomId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_d718591ce245.test(data0)){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.send !== undefined){
let data1 = data.send;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 50){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/send",schemaPath:"#/properties/send/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/send/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/send/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data2)){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/send/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/send/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/send",schemaPath:"#/properties/send/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.receive !== undefined){
let data3 = data.receive;
const _errs9 = errors;
if(errors === _errs9){
if(Array.isArray(data3)){
if(data3.length > 50){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/receive",schemaPath:"#/properties/receive/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid4 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/receive/" + i1,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/receive/" + i1,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data4)){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/receive/" + i1,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/receive/" + i1,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs11 === errors;
if(!valid4){
break;
}
}
}
}
else {
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/receive",schemaPath:"#/properties/receive/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.presence !== undefined){
const _errs14 = errors;
if(typeof data.presence !== "boolean"){
validate_type_RoomGrant.errors = [{instancePath:instancePath+"/presence",schemaPath:"#/properties/presence/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_RoomGrant.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomGrant.errors = vErrors;
return errors === 0;
}

function validate_type_RoomMembers(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 1000){
validate_type_RoomMembers.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_RoomMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_RoomMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomMembers.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomMembers.errors = vErrors;
return errors === 0;
}

function validate_type_RoomSubscriptions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate_type_RoomSubscriptions.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data0)){
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomSubscriptions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomSubscriptions.errors = vErrors;
return errors === 0;
}

function validate_type_ScheduleTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.cron === undefined) && (missing0 = "cron"))) || ((data.timeZone === undefined) && (missing0 = "timeZone"))){
validate_type_ScheduleTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("schedule" !== data0){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "schedule"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cron !== undefined){
let data1 = data.cron;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.timeZone !== undefined){
let data2 = data.timeZone;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern_d5982f8a3cdc.test(data2)){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_ScheduleTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ScheduleTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_SettingValues(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.modeId !== undefined){
let data0 = data.modeId;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_type_SettingValues.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_SettingValues.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SettingValues.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data1 = data.options;
const _errs3 = errors;
if(errors === _errs3){
if(data1 && typeof data1 == "object" && !Array.isArray(data1)){
for(const key0 in data1){
let data2 = data1[key0];
const _errs6 = errors;
const _errs7 = errors;
let valid2 = false;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
const err0 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/OptionValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/OptionValue/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs8 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs11 = errors;
if(typeof data2 !== "boolean"){
const err2 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/options/additionalProperties/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs11 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err3 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/options/additionalProperties/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_type_SettingValues.errors = vErrors;
return false;
}
else {
errors = _errs7;
if(vErrors !== null){
if(_errs7){
vErrors.length = _errs7;
}
else {
vErrors = null;
}
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_SettingValues.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_type_SettingValues.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SettingValues.errors = vErrors;
return errors === 0;
}

function validate_type_SourceReference(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.includeUncommitted === undefined){
data.includeUncommitted = false;
}
let missing0;
if((data.repositoryId === undefined) && (missing0 = "repositoryId")){
validate_type_SourceReference.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.repositoryId !== undefined){
let data0 = data.repositoryId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "repositoryId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SourceReference.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data1 = data.ref;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 250 && func_0044e423799d(data1) > 250){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data1)){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pullRequest !== undefined){
let data2 = data.pullRequest;
const _errs7 = errors;
const _errs8 = errors;
let valid3 = false;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
const err0 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if(errors === _errs10){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 2147483647 || isNaN(data2)){
const err1 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(data2 < 1 || isNaN(data2)){
const err2 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
}
}
var _valid0 = _errs9 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
const err3 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestPage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
else {
if(!pattern_2d869bb73753.test(data2)){
const err4 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestPage/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://\\S+$\""};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
}
}
else {
const err5 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestPage/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
}
var _valid0 = _errs12 === errors;
valid3 = valid3 || _valid0;
}
if(!valid3){
const err6 = {instancePath:instancePath+"/pullRequest",schemaPath:"#/properties/pullRequest/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
validate_type_SourceReference.errors = vErrors;
return false;
}
else {
errors = _errs8;
if(vErrors !== null){
if(_errs8){
vErrors.length = _errs8;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs15 = errors;
if(typeof data.includeUncommitted !== "boolean"){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/includeUncommitted",schemaPath:"#/properties/includeUncommitted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs15 === errors;
if(valid0){
if(data.preferUpstream !== undefined){
const _errs17 = errors;
if(typeof data.preferUpstream !== "boolean"){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/preferUpstream",schemaPath:"#/properties/preferUpstream/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_SourceReference.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SourceReference.errors = vErrors;
return errors === 0;
}

function validate_type_SpendingLimit(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.soft !== undefined){
let data0 = data.soft;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_ff2eb8677a2e.test(data0)){
validate_type_SpendingLimit.errors = [{instancePath:instancePath+"/soft",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_SpendingLimit.errors = [{instancePath:instancePath+"/soft",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hard !== undefined){
let data1 = data.hard;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_ff2eb8677a2e.test(data1)){
validate_type_SpendingLimit.errors = [{instancePath:instancePath+"/hard",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_SpendingLimit.errors = [{instancePath:instancePath+"/hard",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_type_SpendingLimit.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SpendingLimit.errors = vErrors;
return errors === 0;
}

function validate_type_SpendingLimits(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.day !== undefined){
const _errs1 = errors;
if(!(validate_type_SpendingLimit(data.day, {instancePath:instancePath+"/day",parentData:data,parentDataProperty:"day",rootData}))){
vErrors = vErrors === null ? validate_type_SpendingLimit.errors : vErrors.concat(validate_type_SpendingLimit.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.month !== undefined){
const _errs2 = errors;
if(!(validate_type_SpendingLimit(data.month, {instancePath:instancePath+"/month",parentData:data,parentDataProperty:"month",rootData}))){
vErrors = vErrors === null ? validate_type_SpendingLimit.errors : vErrors.concat(validate_type_SpendingLimit.errors);
errors = vErrors.length;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_type_SpendingLimits.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SpendingLimits.errors = vErrors;
return errors === 0;
}

function validate_type_TestPaths(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_TestPaths.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 500 && func_0044e423799d(data0) > 500){
validate_type_TestPaths.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_TestPaths.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TestPaths.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_TestPaths.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_TestPaths.errors = vErrors;
return errors === 0;
}

function validate_type_TokenPricing(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.inputTokens === undefined){
data.inputTokens = "0";
}
if(data.outputTokens === undefined){
data.outputTokens = "0";
}
let data0 = data.inputTokens;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_be135fba95f1.test(data0)){
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(valid0){
if(data.cachedInputTokens !== undefined){
let data1 = data.cachedInputTokens;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_be135fba95f1.test(data1)){
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cacheWriteTokens !== undefined){
let data2 = data.cacheWriteTokens;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_be135fba95f1.test(data2)){
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.outputTokens;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern_be135fba95f1.test(data3)){
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TokenPricing.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
}
}
}
else {
validate_type_TokenPricing.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TokenPricing.errors = vErrors;
return errors === 0;
}

function validate_type_UnneededFilters(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 16){
validate_type_UnneededFilters.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 16},message:"must NOT have more than 16 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_type_UnneededFilters.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/GitFilterName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(!pattern_a72eaae34926.test(data0)){
validate_type_UnneededFilters.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/GitFilterName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\u0000-\\u0020\\u007f]+$\""}];
return false;
}
}
}
else {
validate_type_UnneededFilters.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/GitFilterName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_UnneededFilters.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_UnneededFilters.errors = vErrors;
return errors === 0;
}

function validate_type_VisitorBudget(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.maxTurnsPerDay === undefined) && (missing0 = "maxTurnsPerDay")){
validate_type_VisitorBudget.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.maxTurnsPerDay !== undefined){
let data0 = data.maxTurnsPerDay;
const _errs1 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxTurnsPerDay",schemaPath:"#/properties/maxTurnsPerDay/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs1){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 100000 || isNaN(data0)){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxTurnsPerDay",schemaPath:"#/properties/maxTurnsPerDay/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data0 < 1 || isNaN(data0)){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxTurnsPerDay",schemaPath:"#/properties/maxTurnsPerDay/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCostPerDay !== undefined){
let data1 = data.maxCostPerDay;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_ff2eb8677a2e.test(data1)){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_VisitorBudget.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_VisitorBudget.errors = vErrors;
return errors === 0;
}

function validate_type_WebhookCondition(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.field === undefined) && (missing0 = "field")) || ((data.values === undefined) && (missing0 = "values"))){
validate_type_WebhookCondition.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.field !== undefined){
let data0 = data.field;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(!pattern_c618be416424.test(data0)){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(body|headers)([.][A-Za-z0-9_-]+)+$\""}];
return false;
}
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.values !== undefined){
let data1 = data.values;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 200 && func_0044e423799d(data2) > 200){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values/" + i0,schemaPath:"spec://protocol/#/$defs/ConditionValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values/" + i0,schemaPath:"spec://protocol/#/$defs/ConditionValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_WebhookCondition.errors = vErrors;
return errors === 0;
}

function validate_type_WebhookTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.scheme === undefined) && (missing0 = "scheme"))){
validate_type_WebhookTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("webhook" !== data0){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "webhook"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.scheme !== undefined){
let data1 = data.scheme;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/scheme",schemaPath:"spec://protocol/#/$defs/WebhookScheme/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "none") || (data1 === "github")) || (data1 === "slack")) || (data1 === "stripe")) || (data1 === "standard"))){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/scheme",schemaPath:"spec://protocol/#/$defs/WebhookScheme/enum",keyword:"enum",params:{allowedValues: schema_8aa546904c18.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.conditions !== undefined){
let data2 = data.conditions;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 10){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/conditions",schemaPath:"#/properties/conditions/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs8 = errors;
if(!(validate_type_WebhookCondition(data2[i0], {instancePath:instancePath+"/conditions/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_WebhookCondition.errors : vErrors.concat(validate_type_WebhookCondition.errors);
errors = vErrors.length;
}
var valid2 = _errs8 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/conditions",schemaPath:"#/properties/conditions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_WebhookTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_WebhookTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_WorkerLabels(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 16){
validate_type_WorkerLabels.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 16},message:"must NOT have more than 16 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 63 && func_0044e423799d(data0) > 63){
validate_type_WorkerLabels.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 63 characters"}];
return false;
}
else {
if(!pattern_8aad5ce69ab7.test(data0)){
validate_type_WorkerLabels.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._=-]*$\""}];
return false;
}
}
}
else {
validate_type_WorkerLabels.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_WorkerLabels.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_WorkerLabels.errors = vErrors;
return errors === 0;
}

function validate_whole_AgUiRun(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.threadId === undefined) && (missing0 = "threadId")) || ((data.runId === undefined) && (missing0 = "runId"))) || ((data.messages === undefined) && (missing0 = "messages"))){
validate_whole_AgUiRun.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.threadId !== undefined){
const _errs1 = errors;
if(typeof data.threadId !== "string"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/threadId",schemaPath:"#/properties/threadId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runId !== undefined){
const _errs3 = errors;
if(typeof data.runId !== "string"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/runId",schemaPath:"#/properties/runId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.messages !== undefined){
let data2 = data.messages;
const _errs5 = errors;
if(errors === _errs5){
if(Array.isArray(data2)){
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
let missing1;
if(((data3.id === undefined) && (missing1 = "id")) || ((data3.role === undefined) && (missing1 = "role"))){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/messages/" + i0,schemaPath:"spec://protocol/#/$defs/AgUiMessage/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data3.id !== undefined){
let data4 = data3.id;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(data4.length < 1){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/messages/" + i0+"/id",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/id/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
else {
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/messages/" + i0+"/id",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/id/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs10 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data3.role !== undefined){
const _errs12 = errors;
if(typeof data3.role !== "string"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/messages/" + i0+"/role",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/role/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs12 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data3.content !== undefined){
let data6 = data3.content;
const _errs14 = errors;
const _errs15 = errors;
let valid4 = false;
const _errs16 = errors;
if(typeof data6 !== "string"){
const err0 = {instancePath:instancePath+"/messages/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/content/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs16 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs18 = errors;
if(errors === _errs18){
if(!(Array.isArray(data6))){
const err1 = {instancePath:instancePath+"/messages/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/content/anyOf/1/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs18 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs20 = errors;
if(errors === _errs20){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
}
else {
const err2 = {instancePath:instancePath+"/messages/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/content/anyOf/2/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
var _valid0 = _errs20 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs23 = errors;
if(data6 !== null){
const err3 = {instancePath:instancePath+"/messages/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/content/anyOf/3/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var _valid0 = _errs23 === errors;
valid4 = valid4 || _valid0;
}
}
}
if(!valid4){
const err4 = {instancePath:instancePath+"/messages/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/content/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
validate_whole_AgUiRun.errors = vErrors;
return false;
}
else {
errors = _errs15;
if(vErrors !== null){
if(_errs15){
vErrors.length = _errs15;
}
else {
vErrors = null;
}
}
}
var valid3 = _errs14 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data3.toolCalls !== undefined){
let data7 = data3.toolCalls;
const _errs25 = errors;
const _errs26 = errors;
let valid5 = false;
const _errs27 = errors;
if(errors === _errs27){
if(!(Array.isArray(data7))){
const err5 = {instancePath:instancePath+"/messages/" + i0+"/toolCalls",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/toolCalls/anyOf/0/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
}
var _valid1 = _errs27 === errors;
valid5 = valid5 || _valid1;
if(!valid5){
const _errs29 = errors;
if(data7 !== null){
const err6 = {instancePath:instancePath+"/messages/" + i0+"/toolCalls",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/toolCalls/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var _valid1 = _errs29 === errors;
valid5 = valid5 || _valid1;
}
if(!valid5){
const err7 = {instancePath:instancePath+"/messages/" + i0+"/toolCalls",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/toolCalls/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
validate_whole_AgUiRun.errors = vErrors;
return false;
}
else {
errors = _errs26;
if(vErrors !== null){
if(_errs26){
vErrors.length = _errs26;
}
else {
vErrors = null;
}
}
}
var valid3 = _errs25 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data3.toolCallId !== undefined){
let data8 = data3.toolCallId;
const _errs31 = errors;
const _errs32 = errors;
let valid6 = false;
const _errs33 = errors;
if(typeof data8 !== "string"){
const err8 = {instancePath:instancePath+"/messages/" + i0+"/toolCallId",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/toolCallId/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid2 = _errs33 === errors;
valid6 = valid6 || _valid2;
if(!valid6){
const _errs35 = errors;
if(data8 !== null){
const err9 = {instancePath:instancePath+"/messages/" + i0+"/toolCallId",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/toolCallId/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
var _valid2 = _errs35 === errors;
valid6 = valid6 || _valid2;
}
if(!valid6){
const err10 = {instancePath:instancePath+"/messages/" + i0+"/toolCallId",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/toolCallId/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
validate_whole_AgUiRun.errors = vErrors;
return false;
}
else {
errors = _errs32;
if(vErrors !== null){
if(_errs32){
vErrors.length = _errs32;
}
else {
vErrors = null;
}
}
}
var valid3 = _errs31 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data3.error !== undefined){
let data9 = data3.error;
const _errs37 = errors;
const _errs38 = errors;
let valid7 = false;
const _errs39 = errors;
if(typeof data9 !== "string"){
const err11 = {instancePath:instancePath+"/messages/" + i0+"/error",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/error/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
var _valid3 = _errs39 === errors;
valid7 = valid7 || _valid3;
if(!valid7){
const _errs41 = errors;
if(data9 !== null){
const err12 = {instancePath:instancePath+"/messages/" + i0+"/error",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/error/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
var _valid3 = _errs41 === errors;
valid7 = valid7 || _valid3;
}
if(!valid7){
const err13 = {instancePath:instancePath+"/messages/" + i0+"/error",schemaPath:"spec://protocol/#/$defs/AgUiMessage/properties/error/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
validate_whole_AgUiRun.errors = vErrors;
return false;
}
else {
errors = _errs38;
if(vErrors !== null){
if(_errs38){
vErrors.length = _errs38;
}
else {
vErrors = null;
}
}
}
var valid3 = _errs37 === errors;
}
else {
var valid3 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/messages/" + i0,schemaPath:"spec://protocol/#/$defs/AgUiMessage/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid1 = _errs7 === errors;
if(!valid1){
break;
}
}
}
else {
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/messages",schemaPath:"#/properties/messages/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.resume !== undefined){
let data10 = data.resume;
const _errs43 = errors;
if(errors === _errs43){
if(Array.isArray(data10)){
var valid8 = true;
const len1 = data10.length;
for(let i1=0; i1<len1; i1++){
const _errs45 = errors;
if(!(validate_type_AgUiAnswer(data10[i1], {instancePath:instancePath+"/resume/" + i1,parentData:data10,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_AgUiAnswer.errors : vErrors.concat(validate_type_AgUiAnswer.errors);
errors = vErrors.length;
}
var valid8 = _errs45 === errors;
if(!valid8){
break;
}
}
}
else {
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/resume",schemaPath:"#/properties/resume/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs43 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tools !== undefined){
const _errs46 = errors;
if(errors === _errs46){
if(!(Array.isArray(data.tools))){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/tools",schemaPath:"#/properties/tools/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.context !== undefined){
const _errs48 = errors;
if(errors === _errs48){
if(!(Array.isArray(data.context))){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/context",schemaPath:"#/properties/context/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs48 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data14 = data.state;
const _errs50 = errors;
const _errs51 = errors;
let valid9 = false;
const _errs52 = errors;
if(errors === _errs52){
if(data14 && typeof data14 == "object" && !Array.isArray(data14)){
}
else {
const err14 = {instancePath:instancePath+"/state",schemaPath:"#/properties/state/anyOf/0/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
}
var _valid4 = _errs52 === errors;
valid9 = valid9 || _valid4;
if(!valid9){
const _errs55 = errors;
if(data14 !== null){
const err15 = {instancePath:instancePath+"/state",schemaPath:"#/properties/state/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
}
var _valid4 = _errs55 === errors;
valid9 = valid9 || _valid4;
}
if(!valid9){
const err16 = {instancePath:instancePath+"/state",schemaPath:"#/properties/state/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
validate_whole_AgUiRun.errors = vErrors;
return false;
}
else {
errors = _errs51;
if(vErrors !== null){
if(_errs51){
vErrors.length = _errs51;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs50 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.forwardedProps !== undefined){
let data15 = data.forwardedProps;
const _errs57 = errors;
const _errs58 = errors;
if(errors === _errs58){
if(data15 && typeof data15 == "object" && !Array.isArray(data15)){
if(data15.whenBusy !== undefined){
let data16 = data15.whenBusy;
const _errs60 = errors;
if(typeof data16 !== "string"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps/whenBusy",schemaPath:"spec://protocol/#/$defs/AgUiOptions/properties/whenBusy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data16 === "reject") || (data16 === "queue")) || (data16 === "interrupt"))){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps/whenBusy",schemaPath:"spec://protocol/#/$defs/AgUiOptions/properties/whenBusy/enum",keyword:"enum",params:{allowedValues: schema_389c56272dfc.properties.whenBusy.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid11 = _errs60 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data15.whenDisconnected !== undefined){
let data17 = data15.whenDisconnected;
const _errs62 = errors;
if(typeof data17 !== "string"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps/whenDisconnected",schemaPath:"spec://protocol/#/$defs/AgUiOptions/properties/whenDisconnected/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data17 === "continue") || (data17 === "stop"))){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps/whenDisconnected",schemaPath:"spec://protocol/#/$defs/AgUiOptions/properties/whenDisconnected/enum",keyword:"enum",params:{allowedValues: schema_389c56272dfc.properties.whenDisconnected.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid11 = _errs62 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data15.replacesMessageId !== undefined){
const _errs64 = errors;
if(typeof data15.replacesMessageId !== "string"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps/replacesMessageId",schemaPath:"spec://protocol/#/$defs/AgUiOptions/properties/replacesMessageId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid11 = _errs64 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data15.confirmRewind !== undefined){
const _errs66 = errors;
if(typeof data15.confirmRewind !== "boolean"){
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps/confirmRewind",schemaPath:"spec://protocol/#/$defs/AgUiOptions/properties/confirmRewind/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid11 = _errs66 === errors;
}
else {
var valid11 = true;
}
}
}
}
}
else {
validate_whole_AgUiRun.errors = [{instancePath:instancePath+"/forwardedProps",schemaPath:"spec://protocol/#/$defs/AgUiOptions/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs57 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_AgUiRun.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgUiRun.errors = vErrors;
return errors === 0;
}

function validate_whole_AgUiRunIds(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.threadId === undefined) && (missing0 = "threadId")) || ((data.runId === undefined) && (missing0 = "runId"))){
validate_whole_AgUiRunIds.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.threadId !== undefined){
const _errs1 = errors;
if(typeof data.threadId !== "string"){
validate_whole_AgUiRunIds.errors = [{instancePath:instancePath+"/threadId",schemaPath:"#/properties/threadId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runId !== undefined){
const _errs3 = errors;
if(typeof data.runId !== "string"){
validate_whole_AgUiRunIds.errors = [{instancePath:instancePath+"/runId",schemaPath:"#/properties/runId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_AgUiRunIds.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgUiRunIds.errors = vErrors;
return errors === 0;
}

function validate_whole_AgentProgramVersion(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.version === undefined) && (missing0 = "version")){
validate_whole_AgentProgramVersion.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.version !== undefined){
let data0 = data.version;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_AgentProgramVersion.errors = [{instancePath:instancePath+"/version",schemaPath:"spec://protocol/#/$defs/ProgramVersion/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern_e1f53a5e26a6.test(data0)){
validate_whole_AgentProgramVersion.errors = [{instancePath:instancePath+"/version",schemaPath:"spec://protocol/#/$defs/ProgramVersion/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?$\""}];
return false;
}
}
}
else {
validate_whole_AgentProgramVersion.errors = [{instancePath:instancePath+"/version",schemaPath:"spec://protocol/#/$defs/ProgramVersion/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_AgentProgramVersion.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgentProgramVersion.errors = vErrors;
return errors === 0;
}

function validate_whole_AgentSettingsPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.modeId !== undefined){
let data0 = data.modeId;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_whole_AgentSettingsPatch.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AgentSettingsPatch.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AgentSettingsPatch.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data1 = data.options;
const _errs3 = errors;
if(errors === _errs3){
if(data1 && typeof data1 == "object" && !Array.isArray(data1)){
for(const key0 in data1){
let data2 = data1[key0];
const _errs6 = errors;
const _errs7 = errors;
let valid2 = false;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
const err0 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/OptionValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/OptionValue/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs8 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs11 = errors;
if(typeof data2 !== "boolean"){
const err2 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/options/additionalProperties/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs11 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err3 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/options/additionalProperties/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_whole_AgentSettingsPatch.errors = vErrors;
return false;
}
else {
errors = _errs7;
if(vErrors !== null){
if(_errs7){
vErrors.length = _errs7;
}
else {
vErrors = null;
}
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
else {
validate_whole_AgentSettingsPatch.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reset !== undefined){
const _errs13 = errors;
if(typeof data.reset !== "boolean"){
validate_whole_AgentSettingsPatch.errors = [{instancePath:instancePath+"/reset",schemaPath:"#/properties/reset/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_AgentSettingsPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgentSettingsPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_AgentSignInCode(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.code === undefined) && (missing0 = "code")){
validate_whole_AgentSignInCode.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.code !== undefined){
let data0 = data.code;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 4096 && func_0044e423799d(data0) > 4096){
validate_whole_AgentSignInCode.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AgentSignInCode.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0a49ff91cd0e.test(data0)){
validate_whole_AgentSignInCode.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[!-~]+$\""}];
return false;
}
}
}
}
else {
validate_whole_AgentSignInCode.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_AgentSignInCode.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgentSignInCode.errors = vErrors;
return errors === 0;
}

function validate_whole_AgentSignInRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.agentType === undefined) && (missing0 = "agentType")){
validate_whole_AgentSignInRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.methodId !== undefined){
let data1 = data.methodId;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 256 && func_0044e423799d(data1) > 256){
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/methodId",schemaPath:"#/properties/methodId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/methodId",schemaPath:"#/properties/methodId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AgentSignInRequest.errors = [{instancePath:instancePath+"/methodId",schemaPath:"#/properties/methodId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_AgentSignInRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgentSignInRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_ApiKeyPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ApiKeyName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ApiKeyName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ApiKeyName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.permissions !== undefined){
let data1 = data.permissions;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 100){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(typeof data2 !== "string"){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((data2 === "session:create") || (data2 === "session:read")) || (data2 === "session:write")) || (data2 === "session:delete")) || (data2 === "session:delete_own")) || (data2 === "session:archive")) || (data2 === "session:steer")) || (data2 === "session:manage")) || (data2 === "host:grant")) || (data2 === "member:read")) || (data2 === "member:write")) || (data2 === "member:delete")) || (data2 === "billing:read")) || (data2 === "billing:read_own")) || (data2 === "billing:write")) || (data2 === "tenant:admin")) || (data2 === "project:read")) || (data2 === "project:write")) || (data2 === "project:manage")) || (data2 === "automation:read")) || (data2 === "automation:write")) || (data2 === "automation:manage")) || (data2 === "skill:read")) || (data2 === "skill:write")) || (data2 === "skill:manage")) || (data2 === "file:read")) || (data2 === "file:write")) || (data2 === "file:manage")) || (data2 === "room:read")) || (data2 === "room:write")) || (data2 === "room:create")) || (data2 === "room:manage")) || (data2 === "credential:read")) || (data2 === "credential:manage")) || (data2 === "integration:manage")) || (data2 === "config:read")) || (data2 === "config:write")) || (data2 === "config:manage")) || (data2 === "audit:read"))){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema_07c92cbaafdd.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.allowedAddresses !== undefined){
let data3 = data.allowedAddresses;
const _errs9 = errors;
if(errors === _errs9){
if(Array.isArray(data3)){
if(data3.length > 50){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/allowedAddresses",schemaPath:"#/properties/allowedAddresses/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid4 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 4 && func_0044e423799d(data4) < 2){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 2 characters"}];
return false;
}
else {
if(!pattern_bf830335d8bf.test(data4)){
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9A-Fa-f.:]+(/[0-9]{1,3})?$\""}];
return false;
}
}
}
}
else {
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs11 === errors;
if(!valid4){
break;
}
}
}
}
else {
validate_whole_ApiKeyPatch.errors = [{instancePath:instancePath+"/allowedAddresses",schemaPath:"#/properties/allowedAddresses/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data5 = data.expiresAt;
const _errs14 = errors;
const _errs15 = errors;
let valid6 = false;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data5 === "string"){
if(!func_d0331ab67afa(data5, data, "expiresAt")){
const err0 = {instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/Rfc3339Time/x-time",keyword:"x-time",params:{},message:"must be an existing date and time with a time zone, such as 2026-01-31T12:00:00Z"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/Rfc3339Time/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs16 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs19 = errors;
if(data5 !== null){
const err2 = {instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs19 === errors;
valid6 = valid6 || _valid0;
}
if(!valid6){
const err3 = {instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_whole_ApiKeyPatch.errors = vErrors;
return false;
}
else {
errors = _errs15;
if(vErrors !== null){
if(_errs15){
vErrors.length = _errs15;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_ApiKeyPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ApiKeyPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_ApiKeyRotation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.overlapMinutes === undefined){
data.overlapMinutes = 0;
}
let data0 = data.overlapMinutes;
const _errs1 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_whole_ApiKeyRotation.errors = [{instancePath:instancePath+"/overlapMinutes",schemaPath:"#/properties/overlapMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs1){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 10080 || isNaN(data0)){
validate_whole_ApiKeyRotation.errors = [{instancePath:instancePath+"/overlapMinutes",schemaPath:"#/properties/overlapMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 10080},message:"must be <= 10080"}];
return false;
}
else {
if(data0 < 0 || isNaN(data0)){
validate_whole_ApiKeyRotation.errors = [{instancePath:instancePath+"/overlapMinutes",schemaPath:"#/properties/overlapMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
}
else {
validate_whole_ApiKeyRotation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ApiKeyRotation.errors = vErrors;
return errors === 0;
}

function validate_whole_AttemptReference(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.sessionId === undefined) && (missing0 = "sessionId")){
validate_whole_AttemptReference.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.sessionId !== undefined){
let data0 = data.sessionId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "sessionId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_AttemptReference.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_AttemptReference.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_AttemptReference.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AttemptReference.errors = vErrors;
return errors === 0;
}

function validate_whole_AutomationPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data1 = data.agentType;
const _errs4 = errors;
const _errs5 = errors;
let valid2 = false;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
const err0 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
else {
if(data1.length < 1){
const err1 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(!pattern_2cc762e757a6.test(data1)){
const err2 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
}
}
else {
const err3 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var _valid0 = _errs6 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs9 = errors;
if(data1 !== null){
const err4 = {instancePath:instancePath+"/agentType",schemaPath:"#/properties/agentType/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid0 = _errs9 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err5 = {instancePath:instancePath+"/agentType",schemaPath:"#/properties/agentType/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs5;
if(vErrors !== null){
if(_errs5){
vErrors.length = _errs5;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data2 = data.projectId;
const _errs11 = errors;
const _errs12 = errors;
let valid4 = false;
const _errs13 = errors;
const _errs14 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "projectId");
}
if(errors === _errs14){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
const err6 = {instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
}
else {
const err7 = {instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
var _valid1 = _errs13 === errors;
valid4 = valid4 || _valid1;
if(!valid4){
const _errs16 = errors;
if(data2 !== null){
const err8 = {instancePath:instancePath+"/projectId",schemaPath:"#/properties/projectId/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid1 = _errs16 === errors;
valid4 = valid4 || _valid1;
}
if(!valid4){
const err9 = {instancePath:instancePath+"/projectId",schemaPath:"#/properties/projectId/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs12;
if(vErrors !== null){
if(_errs12){
vErrors.length = _errs12;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prompt !== undefined){
let data3 = data.prompt;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data3 === "string"){
if(data3.length > 100000 && func_0044e423799d(data3) > 100000){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.steps !== undefined){
const _errs21 = errors;
if(!(validate_type_AutomationSteps(data.steps, {instancePath:instancePath+"/steps",parentData:data,parentDataProperty:"steps",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationSteps.errors : vErrors.concat(validate_type_AutomationSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data5 = data.settings;
const _errs22 = errors;
const _errs23 = errors;
let valid7 = false;
const _errs24 = errors;
if(!(validate_type_SettingValues(data5, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var _valid2 = _errs24 === errors;
valid7 = valid7 || _valid2;
if(!valid7){
const _errs25 = errors;
if(data5 !== null){
const err10 = {instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
var _valid2 = _errs25 === errors;
valid7 = valid7 || _valid2;
}
if(!valid7){
const err11 = {instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs23;
if(vErrors !== null){
if(_errs23){
vErrors.length = _errs23;
}
else {
vErrors = null;
}
}
if((typeof data5 !== "string" || data5.length > 5461) && func_d00d3541ce50(data5) > 32768){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.policy !== undefined){
const _errs27 = errors;
if(!(validate_type_AutomationPolicy(data.policy, {instancePath:instancePath+"/policy",parentData:data,parentDataProperty:"policy",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationPolicy.errors : vErrors.concat(validate_type_AutomationPolicy.errors);
errors = vErrors.length;
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.session !== undefined){
let data7 = data.session;
const _errs28 = errors;
if(typeof data7 !== "string"){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "own") || (data7 === "new"))){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/enum",keyword:"enum",params:{allowedValues: schema_0345012993e9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.triggers !== undefined){
const _errs31 = errors;
if(!(validate_type_AutomationTriggers(data.triggers, {instancePath:instancePath+"/triggers",parentData:data,parentDataProperty:"triggers",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationTriggers.errors : vErrors.concat(validate_type_AutomationTriggers.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.webhookSecret !== undefined){
let data9 = data.webhookSecret;
const _errs32 = errors;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data9 === "string"){
if(data9.length > 2000 && func_0044e423799d(data9) > 2000){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxFailures !== undefined){
let data10 = data.maxFailures;
const _errs35 = errors;
const _errs36 = errors;
let valid10 = false;
const _errs37 = errors;
const _errs38 = errors;
if(!(((typeof data10 == "number") && (!(data10 % 1) && !isNaN(data10))) && (isFinite(data10)))){
const err12 = {instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
if(errors === _errs38){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 > 1000 || isNaN(data10)){
const err13 = {instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
}
else {
if(data10 < 1 || isNaN(data10)){
const err14 = {instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
}
}
}
var _valid3 = _errs37 === errors;
valid10 = valid10 || _valid3;
if(!valid10){
const _errs40 = errors;
if(data10 !== null){
const err15 = {instancePath:instancePath+"/maxFailures",schemaPath:"#/properties/maxFailures/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
}
var _valid3 = _errs40 === errors;
valid10 = valid10 || _valid3;
}
if(!valid10){
const err16 = {instancePath:instancePath+"/maxFailures",schemaPath:"#/properties/maxFailures/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs36;
if(vErrors !== null){
if(_errs36){
vErrors.length = _errs36;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxRunsPerDay !== undefined){
let data11 = data.maxRunsPerDay;
const _errs42 = errors;
const _errs43 = errors;
let valid12 = false;
const _errs44 = errors;
const _errs45 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
const err17 = {instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err17];
}
else {
vErrors.push(err17);
}
errors++;
}
if(errors === _errs45){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 100000 || isNaN(data11)){
const err18 = {instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"};
if(vErrors === null){
vErrors = [err18];
}
else {
vErrors.push(err18);
}
errors++;
}
else {
if(data11 < 1 || isNaN(data11)){
const err19 = {instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"};
if(vErrors === null){
vErrors = [err19];
}
else {
vErrors.push(err19);
}
errors++;
}
}
}
}
var _valid4 = _errs44 === errors;
valid12 = valid12 || _valid4;
if(!valid12){
const _errs47 = errors;
if(data11 !== null){
const err20 = {instancePath:instancePath+"/maxRunsPerDay",schemaPath:"#/properties/maxRunsPerDay/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err20];
}
else {
vErrors.push(err20);
}
errors++;
}
var _valid4 = _errs47 === errors;
valid12 = valid12 || _valid4;
}
if(!valid12){
const err21 = {instancePath:instancePath+"/maxRunsPerDay",schemaPath:"#/properties/maxRunsPerDay/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err21];
}
else {
vErrors.push(err21);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs43;
if(vErrors !== null){
if(_errs43){
vErrors.length = _errs43;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs42 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCostPerDay !== undefined){
let data12 = data.maxCostPerDay;
const _errs49 = errors;
const _errs50 = errors;
let valid14 = false;
const _errs51 = errors;
const _errs52 = errors;
if(errors === _errs52){
if(typeof data12 === "string"){
if(!pattern_ff2eb8677a2e.test(data12)){
const err22 = {instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""};
if(vErrors === null){
vErrors = [err22];
}
else {
vErrors.push(err22);
}
errors++;
}
}
else {
const err23 = {instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err23];
}
else {
vErrors.push(err23);
}
errors++;
}
}
var _valid5 = _errs51 === errors;
valid14 = valid14 || _valid5;
if(!valid14){
const _errs54 = errors;
if(data12 !== null){
const err24 = {instancePath:instancePath+"/maxCostPerDay",schemaPath:"#/properties/maxCostPerDay/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err24];
}
else {
vErrors.push(err24);
}
errors++;
}
var _valid5 = _errs54 === errors;
valid14 = valid14 || _valid5;
}
if(!valid14){
const err25 = {instancePath:instancePath+"/maxCostPerDay",schemaPath:"#/properties/maxCostPerDay/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err25];
}
else {
vErrors.push(err25);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs50;
if(vErrors !== null){
if(_errs50){
vErrors.length = _errs50;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs49 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.overlap !== undefined){
let data13 = data.overlap;
const _errs56 = errors;
if(typeof data13 !== "string"){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data13 === "skip") || (data13 === "queue")) || (data13 === "allow"))){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/enum",keyword:"enum",params:{allowedValues: schema_7435901a9386.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs56 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.catchUp !== undefined){
let data14 = data.catchUp;
const _errs59 = errors;
if(typeof data14 !== "string"){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data14 === "none") || (data14 === "one")) || (data14 === "all"))){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/enum",keyword:"enum",params:{allowedValues: schema_f46cc0ba2aae.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs59 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.timeoutMinutes !== undefined){
let data15 = data.timeoutMinutes;
const _errs62 = errors;
const _errs63 = errors;
if(!(((typeof data15 == "number") && (!(data15 % 1) && !isNaN(data15))) && (isFinite(data15)))){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs63){
if((typeof data15 == "number") && (isFinite(data15))){
if(data15 > 1440 || isNaN(data15)){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data15 < 1 || isNaN(data15)){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs62 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.report !== undefined){
let data16 = data.report;
const _errs65 = errors;
if(typeof data16 !== "string"){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data16 === "never") || (data16 === "always")) || (data16 === "findings"))){
validate_whole_AutomationPatch.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/enum",keyword:"enum",params:{allowedValues: schema_5156802085c9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs65 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.github !== undefined){
let data17 = data.github;
const _errs68 = errors;
const _errs69 = errors;
let valid20 = false;
const _errs70 = errors;
if(!(validate_type_GithubResults(data17, {instancePath:instancePath+"/github",parentData:data,parentDataProperty:"github",rootData}))){
vErrors = vErrors === null ? validate_type_GithubResults.errors : vErrors.concat(validate_type_GithubResults.errors);
errors = vErrors.length;
}
var _valid6 = _errs70 === errors;
valid20 = valid20 || _valid6;
if(!valid20){
const _errs71 = errors;
if(data17 !== null){
const err26 = {instancePath:instancePath+"/github",schemaPath:"#/properties/github/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err26];
}
else {
vErrors.push(err26);
}
errors++;
}
var _valid6 = _errs71 === errors;
valid20 = valid20 || _valid6;
}
if(!valid20){
const err27 = {instancePath:instancePath+"/github",schemaPath:"#/properties/github/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err27];
}
else {
vErrors.push(err27);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs69;
if(vErrors !== null){
if(_errs69){
vErrors.length = _errs69;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs68 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.retention !== undefined){
let data18 = data.retention;
const _errs73 = errors;
const _errs74 = errors;
let valid21 = false;
const _errs75 = errors;
if(!(validate_type_RetentionPolicy(data18, {instancePath:instancePath+"/retention",parentData:data,parentDataProperty:"retention",rootData}))){
vErrors = vErrors === null ? validate_type_RetentionPolicy.errors : vErrors.concat(validate_type_RetentionPolicy.errors);
errors = vErrors.length;
}
var _valid7 = _errs75 === errors;
valid21 = valid21 || _valid7;
if(!valid21){
const _errs76 = errors;
if(data18 !== null){
const err28 = {instancePath:instancePath+"/retention",schemaPath:"#/properties/retention/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err28];
}
else {
vErrors.push(err28);
}
errors++;
}
var _valid7 = _errs76 === errors;
valid21 = valid21 || _valid7;
}
if(!valid21){
const err29 = {instancePath:instancePath+"/retention",schemaPath:"#/properties/retention/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err29];
}
else {
vErrors.push(err29);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs74;
if(vErrors !== null){
if(_errs74){
vErrors.length = _errs74;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs73 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.review !== undefined){
let data19 = data.review;
const _errs78 = errors;
const _errs79 = errors;
let valid22 = false;
const _errs80 = errors;
if(!(validate_type_AutomationReview(data19, {instancePath:instancePath+"/review",parentData:data,parentDataProperty:"review",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationReview.errors : vErrors.concat(validate_type_AutomationReview.errors);
errors = vErrors.length;
}
var _valid8 = _errs80 === errors;
valid22 = valid22 || _valid8;
if(!valid22){
const _errs81 = errors;
if(data19 !== null){
const err30 = {instancePath:instancePath+"/review",schemaPath:"#/properties/review/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err30];
}
else {
vErrors.push(err30);
}
errors++;
}
var _valid8 = _errs81 === errors;
valid22 = valid22 || _valid8;
}
if(!valid22){
const err31 = {instancePath:instancePath+"/review",schemaPath:"#/properties/review/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err31];
}
else {
vErrors.push(err31);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs79;
if(vErrors !== null){
if(_errs79){
vErrors.length = _errs79;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs78 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCost !== undefined){
let data20 = data.maxCost;
const _errs83 = errors;
const _errs84 = errors;
let valid23 = false;
const _errs85 = errors;
const _errs86 = errors;
if(errors === _errs86){
if(typeof data20 === "string"){
if(!pattern_ff2eb8677a2e.test(data20)){
const err32 = {instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""};
if(vErrors === null){
vErrors = [err32];
}
else {
vErrors.push(err32);
}
errors++;
}
}
else {
const err33 = {instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err33];
}
else {
vErrors.push(err33);
}
errors++;
}
}
var _valid9 = _errs85 === errors;
valid23 = valid23 || _valid9;
if(!valid23){
const _errs88 = errors;
if(data20 !== null){
const err34 = {instancePath:instancePath+"/maxCost",schemaPath:"#/properties/maxCost/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err34];
}
else {
vErrors.push(err34);
}
errors++;
}
var _valid9 = _errs88 === errors;
valid23 = valid23 || _valid9;
}
if(!valid23){
const err35 = {instancePath:instancePath+"/maxCost",schemaPath:"#/properties/maxCost/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err35];
}
else {
vErrors.push(err35);
}
errors++;
validate_whole_AutomationPatch.errors = vErrors;
return false;
}
else {
errors = _errs84;
if(vErrors !== null){
if(_errs84){
vErrors.length = _errs84;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs83 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_AutomationPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AutomationPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_BranchName(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_whole_BranchName.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 250 && func_0044e423799d(data0) > 250){
validate_whole_BranchName.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_BranchName.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data0)){
validate_whole_BranchName.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_BranchName.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_BranchName.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_BranchName.errors = vErrors;
return errors === 0;
}

function validate_whole_Budget(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.tenant !== undefined){
const _errs1 = errors;
if(!(validate_type_SpendingLimits(data.tenant, {instancePath:instancePath+"/tenant",parentData:data,parentDataProperty:"tenant",rootData}))){
vErrors = vErrors === null ? validate_type_SpendingLimits.errors : vErrors.concat(validate_type_SpendingLimits.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.eachMember !== undefined){
const _errs2 = errors;
if(!(validate_type_SpendingLimits(data.eachMember, {instancePath:instancePath+"/eachMember",parentData:data,parentDataProperty:"eachMember",rootData}))){
vErrors = vErrors === null ? validate_type_SpendingLimits.errors : vErrors.concat(validate_type_SpendingLimits.errors);
errors = vErrors.length;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
let data2 = data.members;
const _errs3 = errors;
if(errors === _errs3){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
for(const key0 in data2){
const _errs6 = errors;
if(!(validate_type_SpendingLimits(data2[key0], {instancePath:instancePath+"/members/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data2,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_SpendingLimits.errors : vErrors.concat(validate_type_SpendingLimits.errors);
errors = vErrors.length;
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
else {
validate_whole_Budget.errors = [{instancePath:instancePath+"/members",schemaPath:"#/properties/members/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prices !== undefined){
let data4 = data.prices;
const _errs7 = errors;
if(errors === _errs7){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
for(const key1 in data4){
const _errs10 = errors;
if(!(validate_type_AgentPricing(data4[key1], {instancePath:instancePath+"/prices/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data4,parentDataProperty:key1,rootData}))){
vErrors = vErrors === null ? validate_type_AgentPricing.errors : vErrors.concat(validate_type_AgentPricing.errors);
errors = vErrors.length;
}
var valid2 = _errs10 === errors;
if(!valid2){
break;
}
}
}
else {
validate_whole_Budget.errors = [{instancePath:instancePath+"/prices",schemaPath:"#/properties/prices/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.rejectUncovered !== undefined){
const _errs11 = errors;
if(typeof data.rejectUncovered !== "boolean"){
validate_whole_Budget.errors = [{instancePath:instancePath+"/rejectUncovered",schemaPath:"#/properties/rejectUncovered/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_Budget.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Budget.errors = vErrors;
return errors === 0;
}

function validate_whole_CheckSelection(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.names !== undefined){
let data0 = data.names;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 1000){
validate_whole_CheckSelection.errors = [{instancePath:instancePath+"/names",schemaPath:"#/properties/names/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_CheckSelection.errors = [{instancePath:instancePath+"/names",schemaPath:"#/properties/names/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 1000 && func_0044e423799d(data1) > 1000){
validate_whole_CheckSelection.errors = [{instancePath:instancePath+"/names/" + i0,schemaPath:"spec://protocol/#/$defs/CheckName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
}
else {
validate_whole_CheckSelection.errors = [{instancePath:instancePath+"/names/" + i0,schemaPath:"spec://protocol/#/$defs/CheckName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_whole_CheckSelection.errors = [{instancePath:instancePath+"/names",schemaPath:"#/properties/names/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
}
}
else {
validate_whole_CheckSelection.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_CheckSelection.errors = vErrors;
return errors === 0;
}

function validate_whole_ComparisonEstimateRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.attempts === undefined) && (missing0 = "attempts")){
validate_whole_ComparisonEstimateRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.sessionId !== undefined){
let data0 = data.sessionId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "sessionId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repositoryId !== undefined){
let data1 = data.repositoryId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "repositoryId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data2 = data.projectId;
const _errs7 = errors;
const _errs8 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "projectId");
}
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attempts !== undefined){
let data3 = data.attempts;
const _errs10 = errors;
if(errors === _errs10){
if(Array.isArray(data3)){
if(data3.length > 4){
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/attempts",schemaPath:"#/properties/attempts/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
if(data3.length < 2){
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/attempts",schemaPath:"#/properties/attempts/minItems",keyword:"minItems",params:{limit: 2},message:"must NOT have fewer than 2 items"}];
return false;
}
else {
var valid4 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
const _errs12 = errors;
if(!(validate_type_NewAttempt(data3[i0], {instancePath:instancePath+"/attempts/" + i0,parentData:data3,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_NewAttempt.errors : vErrors.concat(validate_type_NewAttempt.errors);
errors = vErrors.length;
}
var valid4 = _errs12 === errors;
if(!valid4){
break;
}
}
}
}
}
else {
validate_whole_ComparisonEstimateRequest.errors = [{instancePath:instancePath+"/attempts",schemaPath:"#/properties/attempts/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_ComparisonEstimateRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ComparisonEstimateRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_DirectoryRules(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.required !== undefined){
const _errs1 = errors;
if(typeof data.required !== "boolean"){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/required",schemaPath:"#/properties/required/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.emergencyOwner !== undefined){
let data1 = data.emergencyOwner;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 255 && func_0044e423799d(data1) > 255){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/emergencyOwner",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/emergencyOwner",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/emergencyOwner",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxAgeMinutes !== undefined){
let data2 = data.maxAgeMinutes;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/maxAgeMinutes",schemaPath:"#/properties/maxAgeMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs6){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 43200 || isNaN(data2)){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/maxAgeMinutes",schemaPath:"#/properties/maxAgeMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 43200},message:"must be <= 43200"}];
return false;
}
else {
if(data2 < 5 || isNaN(data2)){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/maxAgeMinutes",schemaPath:"#/properties/maxAgeMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 5},message:"must be >= 5"}];
return false;
}
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.groupRoles !== undefined){
let data3 = data.groupRoles;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data3)){
if(data3.length > 100){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupRoles",schemaPath:"#/properties/groupRoles/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
const _errs10 = errors;
if(!(validate_type_GroupRole(data3[i0], {instancePath:instancePath+"/groupRoles/" + i0,parentData:data3,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_GroupRole.errors : vErrors.concat(validate_type_GroupRole.errors);
errors = vErrors.length;
}
var valid2 = _errs10 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupRoles",schemaPath:"#/properties/groupRoles/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.groupsClaim !== undefined){
let data5 = data.groupsClaim;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsClaim",schemaPath:"#/properties/groupsClaim/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsClaim",schemaPath:"#/properties/groupsClaim/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsClaim",schemaPath:"#/properties/groupsClaim/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.groupsScope !== undefined){
let data6 = data.groupsScope;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data6 === "string"){
if(data6.length > 256 && func_0044e423799d(data6) > 256){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsScope",schemaPath:"#/properties/groupsScope/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsScope",schemaPath:"#/properties/groupsScope/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_cbd14d94e8de.test(data6)){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsScope",schemaPath:"#/properties/groupsScope/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[!#-\\[\\]-~]+$\""}];
return false;
}
}
}
}
else {
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/groupsScope",schemaPath:"#/properties/groupsScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.successor !== undefined){
let data7 = data.successor;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(data7.length > 255 && func_0044e423799d(data7) > 255){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/successor",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/successor",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_DirectoryRules.errors = [{instancePath:instancePath+"/successor",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_DirectoryRules.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_DirectoryRules.errors = vErrors;
return errors === 0;
}

function validate_whole_FeedbackSelection(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.ids !== undefined){
let data0 = data.ids;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 1000){
validate_whole_FeedbackSelection.errors = [{instancePath:instancePath+"/ids",schemaPath:"#/properties/ids/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_FeedbackSelection.errors = [{instancePath:instancePath+"/ids",schemaPath:"#/properties/ids/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_33e7e49a4ba8.test(data1)){
validate_whole_FeedbackSelection.errors = [{instancePath:instancePath+"/ids/" + i0,schemaPath:"spec://protocol/#/$defs/FeedbackId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{12}$\""}];
return false;
}
}
else {
validate_whole_FeedbackSelection.errors = [{instancePath:instancePath+"/ids/" + i0,schemaPath:"spec://protocol/#/$defs/FeedbackId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_whole_FeedbackSelection.errors = [{instancePath:instancePath+"/ids",schemaPath:"#/properties/ids/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
}
}
else {
validate_whole_FeedbackSelection.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FeedbackSelection.errors = vErrors;
return errors === 0;
}

function validate_whole_FileVersion(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.path === undefined) && (missing0 = "path")) || ((data.iteration === undefined) && (missing0 = "iteration"))){
validate_whole_FileVersion.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.path !== undefined){
let data0 = data.path;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 4096 && func_0044e423799d(data0) > 4096){
validate_whole_FileVersion.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_FileVersion.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_FileVersion.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.iteration !== undefined){
let data1 = data.iteration;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_FileVersion.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 1 || isNaN(data1)){
validate_whole_FileVersion.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_FileVersion.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FileVersion.errors = vErrors;
return errors === 0;
}

function validate_whole_FindingsToDismiss(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.dismissed === undefined){
data.dismissed = true;
}
let missing0;
if((data.numbers === undefined) && (missing0 = "numbers")){
validate_whole_FindingsToDismiss.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.numbers !== undefined){
const _errs1 = errors;
if(!(validate_type_FindingNumbers(data.numbers, {instancePath:instancePath+"/numbers",parentData:data,parentDataProperty:"numbers",rootData}))){
vErrors = vErrors === null ? validate_type_FindingNumbers.errors : vErrors.concat(validate_type_FindingNumbers.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs2 = errors;
if(typeof data.dismissed !== "boolean"){
validate_whole_FindingsToDismiss.errors = [{instancePath:instancePath+"/dismissed",schemaPath:"#/properties/dismissed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs2 === errors;
}
}
}
else {
validate_whole_FindingsToDismiss.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FindingsToDismiss.errors = vErrors;
return errors === 0;
}

function validate_whole_FindingsToSend(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.numbers !== undefined){
const _errs1 = errors;
if(!(validate_type_FindingNumbers(data.numbers, {instancePath:instancePath+"/numbers",parentData:data,parentDataProperty:"numbers",rootData}))){
vErrors = vErrors === null ? validate_type_FindingNumbers.errors : vErrors.concat(validate_type_FindingNumbers.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
let data1 = data.text;
const _errs2 = errors;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 10000 && func_0044e423799d(data1) > 10000){
validate_whole_FindingsToSend.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/ReviewNote/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_FindingsToSend.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/ReviewNote/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_FindingsToSend.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/ReviewNote/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_whole_FindingsToSend.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FindingsToSend.errors = vErrors;
return errors === 0;
}

function validate_whole_FlagSet(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.flags === undefined) && (missing0 = "flags")){
validate_whole_FlagSet.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.flags !== undefined){
let data0 = data.flags;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 200){
validate_whole_FlagSet.errors = [{instancePath:instancePath+"/flags",schemaPath:"#/properties/flags/maxItems",keyword:"maxItems",params:{limit: 200},message:"must NOT have more than 200 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
const _errs3 = errors;
if(!(validate_type_Flag(data0[i0], {instancePath:instancePath+"/flags/" + i0,parentData:data0,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_Flag.errors : vErrors.concat(validate_type_Flag.errors);
errors = vErrors.length;
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_whole_FlagSet.errors = [{instancePath:instancePath+"/flags",schemaPath:"#/properties/flags/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
}
}
}
else {
validate_whole_FlagSet.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FlagSet.errors = vErrors;
return errors === 0;
}

function validate_whole_Fork(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.seq !== undefined){
let data0 = data.seq;
const _errs1 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_whole_Fork.errors = [{instancePath:instancePath+"/seq",schemaPath:"#/properties/seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs1){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 1 || isNaN(data0)){
validate_whole_Fork.errors = [{instancePath:instancePath+"/seq",schemaPath:"#/properties/seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_Fork.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_Fork.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_Fork.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data2 = data.agentType;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_Fork.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_Fork.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data2)){
validate_whole_Fork.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_Fork.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data3 = data.settings;
const _errs9 = errors;
if(!(validate_type_SettingValues(data3, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data3 !== "string" || data3.length > 5461) && func_d00d3541ce50(data3) > 32768){
validate_whole_Fork.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs10 = errors;
if(!(validate_type_SourceReference(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServerNames !== undefined){
let data5 = data.mcpServerNames;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data5)){
if(data5.length > 20){
validate_whole_Fork.errors = [{instancePath:instancePath+"/mcpServerNames",schemaPath:"#/properties/mcpServerNames/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
let data6 = data5[i0];
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(data6.length > 64 && func_0044e423799d(data6) > 64){
validate_whole_Fork.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_Fork.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data6)){
validate_whole_Fork.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_Fork.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs13 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_whole_Fork.errors = [{instancePath:instancePath+"/mcpServerNames",schemaPath:"#/properties/mcpServerNames/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_whole_Fork.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Fork.errors = vErrors;
return errors === 0;
}

function validate_whole_Guidance(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.content === undefined) && (missing0 = "content")){
validate_whole_Guidance.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.content !== undefined){
let data0 = data.content;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100000 && func_0044e423799d(data0) > 100000){
validate_whole_Guidance.errors = [{instancePath:instancePath+"/content",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_Guidance.errors = [{instancePath:instancePath+"/content",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_Guidance.errors = [{instancePath:instancePath+"/content",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_Guidance.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Guidance.errors = vErrors;
return errors === 0;
}

function validate_whole_InvitationToken(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.token === undefined) && (missing0 = "token")){
validate_whole_InvitationToken.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.token !== undefined){
let data0 = data.token;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_InvitationToken.errors = [{instancePath:instancePath+"/token",schemaPath:"#/properties/token/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_InvitationToken.errors = [{instancePath:instancePath+"/token",schemaPath:"#/properties/token/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_InvitationToken.errors = [{instancePath:instancePath+"/token",schemaPath:"#/properties/token/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_InvitationToken.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_InvitationToken.errors = vErrors;
return errors === 0;
}

function validate_whole_JobRetry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_whole_JobRetry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_056f81440661.test(data0)){
validate_whole_JobRetry.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/JobType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z_]{1,50}[.][a-z_]{1,49}$\""}];
return false;
}
}
else {
validate_whole_JobRetry.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/JobType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JobRetry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_JobRetry.errors = vErrors;
return errors === 0;
}

function validate_whole_LandingApproval(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.tree !== undefined){
let data0 = data.tree;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_LandingApproval.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_LandingApproval.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
else {
validate_whole_LandingApproval.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_LandingApproval.errors = vErrors;
return errors === 0;
}

function validate_whole_LandingRejection(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.comment === undefined) && (missing0 = "comment")){
validate_whole_LandingRejection.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.comment !== undefined){
let data0 = data.comment;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 4000 && func_0044e423799d(data0) > 4000){
validate_whole_LandingRejection.errors = [{instancePath:instancePath+"/comment",schemaPath:"#/properties/comment/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_LandingRejection.errors = [{instancePath:instancePath+"/comment",schemaPath:"#/properties/comment/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_LandingRejection.errors = [{instancePath:instancePath+"/comment",schemaPath:"#/properties/comment/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_LandingRejection.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_LandingRejection.errors = vErrors;
return errors === 0;
}

function validate_whole_LandingReview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.reviewer !== undefined){
let data0 = data.reviewer;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_LandingReview.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_LandingReview.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_whole_LandingReview.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_LandingReview.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
else {
validate_whole_LandingReview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_LandingReview.errors = vErrors;
return errors === 0;
}

function validate_whole_LimitChoice(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.action === undefined) && (missing0 = "action")){
validate_whole_LimitChoice.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.action !== undefined){
let data0 = data.action;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_LimitChoice.errors = [{instancePath:instancePath+"/action",schemaPath:"#/properties/action/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "wait") || (data0 === "ask")) || (data0 === "switch"))){
validate_whole_LimitChoice.errors = [{instancePath:instancePath+"/action",schemaPath:"#/properties/action/enum",keyword:"enum",params:{allowedValues: schema_99f7d392414a.properties.action.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.to !== undefined){
let data1 = data.to;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_LimitChoice.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_LimitChoice.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data1)){
validate_whole_LimitChoice.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_LimitChoice.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_LimitChoice.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_LimitChoice.errors = vErrors;
return errors === 0;
}

function validate_whole_McpAuthorizationResponse(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.code === undefined) && (missing0 = "code")) || ((data.state === undefined) && (missing0 = "state"))){
validate_whole_McpAuthorizationResponse.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.code !== undefined){
let data0 = data.code;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 8192 && func_0044e423799d(data0) > 8192){
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 8192 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data1 = data.state;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.iss !== undefined){
let data2 = data.iss;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/iss",schemaPath:"#/properties/iss/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_McpAuthorizationResponse.errors = [{instancePath:instancePath+"/iss",schemaPath:"#/properties/iss/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_McpAuthorizationResponse.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_McpAuthorizationResponse.errors = vErrors;
return errors === 0;
}

function validate_whole_McpRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.jsonrpc === undefined) && (missing0 = "jsonrpc")) || ((data.method === undefined) && (missing0 = "method"))){
validate_whole_McpRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.jsonrpc !== undefined){
let data0 = data.jsonrpc;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_McpRequest.errors = [{instancePath:instancePath+"/jsonrpc",schemaPath:"#/properties/jsonrpc/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("2.0" !== data0){
validate_whole_McpRequest.errors = [{instancePath:instancePath+"/jsonrpc",schemaPath:"#/properties/jsonrpc/const",keyword:"const",params:{allowedValue: "2.0"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data1 = data.id;
const _errs3 = errors;
const _errs4 = errors;
let valid1 = false;
const _errs5 = errors;
if(typeof data1 !== "string"){
const err0 = {instancePath:instancePath+"/id",schemaPath:"#/properties/id/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs5 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
const _errs7 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
const err1 = {instancePath:instancePath+"/id",schemaPath:"#/properties/id/anyOf/1/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
var _valid0 = _errs7 === errors;
valid1 = valid1 || _valid0;
}
if(!valid1){
const err2 = {instancePath:instancePath+"/id",schemaPath:"#/properties/id/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
validate_whole_McpRequest.errors = vErrors;
return false;
}
else {
errors = _errs4;
if(vErrors !== null){
if(_errs4){
vErrors.length = _errs4;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
const _errs9 = errors;
if(typeof data.method !== "string"){
validate_whole_McpRequest.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.params !== undefined){
let data3 = data.params;
const _errs11 = errors;
if(errors === _errs11){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_whole_McpRequest.errors = [{instancePath:instancePath+"/params",schemaPath:"#/properties/params/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_McpRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_McpRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_McpServerConfig(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.command !== undefined){
let data0 = data.command;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 4096 && func_0044e423799d(data0) > 4096){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
let data1 = data.args;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 200){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/maxItems",keyword:"maxItems",params:{limit: 200},message:"must NOT have more than 200 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 16384 && func_0044e423799d(data2) > 16384){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/args/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/args/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.env !== undefined){
let data3 = data.env;
const _errs8 = errors;
if(errors === _errs8){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
for(const key0 in data3){
let data4 = data3[key0];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 16384 && func_0044e423799d(data4) > 16384){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/env/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/env/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs11 === errors;
if(!valid3){
break;
}
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/env",schemaPath:"#/properties/env/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data5 = data.url;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4096 && func_0044e423799d(data5) > 4096){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.headers !== undefined){
let data6 = data.headers;
const _errs16 = errors;
if(errors === _errs16){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
for(const key1 in data6){
let data7 = data6[key1];
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data7 === "string"){
if(data7.length > 16384 && func_0044e423799d(data7) > 16384){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/headers/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/headers/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid5 = _errs19 === errors;
if(!valid5){
break;
}
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/headers",schemaPath:"#/properties/headers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data8 = data.type;
const _errs22 = errors;
if(typeof data8 !== "string"){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/McpTransport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "stdio") || (data8 === "http")) || (data8 === "sse"))){
validate_whole_McpServerConfig.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/McpTransport/enum",keyword:"enum",params:{allowedValues: schema_3ee2a09774ee.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_whole_McpServerConfig.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_McpServerConfig.errors = vErrors;
return errors === 0;
}

function validate_whole_MemberPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.role === undefined) && (missing0 = "role")){
validate_whole_MemberPatch.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.role !== undefined){
let data0 = data.role;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_MemberPatch.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_MemberPatch.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data0)){
validate_whole_MemberPatch.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_MemberPatch.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_MemberPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_MemberPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_ModelListRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.api === undefined) && (missing0 = "api")){
validate_whole_ModelListRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.api !== undefined){
let data0 = data.api;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/api",schemaPath:"#/properties/api/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((data0 === "openai") || (data0 === "openai-responses")) || (data0 === "anthropic")) || (data0 === "gemini")) || (data0 === "azure")) || (data0 === "openrouter")) || (data0 === "ollama")) || (data0 === "llama.cpp"))){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/api",schemaPath:"#/properties/api/enum",keyword:"enum",params:{allowedValues: schema_aad0f22b1bc9.properties.api.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data1 = data.url;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(!pattern_a85a7a2707df.test(data1)){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s/?#@]+(/[^\\s?#]*)?$\""}];
return false;
}
}
}
else {
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.apiKey !== undefined){
let data2 = data.apiKey;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data2 === "string"){
if(data2.length > 16384 && func_0044e423799d(data2) > 16384){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"#/properties/apiKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"#/properties/apiKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"#/properties/apiKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credential !== undefined){
let data3 = data.credential;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 100 && func_0044e423799d(data3) > 100){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data3)){
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ModelListRequest.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_ModelListRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ModelListRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_NewAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.api !== undefined){
let data0 = data.api;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/api",schemaPath:"#/properties/api/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((data0 === "ensemble") || (data0 === "openai")) || (data0 === "openai-responses")) || (data0 === "anthropic")) || (data0 === "gemini")) || (data0 === "azure")) || (data0 === "openrouter")) || (data0 === "ollama")) || (data0 === "llama.cpp"))){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/api",schemaPath:"#/properties/api/enum",keyword:"enum",params:{allowedValues: schema_c85bb902a502.properties.api.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data1 = data.url;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(!pattern_a85a7a2707df.test(data1)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s/?#@]+(/[^\\s?#]*)?$\""}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.model !== undefined){
let data2 = data.model;
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 200 && func_0044e423799d(data2) > 200){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deployment !== undefined){
let data3 = data.deployment;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 200 && func_0044e423799d(data3) > 200){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.contextTokens !== undefined){
let data4 = data.contextTokens;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 100000000 || isNaN(data4)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000000},message:"must be <= 100000000"}];
return false;
}
else {
if(data4 < 2000 || isNaN(data4)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/minimum",keyword:"minimum",params:{comparison: ">=", limit: 2000},message:"must be >= 2000"}];
return false;
}
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data5 = data.outputTokens;
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 10000000 || isNaN(data5)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/maximum",keyword:"maximum",params:{comparison: "<=", limit: 10000000},message:"must be <= 10000000"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reasoningEffort !== undefined){
let data6 = data.reasoningEffort;
const _errs14 = errors;
if(typeof data6 !== "string"){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/reasoningEffort",schemaPath:"spec://protocol/#/$defs/ReasoningEffort/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data6 === "none") || (data6 === "minimal")) || (data6 === "low")) || (data6 === "medium")) || (data6 === "high")) || (data6 === "xhigh")) || (data6 === "max"))){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/reasoningEffort",schemaPath:"spec://protocol/#/$defs/ReasoningEffort/enum",keyword:"enum",params:{allowedValues: schema_03ec75acade2.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.models !== undefined){
let data7 = data.models;
const _errs17 = errors;
if(errors === _errs17){
if(Array.isArray(data7)){
if(data7.length > 100){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data7.length;
for(let i0=0; i0<len0; i0++){
const _errs19 = errors;
if(!(validate_type_ModelChoice(data7[i0], {instancePath:instancePath+"/models/" + i0,parentData:data7,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ModelChoice.errors : vErrors.concat(validate_type_ModelChoice.errors);
errors = vErrors.length;
}
var valid3 = _errs19 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.apiKey !== undefined){
let data9 = data.apiKey;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(data9.length > 100 && func_0044e423799d(data9) > 100){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data9)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.secretHeaders !== undefined){
let data10 = data.secretHeaders;
const _errs23 = errors;
if(errors === _errs23){
if(data10 && typeof data10 == "object" && !Array.isArray(data10)){
for(const key0 in data10){
let data11 = data10[key0];
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data11 === "string"){
if(data11.length > 100 && func_0044e423799d(data11) > 100){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data11.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data11)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid5 = _errs26 === errors;
if(!valid5){
break;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/secretHeaders",schemaPath:"#/properties/secretHeaders/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tools !== undefined){
let data12 = data.tools;
const _errs29 = errors;
if(errors === _errs29){
if(Array.isArray(data12)){
if(data12.length > 3){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/tools",schemaPath:"#/properties/tools/maxItems",keyword:"maxItems",params:{limit: 3},message:"must NOT have more than 3 items"}];
return false;
}
else {
var valid7 = true;
const len1 = data12.length;
for(let i1=0; i1<len1; i1++){
let data13 = data12[i1];
const _errs31 = errors;
if(typeof data13 !== "string"){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/tools/" + i1,schemaPath:"#/properties/tools/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data13 === "files") || (data13 === "run")) || (data13 === "mcp"))){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/tools/" + i1,schemaPath:"#/properties/tools/items/enum",keyword:"enum",params:{allowedValues: schema_c85bb902a502.properties.tools.items.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid7 = _errs31 === errors;
if(!valid7){
break;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/tools",schemaPath:"#/properties/tools/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data14 = data.instructions;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data14 === "string"){
if(data14.length > 10000 && func_0044e423799d(data14) > 10000){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.programId !== undefined){
let data15 = data.programId;
const _errs35 = errors;
if(errors === _errs35){
if(typeof data15 === "string"){
if(data15.length > 100 && func_0044e423799d(data15) > 100){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/programId",schemaPath:"#/properties/programId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data15.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/programId",schemaPath:"#/properties/programId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/programId",schemaPath:"#/properties/programId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
let data16 = data.command;
const _errs37 = errors;
if(errors === _errs37){
if(typeof data16 === "string"){
if(data16.length > 4096 && func_0044e423799d(data16) > 4096){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data16.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs37 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
let data17 = data.args;
const _errs39 = errors;
if(errors === _errs39){
if(Array.isArray(data17)){
if(data17.length > 200){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/maxItems",keyword:"maxItems",params:{limit: 200},message:"must NOT have more than 200 items"}];
return false;
}
else {
var valid8 = true;
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
let data18 = data17[i2];
const _errs41 = errors;
const _errs42 = errors;
if(errors === _errs42){
if(typeof data18 === "string"){
if(data18.length > 16384 && func_0044e423799d(data18) > 16384){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/args/" + i2,schemaPath:"spec://protocol/#/$defs/AgentValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/args/" + i2,schemaPath:"spec://protocol/#/$defs/AgentValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid8 = _errs41 === errors;
if(!valid8){
break;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs39 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.authMethod !== undefined){
let data19 = data.authMethod;
const _errs44 = errors;
if(errors === _errs44){
if(typeof data19 === "string"){
if(data19.length > 200 && func_0044e423799d(data19) > 200){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/authMethod",schemaPath:"#/properties/authMethod/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/authMethod",schemaPath:"#/properties/authMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs44 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.env !== undefined){
let data20 = data.env;
const _errs46 = errors;
if(errors === _errs46){
if(data20 && typeof data20 == "object" && !Array.isArray(data20)){
for(const key1 in data20){
let data21 = data20[key1];
const _errs49 = errors;
const _errs50 = errors;
if(errors === _errs50){
if(typeof data21 === "string"){
if(data21.length > 16384 && func_0044e423799d(data21) > 16384){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/env/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/AgentValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/env/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/AgentValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid10 = _errs49 === errors;
if(!valid10){
break;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/env",schemaPath:"#/properties/env/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data22 = data.credentials;
const _errs52 = errors;
if(errors === _errs52){
if(Array.isArray(data22)){
if(data22.length > 50){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid12 = true;
const len3 = data22.length;
for(let i3=0; i3<len3; i3++){
let data23 = data22[i3];
const _errs54 = errors;
const _errs55 = errors;
if(errors === _errs55){
if(typeof data23 === "string"){
if(data23.length > 100 && func_0044e423799d(data23) > 100){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/credentials/" + i3,schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data23.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/credentials/" + i3,schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data23)){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/credentials/" + i3,schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/credentials/" + i3,schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid12 = _errs54 === errors;
if(!valid12){
break;
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs52 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data24 = data.title;
const _errs57 = errors;
const _errs58 = errors;
if(errors === _errs58){
if(typeof data24 === "string"){
if(data24.length > 200 && func_0044e423799d(data24) > 200){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data24.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs57 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data25 = data.description;
const _errs60 = errors;
if(errors === _errs60){
if(typeof data25 === "string"){
if(data25.length > 1000 && func_0044e423799d(data25) > 1000){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs60 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defaultSettings !== undefined){
const _errs62 = errors;
if(!(validate_type_SettingValues(data.defaultSettings, {instancePath:instancePath+"/defaultSettings",parentData:data,parentDataProperty:"defaultSettings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs62 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs63 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs63 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.default !== undefined){
const _errs64 = errors;
if(typeof data.default !== "boolean"){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/default",schemaPath:"#/properties/default/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs64 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data29 = data.key;
const _errs66 = errors;
if(errors === _errs66){
if(typeof data29 === "string"){
if(data29.length > 16384 && func_0044e423799d(data29) > 16384){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/key",schemaPath:"#/properties/key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
else {
if(data29.length < 1){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/key",schemaPath:"#/properties/key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/key",schemaPath:"#/properties/key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs66 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.keys !== undefined){
let data30 = data.keys;
const _errs68 = errors;
if(errors === _errs68){
if(data30 && typeof data30 == "object" && !Array.isArray(data30)){
for(const key2 in data30){
let data31 = data30[key2];
const _errs71 = errors;
const _errs72 = errors;
if(errors === _errs72){
if(typeof data31 === "string"){
if(data31.length > 16384 && func_0044e423799d(data31) > 16384){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/keys/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/AgentSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/keys/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/AgentSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid15 = _errs71 === errors;
if(!valid15){
break;
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/keys",schemaPath:"#/properties/keys/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs68 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pricing !== undefined){
const _errs74 = errors;
if(!(validate_type_AgentPricing(data.pricing, {instancePath:instancePath+"/pricing",parentData:data,parentDataProperty:"pricing",rootData}))){
vErrors = vErrors === null ? validate_type_AgentPricing.errors : vErrors.concat(validate_type_AgentPricing.errors);
errors = vErrors.length;
}
var valid0 = _errs74 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.test !== undefined){
const _errs75 = errors;
if(typeof data.test !== "boolean"){
validate_whole_NewAgent.errors = [{instancePath:instancePath+"/test",schemaPath:"#/properties/test/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs75 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewAgent.errors = vErrors;
return errors === 0;
}

function validate_whole_NewAnswer(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.dismissed === undefined){
data.dismissed = false;
}
let missing0;
if((data.requestId === undefined) && (missing0 = "requestId")){
validate_whole_NewAnswer.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.requestId !== undefined){
let data0 = data.requestId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.answers !== undefined){
let data1 = data.answers;
const _errs4 = errors;
if(errors === _errs4){
if(data1 && typeof data1 == "object" && !Array.isArray(data1)){
}
else {
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/answers",schemaPath:"#/properties/answers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.optionId !== undefined){
let data2 = data.optionId;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 128 && func_0044e423799d(data2) > 128){
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs10 = errors;
if(typeof data.dismissed !== "boolean"){
validate_whole_NewAnswer.errors = [{instancePath:instancePath+"/dismissed",schemaPath:"#/properties/dismissed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs10 === errors;
}
}
}
}
}
else {
validate_whole_NewAnswer.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewAnswer.errors = vErrors;
return errors === 0;
}

function validate_whole_NewApiKey(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.permissions === undefined) && (missing0 = "permissions"))){
validate_whole_NewApiKey.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ApiKeyName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ApiKeyName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ApiKeyName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.permissions !== undefined){
let data1 = data.permissions;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 100){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
if(typeof data2 !== "string"){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((data2 === "session:create") || (data2 === "session:read")) || (data2 === "session:write")) || (data2 === "session:delete")) || (data2 === "session:delete_own")) || (data2 === "session:archive")) || (data2 === "session:steer")) || (data2 === "session:manage")) || (data2 === "host:grant")) || (data2 === "member:read")) || (data2 === "member:write")) || (data2 === "member:delete")) || (data2 === "billing:read")) || (data2 === "billing:read_own")) || (data2 === "billing:write")) || (data2 === "tenant:admin")) || (data2 === "project:read")) || (data2 === "project:write")) || (data2 === "project:manage")) || (data2 === "automation:read")) || (data2 === "automation:write")) || (data2 === "automation:manage")) || (data2 === "skill:read")) || (data2 === "skill:write")) || (data2 === "skill:manage")) || (data2 === "file:read")) || (data2 === "file:write")) || (data2 === "file:manage")) || (data2 === "room:read")) || (data2 === "room:write")) || (data2 === "room:create")) || (data2 === "room:manage")) || (data2 === "credential:read")) || (data2 === "credential:manage")) || (data2 === "integration:manage")) || (data2 === "config:read")) || (data2 === "config:write")) || (data2 === "config:manage")) || (data2 === "audit:read"))){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema_07c92cbaafdd.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.allowedAddresses !== undefined){
let data3 = data.allowedAddresses;
const _errs9 = errors;
if(errors === _errs9){
if(Array.isArray(data3)){
if(data3.length > 50){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses",schemaPath:"#/properties/allowedAddresses/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses",schemaPath:"#/properties/allowedAddresses/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid4 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
let data4 = data3[i1];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 4 && func_0044e423799d(data4) < 2){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 2 characters"}];
return false;
}
else {
if(!pattern_bf830335d8bf.test(data4)){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9A-Fa-f.:]+(/[0-9]{1,3})?$\""}];
return false;
}
}
}
}
else {
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses/" + i1,schemaPath:"spec://protocol/#/$defs/AddressRange/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs11 === errors;
if(!valid4){
break;
}
}
}
}
}
else {
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/allowedAddresses",schemaPath:"#/properties/allowedAddresses/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data5 = data.expiresAt;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(!func_d0331ab67afa(data5, data, "expiresAt")){
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/Rfc3339Time/x-time",keyword:"x-time",params:{},message:"must be an existing date and time with a time zone, such as 2026-01-31T12:00:00Z"}];
return false;
}
}
else {
validate_whole_NewApiKey.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/Rfc3339Time/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_NewApiKey.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewApiKey.errors = vErrors;
return errors === 0;
}

function validate_whole_NewAutomation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.session === undefined){
data.session = "new";
}
if(data.triggers === undefined){
data.triggers = [];
}
if(data.catchUp === undefined){
data.catchUp = "one";
}
if(data.timeoutMinutes === undefined){
data.timeoutMinutes = 60;
}
if(data.report === undefined){
data.report = "never";
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_whole_NewAutomation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data1 = data.agentType;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data1)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data2 = data.projectId;
const _errs7 = errors;
const _errs8 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "projectId");
}
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prompt !== undefined){
let data3 = data.prompt;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 100000 && func_0044e423799d(data3) > 100000){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.steps !== undefined){
const _errs13 = errors;
if(!(validate_type_AutomationSteps(data.steps, {instancePath:instancePath+"/steps",parentData:data,parentDataProperty:"steps",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationSteps.errors : vErrors.concat(validate_type_AutomationSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data5 = data.settings;
const _errs14 = errors;
if(!(validate_type_SettingValues(data5, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data5 !== "string" || data5.length > 5461) && func_d00d3541ce50(data5) > 32768){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.policy !== undefined){
const _errs15 = errors;
if(!(validate_type_AutomationPolicy(data.policy, {instancePath:instancePath+"/policy",parentData:data,parentDataProperty:"policy",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationPolicy.errors : vErrors.concat(validate_type_AutomationPolicy.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data7 = data.session;
const _errs16 = errors;
if(typeof data7 !== "string"){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "own") || (data7 === "new"))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/enum",keyword:"enum",params:{allowedValues: schema_0345012993e9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs16 === errors;
if(valid0){
const _errs19 = errors;
if(!(validate_type_AutomationTriggers(data.triggers, {instancePath:instancePath+"/triggers",parentData:data,parentDataProperty:"triggers",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationTriggers.errors : vErrors.concat(validate_type_AutomationTriggers.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
if(valid0){
if(data.webhookSecret !== undefined){
let data9 = data.webhookSecret;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(data9.length > 2000 && func_0044e423799d(data9) > 2000){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.overlap !== undefined){
let data10 = data.overlap;
const _errs23 = errors;
if(typeof data10 !== "string"){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data10 === "skip") || (data10 === "queue")) || (data10 === "allow"))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/enum",keyword:"enum",params:{allowedValues: schema_7435901a9386.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxFailures !== undefined){
let data11 = data.maxFailures;
const _errs26 = errors;
const _errs27 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs27){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 1000 || isNaN(data11)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data11 < 1 || isNaN(data11)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxRunsPerDay !== undefined){
let data12 = data.maxRunsPerDay;
const _errs29 = errors;
const _errs30 = errors;
if(!(((typeof data12 == "number") && (!(data12 % 1) && !isNaN(data12))) && (isFinite(data12)))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs30){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 > 100000 || isNaN(data12)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data12 < 1 || isNaN(data12)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCostPerDay !== undefined){
let data13 = data.maxCostPerDay;
const _errs32 = errors;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data13 === "string"){
if(!pattern_ff2eb8677a2e.test(data13)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data14 = data.catchUp;
const _errs35 = errors;
if(typeof data14 !== "string"){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data14 === "none") || (data14 === "one")) || (data14 === "all"))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/enum",keyword:"enum",params:{allowedValues: schema_f46cc0ba2aae.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs35 === errors;
if(valid0){
let data15 = data.timeoutMinutes;
const _errs38 = errors;
const _errs39 = errors;
if(!(((typeof data15 == "number") && (!(data15 % 1) && !isNaN(data15))) && (isFinite(data15)))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs39){
if((typeof data15 == "number") && (isFinite(data15))){
if(data15 > 1440 || isNaN(data15)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data15 < 1 || isNaN(data15)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs38 === errors;
if(valid0){
let data16 = data.report;
const _errs41 = errors;
if(typeof data16 !== "string"){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data16 === "never") || (data16 === "always")) || (data16 === "findings"))){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/enum",keyword:"enum",params:{allowedValues: schema_5156802085c9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs41 === errors;
if(valid0){
if(data.github !== undefined){
const _errs44 = errors;
if(!(validate_type_GithubResults(data.github, {instancePath:instancePath+"/github",parentData:data,parentDataProperty:"github",rootData}))){
vErrors = vErrors === null ? validate_type_GithubResults.errors : vErrors.concat(validate_type_GithubResults.errors);
errors = vErrors.length;
}
var valid0 = _errs44 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.retention !== undefined){
const _errs45 = errors;
if(!(validate_type_RetentionPolicy(data.retention, {instancePath:instancePath+"/retention",parentData:data,parentDataProperty:"retention",rootData}))){
vErrors = vErrors === null ? validate_type_RetentionPolicy.errors : vErrors.concat(validate_type_RetentionPolicy.errors);
errors = vErrors.length;
}
var valid0 = _errs45 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.review !== undefined){
const _errs46 = errors;
if(!(validate_type_AutomationReview(data.review, {instancePath:instancePath+"/review",parentData:data,parentDataProperty:"review",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationReview.errors : vErrors.concat(validate_type_AutomationReview.errors);
errors = vErrors.length;
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCost !== undefined){
let data20 = data.maxCost;
const _errs47 = errors;
const _errs48 = errors;
if(errors === _errs48){
if(typeof data20 === "string"){
if(!pattern_ff2eb8677a2e.test(data20)){
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs47 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewAutomation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewAutomation.errors = vErrors;
return errors === 0;
}

function validate_whole_NewBranchUpdate(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.action === undefined){
data.action = "start";
}
let data0 = data.action;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/action",schemaPath:"#/properties/action/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "start") || (data0 === "continue")) || (data0 === "abort"))){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/action",schemaPath:"#/properties/action/enum",keyword:"enum",params:{allowedValues: schema_363474f2183e.properties.action.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
if(valid0){
if(data.from !== undefined){
let data1 = data.from;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/from",schemaPath:"#/properties/from/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data1 === "base") || (data1 === "folder")) || (data1 === "pushed"))){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/from",schemaPath:"#/properties/from/enum",keyword:"enum",params:{allowedValues: schema_363474f2183e.properties.from.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
let data2 = data.method;
const _errs5 = errors;
if(typeof data2 !== "string"){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/method",schemaPath:"spec://protocol/#/$defs/UpdateMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "merge") || (data2 === "rebase"))){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/method",schemaPath:"spec://protocol/#/$defs/UpdateMethod/enum",keyword:"enum",params:{allowedValues: schema_f7d30ee76013.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipHooks !== undefined){
const _errs8 = errors;
if(typeof data.skipHooks !== "boolean"){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/skipHooks",schemaPath:"#/properties/skipHooks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipSigning !== undefined){
const _errs10 = errors;
if(typeof data.skipSigning !== "boolean"){
validate_whole_NewBranchUpdate.errors = [{instancePath:instancePath+"/skipSigning",schemaPath:"#/properties/skipSigning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_NewBranchUpdate.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewBranchUpdate.errors = vErrors;
return errors === 0;
}

function validate_whole_NewCommit(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.message === undefined) && (missing0 = "message")) || ((data.tree === undefined) && (missing0 = "tree"))){
validate_whole_NewCommit.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.message !== undefined){
let data0 = data.message;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 65536 && func_0044e423799d(data0) > 65536){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tree !== undefined){
let data1 = data.tree;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_1401a3e7c43e.test(data1)){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.paths !== undefined){
let data2 = data.paths;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 10000){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/paths",schemaPath:"#/properties/paths/maxItems",keyword:"maxItems",params:{limit: 10000},message:"must NOT have more than 10000 items"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/paths",schemaPath:"#/properties/paths/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 4096 && func_0044e423799d(data3) > 4096){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/paths/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/paths/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs8 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/paths",schemaPath:"#/properties/paths/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.omitPersonal !== undefined){
const _errs11 = errors;
if(typeof data.omitPersonal !== "boolean"){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/omitPersonal",schemaPath:"#/properties/omitPersonal/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipHooks !== undefined){
const _errs13 = errors;
if(typeof data.skipHooks !== "boolean"){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/skipHooks",schemaPath:"#/properties/skipHooks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipSigning !== undefined){
const _errs15 = errors;
if(typeof data.skipSigning !== "boolean"){
validate_whole_NewCommit.errors = [{instancePath:instancePath+"/skipSigning",schemaPath:"#/properties/skipSigning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_NewCommit.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewCommit.errors = vErrors;
return errors === 0;
}

function validate_whole_NewComparison(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.permissions === undefined){
data.permissions = "ask";
}
let missing0;
if(((data.text === undefined) && (missing0 = "text")) || ((data.attempts === undefined) && (missing0 = "attempts"))){
validate_whole_NewComparison.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.text !== undefined){
let data0 = data.text;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100000 && func_0044e423799d(data0) > 100000){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attachments !== undefined){
let data1 = data.attachments;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
const _errs6 = errors;
if(!(validate_type_Attachment(data1[i0], {instancePath:instancePath+"/attachments/" + i0,parentData:data1,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_Attachment.errors : vErrors.concat(validate_type_Attachment.errors);
errors = vErrors.length;
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data3 = data.seq;
const _errs7 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/seq",schemaPath:"#/properties/seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 1 || isNaN(data3)){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/seq",schemaPath:"#/properties/seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attempts !== undefined){
let data4 = data.attempts;
const _errs9 = errors;
if(errors === _errs9){
if(Array.isArray(data4)){
if(data4.length > 4){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/attempts",schemaPath:"#/properties/attempts/maxItems",keyword:"maxItems",params:{limit: 4},message:"must NOT have more than 4 items"}];
return false;
}
else {
if(data4.length < 2){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/attempts",schemaPath:"#/properties/attempts/minItems",keyword:"minItems",params:{limit: 2},message:"must NOT have fewer than 2 items"}];
return false;
}
else {
var valid3 = true;
const len1 = data4.length;
for(let i1=0; i1<len1; i1++){
const _errs11 = errors;
if(!(validate_type_NewAttempt(data4[i1], {instancePath:instancePath+"/attempts/" + i1,parentData:data4,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_NewAttempt.errors : vErrors.concat(validate_type_NewAttempt.errors);
errors = vErrors.length;
}
var valid3 = _errs11 === errors;
if(!valid3){
break;
}
}
}
}
}
else {
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/attempts",schemaPath:"#/properties/attempts/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data6 = data.permissions;
const _errs12 = errors;
if(typeof data6 !== "string"){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data6 === "ask") || (data6 === "allow")) || (data6 === "reject"))){
validate_whole_NewComparison.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/enum",keyword:"enum",params:{allowedValues: schema_e27d11a01dc3.properties.permissions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs12 === errors;
}
}
}
}
}
}
else {
validate_whole_NewComparison.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewComparison.errors = vErrors;
return errors === 0;
}

function validate_whole_NewConversation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.summary !== undefined){
let data0 = data.summary;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 20000 && func_0044e423799d(data0) > 20000){
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/summary",schemaPath:"spec://protocol/#/$defs/ConversationSummary/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/summary",schemaPath:"spec://protocol/#/$defs/ConversationSummary/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/summary",schemaPath:"spec://protocol/#/$defs/ConversationSummary/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data1 = data.agentType;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data1)){
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data2 = data.settings;
const _errs7 = errors;
if(!(validate_type_SettingValues(data2, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data2 !== "string" || data2.length > 5461) && func_d00d3541ce50(data2) > 32768){
validate_whole_NewConversation.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_NewConversation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewConversation.errors = vErrors;
return errors === 0;
}

function validate_whole_NewCredential(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.value === undefined) && (missing0 = "value")){
validate_whole_NewCredential.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.value !== undefined){
let data0 = data.value;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 16384 && func_0044e423799d(data0) > 16384){
validate_whole_NewCredential.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewCredential.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewCredential.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_NewCredential.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewCredential.errors = vErrors;
return errors === 0;
}

function validate_whole_NewDelivery(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.how === undefined){
data.how = "branch";
}
let missing0;
if((data.commit === undefined) && (missing0 = "commit")){
validate_whole_NewDelivery.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.commit !== undefined){
let data0 = data.commit;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.how;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/how",schemaPath:"spec://protocol/#/$defs/DeliveryKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data1 === "branch") || (data1 === "merge")) || (data1 === "apply"))){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/how",schemaPath:"spec://protocol/#/$defs/DeliveryKind/enum",keyword:"enum",params:{allowedValues: schema_b287c5f549b7.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.replaces !== undefined){
let data2 = data.replaces;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_1401a3e7c43e.test(data2)){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/replaces",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/replaces",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expectedBase !== undefined){
let data3 = data.expectedBase;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern_1401a3e7c43e.test(data3)){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/expectedBase",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/expectedBase",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipHooks !== undefined){
const _errs13 = errors;
if(typeof data.skipHooks !== "boolean"){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/skipHooks",schemaPath:"#/properties/skipHooks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipSigning !== undefined){
const _errs15 = errors;
if(typeof data.skipSigning !== "boolean"){
validate_whole_NewDelivery.errors = [{instancePath:instancePath+"/skipSigning",schemaPath:"#/properties/skipSigning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_NewDelivery.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewDelivery.errors = vErrors;
return errors === 0;
}

function validate_whole_NewDevice(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_whole_NewDevice.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.platform !== undefined){
let data1 = data.platform;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/platform",schemaPath:"#/properties/platform/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/platform",schemaPath:"#/properties/platform/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pushToken !== undefined){
let data2 = data.pushToken;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/pushToken",schemaPath:"#/properties/pushToken/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/pushToken",schemaPath:"#/properties/pushToken/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.capabilities !== undefined){
let data3 = data.capabilities;
const _errs7 = errors;
if((typeof data3 !== "string" || data3.length > 2730) && func_d00d3541ce50(data3) > 16384){
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/capabilities",schemaPath:"#/properties/capabilities/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs7){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_whole_NewDevice.errors = [{instancePath:instancePath+"/capabilities",schemaPath:"#/properties/capabilities/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_NewDevice.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewDevice.errors = vErrors;
return errors === 0;
}

function validate_whole_NewDiscard(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.ignoreWhitespace === undefined){
data.ignoreWhitespace = false;
}
let missing0;
if((((data.from === undefined) && (missing0 = "from")) || ((data.to === undefined) && (missing0 = "to"))) || ((data.path === undefined) && (missing0 = "path"))){
validate_whole_NewDiscard.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.from !== undefined){
let data0 = data.from;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.to !== undefined){
let data1 = data.to;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_1401a3e7c43e.test(data1)){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data2 = data.path;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.oldPath !== undefined){
let data3 = data.oldPath;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 4096 && func_0044e423799d(data3) > 4096){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/oldPath",schemaPath:"#/properties/oldPath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/oldPath",schemaPath:"#/properties/oldPath/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/oldPath",schemaPath:"#/properties/oldPath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hunk !== undefined){
const _errs11 = errors;
if(!(validate_type_HunkRange(data.hunk, {instancePath:instancePath+"/hunk",parentData:data,parentDataProperty:"hunk",rootData}))){
vErrors = vErrors === null ? validate_type_HunkRange.errors : vErrors.concat(validate_type_HunkRange.errors);
errors = vErrors.length;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs12 = errors;
if(typeof data.ignoreWhitespace !== "boolean"){
validate_whole_NewDiscard.errors = [{instancePath:instancePath+"/ignoreWhitespace",schemaPath:"#/properties/ignoreWhitespace/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs12 === errors;
}
}
}
}
}
}
}
else {
validate_whole_NewDiscard.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewDiscard.errors = vErrors;
return errors === 0;
}

function validate_whole_NewDraft(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.plain === undefined){
data.plain = false;
}
const _errs1 = errors;
if(typeof data.plain !== "boolean"){
validate_whole_NewDraft.errors = [{instancePath:instancePath+"/plain",schemaPath:"#/properties/plain/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs1 === errors;
if(valid0){
if(data.paths !== undefined){
let data1 = data.paths;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 10000){
validate_whole_NewDraft.errors = [{instancePath:instancePath+"/paths",schemaPath:"#/properties/paths/maxItems",keyword:"maxItems",params:{limit: 10000},message:"must NOT have more than 10000 items"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewDraft.errors = [{instancePath:instancePath+"/paths",schemaPath:"#/properties/paths/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_whole_NewDraft.errors = [{instancePath:instancePath+"/paths/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_NewDraft.errors = [{instancePath:instancePath+"/paths/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_whole_NewDraft.errors = [{instancePath:instancePath+"/paths",schemaPath:"#/properties/paths/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_whole_NewDraft.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewDraft.errors = vErrors;
return errors === 0;
}

function validate_whole_NewExport(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.what === undefined) && (missing0 = "what")){
validate_whole_NewExport.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.what !== undefined){
let data0 = data.what;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_NewExport.errors = [{instancePath:instancePath+"/what",schemaPath:"spec://protocol/#/$defs/ExportExtent/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "tenant") || (data0 === "sessions")) || (data0 === "session"))){
validate_whole_NewExport.errors = [{instancePath:instancePath+"/what",schemaPath:"spec://protocol/#/$defs/ExportExtent/enum",keyword:"enum",params:{allowedValues: schema_8a67a9fc4e37.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_NewExport.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_NewExport.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_NewExport.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewExport.errors = vErrors;
return errors === 0;
}

function validate_whole_NewFileLink(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.expiresInSeconds === undefined){
data.expiresInSeconds = 300;
}
let data0 = data.expiresInSeconds;
const _errs1 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_whole_NewFileLink.errors = [{instancePath:instancePath+"/expiresInSeconds",schemaPath:"#/properties/expiresInSeconds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs1){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 3600 || isNaN(data0)){
validate_whole_NewFileLink.errors = [{instancePath:instancePath+"/expiresInSeconds",schemaPath:"#/properties/expiresInSeconds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600},message:"must be <= 3600"}];
return false;
}
else {
if(data0 < 60 || isNaN(data0)){
validate_whole_NewFileLink.errors = [{instancePath:instancePath+"/expiresInSeconds",schemaPath:"#/properties/expiresInSeconds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 60},message:"must be >= 60"}];
return false;
}
}
}
}
}
else {
validate_whole_NewFileLink.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewFileLink.errors = vErrors;
return errors === 0;
}

function validate_whole_NewGithubComment(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.body === undefined) && (missing0 = "body")){
validate_whole_NewGithubComment.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.body !== undefined){
let data0 = data.body;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 65536 && func_0044e423799d(data0) > 65536){
validate_whole_NewGithubComment.errors = [{instancePath:instancePath+"/body",schemaPath:"#/properties/body/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewGithubComment.errors = [{instancePath:instancePath+"/body",schemaPath:"#/properties/body/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewGithubComment.errors = [{instancePath:instancePath+"/body",schemaPath:"#/properties/body/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_NewGithubComment.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewGithubComment.errors = vErrors;
return errors === 0;
}

function validate_whole_NewGithubIssue(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.body === undefined){
data.body = "";
}
let missing0;
if((data.title === undefined) && (missing0 = "title")){
validate_whole_NewGithubIssue.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.title !== undefined){
let data0 = data.title;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_whole_NewGithubIssue.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewGithubIssue.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewGithubIssue.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.body;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 65536 && func_0044e423799d(data1) > 65536){
validate_whole_NewGithubIssue.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
}
else {
validate_whole_NewGithubIssue.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
}
}
else {
validate_whole_NewGithubIssue.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewGithubIssue.errors = vErrors;
return errors === 0;
}

function validate_whole_NewGithubPullRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.body === undefined){
data.body = "";
}
if(data.draft === undefined){
data.draft = false;
}
let missing0;
if((((data.title === undefined) && (missing0 = "title")) || ((data.head === undefined) && (missing0 = "head"))) || ((data.base === undefined) && (missing0 = "base"))){
validate_whole_NewGithubPullRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.title !== undefined){
let data0 = data.title;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.body;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 65536 && func_0044e423799d(data1) > 65536){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
}
else {
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.head !== undefined){
let data2 = data.head;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 250 && func_0044e423799d(data2) > 250){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data2)){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.base !== undefined){
let data3 = data.base;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 250 && func_0044e423799d(data3) > 250){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data3)){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs13 = errors;
if(typeof data.draft !== "boolean"){
validate_whole_NewGithubPullRequest.errors = [{instancePath:instancePath+"/draft",schemaPath:"#/properties/draft/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs13 === errors;
}
}
}
}
}
}
else {
validate_whole_NewGithubPullRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewGithubPullRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_NewGrant(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.note === undefined){
data.note = "";
}
let missing0;
if((data.amount === undefined) && (missing0 = "amount")){
validate_whole_NewGrant.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.amount !== undefined){
let data0 = data.amount;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_ff2eb8677a2e.test(data0)){
validate_whole_NewGrant.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_whole_NewGrant.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.note;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 500 && func_0044e423799d(data1) > 500){
validate_whole_NewGrant.errors = [{instancePath:instancePath+"/note",schemaPath:"#/properties/note/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_whole_NewGrant.errors = [{instancePath:instancePath+"/note",schemaPath:"#/properties/note/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
}
}
else {
validate_whole_NewGrant.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewGrant.errors = vErrors;
return errors === 0;
}

function validate_whole_NewHostGrant(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.host === undefined) && (missing0 = "host")) || ((data.scope === undefined) && (missing0 = "scope"))){
validate_whole_NewHostGrant.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.host !== undefined){
let data0 = data.host;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 300 && func_0044e423799d(data0) > 300){
validate_whole_NewHostGrant.errors = [{instancePath:instancePath+"/host",schemaPath:"spec://protocol/#/$defs/HostAndPort/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 300 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewHostGrant.errors = [{instancePath:instancePath+"/host",schemaPath:"spec://protocol/#/$defs/HostAndPort/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewHostGrant.errors = [{instancePath:instancePath+"/host",schemaPath:"spec://protocol/#/$defs/HostAndPort/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.scope !== undefined){
let data1 = data.scope;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_NewHostGrant.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/HostGrantScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data1 === "session") || (data1 === "repository"))){
validate_whole_NewHostGrant.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/HostGrantScope/enum",keyword:"enum",params:{allowedValues: schema_f310077e0c3e.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_NewHostGrant.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewHostGrant.errors = vErrors;
return errors === 0;
}

function validate_whole_NewImport(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.dryRun === undefined){
data.dryRun = false;
}
if(data.copyExisting === undefined){
data.copyExisting = false;
}
let missing0;
if((data.fileId === undefined) && (missing0 = "fileId")){
validate_whole_NewImport.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.fileId !== undefined){
let data0 = data.fileId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "fileId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_NewImport.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs4 = errors;
if(typeof data.dryRun !== "boolean"){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/dryRun",schemaPath:"#/properties/dryRun/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs4 === errors;
if(valid0){
const _errs6 = errors;
if(typeof data.copyExisting !== "boolean"){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/copyExisting",schemaPath:"#/properties/copyExisting/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs6 === errors;
if(valid0){
if(data.agentType !== undefined){
let data3 = data.agentType;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data3)){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewImport.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data4 = data.visibility;
const _errs11 = errors;
if(typeof data4 !== "string"){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "tenant") || (data4 === "private"))){
validate_whole_NewImport.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_whole_NewImport.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewImport.errors = vErrors;
return errors === 0;
}

function validate_whole_NewIntegration(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.token !== undefined){
let data0 = data.token;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 2000 && func_0044e423799d(data0) > 2000){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/token",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/token",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/token",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.privateKey !== undefined){
let data1 = data.privateKey;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 16000 && func_0044e423799d(data1) > 16000){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/privateKey",schemaPath:"#/properties/privateKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16000 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/privateKey",schemaPath:"#/properties/privateKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/privateKey",schemaPath:"#/properties/privateKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.appToken !== undefined){
let data2 = data.appToken;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appToken",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appToken",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appToken",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.signingSecret !== undefined){
let data3 = data.signingSecret;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 2000 && func_0044e423799d(data3) > 2000){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/signingSecret",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/signingSecret",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/signingSecret",schemaPath:"spec://protocol/#/$defs/IntegrationSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data4 = data.url;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 500 && func_0044e423799d(data4) > 500){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(!pattern_885eed47a3d4.test(data4)){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s?#@]+$\""}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.appId !== undefined){
let data5 = data.appId;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 64 && func_0044e423799d(data5) > 64){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appId",schemaPath:"#/properties/appId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appId",schemaPath:"#/properties/appId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_86aef179bceb.test(data5)){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appId",schemaPath:"#/properties/appId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9.]+$\""}];
return false;
}
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/appId",schemaPath:"#/properties/appId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data6 = data.agentType;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(data6.length > 64 && func_0044e423799d(data6) > 64){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data6)){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data7 = data.projectId;
const _errs19 = errors;
const _errs20 = errors;
if(typeof data7 === "string"){
func_223810ecdb56(data7, data, "projectId");
}
if(errors === _errs20){
if(typeof data7 === "string"){
if(!pattern_7048d6116204.test(data7)){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.strangers !== undefined){
let data8 = data.strangers;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data8 === "string"){
if(data8.length > 255 && func_0044e423799d(data8) > 255){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/strangers",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/strangers",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/strangers",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pullRequests !== undefined){
const _errs25 = errors;
if(typeof data.pullRequests !== "boolean"){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/pullRequests",schemaPath:"#/properties/pullRequests/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.label !== undefined){
let data10 = data.label;
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data10 === "string"){
if(data10.length > 100 && func_0044e423799d(data10) > 100){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/label",schemaPath:"spec://protocol/#/$defs/LinearName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/label",schemaPath:"spec://protocol/#/$defs/LinearName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/label",schemaPath:"spec://protocol/#/$defs/LinearName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workingState !== undefined){
let data11 = data.workingState;
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(typeof data11 === "string"){
if(data11.length > 100 && func_0044e423799d(data11) > 100){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/workingState",schemaPath:"spec://protocol/#/$defs/LinearName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data11.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/workingState",schemaPath:"spec://protocol/#/$defs/LinearName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/workingState",schemaPath:"spec://protocol/#/$defs/LinearName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.doneState !== undefined){
let data12 = data.doneState;
const _errs33 = errors;
const _errs34 = errors;
if(errors === _errs34){
if(typeof data12 === "string"){
if(data12.length > 100 && func_0044e423799d(data12) > 100){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/doneState",schemaPath:"spec://protocol/#/$defs/LinearName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data12.length < 1){
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/doneState",schemaPath:"spec://protocol/#/$defs/LinearName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath:instancePath+"/doneState",schemaPath:"spec://protocol/#/$defs/LinearName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewIntegration.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewIntegration.errors = vErrors;
return errors === 0;
}

function validate_whole_NewInvitation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.expiresInHours === undefined){
data.expiresInHours = 168;
}
let missing0;
if((data.role === undefined) && (missing0 = "role")){
validate_whole_NewInvitation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.email !== undefined){
let data0 = data.email;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 320 && func_0044e423799d(data0) > 320){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/email",schemaPath:"spec://protocol/#/$defs/EmailAddress/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 320 characters"}];
return false;
}
else {
if(!pattern_6b97c13b3d6d.test(data0)){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/email",schemaPath:"spec://protocol/#/$defs/EmailAddress/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^@\\s]+@[^@\\s]+$\""}];
return false;
}
}
}
else {
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/email",schemaPath:"spec://protocol/#/$defs/EmailAddress/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.role !== undefined){
let data1 = data.role;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data1)){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.expiresInHours;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/expiresInHours",schemaPath:"#/properties/expiresInHours/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 720 || isNaN(data2)){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/expiresInHours",schemaPath:"#/properties/expiresInHours/maximum",keyword:"maximum",params:{comparison: "<=", limit: 720},message:"must be <= 720"}];
return false;
}
else {
if(data2 < 1 || isNaN(data2)){
validate_whole_NewInvitation.errors = [{instancePath:instancePath+"/expiresInHours",schemaPath:"#/properties/expiresInHours/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_NewInvitation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewInvitation.errors = vErrors;
return errors === 0;
}

function validate_whole_NewKeyRotation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.allTenants === undefined){
data.allTenants = false;
}
if(typeof data.allTenants !== "boolean"){
validate_whole_NewKeyRotation.errors = [{instancePath:instancePath+"/allTenants",schemaPath:"#/properties/allTenants/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
else {
validate_whole_NewKeyRotation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewKeyRotation.errors = vErrors;
return errors === 0;
}

function validate_whole_NewLanding(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.maxRounds === undefined){
data.maxRounds = 3;
}
if(data.permissions === undefined){
data.permissions = "routine";
}
if(data.stopBeforeMerge === undefined){
data.stopBeforeMerge = false;
}
if(data.allowNoChecks === undefined){
data.allowNoChecks = false;
}
if(data.tree !== undefined){
let data0 = data.tree;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.confirmUnread !== undefined){
let data1 = data.confirmUnread;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_1401a3e7c43e.test(data1)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/confirmUnread",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/confirmUnread",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.task !== undefined){
let data2 = data.task;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 50000 && func_0044e423799d(data2) > 50000){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/task",schemaPath:"spec://protocol/#/$defs/LandingTask/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 50000 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/task",schemaPath:"spec://protocol/#/$defs/LandingTask/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/task",schemaPath:"spec://protocol/#/$defs/LandingTask/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.after !== undefined){
let data3 = data.after;
const _errs10 = errors;
if(errors === _errs10){
if(Array.isArray(data3)){
if(data3.length > 20){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/after",schemaPath:"#/properties/after/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid4 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data3, i0);
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/after/" + i0,schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/after/" + i0,schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs12 === errors;
if(!valid4){
break;
}
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/after",schemaPath:"#/properties/after/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.job !== undefined){
let data5 = data.job;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 200 && func_0044e423799d(data5) > 200){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/job",schemaPath:"spec://protocol/#/$defs/LandingJob/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/job",schemaPath:"spec://protocol/#/$defs/LandingJob/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_a354d9ad4da9.test(data5)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/job",schemaPath:"spec://protocol/#/$defs/LandingJob/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\S(.*\\S)?$\""}];
return false;
}
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/job",schemaPath:"spec://protocol/#/$defs/LandingJob/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.way !== undefined){
let data6 = data.way;
const _errs18 = errors;
if(typeof data6 !== "string"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/way",schemaPath:"spec://protocol/#/$defs/LandingWay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data6 === "folder") || (data6 === "remote")) || (data6 === "pull_request"))){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/way",schemaPath:"spec://protocol/#/$defs/LandingWay/enum",keyword:"enum",params:{allowedValues: schema_64166388ae46.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data7 = data.maxRounds;
const _errs21 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs21){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 20 || isNaN(data7)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 20},message:"must be <= 20"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs21 === errors;
if(valid0){
if(data.maxCost !== undefined){
let data8 = data.maxCost;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data8 === "string"){
if(!pattern_ff2eb8677a2e.test(data8)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxMinutes !== undefined){
let data9 = data.maxMinutes;
const _errs26 = errors;
if(!(((typeof data9 == "number") && (!(data9 % 1) && !isNaN(data9))) && (isFinite(data9)))){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxMinutes",schemaPath:"#/properties/maxMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs26){
if((typeof data9 == "number") && (isFinite(data9))){
if(data9 > 1440 || isNaN(data9)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxMinutes",schemaPath:"#/properties/maxMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data9 < 1 || isNaN(data9)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/maxMinutes",schemaPath:"#/properties/maxMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reviewer !== undefined){
let data10 = data.reviewer;
const _errs28 = errors;
const _errs29 = errors;
if(errors === _errs29){
if(typeof data10 === "string"){
if(data10.length > 64 && func_0044e423799d(data10) > 64){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data10)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/reviewer",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipReview !== undefined){
const _errs31 = errors;
if(typeof data.skipReview !== "boolean"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/skipReview",schemaPath:"#/properties/skipReview/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.changesTests !== undefined){
let data12 = data.changesTests;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data12)){
if(data12.length > 100){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/changesTests",schemaPath:"#/properties/changesTests/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid10 = true;
const len1 = data12.length;
for(let i1=0; i1<len1; i1++){
let data13 = data12[i1];
const _errs35 = errors;
const _errs36 = errors;
if(errors === _errs36){
if(typeof data13 === "string"){
if(data13.length > 500 && func_0044e423799d(data13) > 500){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/changesTests/" + i1,schemaPath:"spec://protocol/#/$defs/ChangeableTests/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data13.length < 1){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/changesTests/" + i1,schemaPath:"spec://protocol/#/$defs/ChangeableTests/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/changesTests/" + i1,schemaPath:"spec://protocol/#/$defs/ChangeableTests/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid10 = _errs35 === errors;
if(!valid10){
break;
}
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/changesTests",schemaPath:"#/properties/changesTests/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data14 = data.permissions;
const _errs38 = errors;
if(typeof data14 !== "string"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data14 === "routine") || (data14 === "ask")) || (data14 === "allow")) || (data14 === "reject"))){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/enum",keyword:"enum",params:{allowedValues: schema_c250f6aa36c8.properties.permissions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs38 === errors;
if(valid0){
const _errs40 = errors;
if(typeof data.stopBeforeMerge !== "boolean"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/stopBeforeMerge",schemaPath:"#/properties/stopBeforeMerge/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs40 === errors;
if(valid0){
const _errs42 = errors;
if(typeof data.allowNoChecks !== "boolean"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/allowNoChecks",schemaPath:"#/properties/allowNoChecks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs42 === errors;
if(valid0){
if(data.bots !== undefined){
let data17 = data.bots;
const _errs44 = errors;
if(errors === _errs44){
if(Array.isArray(data17)){
if(data17.length > 20){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/bots",schemaPath:"#/properties/bots/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid12 = true;
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
let data18 = data17[i2];
const _errs46 = errors;
const _errs47 = errors;
if(errors === _errs47){
if(typeof data18 === "string"){
if(data18.length > 255 && func_0044e423799d(data18) > 255){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/bots/" + i2,schemaPath:"spec://protocol/#/$defs/ReviewerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(!pattern_687decad65c9.test(data18)){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/bots/" + i2,schemaPath:"spec://protocol/#/$defs/ReviewerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\s/]+(/[^\\s/]+)?$\""}];
return false;
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/bots/" + i2,schemaPath:"spec://protocol/#/$defs/ReviewerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid12 = _errs46 === errors;
if(!valid12){
break;
}
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/bots",schemaPath:"#/properties/bots/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs44 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commitMessage !== undefined){
let data19 = data.commitMessage;
const _errs49 = errors;
if(errors === _errs49){
if(typeof data19 === "string"){
if(data19.length > 65536 && func_0044e423799d(data19) > 65536){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/commitMessage",schemaPath:"#/properties/commitMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
else {
if(data19.length < 1){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/commitMessage",schemaPath:"#/properties/commitMessage/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/commitMessage",schemaPath:"#/properties/commitMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs49 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data20 = data.title;
const _errs51 = errors;
const _errs52 = errors;
if(errors === _errs52){
if(typeof data20 === "string"){
if(data20.length > 256 && func_0044e423799d(data20) > 256){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data20.length < 1){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs51 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.body !== undefined){
let data21 = data.body;
const _errs54 = errors;
const _errs55 = errors;
if(errors === _errs55){
if(typeof data21 === "string"){
if(data21.length > 65536 && func_0044e423799d(data21) > 65536){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
}
else {
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs54 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipHooks !== undefined){
const _errs57 = errors;
if(typeof data.skipHooks !== "boolean"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/skipHooks",schemaPath:"#/properties/skipHooks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs57 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipSigning !== undefined){
const _errs59 = errors;
if(typeof data.skipSigning !== "boolean"){
validate_whole_NewLanding.errors = [{instancePath:instancePath+"/skipSigning",schemaPath:"#/properties/skipSigning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs59 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewLanding.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewLanding.errors = vErrors;
return errors === 0;
}

function validate_whole_NewMember(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.userId === undefined) && (missing0 = "userId")) || ((data.role === undefined) && (missing0 = "role"))){
validate_whole_NewMember.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.userId !== undefined){
let data0 = data.userId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.role !== undefined){
let data1 = data.role;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data1)){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_NewMember.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewMember.errors = vErrors;
return errors === 0;
}

function validate_whole_NewPairingLink(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.url !== undefined){
let data0 = data.url;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 300 && func_0044e423799d(data0) > 300){
validate_whole_NewPairingLink.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 300 characters"}];
return false;
}
}
else {
validate_whole_NewPairingLink.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
else {
validate_whole_NewPairingLink.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewPairingLink.errors = vErrors;
return errors === 0;
}

function validate_whole_NewProject(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.description === undefined){
data.description = "";
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_whole_NewProject.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewProject.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.description;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_NewProject.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.metadata !== undefined){
let data2 = data.metadata;
const _errs6 = errors;
if((typeof data2 !== "string" || data2.length > 2730) && func_d00d3541ce50(data2) > 16384){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs6){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
validate_whole_NewProject.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data3 = data.agentType;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data3)){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewProject.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs12 = errors;
if(!(validate_type_RepositoryReference(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_RepositoryReference.errors : vErrors.concat(validate_type_RepositoryReference.errors);
errors = vErrors.length;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs13 = errors;
if(!(validate_type_SourceReference(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data6 = data.settings;
const _errs14 = errors;
if(!(validate_type_SettingValues(data6, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data6 !== "string" || data6.length > 5461) && func_d00d3541ce50(data6) > 32768){
validate_whole_NewProject.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewProject.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewProject.errors = vErrors;
return errors === 0;
}

function validate_whole_NewPush(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.pushBack === undefined){
data.pushBack = false;
}
let missing0;
if((data.commit === undefined) && (missing0 = "commit")){
validate_whole_NewPush.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.commit !== undefined){
let data0 = data.commit;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_NewPush.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewPush.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.replaces !== undefined){
let data1 = data.replaces;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_1401a3e7c43e.test(data1)){
validate_whole_NewPush.errors = [{instancePath:instancePath+"/replaces",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_NewPush.errors = [{instancePath:instancePath+"/replaces",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipHooks !== undefined){
const _errs7 = errors;
if(typeof data.skipHooks !== "boolean"){
validate_whole_NewPush.errors = [{instancePath:instancePath+"/skipHooks",schemaPath:"#/properties/skipHooks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipSigning !== undefined){
const _errs9 = errors;
if(typeof data.skipSigning !== "boolean"){
validate_whole_NewPush.errors = [{instancePath:instancePath+"/skipSigning",schemaPath:"#/properties/skipSigning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs11 = errors;
if(typeof data.pushBack !== "boolean"){
validate_whole_NewPush.errors = [{instancePath:instancePath+"/pushBack",schemaPath:"#/properties/pushBack/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
}
}
}
}
}
else {
validate_whole_NewPush.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewPush.errors = vErrors;
return errors === 0;
}

function validate_whole_NewRepository(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.kind === undefined) && (missing0 = "kind")) || ((data.location === undefined) && (missing0 = "location"))){
validate_whole_NewRepository.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.kind !== undefined){
let data0 = data.kind;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "folder") || (data0 === "git")) || (data0 === "github")) || (data0 === "gitlab")) || (data0 === "gitea"))){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_1e5362b5672a.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.location !== undefined){
let data1 = data.location;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 4096 && func_0044e423799d(data1) > 4096){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data2 = data.name;
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 200 && func_0044e423799d(data2) > 200){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credential !== undefined){
let data3 = data.credential;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 100 && func_0044e423799d(data3) > 100){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data3)){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isTrusted !== undefined){
const _errs11 = errors;
if(typeof data.isTrusted !== "boolean"){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/isTrusted",schemaPath:"#/properties/isTrusted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.setupCommand !== undefined){
let data5 = data.setupCommand;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4000 && func_0044e423799d(data5) > 4000){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.copyFiles !== undefined){
const _errs16 = errors;
if(!(validate_type_CopyFiles(data.copyFiles, {instancePath:instancePath+"/copyFiles",parentData:data,parentDataProperty:"copyFiles",rootData}))){
vErrors = vErrors === null ? validate_type_CopyFiles.errors : vErrors.concat(validate_type_CopyFiles.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runCommand !== undefined){
let data7 = data.runCommand;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data7 === "string"){
if(data7.length > 4000 && func_0044e423799d(data7) > 4000){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fixCommand !== undefined){
let data8 = data.fixCommand;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data8 === "string"){
if(data8.length > 4000 && func_0044e423799d(data8) > 4000){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchPattern !== undefined){
let data9 = data.branchPattern;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data9 === "string"){
if(data9.length > 100 && func_0044e423799d(data9) > 100){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testCommand !== undefined){
let data10 = data.testCommand;
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data10 === "string"){
if(data10.length > 4000 && func_0044e423799d(data10) > 4000){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testPaths !== undefined){
const _errs29 = errors;
if(!(validate_type_TestPaths(data.testPaths, {instancePath:instancePath+"/testPaths",parentData:data,parentDataProperty:"testPaths",rootData}))){
vErrors = vErrors === null ? validate_type_TestPaths.errors : vErrors.concat(validate_type_TestPaths.errors);
errors = vErrors.length;
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testTimeLimitMs !== undefined){
let data12 = data.testTimeLimitMs;
const _errs30 = errors;
const _errs31 = errors;
if(!(((typeof data12 == "number") && (!(data12 % 1) && !isNaN(data12))) && (isFinite(data12)))){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs31){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 > 3600000 || isNaN(data12)){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600000},message:"must be <= 3600000"}];
return false;
}
else {
if(data12 < 1000 || isNaN(data12)){
validate_whole_NewRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
return false;
}
}
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs33 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unneededFilters !== undefined){
const _errs34 = errors;
if(!(validate_type_UnneededFilters(data.unneededFilters, {instancePath:instancePath+"/unneededFilters",parentData:data,parentDataProperty:"unneededFilters",rootData}))){
vErrors = vErrors === null ? validate_type_UnneededFilters.errors : vErrors.concat(validate_type_UnneededFilters.errors);
errors = vErrors.length;
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewRepository.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewRepository.errors = vErrors;
return errors === 0;
}

function validate_whole_NewReview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data1 = data.settings;
const _errs4 = errors;
if(!(validate_type_SettingValues(data1, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data1 !== "string" || data1.length > 5461) && func_d00d3541ce50(data1) > 32768){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
let data2 = data.text;
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 10000 && func_0044e423799d(data2) > 10000){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/ReviewNote/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/ReviewNote/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewReview.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/ReviewNote/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.permissions !== undefined){
let data3 = data.permissions;
const _errs8 = errors;
if(typeof data3 !== "string"){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data3 === "ask") || (data3 === "allow")) || (data3 === "reject"))){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/enum",keyword:"enum",params:{allowedValues: schema_f4b55b3b1cea.properties.permissions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCost !== undefined){
let data4 = data.maxCost;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(!pattern_ff2eb8677a2e.test(data4)){
validate_whole_NewReview.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_whole_NewReview.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_NewReview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewReview.errors = vErrors;
return errors === 0;
}

function validate_whole_NewRole(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.description === undefined){
data.description = "";
}
let missing0;
if((data.permissions === undefined) && (missing0 = "permissions")){
validate_whole_NewRole.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
let data0 = data.description;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 2000 && func_0044e423799d(data0) > 2000){
validate_whole_NewRole.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_NewRole.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(valid0){
if(data.permissions !== undefined){
let data1 = data.permissions;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 100){
validate_whole_NewRole.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
if(typeof data2 !== "string"){
validate_whole_NewRole.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((data2 === "session:create") || (data2 === "session:read")) || (data2 === "session:write")) || (data2 === "session:delete")) || (data2 === "session:delete_own")) || (data2 === "session:archive")) || (data2 === "session:steer")) || (data2 === "session:manage")) || (data2 === "host:grant")) || (data2 === "member:read")) || (data2 === "member:write")) || (data2 === "member:delete")) || (data2 === "billing:read")) || (data2 === "billing:read_own")) || (data2 === "billing:write")) || (data2 === "tenant:admin")) || (data2 === "project:read")) || (data2 === "project:write")) || (data2 === "project:manage")) || (data2 === "automation:read")) || (data2 === "automation:write")) || (data2 === "automation:manage")) || (data2 === "skill:read")) || (data2 === "skill:write")) || (data2 === "skill:manage")) || (data2 === "file:read")) || (data2 === "file:write")) || (data2 === "file:manage")) || (data2 === "room:read")) || (data2 === "room:write")) || (data2 === "room:create")) || (data2 === "room:manage")) || (data2 === "credential:read")) || (data2 === "credential:manage")) || (data2 === "integration:manage")) || (data2 === "config:read")) || (data2 === "config:write")) || (data2 === "config:manage")) || (data2 === "audit:read"))){
validate_whole_NewRole.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema_07c92cbaafdd.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_whole_NewRole.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_NewRole.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewRole.errors = vErrors;
return errors === 0;
}

function validate_whole_NewRoom(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))){
validate_whole_NewRoom.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_d718591ce245.test(data0)){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxSize !== undefined){
let data3 = data.maxSize;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1000000 || isNaN(data3)){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data4 = data.visibility;
const _errs13 = errors;
if(typeof data4 !== "string"){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "public") || (data4 === "private"))){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema_336ec9814ac7.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs16 = errors;
if(!(validate_type_RoomMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_RoomMembers.errors : vErrors.concat(validate_type_RoomMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defaultSubscriptions !== undefined){
const _errs17 = errors;
if(!(validate_type_RoomSubscriptions(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate_type_RoomSubscriptions.errors : vErrors.concat(validate_type_RoomSubscriptions.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.syncHistoryOnJoin !== undefined){
let data7 = data.syncHistoryOnJoin;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 1000 || isNaN(data7)){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate_whole_NewRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
const _errs21 = errors;
if(!(validate_type_RoomEventDefinitions(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinitions.errors : vErrors.concat(validate_type_RoomEventDefinitions.errors);
errors = vErrors.length;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agents !== undefined){
const _errs22 = errors;
if(!(validate_type_RoomAgents(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgents.errors : vErrors.concat(validate_type_RoomAgents.errors);
errors = vErrors.length;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewRoom.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewRoom.errors = vErrors;
return errors === 0;
}

function validate_whole_NewRoomEvent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.event === undefined) && (missing0 = "event")){
validate_whole_NewRoomEvent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.event !== undefined){
let data0 = data.event;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c722d28f5dfe.test(data0)){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.data !== undefined){
let data1 = data.data;
const _errs4 = errors;
if((typeof data1 !== "string" || data1.length > 10922) && func_d00d3541ce50(data1) > 65536){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/data",schemaPath:"#/properties/data/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 65536 bytes as JSON"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.meta !== undefined){
let data2 = data.meta;
const _errs5 = errors;
if((typeof data2 !== "string" || data2.length > 682) && func_d00d3541ce50(data2) > 4096){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/meta",schemaPath:"#/properties/meta/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 4096 bytes as JSON"}];
return false;
}
if(errors === _errs5){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/meta",schemaPath:"#/properties/meta/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientEventId !== undefined){
let data3 = data.clientEventId;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0c384b868124.test(data3)){
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[ -~]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewRoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_NewRoomEvent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewRoomEvent.errors = vErrors;
return errors === 0;
}

function validate_whole_NewRoomToken(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.expiresInSeconds === undefined){
data.expiresInSeconds = 600;
}
let missing0;
if(((data.visitorId === undefined) && (missing0 = "visitorId")) || ((data.rooms === undefined) && (missing0 = "rooms"))){
validate_whole_NewRoomToken.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.visitorId !== undefined){
let data0 = data.visitorId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_83e0a27f3ae0.test(data0)){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:@|+-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.rooms !== undefined){
let data1 = data.rooms;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 50){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/rooms",schemaPath:"#/properties/rooms/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/rooms",schemaPath:"#/properties/rooms/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
const _errs6 = errors;
if(!(validate_type_RoomGrant(data1[i0], {instancePath:instancePath+"/rooms/" + i0,parentData:data1,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_RoomGrant.errors : vErrors.concat(validate_type_RoomGrant.errors);
errors = vErrors.length;
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/rooms",schemaPath:"#/properties/rooms/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.expiresInSeconds;
const _errs7 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/expiresInSeconds",schemaPath:"#/properties/expiresInSeconds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 3600 || isNaN(data3)){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/expiresInSeconds",schemaPath:"#/properties/expiresInSeconds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600},message:"must be <= 3600"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_whole_NewRoomToken.errors = [{instancePath:instancePath+"/expiresInSeconds",schemaPath:"#/properties/expiresInSeconds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_NewRoomToken.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewRoomToken.errors = vErrors;
return errors === 0;
}

function validate_whole_NewSession(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name === undefined){
data.name = "New session";
}
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.visibility !== undefined){
let data2 = data.visibility;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "tenant") || (data2 === "private"))){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data3 = data.projectId;
const _errs10 = errors;
const _errs11 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "projectId");
}
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data4 = data.repository;
const _errs13 = errors;
const _errs14 = errors;
let valid5 = false;
const _errs15 = errors;
if(!(validate_type_RepositoryReference(data4, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_RepositoryReference.errors : vErrors.concat(validate_type_RepositoryReference.errors);
errors = vErrors.length;
}
var _valid0 = _errs15 === errors;
valid5 = valid5 || _valid0;
if(!valid5){
const _errs16 = errors;
if(data4 !== null){
const err0 = {instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs16 === errors;
valid5 = valid5 || _valid0;
}
if(!valid5){
const err1 = {instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
validate_whole_NewSession.errors = vErrors;
return false;
}
else {
errors = _errs14;
if(vErrors !== null){
if(_errs14){
vErrors.length = _errs14;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs18 = errors;
if(!(validate_type_SourceReference(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchHint !== undefined){
let data6 = data.branchHint;
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data6 === "string"){
if(data6.length > 200 && func_0044e423799d(data6) > 200){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/branchHint",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/branchHint",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/branchHint",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data7 = data.settings;
const _errs22 = errors;
if(!(validate_type_SettingValues(data7, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data7 !== "string" || data7.length > 5461) && func_d00d3541ce50(data7) > 32768){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data8 = data.metadata;
const _errs23 = errors;
if((typeof data8 !== "string" || data8.length > 2730) && func_d00d3541ce50(data8) > 16384){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs23){
if(data8 && typeof data8 == "object" && !Array.isArray(data8)){
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data9 = data.instructions;
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data9 === "string"){
if(data9.length > 20000 && func_0044e423799d(data9) > 20000){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServers !== undefined){
let data10 = data.mcpServers;
const _errs29 = errors;
if(errors === _errs29){
if(data10 && typeof data10 == "object" && !Array.isArray(data10)){
for(const key0 in data10){
const _errs32 = errors;
if(!(validate_type_McpServerConfig(data10[key0], {instancePath:instancePath+"/mcpServers/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data10,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_McpServerConfig.errors : vErrors.concat(validate_type_McpServerConfig.errors);
errors = vErrors.length;
}
var valid8 = _errs32 === errors;
if(!valid8){
break;
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServers",schemaPath:"#/properties/mcpServers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServerNames !== undefined){
let data12 = data.mcpServerNames;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data12)){
if(data12.length > 20){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServerNames",schemaPath:"#/properties/mcpServerNames/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid9 = true;
const len0 = data12.length;
for(let i0=0; i0<len0; i0++){
let data13 = data12[i0];
const _errs35 = errors;
const _errs36 = errors;
if(errors === _errs36){
if(typeof data13 === "string"){
if(data13.length > 64 && func_0044e423799d(data13) > 64){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data13.length < 1){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data13)){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid9 = _errs35 === errors;
if(!valid9){
break;
}
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath:instancePath+"/mcpServerNames",schemaPath:"#/properties/mcpServerNames/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prepareSetup !== undefined){
const _errs38 = errors;
if(typeof data.prepareSetup !== "boolean"){
validate_whole_NewSession.errors = [{instancePath:instancePath+"/prepareSetup",schemaPath:"#/properties/prepareSetup/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs38 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_NewSession.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewSession.errors = vErrors;
return errors === 0;
}

function validate_whole_NewSessionPreview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.port !== undefined){
let data0 = data.port;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/port",schemaPath:"spec://protocol/#/$defs/TcpPort/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 65535 || isNaN(data0)){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/port",schemaPath:"spec://protocol/#/$defs/TcpPort/maximum",keyword:"maximum",params:{comparison: "<=", limit: 65535},message:"must be <= 65535"}];
return false;
}
else {
if(data0 < 1 || isNaN(data0)){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/port",schemaPath:"spec://protocol/#/$defs/TcpPort/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.page !== undefined){
let data1 = data.page;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/page",schemaPath:"#/properties/page/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(!pattern_abf094b85c3e.test(data1)){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/page",schemaPath:"#/properties/page/pattern",keyword:"pattern",params:{},message:"must match pattern \"^/\""}];
return false;
}
}
}
else {
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/page",schemaPath:"#/properties/page/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data2 = data.path;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSessionPreview.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_whole_NewSessionPreview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewSessionPreview.errors = vErrors;
return errors === 0;
}

function validate_whole_NewSessionProcess(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.columns === undefined){
data.columns = 80;
}
if(data.rows === undefined){
data.rows = 24;
}
if(data.command !== undefined){
let data0 = data.command;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 10000 && func_0044e423799d(data0) > 10000){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_5787833d7c7c.test(data0)){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\x00\\n]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isAgent !== undefined){
const _errs3 = errors;
if(typeof data.isAgent !== "boolean"){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/isAgent",schemaPath:"#/properties/isAgent/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.columns;
const _errs5 = errors;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/columns",schemaPath:"spec://protocol/#/$defs/TerminalColumns/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs6){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 1000 || isNaN(data2)){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/columns",schemaPath:"spec://protocol/#/$defs/TerminalColumns/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data2 < 2 || isNaN(data2)){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/columns",schemaPath:"spec://protocol/#/$defs/TerminalColumns/minimum",keyword:"minimum",params:{comparison: ">=", limit: 2},message:"must be >= 2"}];
return false;
}
}
}
}
var valid0 = _errs5 === errors;
if(valid0){
let data3 = data.rows;
const _errs8 = errors;
const _errs9 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/rows",schemaPath:"spec://protocol/#/$defs/TerminalRows/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs9){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 500 || isNaN(data3)){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/rows",schemaPath:"spec://protocol/#/$defs/TerminalRows/maximum",keyword:"maximum",params:{comparison: "<=", limit: 500},message:"must be <= 500"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_whole_NewSessionProcess.errors = [{instancePath:instancePath+"/rows",schemaPath:"spec://protocol/#/$defs/TerminalRows/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs8 === errors;
}
}
}
}
else {
validate_whole_NewSessionProcess.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewSessionProcess.errors = vErrors;
return errors === 0;
}

function validate_whole_NewSignInProvider(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.issuer === undefined) && (missing0 = "issuer")) || ((data.clientId === undefined) && (missing0 = "clientId"))){
validate_whole_NewSignInProvider.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.company !== undefined){
let data0 = data.company;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/company",schemaPath:"spec://protocol/#/$defs/CompanyName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/company",schemaPath:"spec://protocol/#/$defs/CompanyName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/company",schemaPath:"spec://protocol/#/$defs/CompanyName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.issuer !== undefined){
let data1 = data.issuer;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 500 && func_0044e423799d(data1) > 500){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/issuer",schemaPath:"spec://protocol/#/$defs/IssuerUrl/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(!pattern_8060aaa4331c.test(data1)){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/issuer",schemaPath:"spec://protocol/#/$defs/IssuerUrl/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s?#]+$\""}];
return false;
}
}
}
else {
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/issuer",schemaPath:"spec://protocol/#/$defs/IssuerUrl/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientId !== undefined){
let data2 = data.clientId;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 500 && func_0044e423799d(data2) > 500){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/clientId",schemaPath:"spec://protocol/#/$defs/ClientId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/clientId",schemaPath:"spec://protocol/#/$defs/ClientId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/clientId",schemaPath:"spec://protocol/#/$defs/ClientId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientSecret !== undefined){
let data3 = data.clientSecret;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 2000 && func_0044e423799d(data3) > 2000){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/clientSecret",schemaPath:"#/properties/clientSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/clientSecret",schemaPath:"#/properties/clientSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/clientSecret",schemaPath:"#/properties/clientSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.role !== undefined){
let data4 = data.role;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data4)){
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_NewSignInProvider.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_whole_NewSignInProvider.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewSignInProvider.errors = vErrors;
return errors === 0;
}

function validate_whole_NewTenant(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.id === undefined) && (missing0 = "id")){
validate_whole_NewTenant.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_d19ac9e43a5d.test(data0)){
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/TenantId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$\""}];
return false;
}
}
else {
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/TenantId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 100 && func_0044e423799d(data1) > 100){
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_3e76c19b4089.test(data1)){
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\x00-\\x20\\x7f-\\x9f]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\x9f])?$\""}];
return false;
}
}
}
}
else {
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.note !== undefined){
let data2 = data.note;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/note",schemaPath:"spec://protocol/#/$defs/TenantNote/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_NewTenant.errors = [{instancePath:instancePath+"/note",schemaPath:"spec://protocol/#/$defs/TenantNote/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_NewTenant.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewTenant.errors = vErrors;
return errors === 0;
}

function validate_whole_NewTurn(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.whenBusy === undefined){
data.whenBusy = "reject";
}
let missing0;
if((data.text === undefined) && (missing0 = "text")){
validate_whole_NewTurn.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.text !== undefined){
let data0 = data.text;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100000 && func_0044e423799d(data0) > 100000){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.writtenBy !== undefined){
let data1 = data.writtenBy;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/writtenBy",schemaPath:"#/properties/writtenBy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("gateway" !== data1){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/writtenBy",schemaPath:"#/properties/writtenBy/const",keyword:"const",params:{allowedValue: "gateway"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientTurnId !== undefined){
let data2 = data.clientTurnId;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.whenBusy;
const _errs9 = errors;
if(typeof data3 !== "string"){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/whenBusy",schemaPath:"#/properties/whenBusy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data3 === "reject") || (data3 === "queue")) || (data3 === "interrupt"))){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/whenBusy",schemaPath:"#/properties/whenBusy/enum",keyword:"enum",params:{allowedValues: schema_872e042f7e6b.properties.whenBusy.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs9 === errors;
if(valid0){
if(data.whenLimited !== undefined){
let data4 = data.whenLimited;
const _errs11 = errors;
if(typeof data4 !== "string"){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/whenLimited",schemaPath:"#/properties/whenLimited/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "wait") || (data4 === "fail"))){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/whenLimited",schemaPath:"#/properties/whenLimited/enum",keyword:"enum",params:{allowedValues: schema_872e042f7e6b.properties.whenLimited.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attachments !== undefined){
let data5 = data.attachments;
const _errs13 = errors;
if(errors === _errs13){
if(Array.isArray(data5)){
if(data5.length > 20){
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
const _errs15 = errors;
if(!(validate_type_Attachment(data5[i0], {instancePath:instancePath+"/attachments/" + i0,parentData:data5,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_Attachment.errors : vErrors.concat(validate_type_Attachment.errors);
errors = vErrors.length;
}
var valid3 = _errs15 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_whole_NewTurn.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_NewTurn.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewTurn.errors = vErrors;
return errors === 0;
}

function validate_whole_NewUndo(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.overwrite === undefined){
data.overwrite = false;
}
if(typeof data.overwrite !== "boolean"){
validate_whole_NewUndo.errors = [{instancePath:instancePath+"/overwrite",schemaPath:"#/properties/overwrite/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
else {
validate_whole_NewUndo.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewUndo.errors = vErrors;
return errors === 0;
}

function validate_whole_NewWebhook(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.url === undefined) && (missing0 = "url")) || ((data.types === undefined) && (missing0 = "types"))){
validate_whole_NewWebhook.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.url !== undefined){
let data0 = data.url;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 2000 && func_0044e423799d(data0) > 2000){
validate_whole_NewWebhook.errors = [{instancePath:instancePath+"/url",schemaPath:"spec://protocol/#/$defs/WebhookUrl/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(!pattern_8ab744787fec.test(data0)){
validate_whole_NewWebhook.errors = [{instancePath:instancePath+"/url",schemaPath:"spec://protocol/#/$defs/WebhookUrl/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s/?#@]+([/?][^\\s#]*)?$\""}];
return false;
}
}
}
else {
validate_whole_NewWebhook.errors = [{instancePath:instancePath+"/url",schemaPath:"spec://protocol/#/$defs/WebhookUrl/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.types !== undefined){
const _errs4 = errors;
if(!(validate_type_EntryTypePrefixes(data.types, {instancePath:instancePath+"/types",parentData:data,parentDataProperty:"types",rootData}))){
vErrors = vErrors === null ? validate_type_EntryTypePrefixes.errors : vErrors.concat(validate_type_EntryTypePrefixes.errors);
errors = vErrors.length;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 500 && func_0044e423799d(data2) > 500){
validate_whole_NewWebhook.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/WebhookDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewWebhook.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/WebhookDescription/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_NewWebhook.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/WebhookDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_NewWebhook.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewWebhook.errors = vErrors;
return errors === 0;
}

function validate_whole_NotificationSettings(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.channels === undefined){
data.channels = {};
}
if(data.timeZone === undefined){
data.timeZone = "UTC";
}
const _errs1 = errors;
if(!(validate_type_NotificationChannels(data.channels, {instancePath:instancePath+"/channels",parentData:data,parentDataProperty:"channels",rootData}))){
vErrors = vErrors === null ? validate_type_NotificationChannels.errors : vErrors.concat(validate_type_NotificationChannels.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(valid0){
if(data.quietHours !== undefined){
const _errs2 = errors;
if(!(validate_type_QuietHours(data.quietHours, {instancePath:instancePath+"/quietHours",parentData:data,parentDataProperty:"quietHours",rootData}))){
vErrors = vErrors === null ? validate_type_QuietHours.errors : vErrors.concat(validate_type_QuietHours.errors);
errors = vErrors.length;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.timeZone;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_NotificationSettings.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern_d5982f8a3cdc.test(data2)){
validate_whole_NotificationSettings.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate_whole_NotificationSettings.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
if(valid0){
if(data.webhookUrl !== undefined){
let data3 = data.webhookUrl;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data3 === "string"){
if(data3.length > 2048 && func_0044e423799d(data3) > 2048){
validate_whole_NotificationSettings.errors = [{instancePath:instancePath+"/webhookUrl",schemaPath:"#/properties/webhookUrl/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(!pattern_9a65581a910d.test(data3)){
validate_whole_NotificationSettings.errors = [{instancePath:instancePath+"/webhookUrl",schemaPath:"#/properties/webhookUrl/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://\""}];
return false;
}
}
}
else {
validate_whole_NotificationSettings.errors = [{instancePath:instancePath+"/webhookUrl",schemaPath:"#/properties/webhookUrl/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_NotificationSettings.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NotificationSettings.errors = vErrors;
return errors === 0;
}

function validate_whole_NotificationTest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.channel === undefined) && (missing0 = "channel")){
validate_whole_NotificationTest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.channel !== undefined){
let data0 = data.channel;
if(typeof data0 !== "string"){
validate_whole_NotificationTest.errors = [{instancePath:instancePath+"/channel",schemaPath:"spec://protocol/#/$defs/NotificationChannel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data0 === "inbox") || (data0 === "email")) || (data0 === "push")) || (data0 === "webhook"))){
validate_whole_NotificationTest.errors = [{instancePath:instancePath+"/channel",schemaPath:"spec://protocol/#/$defs/NotificationChannel/enum",keyword:"enum",params:{allowedValues: schema_ca30926f3506.enum},message:"must be equal to one of the allowed values"}];
return false;
}
}
}
}
else {
validate_whole_NotificationTest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NotificationTest.errors = vErrors;
return errors === 0;
}

function validate_whole_PauseEnd(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_PauseEnd.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_PauseEnd.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_whole_PauseEnd.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_PauseEnd.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
else {
validate_whole_PauseEnd.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_PauseEnd.errors = vErrors;
return errors === 0;
}

function validate_whole_PreferencesPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.preferences === undefined) && (missing0 = "preferences")){
validate_whole_PreferencesPatch.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.preferences !== undefined){
let data0 = data.preferences;
const _errs1 = errors;
if(errors === _errs1){
if(data0 && typeof data0 == "object" && !Array.isArray(data0)){
}
else {
validate_whole_PreferencesPatch.errors = [{instancePath:instancePath+"/preferences",schemaPath:"#/properties/preferences/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
}
}
else {
validate_whole_PreferencesPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_PreferencesPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_ProjectPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data1 = data.description;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data2 = data.metadata;
const _errs6 = errors;
if((typeof data2 !== "string" || data2.length > 2730) && func_d00d3541ce50(data2) > 16384){
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs6){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data3 = data.agentType;
const _errs9 = errors;
const _errs10 = errors;
let valid2 = false;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
const err0 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
else {
if(data3.length < 1){
const err1 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(!pattern_2cc762e757a6.test(data3)){
const err2 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
}
}
else {
const err3 = {instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var _valid0 = _errs11 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs14 = errors;
if(data3 !== null){
const err4 = {instancePath:instancePath+"/agentType",schemaPath:"#/properties/agentType/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid0 = _errs14 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err5 = {instancePath:instancePath+"/agentType",schemaPath:"#/properties/agentType/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
validate_whole_ProjectPatch.errors = vErrors;
return false;
}
else {
errors = _errs10;
if(vErrors !== null){
if(_errs10){
vErrors.length = _errs10;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data4 = data.repository;
const _errs16 = errors;
const _errs17 = errors;
let valid4 = false;
const _errs18 = errors;
if(!(validate_type_RepositoryReference(data4, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_RepositoryReference.errors : vErrors.concat(validate_type_RepositoryReference.errors);
errors = vErrors.length;
}
var _valid1 = _errs18 === errors;
valid4 = valid4 || _valid1;
if(!valid4){
const _errs19 = errors;
if(data4 !== null){
const err6 = {instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var _valid1 = _errs19 === errors;
valid4 = valid4 || _valid1;
}
if(!valid4){
const err7 = {instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
validate_whole_ProjectPatch.errors = vErrors;
return false;
}
else {
errors = _errs17;
if(vErrors !== null){
if(_errs17){
vErrors.length = _errs17;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
let data5 = data.source;
const _errs21 = errors;
const _errs22 = errors;
let valid5 = true;
const _errs23 = errors;
if(data5 !== null){
const err8 = {};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid2 = _errs23 === errors;
errors = _errs22;
if(vErrors !== null){
if(_errs22){
vErrors.length = _errs22;
}
else {
vErrors = null;
}
}
if(!_valid2){
const _errs25 = errors;
if(!(validate_type_SourceReference(data5, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var _valid2 = _errs25 === errors;
valid5 = _valid2;
}
if(!valid5){
const err9 = {instancePath:instancePath+"/source",schemaPath:"#/properties/source/if",keyword:"if",params:{failingKeyword: "else"},message:"must match \"else\" schema"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
validate_whole_ProjectPatch.errors = vErrors;
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data6 = data.settings;
const _errs26 = errors;
const _errs27 = errors;
let valid6 = false;
const _errs28 = errors;
if(!(validate_type_SettingValues(data6, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var _valid3 = _errs28 === errors;
valid6 = valid6 || _valid3;
if(!valid6){
const _errs29 = errors;
if(data6 !== null){
const err10 = {instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
var _valid3 = _errs29 === errors;
valid6 = valid6 || _valid3;
}
if(!valid6){
const err11 = {instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
validate_whole_ProjectPatch.errors = vErrors;
return false;
}
else {
errors = _errs27;
if(vErrors !== null){
if(_errs27){
vErrors.length = _errs27;
}
else {
vErrors = null;
}
}
if((typeof data6 !== "string" || data6.length > 5461) && func_d00d3541ce50(data6) > 32768){
validate_whole_ProjectPatch.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_ProjectPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ProjectPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_PullRequestMerge(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.auto === undefined){
data.auto = false;
}
let missing0;
if((data.commit === undefined) && (missing0 = "commit")){
validate_whole_PullRequestMerge.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.commit !== undefined){
let data0 = data.commit;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_PullRequestMerge.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_PullRequestMerge.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
let data1 = data.method;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_PullRequestMerge.errors = [{instancePath:instancePath+"/method",schemaPath:"spec://protocol/#/$defs/MergeMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data1 === "merge") || (data1 === "squash")) || (data1 === "rebase")) || (data1 === "fastForward"))){
validate_whole_PullRequestMerge.errors = [{instancePath:instancePath+"/method",schemaPath:"spec://protocol/#/$defs/MergeMethod/enum",keyword:"enum",params:{allowedValues: schema_a1c15f938a10.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs7 = errors;
if(typeof data.auto !== "boolean"){
validate_whole_PullRequestMerge.errors = [{instancePath:instancePath+"/auto",schemaPath:"#/properties/auto/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_PullRequestMerge.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_PullRequestMerge.errors = vErrors;
return errors === 0;
}

function validate_whole_PullRequestProposal(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.commit === undefined) && (missing0 = "commit")) || ((data.title === undefined) && (missing0 = "title"))){
validate_whole_PullRequestProposal.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.commit !== undefined){
let data0 = data.commit;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_1401a3e7c43e.test(data0)){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.replaces !== undefined){
let data1 = data.replaces;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_1401a3e7c43e.test(data1)){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/replaces",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/replaces",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipHooks !== undefined){
const _errs7 = errors;
if(typeof data.skipHooks !== "boolean"){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/skipHooks",schemaPath:"#/properties/skipHooks/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipSigning !== undefined){
const _errs9 = errors;
if(typeof data.skipSigning !== "boolean"){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/skipSigning",schemaPath:"#/properties/skipSigning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data4 = data.title;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 256 && func_0044e423799d(data4) > 256){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/GithubTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.body !== undefined){
let data5 = data.body;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(data5.length > 65536 && func_0044e423799d(data5) > 65536){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
}
else {
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.base !== undefined){
let data6 = data.base;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 250 && func_0044e423799d(data6) > 250){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data6)){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.draft !== undefined){
const _errs20 = errors;
if(typeof data.draft !== "boolean"){
validate_whole_PullRequestProposal.errors = [{instancePath:instancePath+"/draft",schemaPath:"#/properties/draft/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_PullRequestProposal.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_PullRequestProposal.errors = vErrors;
return errors === 0;
}

function validate_whole_QueuedTurnPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.text !== undefined){
let data0 = data.text;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100000 && func_0044e423799d(data0) > 100000){
validate_whole_QueuedTurnPatch.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_QueuedTurnPatch.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_QueuedTurnPatch.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.position !== undefined){
let data1 = data.position;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_QueuedTurnPatch.errors = [{instancePath:instancePath+"/position",schemaPath:"#/properties/position/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 1 || isNaN(data1)){
validate_whole_QueuedTurnPatch.errors = [{instancePath:instancePath+"/position",schemaPath:"#/properties/position/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_whole_QueuedTurnPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_QueuedTurnPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_RepositoryPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.location !== undefined){
let data1 = data.location;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 4096 && func_0044e423799d(data1) > 4096){
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credential !== undefined){
let data2 = data.credential;
const _errs6 = errors;
const _errs7 = errors;
let valid2 = false;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data2 === "string"){
if(data2.length > 100 && func_0044e423799d(data2) > 100){
const err0 = {instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
else {
if(data2.length < 1){
const err1 = {instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(!pattern_f950d5ebe423.test(data2)){
const err2 = {instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
}
}
else {
const err3 = {instancePath:instancePath+"/credential",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var _valid0 = _errs8 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs11 = errors;
if(data2 !== null){
const err4 = {instancePath:instancePath+"/credential",schemaPath:"#/properties/credential/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid0 = _errs11 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err5 = {instancePath:instancePath+"/credential",schemaPath:"#/properties/credential/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs7;
if(vErrors !== null){
if(_errs7){
vErrors.length = _errs7;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ownLogin !== undefined){
let data3 = data.ownLogin;
const _errs13 = errors;
const _errs14 = errors;
let valid4 = false;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data3 === "string"){
if(data3.length > 4096 && func_0044e423799d(data3) > 4096){
const err6 = {instancePath:instancePath+"/ownLogin",schemaPath:"spec://protocol/#/$defs/RemoteAddress/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
else {
if(data3.length < 1){
const err7 = {instancePath:instancePath+"/ownLogin",schemaPath:"spec://protocol/#/$defs/RemoteAddress/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
}
else {
const err8 = {instancePath:instancePath+"/ownLogin",schemaPath:"spec://protocol/#/$defs/RemoteAddress/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
}
var _valid1 = _errs15 === errors;
valid4 = valid4 || _valid1;
if(!valid4){
const _errs18 = errors;
if(data3 !== null){
const err9 = {instancePath:instancePath+"/ownLogin",schemaPath:"#/properties/ownLogin/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
var _valid1 = _errs18 === errors;
valid4 = valid4 || _valid1;
}
if(!valid4){
const err10 = {instancePath:instancePath+"/ownLogin",schemaPath:"#/properties/ownLogin/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs14;
if(vErrors !== null){
if(_errs14){
vErrors.length = _errs14;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ownLoginAccount !== undefined){
let data4 = data.ownLoginAccount;
const _errs20 = errors;
const _errs21 = errors;
let valid6 = false;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data4 === "string"){
if(data4.length > 100 && func_0044e423799d(data4) > 100){
const err11 = {instancePath:instancePath+"/ownLoginAccount",schemaPath:"spec://protocol/#/$defs/GhAccount/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
else {
if(!pattern_c794f214068d.test(data4)){
const err12 = {instancePath:instancePath+"/ownLoginAccount",schemaPath:"spec://protocol/#/$defs/GhAccount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9_][A-Za-z0-9_.-]*$\""};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
}
}
else {
const err13 = {instancePath:instancePath+"/ownLoginAccount",schemaPath:"spec://protocol/#/$defs/GhAccount/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
}
}
var _valid2 = _errs22 === errors;
valid6 = valid6 || _valid2;
if(!valid6){
const _errs25 = errors;
if(data4 !== null){
const err14 = {instancePath:instancePath+"/ownLoginAccount",schemaPath:"#/properties/ownLoginAccount/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
var _valid2 = _errs25 === errors;
valid6 = valid6 || _valid2;
}
if(!valid6){
const err15 = {instancePath:instancePath+"/ownLoginAccount",schemaPath:"#/properties/ownLoginAccount/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs21;
if(vErrors !== null){
if(_errs21){
vErrors.length = _errs21;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.setupCommand !== undefined){
let data5 = data.setupCommand;
const _errs27 = errors;
const _errs28 = errors;
let valid8 = false;
const _errs29 = errors;
const _errs30 = errors;
if(errors === _errs30){
if(typeof data5 === "string"){
if(data5.length > 4000 && func_0044e423799d(data5) > 4000){
const err16 = {instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
}
else {
if(data5.length < 1){
const err17 = {instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err17];
}
else {
vErrors.push(err17);
}
errors++;
}
}
}
else {
const err18 = {instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err18];
}
else {
vErrors.push(err18);
}
errors++;
}
}
var _valid3 = _errs29 === errors;
valid8 = valid8 || _valid3;
if(!valid8){
const _errs32 = errors;
if(data5 !== null){
const err19 = {instancePath:instancePath+"/setupCommand",schemaPath:"#/properties/setupCommand/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err19];
}
else {
vErrors.push(err19);
}
errors++;
}
var _valid3 = _errs32 === errors;
valid8 = valid8 || _valid3;
}
if(!valid8){
const err20 = {instancePath:instancePath+"/setupCommand",schemaPath:"#/properties/setupCommand/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err20];
}
else {
vErrors.push(err20);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs28;
if(vErrors !== null){
if(_errs28){
vErrors.length = _errs28;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.copyFiles !== undefined){
const _errs34 = errors;
if(!(validate_type_CopyFiles(data.copyFiles, {instancePath:instancePath+"/copyFiles",parentData:data,parentDataProperty:"copyFiles",rootData}))){
vErrors = vErrors === null ? validate_type_CopyFiles.errors : vErrors.concat(validate_type_CopyFiles.errors);
errors = vErrors.length;
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runCommand !== undefined){
let data7 = data.runCommand;
const _errs35 = errors;
const _errs36 = errors;
let valid10 = false;
const _errs37 = errors;
const _errs38 = errors;
if(errors === _errs38){
if(typeof data7 === "string"){
if(data7.length > 4000 && func_0044e423799d(data7) > 4000){
const err21 = {instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"};
if(vErrors === null){
vErrors = [err21];
}
else {
vErrors.push(err21);
}
errors++;
}
else {
if(data7.length < 1){
const err22 = {instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err22];
}
else {
vErrors.push(err22);
}
errors++;
}
}
}
else {
const err23 = {instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err23];
}
else {
vErrors.push(err23);
}
errors++;
}
}
var _valid4 = _errs37 === errors;
valid10 = valid10 || _valid4;
if(!valid10){
const _errs40 = errors;
if(data7 !== null){
const err24 = {instancePath:instancePath+"/runCommand",schemaPath:"#/properties/runCommand/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err24];
}
else {
vErrors.push(err24);
}
errors++;
}
var _valid4 = _errs40 === errors;
valid10 = valid10 || _valid4;
}
if(!valid10){
const err25 = {instancePath:instancePath+"/runCommand",schemaPath:"#/properties/runCommand/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err25];
}
else {
vErrors.push(err25);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs36;
if(vErrors !== null){
if(_errs36){
vErrors.length = _errs36;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchPattern !== undefined){
let data8 = data.branchPattern;
const _errs42 = errors;
const _errs43 = errors;
let valid12 = false;
const _errs44 = errors;
const _errs45 = errors;
if(errors === _errs45){
if(typeof data8 === "string"){
if(data8.length > 100 && func_0044e423799d(data8) > 100){
const err26 = {instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"};
if(vErrors === null){
vErrors = [err26];
}
else {
vErrors.push(err26);
}
errors++;
}
else {
if(data8.length < 1){
const err27 = {instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err27];
}
else {
vErrors.push(err27);
}
errors++;
}
}
}
else {
const err28 = {instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err28];
}
else {
vErrors.push(err28);
}
errors++;
}
}
var _valid5 = _errs44 === errors;
valid12 = valid12 || _valid5;
if(!valid12){
const _errs47 = errors;
if(data8 !== null){
const err29 = {instancePath:instancePath+"/branchPattern",schemaPath:"#/properties/branchPattern/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err29];
}
else {
vErrors.push(err29);
}
errors++;
}
var _valid5 = _errs47 === errors;
valid12 = valid12 || _valid5;
}
if(!valid12){
const err30 = {instancePath:instancePath+"/branchPattern",schemaPath:"#/properties/branchPattern/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err30];
}
else {
vErrors.push(err30);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs43;
if(vErrors !== null){
if(_errs43){
vErrors.length = _errs43;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs42 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testCommand !== undefined){
let data9 = data.testCommand;
const _errs49 = errors;
const _errs50 = errors;
let valid14 = false;
const _errs51 = errors;
const _errs52 = errors;
if(errors === _errs52){
if(typeof data9 === "string"){
if(data9.length > 4000 && func_0044e423799d(data9) > 4000){
const err31 = {instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"};
if(vErrors === null){
vErrors = [err31];
}
else {
vErrors.push(err31);
}
errors++;
}
else {
if(data9.length < 1){
const err32 = {instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err32];
}
else {
vErrors.push(err32);
}
errors++;
}
}
}
else {
const err33 = {instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err33];
}
else {
vErrors.push(err33);
}
errors++;
}
}
var _valid6 = _errs51 === errors;
valid14 = valid14 || _valid6;
if(!valid14){
const _errs54 = errors;
if(data9 !== null){
const err34 = {instancePath:instancePath+"/testCommand",schemaPath:"#/properties/testCommand/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err34];
}
else {
vErrors.push(err34);
}
errors++;
}
var _valid6 = _errs54 === errors;
valid14 = valid14 || _valid6;
}
if(!valid14){
const err35 = {instancePath:instancePath+"/testCommand",schemaPath:"#/properties/testCommand/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err35];
}
else {
vErrors.push(err35);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs50;
if(vErrors !== null){
if(_errs50){
vErrors.length = _errs50;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs49 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fixCommand !== undefined){
let data10 = data.fixCommand;
const _errs56 = errors;
const _errs57 = errors;
let valid16 = false;
const _errs58 = errors;
const _errs59 = errors;
if(errors === _errs59){
if(typeof data10 === "string"){
if(data10.length > 4000 && func_0044e423799d(data10) > 4000){
const err36 = {instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"};
if(vErrors === null){
vErrors = [err36];
}
else {
vErrors.push(err36);
}
errors++;
}
else {
if(data10.length < 1){
const err37 = {instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err37];
}
else {
vErrors.push(err37);
}
errors++;
}
}
}
else {
const err38 = {instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err38];
}
else {
vErrors.push(err38);
}
errors++;
}
}
var _valid7 = _errs58 === errors;
valid16 = valid16 || _valid7;
if(!valid16){
const _errs61 = errors;
if(data10 !== null){
const err39 = {instancePath:instancePath+"/fixCommand",schemaPath:"#/properties/fixCommand/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err39];
}
else {
vErrors.push(err39);
}
errors++;
}
var _valid7 = _errs61 === errors;
valid16 = valid16 || _valid7;
}
if(!valid16){
const err40 = {instancePath:instancePath+"/fixCommand",schemaPath:"#/properties/fixCommand/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err40];
}
else {
vErrors.push(err40);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs57;
if(vErrors !== null){
if(_errs57){
vErrors.length = _errs57;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs56 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testPaths !== undefined){
const _errs63 = errors;
if(!(validate_type_TestPaths(data.testPaths, {instancePath:instancePath+"/testPaths",parentData:data,parentDataProperty:"testPaths",rootData}))){
vErrors = vErrors === null ? validate_type_TestPaths.errors : vErrors.concat(validate_type_TestPaths.errors);
errors = vErrors.length;
}
var valid0 = _errs63 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testTimeLimitMs !== undefined){
let data12 = data.testTimeLimitMs;
const _errs64 = errors;
const _errs65 = errors;
let valid18 = false;
const _errs66 = errors;
const _errs67 = errors;
if(!(((typeof data12 == "number") && (!(data12 % 1) && !isNaN(data12))) && (isFinite(data12)))){
const err41 = {instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err41];
}
else {
vErrors.push(err41);
}
errors++;
}
if(errors === _errs67){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 > 3600000 || isNaN(data12)){
const err42 = {instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600000},message:"must be <= 3600000"};
if(vErrors === null){
vErrors = [err42];
}
else {
vErrors.push(err42);
}
errors++;
}
else {
if(data12 < 1000 || isNaN(data12)){
const err43 = {instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"};
if(vErrors === null){
vErrors = [err43];
}
else {
vErrors.push(err43);
}
errors++;
}
}
}
}
var _valid8 = _errs66 === errors;
valid18 = valid18 || _valid8;
if(!valid18){
const _errs69 = errors;
if(data12 !== null){
const err44 = {instancePath:instancePath+"/testTimeLimitMs",schemaPath:"#/properties/testTimeLimitMs/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err44];
}
else {
vErrors.push(err44);
}
errors++;
}
var _valid8 = _errs69 === errors;
valid18 = valid18 || _valid8;
}
if(!valid18){
const err45 = {instancePath:instancePath+"/testTimeLimitMs",schemaPath:"#/properties/testTimeLimitMs/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err45];
}
else {
vErrors.push(err45);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs65;
if(vErrors !== null){
if(_errs65){
vErrors.length = _errs65;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs64 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.autoReview !== undefined){
let data13 = data.autoReview;
const _errs71 = errors;
const _errs72 = errors;
let valid20 = false;
const _errs73 = errors;
if(!(validate_type_AutoReview(data13, {instancePath:instancePath+"/autoReview",parentData:data,parentDataProperty:"autoReview",rootData}))){
vErrors = vErrors === null ? validate_type_AutoReview.errors : vErrors.concat(validate_type_AutoReview.errors);
errors = vErrors.length;
}
var _valid9 = _errs73 === errors;
valid20 = valid20 || _valid9;
if(!valid20){
const _errs74 = errors;
if(data13 !== null){
const err46 = {instancePath:instancePath+"/autoReview",schemaPath:"#/properties/autoReview/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err46];
}
else {
vErrors.push(err46);
}
errors++;
}
var _valid9 = _errs74 === errors;
valid20 = valid20 || _valid9;
}
if(!valid20){
const err47 = {instancePath:instancePath+"/autoReview",schemaPath:"#/properties/autoReview/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err47];
}
else {
vErrors.push(err47);
}
errors++;
validate_whole_RepositoryPatch.errors = vErrors;
return false;
}
else {
errors = _errs72;
if(vErrors !== null){
if(_errs72){
vErrors.length = _errs72;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs71 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs76 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs76 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unneededFilters !== undefined){
const _errs77 = errors;
if(!(validate_type_UnneededFilters(data.unneededFilters, {instancePath:instancePath+"/unneededFilters",parentData:data,parentDataProperty:"unneededFilters",rootData}))){
vErrors = vErrors === null ? validate_type_UnneededFilters.errors : vErrors.concat(validate_type_UnneededFilters.errors);
errors = vErrors.length;
}
var valid0 = _errs77 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reviewedSetup !== undefined){
let data16 = data.reviewedSetup;
const _errs78 = errors;
const _errs79 = errors;
if(errors === _errs79){
if(typeof data16 === "string"){
if(!pattern_c55edb89f249.test(data16)){
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/reviewedSetup",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/reviewedSetup",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs78 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isTrusted !== undefined){
const _errs81 = errors;
if(typeof data.isTrusted !== "boolean"){
validate_whole_RepositoryPatch.errors = [{instancePath:instancePath+"/isTrusted",schemaPath:"#/properties/isTrusted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs81 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.acceptedVersions !== undefined){
const _errs83 = errors;
if(!(validate_type_AcceptedVersions(data.acceptedVersions, {instancePath:instancePath+"/acceptedVersions",parentData:data,parentDataProperty:"acceptedVersions",rootData}))){
vErrors = vErrors === null ? validate_type_AcceptedVersions.errors : vErrors.concat(validate_type_AcceptedVersions.errors);
errors = vErrors.length;
}
var valid0 = _errs83 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_RepositoryPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RepositoryPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_RetentionPreviewRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.policy !== undefined){
if(!(validate_type_RetentionPolicy(data.policy, {instancePath:instancePath+"/policy",parentData:data,parentDataProperty:"policy",rootData}))){
vErrors = vErrors === null ? validate_type_RetentionPolicy.errors : vErrors.concat(validate_type_RetentionPolicy.errors);
errors = vErrors.length;
}
}
}
else {
validate_whole_RetentionPreviewRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RetentionPreviewRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_ReviewerSelection(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.reviewers === undefined) && (missing0 = "reviewers")){
validate_whole_ReviewerSelection.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.reviewers !== undefined){
let data0 = data.reviewers;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 15){
validate_whole_ReviewerSelection.errors = [{instancePath:instancePath+"/reviewers",schemaPath:"#/properties/reviewers/maxItems",keyword:"maxItems",params:{limit: 15},message:"must NOT have more than 15 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ReviewerSelection.errors = [{instancePath:instancePath+"/reviewers",schemaPath:"#/properties/reviewers/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 255 && func_0044e423799d(data1) > 255){
validate_whole_ReviewerSelection.errors = [{instancePath:instancePath+"/reviewers/" + i0,schemaPath:"spec://protocol/#/$defs/ReviewerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(!pattern_687decad65c9.test(data1)){
validate_whole_ReviewerSelection.errors = [{instancePath:instancePath+"/reviewers/" + i0,schemaPath:"spec://protocol/#/$defs/ReviewerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\s/]+(/[^\\s/]+)?$\""}];
return false;
}
}
}
else {
validate_whole_ReviewerSelection.errors = [{instancePath:instancePath+"/reviewers/" + i0,schemaPath:"spec://protocol/#/$defs/ReviewerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_whole_ReviewerSelection.errors = [{instancePath:instancePath+"/reviewers",schemaPath:"#/properties/reviewers/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
}
}
}
else {
validate_whole_ReviewerSelection.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ReviewerSelection.errors = vErrors;
return errors === 0;
}

function validate_whole_Rewind(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.confirm === undefined){
data.confirm = false;
}
let missing0;
if((data.turnId === undefined) && (missing0 = "turnId")){
validate_whole_Rewind.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.turnId !== undefined){
let data0 = data.turnId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "turnId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_Rewind.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_Rewind.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs4 = errors;
if(typeof data.confirm !== "boolean"){
validate_whole_Rewind.errors = [{instancePath:instancePath+"/confirm",schemaPath:"#/properties/confirm/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs4 === errors;
}
}
}
else {
validate_whole_Rewind.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Rewind.errors = vErrors;
return errors === 0;
}

function validate_whole_RoomPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data1 = data.description;
const _errs4 = errors;
const _errs5 = errors;
let valid2 = false;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
const err0 = {instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs6 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs9 = errors;
if(data1 !== null){
const err2 = {instancePath:instancePath+"/description",schemaPath:"#/properties/description/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs9 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err3 = {instancePath:instancePath+"/description",schemaPath:"#/properties/description/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_whole_RoomPatch.errors = vErrors;
return false;
}
else {
errors = _errs5;
if(vErrors !== null){
if(_errs5){
vErrors.length = _errs5;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxSize !== undefined){
let data2 = data.maxSize;
const _errs11 = errors;
const _errs12 = errors;
let valid4 = false;
const _errs13 = errors;
const _errs14 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
const err4 = {instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
if(errors === _errs14){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 1000000 || isNaN(data2)){
const err5 = {instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
else {
if(data2 < 1 || isNaN(data2)){
const err6 = {instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
}
}
}
var _valid1 = _errs13 === errors;
valid4 = valid4 || _valid1;
if(!valid4){
const _errs16 = errors;
if(data2 !== null){
const err7 = {instancePath:instancePath+"/maxSize",schemaPath:"#/properties/maxSize/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
var _valid1 = _errs16 === errors;
valid4 = valid4 || _valid1;
}
if(!valid4){
const err8 = {instancePath:instancePath+"/maxSize",schemaPath:"#/properties/maxSize/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
validate_whole_RoomPatch.errors = vErrors;
return false;
}
else {
errors = _errs12;
if(vErrors !== null){
if(_errs12){
vErrors.length = _errs12;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data3 = data.visibility;
const _errs18 = errors;
if(typeof data3 !== "string"){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data3 === "public") || (data3 === "private"))){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema_336ec9814ac7.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs21 = errors;
if(!(validate_type_RoomMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_RoomMembers.errors : vErrors.concat(validate_type_RoomMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defaultSubscriptions !== undefined){
const _errs22 = errors;
if(!(validate_type_RoomSubscriptions(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate_type_RoomSubscriptions.errors : vErrors.concat(validate_type_RoomSubscriptions.errors);
errors = vErrors.length;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.syncHistoryOnJoin !== undefined){
let data6 = data.syncHistoryOnJoin;
const _errs23 = errors;
const _errs24 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs24){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 1000 || isNaN(data6)){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data6 < 0 || isNaN(data6)){
validate_whole_RoomPatch.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
const _errs26 = errors;
if(!(validate_type_RoomEventDefinitions(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinitions.errors : vErrors.concat(validate_type_RoomEventDefinitions.errors);
errors = vErrors.length;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agents !== undefined){
const _errs27 = errors;
if(!(validate_type_RoomAgents(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgents.errors : vErrors.concat(validate_type_RoomAgents.errors);
errors = vErrors.length;
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_RoomPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RoomPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_RoomTokenRevocation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.visitorId === undefined) && (missing0 = "visitorId")){
validate_whole_RoomTokenRevocation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.visitorId !== undefined){
let data0 = data.visitorId;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_whole_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_83e0a27f3ae0.test(data0)){
validate_whole_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:@|+-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_RoomTokenRevocation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RoomTokenRevocation.errors = vErrors;
return errors === 0;
}

function validate_whole_SessionPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data1 = data.visibility;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data1 === "tenant") || (data1 === "private"))){
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data2 = data.projectId;
const _errs7 = errors;
const _errs8 = errors;
let valid3 = false;
const _errs9 = errors;
const _errs10 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "projectId");
}
if(errors === _errs10){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
const err0 = {instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs9 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs12 = errors;
if(data2 !== null){
const err2 = {instancePath:instancePath+"/projectId",schemaPath:"#/properties/projectId/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs12 === errors;
valid3 = valid3 || _valid0;
}
if(!valid3){
const err3 = {instancePath:instancePath+"/projectId",schemaPath:"#/properties/projectId/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_whole_SessionPatch.errors = vErrors;
return false;
}
else {
errors = _errs8;
if(vErrors !== null){
if(_errs8){
vErrors.length = _errs8;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data3 = data.metadata;
const _errs14 = errors;
if((typeof data3 !== "string" || data3.length > 2730) && func_d00d3541ce50(data3) > 16384){
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs14){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_whole_SessionPatch.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_SessionPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_SessionPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_SessionValueSet(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.values === undefined) && (missing0 = "values")){
validate_whole_SessionValueSet.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.values !== undefined){
let data0 = data.values;
const _errs1 = errors;
if(errors === _errs1){
if(data0 && typeof data0 == "object" && !Array.isArray(data0)){
}
else {
validate_whole_SessionValueSet.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
}
}
else {
validate_whole_SessionValueSet.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_SessionValueSet.errors = vErrors;
return errors === 0;
}

function validate_whole_SettingsPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.settings === undefined) && (missing0 = "settings")){
validate_whole_SettingsPatch.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.settings !== undefined){
let data0 = data.settings;
const _errs1 = errors;
if(errors === _errs1){
if(data0 && typeof data0 == "object" && !Array.isArray(data0)){
}
else {
validate_whole_SettingsPatch.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
}
}
else {
validate_whole_SettingsPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_SettingsPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_SkillScope(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.projectId !== undefined){
let data0 = data.projectId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "projectId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_SkillScope.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_SkillScope.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_SkillScope.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_SkillScope.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_whole_SkillScope.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_SkillScope.errors = vErrors;
return errors === 0;
}

function validate_whole_StepDecision(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.comment === undefined){
data.comment = "";
}
let missing0;
if((data.approved === undefined) && (missing0 = "approved")){
validate_whole_StepDecision.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.approved !== undefined){
const _errs1 = errors;
if(typeof data.approved !== "boolean"){
validate_whole_StepDecision.errors = [{instancePath:instancePath+"/approved",schemaPath:"#/properties/approved/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.comment;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 10000 && func_0044e423799d(data1) > 10000){
validate_whole_StepDecision.errors = [{instancePath:instancePath+"/comment",schemaPath:"#/properties/comment/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate_whole_StepDecision.errors = [{instancePath:instancePath+"/comment",schemaPath:"#/properties/comment/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
}
}
else {
validate_whole_StepDecision.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_StepDecision.errors = vErrors;
return errors === 0;
}

function validate_whole_StorageToFree(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.sessionId !== undefined){
let data0 = data.sessionId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "sessionId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_StorageToFree.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_StorageToFree.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
else {
validate_whole_StorageToFree.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_StorageToFree.errors = vErrors;
return errors === 0;
}

function validate_whole_TenantMcpServerConfig(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.command !== undefined){
let data0 = data.command;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 4096 && func_0044e423799d(data0) > 4096){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
let data1 = data.args;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 200){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/maxItems",keyword:"maxItems",params:{limit: 200},message:"must NOT have more than 200 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 16384 && func_0044e423799d(data2) > 16384){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/args/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/args/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.env !== undefined){
let data3 = data.env;
const _errs8 = errors;
if(errors === _errs8){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
for(const key0 in data3){
let data4 = data3[key0];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 16384 && func_0044e423799d(data4) > 16384){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/env/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/env/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs11 === errors;
if(!valid3){
break;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/env",schemaPath:"#/properties/env/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data5 = data.url;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4096 && func_0044e423799d(data5) > 4096){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.headers !== undefined){
let data6 = data.headers;
const _errs16 = errors;
if(errors === _errs16){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
for(const key1 in data6){
let data7 = data6[key1];
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data7 === "string"){
if(data7.length > 16384 && func_0044e423799d(data7) > 16384){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/headers/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16384 characters"}];
return false;
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/headers/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/McpServerValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid5 = _errs19 === errors;
if(!valid5){
break;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/headers",schemaPath:"#/properties/headers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.type !== undefined){
let data8 = data.type;
const _errs22 = errors;
if(typeof data8 !== "string"){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/McpTransport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "stdio") || (data8 === "http")) || (data8 === "sse"))){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/McpTransport/enum",keyword:"enum",params:{allowedValues: schema_3ee2a09774ee.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data9 = data.credentials;
const _errs25 = errors;
if(errors === _errs25){
if(data9 && typeof data9 == "object" && !Array.isArray(data9)){
for(const key2 in data9){
let data10 = data9[key2];
const _errs28 = errors;
const _errs29 = errors;
if(errors === _errs29){
if(typeof data10 === "string"){
if(data10.length > 100 && func_0044e423799d(data10) > 100){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/credentials/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/credentials/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data10)){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/credentials/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/credentials/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid8 = _errs28 === errors;
if(!valid8){
break;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.oauth !== undefined){
let data11 = data.oauth;
const _errs31 = errors;
const _errs32 = errors;
if(errors === _errs32){
if(data11 && typeof data11 == "object" && !Array.isArray(data11)){
if(data11.clientId !== undefined){
let data12 = data11.clientId;
const _errs34 = errors;
if(errors === _errs34){
if(typeof data12 === "string"){
if(data12.length > 2048 && func_0044e423799d(data12) > 2048){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/clientId",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/clientId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(data12.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/clientId",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/clientId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/clientId",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/clientId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid11 = _errs34 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data11.clientSecret !== undefined){
let data13 = data11.clientSecret;
const _errs36 = errors;
if(errors === _errs36){
if(typeof data13 === "string"){
if(data13.length > 2048 && func_0044e423799d(data13) > 2048){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/clientSecret",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/clientSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(data13.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/clientSecret",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/clientSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/clientSecret",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/clientSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid11 = _errs36 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data11.scope !== undefined){
let data14 = data11.scope;
const _errs38 = errors;
if(errors === _errs38){
if(typeof data14 === "string"){
if(data14.length > 2048 && func_0044e423799d(data14) > 2048){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/scope",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/scope/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(data14.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/scope",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/scope/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/scope",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/scope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid11 = _errs38 === errors;
}
else {
var valid11 = true;
}
if(valid11){
if(data11.issuer !== undefined){
let data15 = data11.issuer;
const _errs40 = errors;
if(errors === _errs40){
if(typeof data15 === "string"){
if(data15.length > 2048 && func_0044e423799d(data15) > 2048){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/issuer",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/issuer/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(data15.length < 1){
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/issuer",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/issuer/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth/issuer",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/properties/issuer/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid11 = _errs40 === errors;
}
else {
var valid11 = true;
}
}
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath:instancePath+"/oauth",schemaPath:"spec://protocol/#/$defs/McpOAuthConfig/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_whole_TenantMcpServerConfig.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_TenantMcpServerConfig.errors = vErrors;
return errors === 0;
}

function validate_whole_TenantPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_whole_TenantPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_TenantPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_3e76c19b4089.test(data0)){
validate_whole_TenantPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\x00-\\x20\\x7f-\\x9f]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\x9f])?$\""}];
return false;
}
}
}
}
else {
validate_whole_TenantPatch.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.note !== undefined){
let data1 = data.note;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_TenantPatch.errors = [{instancePath:instancePath+"/note",schemaPath:"spec://protocol/#/$defs/TenantNote/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_TenantPatch.errors = [{instancePath:instancePath+"/note",schemaPath:"spec://protocol/#/$defs/TenantNote/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_whole_TenantPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_TenantPatch.errors = vErrors;
return errors === 0;
}

function validate_whole_TenantPurge(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_whole_TenantPurge.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_whole_TenantPurge.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_TenantPurge.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_3e76c19b4089.test(data0)){
validate_whole_TenantPurge.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\x00-\\x20\\x7f-\\x9f]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\x9f])?$\""}];
return false;
}
}
}
}
else {
validate_whole_TenantPurge.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/TenantName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_TenantPurge.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_TenantPurge.errors = vErrors;
return errors === 0;
}

function validate_whole_ThreadReply(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.resolve === undefined){
data.resolve = false;
}
let missing0;
if((data.threadId === undefined) && (missing0 = "threadId")){
validate_whole_ThreadReply.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.threadId !== undefined){
let data0 = data.threadId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_33e7e49a4ba8.test(data0)){
validate_whole_ThreadReply.errors = [{instancePath:instancePath+"/threadId",schemaPath:"spec://protocol/#/$defs/FeedbackId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{12}$\""}];
return false;
}
}
else {
validate_whole_ThreadReply.errors = [{instancePath:instancePath+"/threadId",schemaPath:"spec://protocol/#/$defs/FeedbackId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.body !== undefined){
let data1 = data.body;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 65536 && func_0044e423799d(data1) > 65536){
validate_whole_ThreadReply.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 65536 characters"}];
return false;
}
}
else {
validate_whole_ThreadReply.errors = [{instancePath:instancePath+"/body",schemaPath:"spec://protocol/#/$defs/GithubText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs7 = errors;
if(typeof data.resolve !== "boolean"){
validate_whole_ThreadReply.errors = [{instancePath:instancePath+"/resolve",schemaPath:"#/properties/resolve/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_ThreadReply.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ThreadReply.errors = vErrors;
return errors === 0;
}

function validate_whole_TriggerPreview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.count === undefined){
data.count = 10;
}
let missing0;
if((data.triggers === undefined) && (missing0 = "triggers")){
validate_whole_TriggerPreview.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.triggers !== undefined){
const _errs1 = errors;
if(!(validate_type_AutomationTriggers(data.triggers, {instancePath:instancePath+"/triggers",parentData:data,parentDataProperty:"triggers",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationTriggers.errors : vErrors.concat(validate_type_AutomationTriggers.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.count;
const _errs2 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_TriggerPreview.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 100 || isNaN(data1)){
validate_whole_TriggerPreview.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_whole_TriggerPreview.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs2 === errors;
}
}
}
else {
validate_whole_TriggerPreview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_TriggerPreview.errors = vErrors;
return errors === 0;
}

function validate_whole_TurnRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.whenBusy === undefined){
data.whenBusy = "reject";
}
if(data.maxCorrections === undefined){
data.maxCorrections = 2;
}
if(data.permissions === undefined){
data.permissions = "reject";
}
if(data.questions === undefined){
data.questions = "dismiss";
}
if(data.timeLimitMs === undefined){
data.timeLimitMs = 3600000;
}
let missing0;
if((data.text === undefined) && (missing0 = "text")){
validate_whole_TurnRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.text !== undefined){
let data0 = data.text;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100000 && func_0044e423799d(data0) > 100000){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data2 = data.agentType;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data2)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data3 = data.name;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 200 && func_0044e423799d(data3) > 200){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data4 = data.visibility;
const _errs13 = errors;
if(typeof data4 !== "string"){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "tenant") || (data4 === "private"))){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data5 = data.projectId;
const _errs16 = errors;
const _errs17 = errors;
if(typeof data5 === "string"){
func_223810ecdb56(data5, data, "projectId");
}
if(errors === _errs17){
if(typeof data5 === "string"){
if(!pattern_7048d6116204.test(data5)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data6 = data.repository;
const _errs19 = errors;
const _errs20 = errors;
let valid7 = false;
const _errs21 = errors;
if(!(validate_type_RepositoryReference(data6, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_RepositoryReference.errors : vErrors.concat(validate_type_RepositoryReference.errors);
errors = vErrors.length;
}
var _valid0 = _errs21 === errors;
valid7 = valid7 || _valid0;
if(!valid7){
const _errs22 = errors;
if(data6 !== null){
const err0 = {instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs22 === errors;
valid7 = valid7 || _valid0;
}
if(!valid7){
const err1 = {instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
validate_whole_TurnRequest.errors = vErrors;
return false;
}
else {
errors = _errs20;
if(vErrors !== null){
if(_errs20){
vErrors.length = _errs20;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs24 = errors;
if(!(validate_type_SourceReference(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchHint !== undefined){
let data8 = data.branchHint;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data8 === "string"){
if(data8.length > 200 && func_0044e423799d(data8) > 200){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/branchHint",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/branchHint",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/branchHint",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data9 = data.settings;
const _errs28 = errors;
if(!(validate_type_SettingValues(data9, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data9 !== "string" || data9.length > 5461) && func_d00d3541ce50(data9) > 32768){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data10 = data.metadata;
const _errs29 = errors;
if((typeof data10 !== "string" || data10.length > 2730) && func_d00d3541ce50(data10) > 16384){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs29){
if(data10 && typeof data10 == "object" && !Array.isArray(data10)){
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data11 = data.instructions;
const _errs32 = errors;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data11 === "string"){
if(data11.length > 20000 && func_0044e423799d(data11) > 20000){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data11.length < 1){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServers !== undefined){
let data12 = data.mcpServers;
const _errs35 = errors;
if(errors === _errs35){
if(data12 && typeof data12 == "object" && !Array.isArray(data12)){
for(const key0 in data12){
const _errs38 = errors;
if(!(validate_type_McpServerConfig(data12[key0], {instancePath:instancePath+"/mcpServers/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data12,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_McpServerConfig.errors : vErrors.concat(validate_type_McpServerConfig.errors);
errors = vErrors.length;
}
var valid10 = _errs38 === errors;
if(!valid10){
break;
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServers",schemaPath:"#/properties/mcpServers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServerNames !== undefined){
let data14 = data.mcpServerNames;
const _errs39 = errors;
if(errors === _errs39){
if(Array.isArray(data14)){
if(data14.length > 20){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServerNames",schemaPath:"#/properties/mcpServerNames/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid11 = true;
const len0 = data14.length;
for(let i0=0; i0<len0; i0++){
let data15 = data14[i0];
const _errs41 = errors;
const _errs42 = errors;
if(errors === _errs42){
if(typeof data15 === "string"){
if(data15.length > 64 && func_0044e423799d(data15) > 64){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data15.length < 1){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data15)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServerNames/" + i0,schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid11 = _errs41 === errors;
if(!valid11){
break;
}
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/mcpServerNames",schemaPath:"#/properties/mcpServerNames/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs39 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data16 = data.whenBusy;
const _errs44 = errors;
if(typeof data16 !== "string"){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/whenBusy",schemaPath:"#/properties/whenBusy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data16 === "reject") || (data16 === "queue")) || (data16 === "interrupt"))){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/whenBusy",schemaPath:"#/properties/whenBusy/enum",keyword:"enum",params:{allowedValues: schema_c1090c707069.properties.whenBusy.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs44 === errors;
if(valid0){
if(data.attachments !== undefined){
let data17 = data.attachments;
const _errs46 = errors;
if(errors === _errs46){
if(Array.isArray(data17)){
if(data17.length > 20){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid13 = true;
const len1 = data17.length;
for(let i1=0; i1<len1; i1++){
const _errs48 = errors;
if(!(validate_type_Attachment(data17[i1], {instancePath:instancePath+"/attachments/" + i1,parentData:data17,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_Attachment.errors : vErrors.concat(validate_type_Attachment.errors);
errors = vErrors.length;
}
var valid13 = _errs48 === errors;
if(!valid13){
break;
}
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputSchema !== undefined){
let data19 = data.outputSchema;
const _errs49 = errors;
if((typeof data19 !== "string" || data19.length > 10922) && func_d00d3541ce50(data19) > 65536){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/outputSchema",schemaPath:"#/properties/outputSchema/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 65536 bytes as JSON"}];
return false;
}
if(errors === _errs49){
if(data19 && typeof data19 == "object" && !Array.isArray(data19)){
}
else {
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/outputSchema",schemaPath:"#/properties/outputSchema/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs49 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data20 = data.maxCorrections;
const _errs52 = errors;
if(!(((typeof data20 == "number") && (!(data20 % 1) && !isNaN(data20))) && (isFinite(data20)))){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/maxCorrections",schemaPath:"#/properties/maxCorrections/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs52){
if((typeof data20 == "number") && (isFinite(data20))){
if(data20 > 5 || isNaN(data20)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/maxCorrections",schemaPath:"#/properties/maxCorrections/maximum",keyword:"maximum",params:{comparison: "<=", limit: 5},message:"must be <= 5"}];
return false;
}
else {
if(data20 < 0 || isNaN(data20)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/maxCorrections",schemaPath:"#/properties/maxCorrections/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs52 === errors;
if(valid0){
let data21 = data.permissions;
const _errs54 = errors;
if(typeof data21 !== "string"){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data21 === "reject") || (data21 === "allow")) || (data21 === "ask"))){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/enum",keyword:"enum",params:{allowedValues: schema_c1090c707069.properties.permissions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs54 === errors;
if(valid0){
let data22 = data.questions;
const _errs56 = errors;
if(typeof data22 !== "string"){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/questions",schemaPath:"#/properties/questions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data22 === "dismiss") || (data22 === "ask"))){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/questions",schemaPath:"#/properties/questions/enum",keyword:"enum",params:{allowedValues: schema_c1090c707069.properties.questions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs56 === errors;
if(valid0){
let data23 = data.timeLimitMs;
const _errs58 = errors;
if(!(((typeof data23 == "number") && (!(data23 % 1) && !isNaN(data23))) && (isFinite(data23)))){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/timeLimitMs",schemaPath:"#/properties/timeLimitMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs58){
if((typeof data23 == "number") && (isFinite(data23))){
if(data23 > 43200000 || isNaN(data23)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/timeLimitMs",schemaPath:"#/properties/timeLimitMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 43200000},message:"must be <= 43200000"}];
return false;
}
else {
if(data23 < 1 || isNaN(data23)){
validate_whole_TurnRequest.errors = [{instancePath:instancePath+"/timeLimitMs",schemaPath:"#/properties/timeLimitMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs58 === errors;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_TurnRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_TurnRequest.errors = vErrors;
return errors === 0;
}

function validate_whole_WebhookPatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.url !== undefined){
let data0 = data.url;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 2000 && func_0044e423799d(data0) > 2000){
validate_whole_WebhookPatch.errors = [{instancePath:instancePath+"/url",schemaPath:"spec://protocol/#/$defs/WebhookUrl/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(!pattern_8ab744787fec.test(data0)){
validate_whole_WebhookPatch.errors = [{instancePath:instancePath+"/url",schemaPath:"spec://protocol/#/$defs/WebhookUrl/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s/?#@]+([/?][^\\s#]*)?$\""}];
return false;
}
}
}
else {
validate_whole_WebhookPatch.errors = [{instancePath:instancePath+"/url",schemaPath:"spec://protocol/#/$defs/WebhookUrl/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.types !== undefined){
const _errs4 = errors;
if(!(validate_type_EntryTypePrefixes(data.types, {instancePath:instancePath+"/types",parentData:data,parentDataProperty:"types",rootData}))){
vErrors = vErrors === null ? validate_type_EntryTypePrefixes.errors : vErrors.concat(validate_type_EntryTypePrefixes.errors);
errors = vErrors.length;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs5 = errors;
const _errs6 = errors;
let valid2 = false;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 500 && func_0044e423799d(data2) > 500){
const err0 = {instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/WebhookDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
else {
if(data2.length < 1){
const err1 = {instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/WebhookDescription/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
}
else {
const err2 = {instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/WebhookDescription/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
var _valid0 = _errs7 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs10 = errors;
if(data2 !== null){
const err3 = {instancePath:instancePath+"/description",schemaPath:"#/properties/description/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var _valid0 = _errs10 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err4 = {instancePath:instancePath+"/description",schemaPath:"#/properties/description/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
validate_whole_WebhookPatch.errors = vErrors;
return false;
}
else {
errors = _errs6;
if(vErrors !== null){
if(_errs6){
vErrors.length = _errs6;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.enabled !== undefined){
const _errs12 = errors;
if(typeof data.enabled !== "boolean"){
validate_whole_WebhookPatch.errors = [{instancePath:instancePath+"/enabled",schemaPath:"#/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_WebhookPatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_WebhookPatch.errors = vErrors;
return errors === 0;
}
