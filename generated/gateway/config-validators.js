// Generated from spec/main.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, lowerUuid } from "../runtime/validation.ts";
export const AcpAuthenticateMeta = validate_whole_AcpAuthenticateMeta;
export const AcpErrorData = validate_whole_AcpErrorData;
export const AcpNewSessionMeta = validate_whole_AcpNewSessionMeta;
export const AcpPromptMeta = validate_whole_AcpPromptMeta;
export const AcpPromptResultMeta = validate_whole_AcpPromptResultMeta;
export const AcpRequestMeta = validate_whole_AcpRequestMeta;
export const AcpResumeMeta = validate_whole_AcpResumeMeta;
export const AcpSessionMeta = validate_whole_AcpSessionMeta;
export const AcpUpdateMeta = validate_whole_AcpUpdateMeta;
export const AgentsFile = validate_whole_AgentsFile;
export const FromAgentHost = validate_whole_FromAgentHost;
export const JournalData = validate_whole_JournalData;
export const McpRange = validate_whole_McpRange;
export const PushMessage = validate_whole_PushMessage;
export const RepositoryFile = validate_whole_RepositoryFile;
export const ReviewerAnswer = validate_whole_ReviewerAnswer;
export const RoomsFile = validate_whole_RoomsFile;
export const SignInMethods = validate_whole_SignInMethods;
export const ToAgentHost = validate_whole_ToAgentHost;
export const WebhookNotification = validate_whole_WebhookNotification;

const func_0044e423799d = codePoints;

const func_223810ecdb56 = lowerUuid;

const func_d00d3541ce50 = jsonBytes;

const pattern_056f81440661 = new RegExp("^[a-z_]{1,50}[.][a-z_]{1,49}$");

const pattern_0b426fb2f296 = new RegExp("^(?!\\.\\.?$)[A-Za-z0-9._-]+$");

const pattern_1401a3e7c43e = new RegExp("^[0-9a-f]{40}$");

const pattern_2cc762e757a6 = new RegExp("^[a-z0-9][a-z0-9._-]*$");

const pattern_33e7e49a4ba8 = new RegExp("^[0-9a-f]{12}$");

const pattern_4557c6f7301c = new RegExp("^[A-Za-z0-9][A-Za-z0-9_-]*$");

const pattern_4ba7c4dde302 = new RegExp("^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$");

const pattern_687decad65c9 = new RegExp("^[^\\s/]+(/[^\\s/]+)?$");

const pattern_7048d6116204 = new RegExp("^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$");

const pattern_83e0a27f3ae0 = new RegExp("^[A-Za-z0-9._:@|+-]*$");

const pattern_8aad5ce69ab7 = new RegExp("^[a-z0-9][a-z0-9._=-]*$");

const pattern_95f1ff475fbc = new RegExp("^(\\*|[A-Za-z0-9._:/-]*)$");

const pattern_a85a7a2707df = new RegExp("^https?://[^\\s/?#@]+(/[^\\s?#]*)?$");

const pattern_be135fba95f1 = new RegExp("^-?\\d{1,18}(\\.\\d{1,18})?$");

const pattern_c53adc2f12d8 = new RegExp("^[a-z][a-z0-9_-]*$");

const pattern_c55edb89f249 = new RegExp("^[0-9a-f]{64}$");

const pattern_c722d28f5dfe = new RegExp("^[A-Za-z0-9._:/-]*$");

const pattern_d19ac9e43a5d = new RegExp("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$");

const pattern_e09f36da65bb = new RegExp("^(/[\\s\\S]*)?$");

const pattern_f07fb80b29ea = new RegExp("^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$");

const pattern_f1b6aacfe57f = new RegExp("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$");

const pattern_f950d5ebe423 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$");

const pattern_ff2eb8677a2e = new RegExp("^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$");

const schema_00a9c0e11e14 = {"type":"string","enum":["other_tasks","task_failed","unread","tests_changed","protected_files","findings","repair_failed","changed","base_fails","timed_out","base_moves","disk_full","setup_failed","not_run","no_tests","flaky","limit","checks","blocked"]};

const schema_03ec75acade2 = {"type":"string","enum":["none","minimal","low","medium","high","xhigh","max"]};

const schema_1cc7928049bb = {"type":"string","enum":["schedule","interval","event","webhook","user"]};

const schema_336ec9814ac7 = {"type":"string","enum":["public","private"]};

const schema_3ee2a09774ee = {"type":"string","enum":["stdio","http","sse"]};

const schema_7e2adf8ba3e6 = {"type":"object","properties":{"session.created":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"},"forkedFrom":{"$ref":"spec://protocol/#/$defs/SessionId"}},"required":["agentType"]},"session.imported":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"},"importId":{"$ref":"spec://protocol/#/$defs/JobId"}},"required":["agentType","importId"]},"session.updated":{"type":"object","properties":{},"required":[]},"session.access_changed":{"type":"object","properties":{"visibility":{"$ref":"spec://protocol/#/$defs/SessionVisibility"}},"required":["visibility"]},"session.opened":{"type":"object","properties":{"owner":{"$ref":"spec://protocol/#/$defs/UserId"}},"required":["owner"]},"session.archived":{"type":"object","properties":{},"required":[]},"session.unarchived":{"type":"object","properties":{},"required":[]},"session.deleted":{"type":"object","properties":{},"required":[]},"session.rewound":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"}},"required":["turnId"]},"session.conversation_started":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["agentType"]},"session.file_restored":{"type":"object","properties":{"iteration":{"$ref":"spec://protocol/#/$defs/Iteration"}},"required":["iteration"]},"session.file_saved":{"type":"object","properties":{"iteration":{"$ref":"spec://protocol/#/$defs/Iteration"}},"required":["iteration"]},"session.changes_discarded":{"type":"object","properties":{"discardId":{"$ref":"spec://protocol/#/$defs/DiscardId"}},"required":["discardId"]},"session.changes_restored":{"type":"object","properties":{"discardId":{"$ref":"spec://protocol/#/$defs/DiscardId"}},"required":["discardId"]},"session.files_lost":{"type":"object","properties":{"afterSeq":{"$ref":"spec://protocol/#/$defs/Count"},"lostEvents":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["afterSeq"]},"session.committed":{"type":"object","properties":{"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"}},"required":["commit"]},"session.branch_updated":{"type":"object","properties":{"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"}},"required":["commit"]},"session.delivered":{"type":"object","properties":{"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"how":{"type":"string","enum":["branch","merge","apply","push"]}},"required":["commit","how"]},"session.settings_changed":{"type":"object","properties":{},"required":[]},"session.queue_changed":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"textLength":{"$ref":"spec://protocol/#/$defs/Count"}},"required":[]},"turn.started":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"textLength":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["turnId","textLength"]},"turn.steered":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"textLength":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["turnId","textLength"]},"turn.completed":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"stopReason":{"type":"string","enum":["end_turn","max_tokens","max_turn_requests","refusal"]},"isEmpty":{"type":"boolean"},"usage":{"$ref":"spec://protocol/#/$defs/TurnUsage"},"continues":{"type":"boolean"}},"required":["turnId","stopReason","usage"]},"turn.stopped":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"usage":{"$ref":"spec://protocol/#/$defs/TurnUsage"}},"required":["turnId","usage"]},"turn.withdrawn":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"}},"required":["turnId"]},"turn.failed":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"code":{"$ref":"spec://protocol/#/$defs/ErrorCode"},"pause":{"type":"string","enum":["timed","held"]}},"required":["turnId","code"]},"question.asked":{"$ref":"spec://protocol/#/$defs/RequestData"},"question.answered":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"$ref":"spec://protocol/#/$defs/RequestId"},"dismissed":{"type":"boolean"}},"required":["turnId","requestId","dismissed"]},"permission.asked":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"$ref":"spec://protocol/#/$defs/RequestId"},"kind":{"$ref":"spec://protocol/#/$defs/ToolKind"}},"required":["turnId","requestId"]},"permission.answered":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"$ref":"spec://protocol/#/$defs/RequestId"},"approved":{"type":"boolean"}},"required":["turnId","requestId","approved"]},"member.joined":{"$ref":"spec://protocol/#/$defs/MemberData"},"member.added":{"$ref":"spec://protocol/#/$defs/MemberData"},"member.role_changed":{"$ref":"spec://protocol/#/$defs/MemberData"},"member.email_changed":{"type":"object","properties":{},"required":[]},"member.removed":{"type":"object","properties":{},"required":[]},"member.signed_in":{"type":"object","properties":{"signInId":{"type":"string","maxLength":64},"secondFactor":{"type":"boolean"},"method":{"$ref":"spec://protocol/#/$defs/SignInMethod"},"provider":{"type":"string","maxLength":64}},"required":["signInId","secondFactor"]},"member.signed_out":{"$ref":"spec://protocol/#/$defs/SignInData"},"member.sign_in_failed":{"type":"object","properties":{"secondFactor":{"type":"boolean"}},"required":["secondFactor"]},"member.password_changed":{"type":"object","properties":{},"required":[]},"member.passkey_added":{"type":"object","properties":{},"required":[]},"member.passkey_removed":{"type":"object","properties":{},"required":[]},"member.two_factor_enabled":{"type":"object","properties":{},"required":[]},"member.two_factor_disabled":{"type":"object","properties":{},"required":[]},"invitation.created":{"$ref":"spec://protocol/#/$defs/MemberData"},"invitation.accepted":{"$ref":"spec://protocol/#/$defs/InvitationAcceptedData"},"invitation.deleted":{"type":"object","properties":{},"required":[]},"setting.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"setting.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"project.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"project.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"skill.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"skill.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"device.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"device.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"configuration.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"configuration.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"configuration.skipped":{"type":"object","properties":{"afterRevision":{"$ref":"spec://protocol/#/$defs/Count"},"untilRevision":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["afterRevision","untilRevision"]},"file.uploaded":{"type":"object","properties":{"mimeType":{"type":"string","maxLength":127},"size":{"$ref":"spec://protocol/#/$defs/Count"},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"}},"required":["mimeType","size","hash"]},"file.deleted":{"type":"object","properties":{},"required":[]},"file.restored":{"type":"object","properties":{},"required":[]},"file.purged":{"type":"object","properties":{},"required":[]},"file.signed":{"type":"object","properties":{"expiresAt":{"$ref":"spec://protocol/#/$defs/Instant"}},"required":["expiresAt"]},"credits.spent":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"amount":{"$ref":"spec://protocol/#/$defs/Decimal"}},"required":["turnId","amount"]},"access.denied":{"type":"object","properties":{"action":{"type":"string","maxLength":128},"count":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["action","count"]},"notification.created":{"$ref":"spec://protocol/#/$defs/NotificationData"},"notification.read":{"$ref":"spec://protocol/#/$defs/NotificationData"},"notification.all_read":{"type":"object","properties":{},"required":[]},"notification.closed":{"type":"object","properties":{"key":{"type":"string","maxLength":512}},"required":["key"]},"session.process_started":{"type":"object","properties":{"processId":{"$ref":"spec://protocol/#/$defs/ProcessId"}},"required":["processId"]},"session.process_removed":{"type":"object","properties":{"processId":{"$ref":"spec://protocol/#/$defs/ProcessId"}},"required":["processId"]},"repository.created":{"type":"object","properties":{},"required":[]},"repository.changed":{"type":"object","properties":{},"required":[]},"repository.deleted":{"type":"object","properties":{},"required":[]},"permission_rule.created":{"type":"object","properties":{"ruleId":{"$ref":"spec://protocol/#/$defs/Uuid"}},"required":["ruleId"]},"permission_rule.applied":{"type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"kind":{"$ref":"spec://protocol/#/$defs/ToolKind"}},"required":["turnId"]},"permission_rule.deleted":{"type":"object","properties":{"ruleId":{"$ref":"spec://protocol/#/$defs/Uuid"}},"required":["ruleId"]},"host_grant.created":{"$ref":"spec://protocol/#/$defs/HostGrantEntry"},"host_grant.deleted":{"$ref":"spec://protocol/#/$defs/HostGrantEntry"},"pull_request.proposed":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"head":{"$ref":"spec://protocol/#/$defs/GitReference"},"base":{"$ref":"spec://protocol/#/$defs/GitReference"},"isNew":{"type":"boolean"}},"required":["number","commit","head","base","isNew"]},"pull_request.merge_requested":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"}},"required":["number","commit"]},"pull_request.merged":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"base":{"$ref":"spec://protocol/#/$defs/GitReference"},"method":{"$ref":"spec://protocol/#/$defs/MergeMethod"},"isQueued":{"type":"boolean"}},"required":["number","commit","base","method","isQueued"]},"pull_request.auto_merge_enabled":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"base":{"$ref":"spec://protocol/#/$defs/GitReference"},"method":{"$ref":"spec://protocol/#/$defs/MergeMethod"}},"required":["number","commit","base","method"]},"pull_request.auto_merge_cancelled":{"type":"object","properties":{"number":{"type":"integer","minimum":1}},"required":["number"]},"pull_request.found":{"type":"object","properties":{"number":{"type":"integer","minimum":1}},"required":["number"]},"pull_request.replied":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"threadId":{"$ref":"spec://protocol/#/$defs/FeedbackId"}},"required":["number","threadId"]},"pull_request.thread_resolved":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"threadId":{"$ref":"spec://protocol/#/$defs/FeedbackId"}},"required":["number","threadId"]},"pull_request.review_requested":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"reviewers":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ReviewerName"},"maxItems":15}},"required":["number","reviewers"]},"pull_request.checks_restarted":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"checks":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["number","commit","checks"]},"pull_request.branch_deleted":{"type":"object","properties":{"number":{"type":"integer","minimum":1},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"head":{"$ref":"spec://protocol/#/$defs/GitReference"}},"required":["number","commit","head"]},"branch.renamed":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/GitReference"}},"required":["name"]},"comparison.created":{"$ref":"spec://protocol/#/$defs/ComparisonEntry"},"comparison.ready":{"$ref":"spec://protocol/#/$defs/ComparisonEntry"},"comparison.feedback_sent":{"$ref":"spec://protocol/#/$defs/AttemptEntry"},"comparison.retested":{"$ref":"spec://protocol/#/$defs/ComparisonEntry"},"comparison.kept":{"$ref":"spec://protocol/#/$defs/AttemptEntry"},"comparison.stopped":{"$ref":"spec://protocol/#/$defs/ComparisonEntry"},"review.created":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"review.ready":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"review.failed":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"review.changed":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"review.sent":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"review.retested":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"review.stopped":{"$ref":"spec://protocol/#/$defs/ReviewEntry"},"session.tests_started":{"type":"object","properties":{"tree":{"$ref":"spec://protocol/#/$defs/GitObjectId"}},"required":["tree"]},"landing.created":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.held":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.waiting":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.retried":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.resumed":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.approved":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.rejected":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.reviewer_chosen":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.landed":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.ready":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"landing.stopped":{"$ref":"spec://protocol/#/$defs/LandingEntry"},"agent.changed":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["agentType"]},"agent.deleted":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["agentType"]},"mcp_server.changed":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/McpServerName"}},"required":["name"]},"mcp_server.deleted":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/McpServerName"}},"required":["name"]},"mcp_connection.started":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/McpServerName"}},"required":["name"]},"mcp_connection.created":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/McpServerName"}},"required":["name"]},"mcp_connection.deleted":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/McpServerName"}},"required":["name"]},"member.erased":{"type":"object","properties":{},"required":[]},"room.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"room.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"visitor.revoked":{"$ref":"spec://protocol/#/$defs/RoomTokenRevocation"},"api_key.created":{"type":"object","properties":{},"required":[]},"api_key.changed":{"type":"object","properties":{},"required":[]},"api_key.rotated":{"type":"object","properties":{},"required":[]},"api_key.deleted":{"type":"object","properties":{},"required":[]},"role.created":{"type":"object","properties":{},"required":[]},"role.changed":{"type":"object","properties":{},"required":[]},"role.deleted":{"type":"object","properties":{},"required":[]},"job.dead":{"$ref":"spec://protocol/#/$defs/JobEntryData"},"job.cancelled":{"$ref":"spec://protocol/#/$defs/JobEntryData"},"job.retried":{"$ref":"spec://protocol/#/$defs/JobEntryData"},"sign_in_provider.created":{"type":"object","properties":{},"required":[]},"sign_in_provider.changed":{"type":"object","properties":{},"required":[]},"sign_in_provider.deleted":{"type":"object","properties":{},"required":[]},"directory_user.created":{"type":"object","properties":{},"required":[]},"directory_user.changed":{"type":"object","properties":{},"required":[]},"directory_user.deleted":{"type":"object","properties":{},"required":[]},"directory_group.created":{"type":"object","properties":{},"required":[]},"directory_group.changed":{"type":"object","properties":{},"required":[]},"directory_group.deleted":{"type":"object","properties":{},"required":[]},"credential.changed":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"credential.deleted":{"$ref":"spec://protocol/#/$defs/ConfigurationData"},"credential.key_rotated":{"type":"object","properties":{"keyId":{"$ref":"spec://protocol/#/$defs/EncryptionKeyId"},"count":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["keyId","count"]},"personal_credential.changed":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"required":["name"]},"personal_credential.deleted":{"type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"required":["name"]},"personal_sign_in.started":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["agentType"]},"personal_sign_in.created":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["agentType"]},"personal_sign_in.deleted":{"type":"object","properties":{"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["agentType"]},"integration.connected":{"type":"object","properties":{},"required":[]},"integration.changed":{"type":"object","properties":{},"required":[]},"integration.disconnected":{"type":"object","properties":{},"required":[]},"issue.created":{"$ref":"spec://protocol/#/$defs/GithubItemData"},"comment.created":{"$ref":"spec://protocol/#/$defs/GithubItemData"},"pull_request.created":{"$ref":"spec://protocol/#/$defs/GithubItemData"},"webhook.created":{"type":"object","properties":{},"required":[]},"webhook.changed":{"type":"object","properties":{},"required":[]},"webhook.rotated":{"type":"object","properties":{},"required":[]},"webhook.disabled":{"type":"object","properties":{"reason":{"type":"string","enum":["gone","failing"]},"owner":{"$ref":"spec://protocol/#/$defs/UserId"}},"required":["reason","owner"]},"webhook.tested":{"type":"object","properties":{},"required":[]},"webhook.deleted":{"type":"object","properties":{},"required":[]},"storage.freed":{"type":"object","properties":{"freedBytes":{"$ref":"spec://protocol/#/$defs/Count"}},"required":["freedBytes"]},"credits.granted":{"type":"object","properties":{"amount":{"$ref":"spec://protocol/#/$defs/Decimal"}},"required":["amount"]},"budget.changed":{"type":"object","properties":{},"required":[]},"budget.exceeded":{"type":"object","properties":{"period":{"type":"string","enum":["day","month"]}},"required":["period"]},"budget.reached":{"type":"object","properties":{"period":{"type":"string","enum":["day","month"]}},"required":["period"]},"automation.created":{"type":"object","properties":{},"required":[]},"automation.changed":{"type":"object","properties":{},"required":[]},"automation.paused":{"type":"object","properties":{},"required":[]},"automation.resumed":{"type":"object","properties":{},"required":[]},"automation.deleted":{"type":"object","properties":{},"required":[]},"automation_run.created":{"type":"object","properties":{"runId":{"$ref":"spec://protocol/#/$defs/AutomationRunId"},"cause":{"$ref":"spec://protocol/#/$defs/RunCause"}},"required":["runId","cause"]},"automation_run.held":{"type":"object","properties":{"runId":{"$ref":"spec://protocol/#/$defs/AutomationRunId"},"heldBy":{"$ref":"spec://protocol/#/$defs/RunHold"}},"required":["runId","heldBy"]},"automation_run.released":{"$ref":"spec://protocol/#/$defs/AutomationRunData"},"automation_run.started":{"$ref":"spec://protocol/#/$defs/AutomationRunData"},"automation_run.waiting":{"$ref":"spec://protocol/#/$defs/AutomationRunData"},"automation_run.decided":{"type":"object","properties":{"runId":{"$ref":"spec://protocol/#/$defs/AutomationRunId"},"approved":{"type":"boolean"}},"required":["runId","approved"]},"automation_run.succeeded":{"$ref":"spec://protocol/#/$defs/AutomationRunData"},"automation_run.posted":{"type":"object","properties":{"runId":{"$ref":"spec://protocol/#/$defs/AutomationRunId"},"url":{"type":"string","maxLength":2000}},"required":["runId","url"]},"automation_run.failed":{"type":"object","properties":{"runId":{"$ref":"spec://protocol/#/$defs/AutomationRunId"},"code":{"$ref":"spec://protocol/#/$defs/ErrorCode"}},"required":["runId","code"]},"automation_run.cancelled":{"$ref":"spec://protocol/#/$defs/AutomationRunData"},"export.created":{"$ref":"spec://protocol/#/$defs/NewExport"},"export.completed":{"$ref":"spec://protocol/#/$defs/TransferEntryData"},"export.failed":{"type":"object","properties":{},"required":[]},"import.created":{"type":"object","properties":{"fileId":{"$ref":"spec://protocol/#/$defs/FileId"},"dryRun":{"type":"boolean"}},"required":["fileId","dryRun"]},"import.completed":{"$ref":"spec://protocol/#/$defs/TransferEntryData"},"import.failed":{"type":"object","properties":{},"required":[]}},"required":["session.created","session.imported","session.updated","session.access_changed","session.opened","session.archived","session.unarchived","session.deleted","session.rewound","session.conversation_started","session.file_restored","session.file_saved","session.changes_discarded","session.changes_restored","session.files_lost","session.committed","session.branch_updated","session.delivered","session.settings_changed","session.queue_changed","turn.started","turn.steered","turn.completed","turn.stopped","turn.withdrawn","turn.failed","question.asked","question.answered","permission.asked","permission.answered","member.joined","member.added","member.role_changed","member.email_changed","member.removed","member.signed_in","member.signed_out","member.sign_in_failed","member.password_changed","member.passkey_added","member.passkey_removed","member.two_factor_enabled","member.two_factor_disabled","invitation.created","invitation.accepted","invitation.deleted","setting.changed","setting.deleted","project.changed","project.deleted","skill.changed","skill.deleted","device.changed","device.deleted","configuration.changed","configuration.deleted","configuration.skipped","file.uploaded","file.deleted","file.restored","file.purged","file.signed","credits.spent","access.denied","notification.created","notification.read","notification.all_read","notification.closed","session.process_started","session.process_removed","repository.created","repository.changed","repository.deleted","permission_rule.created","permission_rule.applied","permission_rule.deleted","host_grant.created","host_grant.deleted","pull_request.proposed","pull_request.merge_requested","pull_request.merged","pull_request.auto_merge_enabled","pull_request.auto_merge_cancelled","pull_request.found","pull_request.replied","pull_request.thread_resolved","pull_request.review_requested","pull_request.checks_restarted","pull_request.branch_deleted","branch.renamed","comparison.created","comparison.ready","comparison.feedback_sent","comparison.retested","comparison.kept","comparison.stopped","review.created","review.ready","review.failed","review.changed","review.sent","review.retested","review.stopped","session.tests_started","landing.created","landing.held","landing.waiting","landing.retried","landing.resumed","landing.approved","landing.rejected","landing.reviewer_chosen","landing.landed","landing.ready","landing.stopped","agent.changed","agent.deleted","mcp_server.changed","mcp_server.deleted","mcp_connection.started","mcp_connection.created","mcp_connection.deleted","member.erased","room.changed","room.deleted","visitor.revoked","api_key.created","api_key.changed","api_key.rotated","api_key.deleted","role.created","role.changed","role.deleted","job.dead","job.cancelled","job.retried","sign_in_provider.created","sign_in_provider.changed","sign_in_provider.deleted","directory_user.created","directory_user.changed","directory_user.deleted","directory_group.created","directory_group.changed","directory_group.deleted","credential.changed","credential.deleted","credential.key_rotated","personal_credential.changed","personal_credential.deleted","personal_sign_in.started","personal_sign_in.created","personal_sign_in.deleted","integration.connected","integration.changed","integration.disconnected","issue.created","comment.created","pull_request.created","webhook.created","webhook.changed","webhook.rotated","webhook.disabled","webhook.tested","webhook.deleted","storage.freed","credits.granted","budget.changed","budget.exceeded","budget.reached","automation.created","automation.changed","automation.paused","automation.resumed","automation.deleted","automation_run.created","automation_run.held","automation_run.released","automation_run.started","automation_run.waiting","automation_run.decided","automation_run.succeeded","automation_run.posted","automation_run.failed","automation_run.cancelled","export.created","export.completed","export.failed","import.created","import.completed","import.failed"]};

const schema_7fd352cde3b9 = {"type":"object","properties":{"findings":{"type":"array","items":{"type":"object","properties":{"path":{"type":"string","minLength":1,"maxLength":1000},"line":{"type":"integer","minimum":1,"maximum":2147483647},"severity":{"type":"string","enum":["high","medium","low"]},"claim":{"type":"string","minLength":1,"maxLength":2000},"testPath":{"type":"string","minLength":1,"maxLength":1000}},"required":["path","severity","claim"]},"maxItems":20}},"required":["findings"]};

const schema_816e742f8b89 = {"type":"object","required":["type"],"properties":{"type":{"enum":["start","command","call","result","taken","committed","client","resume","discard","end","permit","process_call"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/StartHostedAgent"},{"$ref":"spec://protocol/#/$defs/HostCommand"},{"$ref":"spec://protocol/#/$defs/HostCall"},{"$ref":"spec://protocol/#/$defs/HostResult"},{"$ref":"spec://protocol/#/$defs/HostTaken"},{"$ref":"spec://protocol/#/$defs/HostCommitted"},{"$ref":"spec://protocol/#/$defs/HostClient"},{"$ref":"spec://protocol/#/$defs/ResumeHostedAgent"},{"$ref":"spec://protocol/#/$defs/DiscardHostedAgent"},{"$ref":"spec://protocol/#/$defs/EndHost"},{"$ref":"spec://protocol/#/$defs/HostPermit"},{"$ref":"spec://protocol/#/$defs/HostProcessCall"}]};

const schema_848efbd271b9 = {"type":"object","properties":{"runtime":{"type":"string","const":"ensemble"},"title":{"$ref":"spec://protocol/#/$defs/AgentTitle"},"description":{"type":"string","maxLength":1000},"startMs":{"type":"integer","minimum":1000,"maximum":86400000},"silenceMs":{"type":"integer","minimum":1000,"maximum":86400000},"idleMs":{"type":"integer","minimum":1000,"maximum":86400000},"skillsFolder":{"type":"string","minLength":1,"maxLength":200,"pattern":"^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$"},"settings":{"$ref":"spec://protocol/#/$defs/SettingValues"},"pricing":{"$ref":"spec://protocol/#/$defs/AgentPricing"},"credentials":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"workerLabels":{"$ref":"spec://protocol/#/$defs/WorkerLabels"},"default":{"type":"boolean","default":false},"outlivesGateway":{"type":"boolean","default":true},"sandbox":{"anyOf":[{"$ref":"spec://protocol/#/$defs/AgentSandboxSettings"},{"type":"boolean"}]},"api":{"type":"string","enum":["ensemble","openai","openai-responses","anthropic","gemini","azure","openrouter","ollama","llama.cpp"]},"url":{"type":"string","maxLength":2000,"pattern":"^https?://[^\\s/?#@]+(/[^\\s?#]*)?$"},"model":{"$ref":"spec://protocol/#/$defs/AgentModelName"},"deployment":{"type":"string","minLength":1,"maxLength":200},"contextTokens":{"type":"integer","minimum":2000,"maximum":100000000},"outputTokens":{"type":"integer","minimum":1,"maximum":10000000},"reasoningEffort":{"$ref":"spec://protocol/#/$defs/ReasoningEffort"},"models":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ModelChoice"},"maxItems":100},"apiKey":{"type":"string","maxLength":200,"pattern":"^[A-Za-z_][A-Za-z0-9_]*$"},"headers":{"type":"object","additionalProperties":{"type":"string"}},"secretHeaders":{"type":"object","additionalProperties":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"tools":{"type":"array","items":{"type":"string","enum":["files","run","mcp"]},"maxItems":3},"mcpServers":{"type":"object","additionalProperties":{"$ref":"spec://protocol/#/$defs/McpServerConfig"}},"instructions":{"type":"string","maxLength":10000},"namesSessions":{"type":"boolean","default":false}},"required":["runtime","api","model"]};

const schema_8a67a9fc4e37 = {"type":"string","enum":["tenant","sessions","session"]};

const schema_8fa8a6399e2a = {"type":"object","required":["type"],"properties":{"type":{"enum":["hello","input","call","abort","result","warn","health","processes","screen","process_result"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/HostHello"},{"$ref":"spec://protocol/#/$defs/HostInput"},{"$ref":"spec://protocol/#/$defs/HostCall"},{"$ref":"spec://protocol/#/$defs/HostAbort"},{"$ref":"spec://protocol/#/$defs/HostResult"},{"$ref":"spec://protocol/#/$defs/HostWarning"},{"$ref":"spec://protocol/#/$defs/HostHealth"},{"$ref":"spec://protocol/#/$defs/HostedProcesses"},{"$ref":"spec://protocol/#/$defs/HostedScreen"},{"$ref":"spec://protocol/#/$defs/HostProcessResult"}]};

const schema_9a223d5042da = {"type":"object","properties":{"type":{"type":"string","const":"warn"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"message":{"type":"string"},"detail":{},"level":{"type":"string","enum":["info","warn"]}},"required":["type","sessionId","message"]};

const schema_a1c15f938a10 = {"type":"string","enum":["merge","squash","rebase","fastForward"]};

const schema_b56c8e2457bd = {"type":"object","properties":{"runtime":{"type":"string","const":"demo"},"title":{"$ref":"spec://protocol/#/$defs/AgentTitle"},"description":{"type":"string","maxLength":1000},"startMs":{"type":"integer","minimum":1000,"maximum":86400000},"silenceMs":{"type":"integer","minimum":1000,"maximum":86400000},"idleMs":{"type":"integer","minimum":1000,"maximum":86400000},"skillsFolder":{"type":"string","minLength":1,"maxLength":200,"pattern":"^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$"},"settings":{"$ref":"spec://protocol/#/$defs/SettingValues"},"pricing":{"$ref":"spec://protocol/#/$defs/AgentPricing"},"credentials":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"workerLabels":{"$ref":"spec://protocol/#/$defs/WorkerLabels"},"default":{"type":"boolean","default":false},"sandbox":{"anyOf":[{"$ref":"spec://protocol/#/$defs/AgentSandboxSettings"},{"type":"boolean"}]},"script":{"type":"string","enum":["echo","coding-agent"]}},"required":["runtime","script"]};

const schema_c8a92a794c5b = {"type":"object","required":["runtime"],"properties":{"runtime":{"enum":["demo","acp","ensemble","podium"]}},"discriminator":{"propertyName":"runtime"},"oneOf":[{"$ref":"spec://protocol/#/$defs/DemoAgent"},{"$ref":"spec://protocol/#/$defs/AcpAgent"},{"$ref":"spec://protocol/#/$defs/EnsembleAgent"},{"$ref":"spec://protocol/#/$defs/PodiumAgent"}]};

const schema_cf79766e88d7 = {"type":"object","properties":{"kind":{"type":"string","enum":["agent","gateway","other"]},"code":{"type":"string"},"message":{"type":"string"},"isSafe":{"type":"boolean"},"data":{"type":"object","additionalProperties":true}},"required":["kind","code","message"]};

const schema_d557c4e0fc15 = {"type":"string","enum":["pause","dailyLimit","overload"]};

const schema_e0d26e3e3751 = {"type":"object","properties":{"clientTurnId":{"$ref":"spec://protocol/#/$defs/ClientTurnId"},"whenBusy":{"type":"string","enum":["reject","queue","interrupt"],"default":"reject"}},"required":[]};

const schema_ed835ecff8a1 = {"type":"string","enum":["INVALID_JSON","INVALID_MESSAGE","INVALID_REQUEST","METHOD_NOT_FOUND","METHOD_NOT_ALLOWED","REQUEST_CANCELLED","MESSAGE_TOO_LARGE","UNAUTHENTICATED","AUTH_FAILED","AUTH_TIMEOUT","AUTH_RATE_LIMITED","FORBIDDEN","STEP_UP_REQUIRED","RATE_LIMITED","PROTOCOL_VERSION_MISMATCH","SESSION_NOT_FOUND","SESSION_ARCHIVED","INVALID_STATE","TURN_IN_PROGRESS","NO_ACTIVE_TURN","QUESTION_NOT_FOUND","FILE_NOT_FOUND","ITERATION_NOT_FOUND","PATH_OUTSIDE_WORKSPACE","FILE_TOO_LARGE","RANGE_NOT_SATISFIABLE","QUOTA_EXCEEDED","UNSUPPORTED_MEDIA_TYPE","OBJECTS_UNAVAILABLE","QUEUE_FULL","TURN_NOT_QUEUED","TURN_STOPPED","TURN_TIMED_OUT","OUTPUT_INVALID","AGENT_NOT_FOUND","AGENT_UNAVAILABLE","AGENT_FAILED","UPSTREAM_TIMEOUT","GATEWAY_RESTARTED","INSUFFICIENT_CREDITS","BUDGET_EXCEEDED","ROOM_NOT_FOUND","ROOM_EXISTS","ROOM_FULL","JOIN_DENIED","EVENT_NOT_ALLOWED","VALIDATION_FAILED","MEMBER_NOT_FOUND","LAST_OWNER","TENANT_SUSPENDED","TENANT_ARCHIVED","NOT_FOUND","CONFLICT","VERSION_CONFLICT","PRECONDITION_FAILED","INTEGRATION_NOT_CONNECTED","INTEGRATION_REFUSED","INTEGRATION_UNAVAILABLE","CONFIG_UNAVAILABLE","COMPACTED","SLOW_CONSUMER","SHUTTING_DOWN","OWNER_UNAVAILABLE","OUTCOME_UNKNOWN","INTERNAL"]};

const schema_ef139361792c = {"type":"object","properties":{"epoch":{"$ref":"spec://protocol/#/$defs/Epoch"},"lastSeq":{"$ref":"spec://protocol/#/$defs/Count"},"resume":{"type":"string","enum":["live","continued","reset"]},"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"}},"required":["epoch","lastSeq","agentType"]};

const schema_f310077e0c3e = {"type":"string","enum":["session","repository"]};

const schema_f6ee9c5be26c = {"type":"string","enum":["read","edit","delete","move","search","execute","think","fetch","switch_mode","other"]};

const schema_fe340a616086 = {"type":"string","enum":["tenant","private"]};

function validate_type_AcpAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.default === undefined){
data.default = false;
}
if(data.outlivesGateway === undefined){
data.outlivesGateway = true;
}
let missing0;
if(((data.runtime === undefined) && (missing0 = "runtime")) || ((data.command === undefined) && (missing0 = "command"))){
validate_type_AcpAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.runtime !== undefined){
let data0 = data.runtime;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("acp" !== data0){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/const",keyword:"const",params:{allowedValue: "acp"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data1 = data.title;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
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
if(data2.length > 1000 && func_0044e423799d(data2) > 1000){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.startMs !== undefined){
let data3 = data.startMs;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 86400000 || isNaN(data3)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data3 < 1000 || isNaN(data3)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.silenceMs !== undefined){
let data4 = data.silenceMs;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 86400000 || isNaN(data4)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data4 < 1000 || isNaN(data4)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.idleMs !== undefined){
let data5 = data.idleMs;
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 86400000 || isNaN(data5)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data5 < 1000 || isNaN(data5)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.skillsFolder !== undefined){
let data6 = data.skillsFolder;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(data6.length > 200 && func_0044e423799d(data6) > 200){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f07fb80b29ea.test(data6)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$\""}];
return false;
}
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
const _errs16 = errors;
if(!(validate_type_SettingValues(data.settings, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pricing !== undefined){
const _errs17 = errors;
if(!(validate_type_AgentPricing(data.pricing, {instancePath:instancePath+"/pricing",parentData:data,parentDataProperty:"pricing",rootData}))){
vErrors = vErrors === null ? validate_type_AgentPricing.errors : vErrors.concat(validate_type_AgentPricing.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data9 = data.credentials;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data9)){
var valid2 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data10 === "string"){
if(data10.length > 100 && func_0044e423799d(data10) > 100){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data10)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs20 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs23 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs24 = errors;
if(typeof data.default !== "boolean"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/default",schemaPath:"#/properties/default/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
if(valid0){
const _errs26 = errors;
if(typeof data.outlivesGateway !== "boolean"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/outlivesGateway",schemaPath:"#/properties/outlivesGateway/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
if(valid0){
if(data.sandbox !== undefined){
let data14 = data.sandbox;
const _errs28 = errors;
const _errs29 = errors;
let valid4 = false;
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(data14 && typeof data14 == "object" && !Array.isArray(data14)){
if(data14.hosts !== undefined){
let data15 = data14.hosts;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data15)){
var valid7 = true;
const len1 = data15.length;
for(let i1=0; i1<len1; i1++){
const _errs35 = errors;
if(typeof data15[i1] !== "string"){
const err0 = {instancePath:instancePath+"/sandbox/hosts/" + i1,schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/hosts/items/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var valid7 = _errs35 === errors;
if(!valid7){
break;
}
}
}
else {
const err1 = {instancePath:instancePath+"/sandbox/hosts",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/hosts/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var valid6 = _errs33 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.read !== undefined){
let data17 = data14.read;
const _errs37 = errors;
if(errors === _errs37){
if(Array.isArray(data17)){
var valid8 = true;
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
const _errs39 = errors;
if(typeof data17[i2] !== "string"){
const err2 = {instancePath:instancePath+"/sandbox/read/" + i2,schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/read/items/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var valid8 = _errs39 === errors;
if(!valid8){
break;
}
}
}
else {
const err3 = {instancePath:instancePath+"/sandbox/read",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/read/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var valid6 = _errs37 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.processes !== undefined){
let data19 = data14.processes;
const _errs41 = errors;
if(!(((typeof data19 == "number") && (!(data19 % 1) && !isNaN(data19))) && (isFinite(data19)))){
const err4 = {instancePath:instancePath+"/sandbox/processes",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/processes/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var valid6 = _errs41 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.memory !== undefined){
const _errs43 = errors;
if(typeof data14.memory !== "string"){
const err5 = {instancePath:instancePath+"/sandbox/memory",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/memory/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
var valid6 = _errs43 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.diskReserve !== undefined){
const _errs45 = errors;
if(typeof data14.diskReserve !== "string"){
const err6 = {instancePath:instancePath+"/sandbox/diskReserve",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/diskReserve/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var valid6 = _errs45 === errors;
}
else {
var valid6 = true;
}
}
}
}
}
}
else {
const err7 = {instancePath:instancePath+"/sandbox",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
var _valid0 = _errs30 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs47 = errors;
if(typeof data14 !== "boolean"){
const err8 = {instancePath:instancePath+"/sandbox",schemaPath:"#/properties/sandbox/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid0 = _errs47 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err9 = {instancePath:instancePath+"/sandbox",schemaPath:"#/properties/sandbox/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
validate_type_AcpAgent.errors = vErrors;
return false;
}
else {
errors = _errs29;
if(vErrors !== null){
if(_errs29){
vErrors.length = _errs29;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
let data22 = data.command;
const _errs49 = errors;
if(errors === _errs49){
if(typeof data22 === "string"){
if(data22.length < 1){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs49 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
let data23 = data.args;
const _errs51 = errors;
if(errors === _errs51){
if(Array.isArray(data23)){
var valid9 = true;
const len3 = data23.length;
for(let i3=0; i3<len3; i3++){
const _errs53 = errors;
if(typeof data23[i3] !== "string"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/args/" + i3,schemaPath:"#/properties/args/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs53 === errors;
if(!valid9){
break;
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs51 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServers !== undefined){
let data25 = data.mcpServers;
const _errs55 = errors;
if(errors === _errs55){
if(data25 && typeof data25 == "object" && !Array.isArray(data25)){
for(const key0 in data25){
const _errs58 = errors;
if(!(validate_type_McpServerConfig(data25[key0], {instancePath:instancePath+"/mcpServers/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data25,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_McpServerConfig.errors : vErrors.concat(validate_type_McpServerConfig.errors);
errors = vErrors.length;
}
var valid10 = _errs58 === errors;
if(!valid10){
break;
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/mcpServers",schemaPath:"#/properties/mcpServers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs55 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.env !== undefined){
let data27 = data.env;
const _errs59 = errors;
if(errors === _errs59){
if(data27 && typeof data27 == "object" && !Array.isArray(data27)){
for(const key1 in data27){
const _errs62 = errors;
if(typeof data27[key1] !== "string"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/env/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/env/additionalProperties/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid11 = _errs62 === errors;
if(!valid11){
break;
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/env",schemaPath:"#/properties/env/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs59 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.passEnv !== undefined){
let data29 = data.passEnv;
const _errs64 = errors;
if(errors === _errs64){
if(Array.isArray(data29)){
var valid12 = true;
const len4 = data29.length;
for(let i4=0; i4<len4; i4++){
const _errs66 = errors;
if(typeof data29[i4] !== "string"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/passEnv/" + i4,schemaPath:"#/properties/passEnv/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid12 = _errs66 === errors;
if(!valid12){
break;
}
}
}
else {
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/passEnv",schemaPath:"#/properties/passEnv/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs64 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.backgroundMs !== undefined){
let data31 = data.backgroundMs;
const _errs68 = errors;
if(!(((typeof data31 == "number") && (!(data31 % 1) && !isNaN(data31))) && (isFinite(data31)))){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/backgroundMs",schemaPath:"#/properties/backgroundMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs68){
if((typeof data31 == "number") && (isFinite(data31))){
if(data31 > 604800000 || isNaN(data31)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/backgroundMs",schemaPath:"#/properties/backgroundMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 604800000},message:"must be <= 604800000"}];
return false;
}
else {
if(data31 < 0 || isNaN(data31)){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/backgroundMs",schemaPath:"#/properties/backgroundMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs68 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.authMethod !== undefined){
const _errs70 = errors;
if(typeof data.authMethod !== "string"){
validate_type_AcpAgent.errors = [{instancePath:instancePath+"/authMethod",schemaPath:"#/properties/authMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs70 === errors;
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
validate_type_AcpAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AcpAgent.errors = vErrors;
return errors === 0;
}

function validate_type_AgentConfig(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.runtime === undefined) && (missing0 = "runtime")){
validate_type_AgentConfig.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.runtime !== undefined){
let data0 = data.runtime;
const _errs2 = errors;
if(!((((data0 === "demo") || (data0 === "acp")) || (data0 === "ensemble")) || (data0 === "podium"))){
validate_type_AgentConfig.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/enum",keyword:"enum",params:{allowedValues: schema_c8a92a794c5b.properties.runtime.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.runtime;
if(typeof tag0 == "string"){
if(tag0 === "demo"){
if(!(validate_type_DemoAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_DemoAgent.errors : vErrors.concat(validate_type_DemoAgent.errors);
errors = vErrors.length;
}
}
else if(tag0 === "acp"){
if(!(validate_type_AcpAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AcpAgent.errors : vErrors.concat(validate_type_AcpAgent.errors);
errors = vErrors.length;
}
}
else if(tag0 === "ensemble"){
if(!(validate_type_EnsembleAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_EnsembleAgent.errors : vErrors.concat(validate_type_EnsembleAgent.errors);
errors = vErrors.length;
}
}
else if(tag0 === "podium"){
if(!(validate_type_PodiumAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PodiumAgent.errors : vErrors.concat(validate_type_PodiumAgent.errors);
errors = vErrors.length;
}
}
else {
validate_type_AgentConfig.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "runtime", tagValue: tag0},message:"value of tag \"runtime\" must be in oneOf"}];
return false;
}
}
else {
validate_type_AgentConfig.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "runtime", tagValue: tag0},message:"tag \"runtime\" must be string"}];
return false;
}
}
}
}
else {
validate_type_AgentConfig.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentConfig.errors = vErrors;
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

function validate_type_AttemptEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.comparisonId === undefined) && (missing0 = "comparisonId")) || ((data.attemptSessionId === undefined) && (missing0 = "attemptSessionId"))){
validate_type_AttemptEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.comparisonId !== undefined){
let data0 = data.comparisonId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "comparisonId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_AttemptEntry.errors = [{instancePath:instancePath+"/comparisonId",schemaPath:"spec://protocol/#/$defs/ComparisonId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AttemptEntry.errors = [{instancePath:instancePath+"/comparisonId",schemaPath:"spec://protocol/#/$defs/ComparisonId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attemptSessionId !== undefined){
let data1 = data.attemptSessionId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "attemptSessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_AttemptEntry.errors = [{instancePath:instancePath+"/attemptSessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AttemptEntry.errors = [{instancePath:instancePath+"/attemptSessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_AttemptEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AttemptEntry.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationRunData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.runId === undefined) && (missing0 = "runId")){
validate_type_AutomationRunData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.runId !== undefined){
let data0 = data.runId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "runId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_AutomationRunData.errors = [{instancePath:instancePath+"/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AutomationRunData.errors = [{instancePath:instancePath+"/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_AutomationRunData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationRunData.errors = vErrors;
return errors === 0;
}

function validate_type_ComparisonEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.comparisonId === undefined) && (missing0 = "comparisonId")){
validate_type_ComparisonEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.comparisonId !== undefined){
let data0 = data.comparisonId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "comparisonId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ComparisonEntry.errors = [{instancePath:instancePath+"/comparisonId",schemaPath:"spec://protocol/#/$defs/ComparisonId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ComparisonEntry.errors = [{instancePath:instancePath+"/comparisonId",schemaPath:"spec://protocol/#/$defs/ComparisonId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_ComparisonEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ComparisonEntry.errors = vErrors;
return errors === 0;
}

function validate_type_ConfigurationData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.version === undefined) && (missing0 = "version")) || ((data.revision === undefined) && (missing0 = "revision"))){
validate_type_ConfigurationData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.version !== undefined){
let data0 = data.version;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_ConfigurationData.errors = [{instancePath:instancePath+"/version",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_ConfigurationData.errors = [{instancePath:instancePath+"/version",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.revision !== undefined){
let data1 = data.revision;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ConfigurationData.errors = [{instancePath:instancePath+"/revision",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_ConfigurationData.errors = [{instancePath:instancePath+"/revision",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
}
else {
validate_type_ConfigurationData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ConfigurationData.errors = vErrors;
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

function validate_type_Cost(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.amount === undefined) && (missing0 = "amount")) || ((data.currency === undefined) && (missing0 = "currency"))){
validate_type_Cost.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.amount !== undefined){
let data0 = data.amount;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_be135fba95f1.test(data0)){
validate_type_Cost.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_Cost.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.currency !== undefined){
let data1 = data.currency;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 16 && func_0044e423799d(data1) > 16){
validate_type_Cost.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_Cost.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_Cost.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_Cost.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Cost.errors = vErrors;
return errors === 0;
}

function validate_type_DemoAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.default === undefined){
data.default = false;
}
let missing0;
if(((data.runtime === undefined) && (missing0 = "runtime")) || ((data.script === undefined) && (missing0 = "script"))){
validate_type_DemoAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.runtime !== undefined){
let data0 = data.runtime;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("demo" !== data0){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/const",keyword:"const",params:{allowedValue: "demo"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data1 = data.title;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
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
if(data2.length > 1000 && func_0044e423799d(data2) > 1000){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
}
else {
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.startMs !== undefined){
let data3 = data.startMs;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 86400000 || isNaN(data3)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data3 < 1000 || isNaN(data3)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.silenceMs !== undefined){
let data4 = data.silenceMs;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 86400000 || isNaN(data4)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data4 < 1000 || isNaN(data4)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.idleMs !== undefined){
let data5 = data.idleMs;
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 86400000 || isNaN(data5)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data5 < 1000 || isNaN(data5)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.skillsFolder !== undefined){
let data6 = data.skillsFolder;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(data6.length > 200 && func_0044e423799d(data6) > 200){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f07fb80b29ea.test(data6)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$\""}];
return false;
}
}
}
}
else {
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
const _errs16 = errors;
if(!(validate_type_SettingValues(data.settings, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pricing !== undefined){
const _errs17 = errors;
if(!(validate_type_AgentPricing(data.pricing, {instancePath:instancePath+"/pricing",parentData:data,parentDataProperty:"pricing",rootData}))){
vErrors = vErrors === null ? validate_type_AgentPricing.errors : vErrors.concat(validate_type_AgentPricing.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data9 = data.credentials;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data9)){
var valid2 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data10 === "string"){
if(data10.length > 100 && func_0044e423799d(data10) > 100){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data10)){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs20 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs23 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs24 = errors;
if(typeof data.default !== "boolean"){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/default",schemaPath:"#/properties/default/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
if(valid0){
if(data.sandbox !== undefined){
let data13 = data.sandbox;
const _errs26 = errors;
const _errs27 = errors;
let valid4 = false;
const _errs28 = errors;
const _errs29 = errors;
if(errors === _errs29){
if(data13 && typeof data13 == "object" && !Array.isArray(data13)){
if(data13.hosts !== undefined){
let data14 = data13.hosts;
const _errs31 = errors;
if(errors === _errs31){
if(Array.isArray(data14)){
var valid7 = true;
const len1 = data14.length;
for(let i1=0; i1<len1; i1++){
const _errs33 = errors;
if(typeof data14[i1] !== "string"){
const err0 = {instancePath:instancePath+"/sandbox/hosts/" + i1,schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/hosts/items/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var valid7 = _errs33 === errors;
if(!valid7){
break;
}
}
}
else {
const err1 = {instancePath:instancePath+"/sandbox/hosts",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/hosts/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var valid6 = _errs31 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data13.read !== undefined){
let data16 = data13.read;
const _errs35 = errors;
if(errors === _errs35){
if(Array.isArray(data16)){
var valid8 = true;
const len2 = data16.length;
for(let i2=0; i2<len2; i2++){
const _errs37 = errors;
if(typeof data16[i2] !== "string"){
const err2 = {instancePath:instancePath+"/sandbox/read/" + i2,schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/read/items/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var valid8 = _errs37 === errors;
if(!valid8){
break;
}
}
}
else {
const err3 = {instancePath:instancePath+"/sandbox/read",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/read/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var valid6 = _errs35 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data13.processes !== undefined){
let data18 = data13.processes;
const _errs39 = errors;
if(!(((typeof data18 == "number") && (!(data18 % 1) && !isNaN(data18))) && (isFinite(data18)))){
const err4 = {instancePath:instancePath+"/sandbox/processes",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/processes/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var valid6 = _errs39 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data13.memory !== undefined){
const _errs41 = errors;
if(typeof data13.memory !== "string"){
const err5 = {instancePath:instancePath+"/sandbox/memory",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/memory/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
var valid6 = _errs41 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data13.diskReserve !== undefined){
const _errs43 = errors;
if(typeof data13.diskReserve !== "string"){
const err6 = {instancePath:instancePath+"/sandbox/diskReserve",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/diskReserve/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var valid6 = _errs43 === errors;
}
else {
var valid6 = true;
}
}
}
}
}
}
else {
const err7 = {instancePath:instancePath+"/sandbox",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
var _valid0 = _errs28 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs45 = errors;
if(typeof data13 !== "boolean"){
const err8 = {instancePath:instancePath+"/sandbox",schemaPath:"#/properties/sandbox/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid0 = _errs45 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err9 = {instancePath:instancePath+"/sandbox",schemaPath:"#/properties/sandbox/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
validate_type_DemoAgent.errors = vErrors;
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
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.script !== undefined){
let data21 = data.script;
const _errs47 = errors;
if(typeof data21 !== "string"){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/script",schemaPath:"#/properties/script/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data21 === "echo") || (data21 === "coding-agent"))){
validate_type_DemoAgent.errors = [{instancePath:instancePath+"/script",schemaPath:"#/properties/script/enum",keyword:"enum",params:{allowedValues: schema_b56c8e2457bd.properties.script.enum},message:"must be equal to one of the allowed values"}];
return false;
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
else {
validate_type_DemoAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_DemoAgent.errors = vErrors;
return errors === 0;
}

function validate_type_DiscardHostedAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))){
validate_type_DiscardHostedAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_DiscardHostedAgent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("discard" !== data0){
validate_type_DiscardHostedAgent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "discard"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_DiscardHostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_DiscardHostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_DiscardHostedAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_DiscardHostedAgent.errors = vErrors;
return errors === 0;
}

function validate_type_EnsembleAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.default === undefined){
data.default = false;
}
if(data.outlivesGateway === undefined){
data.outlivesGateway = true;
}
if(data.namesSessions === undefined){
data.namesSessions = false;
}
let missing0;
if((((data.runtime === undefined) && (missing0 = "runtime")) || ((data.api === undefined) && (missing0 = "api"))) || ((data.model === undefined) && (missing0 = "model"))){
validate_type_EnsembleAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.runtime !== undefined){
let data0 = data.runtime;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("ensemble" !== data0){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/const",keyword:"const",params:{allowedValue: "ensemble"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data1 = data.title;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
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
if(data2.length > 1000 && func_0044e423799d(data2) > 1000){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.startMs !== undefined){
let data3 = data.startMs;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 86400000 || isNaN(data3)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data3 < 1000 || isNaN(data3)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.silenceMs !== undefined){
let data4 = data.silenceMs;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 86400000 || isNaN(data4)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data4 < 1000 || isNaN(data4)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.idleMs !== undefined){
let data5 = data.idleMs;
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 86400000 || isNaN(data5)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data5 < 1000 || isNaN(data5)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.skillsFolder !== undefined){
let data6 = data.skillsFolder;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(data6.length > 200 && func_0044e423799d(data6) > 200){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f07fb80b29ea.test(data6)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$\""}];
return false;
}
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
const _errs16 = errors;
if(!(validate_type_SettingValues(data.settings, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pricing !== undefined){
const _errs17 = errors;
if(!(validate_type_AgentPricing(data.pricing, {instancePath:instancePath+"/pricing",parentData:data,parentDataProperty:"pricing",rootData}))){
vErrors = vErrors === null ? validate_type_AgentPricing.errors : vErrors.concat(validate_type_AgentPricing.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data9 = data.credentials;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data9)){
var valid2 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data10 === "string"){
if(data10.length > 100 && func_0044e423799d(data10) > 100){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data10)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs20 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs23 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs24 = errors;
if(typeof data.default !== "boolean"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/default",schemaPath:"#/properties/default/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
if(valid0){
const _errs26 = errors;
if(typeof data.outlivesGateway !== "boolean"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/outlivesGateway",schemaPath:"#/properties/outlivesGateway/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
if(valid0){
if(data.sandbox !== undefined){
let data14 = data.sandbox;
const _errs28 = errors;
const _errs29 = errors;
let valid4 = false;
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(data14 && typeof data14 == "object" && !Array.isArray(data14)){
if(data14.hosts !== undefined){
let data15 = data14.hosts;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data15)){
var valid7 = true;
const len1 = data15.length;
for(let i1=0; i1<len1; i1++){
const _errs35 = errors;
if(typeof data15[i1] !== "string"){
const err0 = {instancePath:instancePath+"/sandbox/hosts/" + i1,schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/hosts/items/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var valid7 = _errs35 === errors;
if(!valid7){
break;
}
}
}
else {
const err1 = {instancePath:instancePath+"/sandbox/hosts",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/hosts/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var valid6 = _errs33 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.read !== undefined){
let data17 = data14.read;
const _errs37 = errors;
if(errors === _errs37){
if(Array.isArray(data17)){
var valid8 = true;
const len2 = data17.length;
for(let i2=0; i2<len2; i2++){
const _errs39 = errors;
if(typeof data17[i2] !== "string"){
const err2 = {instancePath:instancePath+"/sandbox/read/" + i2,schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/read/items/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var valid8 = _errs39 === errors;
if(!valid8){
break;
}
}
}
else {
const err3 = {instancePath:instancePath+"/sandbox/read",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/read/type",keyword:"type",params:{type: "array"},message:"must be array"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
}
var valid6 = _errs37 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.processes !== undefined){
let data19 = data14.processes;
const _errs41 = errors;
if(!(((typeof data19 == "number") && (!(data19 % 1) && !isNaN(data19))) && (isFinite(data19)))){
const err4 = {instancePath:instancePath+"/sandbox/processes",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/processes/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var valid6 = _errs41 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.memory !== undefined){
const _errs43 = errors;
if(typeof data14.memory !== "string"){
const err5 = {instancePath:instancePath+"/sandbox/memory",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/memory/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
var valid6 = _errs43 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data14.diskReserve !== undefined){
const _errs45 = errors;
if(typeof data14.diskReserve !== "string"){
const err6 = {instancePath:instancePath+"/sandbox/diskReserve",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/properties/diskReserve/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var valid6 = _errs45 === errors;
}
else {
var valid6 = true;
}
}
}
}
}
}
else {
const err7 = {instancePath:instancePath+"/sandbox",schemaPath:"spec://protocol/#/$defs/AgentSandboxSettings/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
}
var _valid0 = _errs30 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs47 = errors;
if(typeof data14 !== "boolean"){
const err8 = {instancePath:instancePath+"/sandbox",schemaPath:"#/properties/sandbox/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid0 = _errs47 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err9 = {instancePath:instancePath+"/sandbox",schemaPath:"#/properties/sandbox/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
validate_type_EnsembleAgent.errors = vErrors;
return false;
}
else {
errors = _errs29;
if(vErrors !== null){
if(_errs29){
vErrors.length = _errs29;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.api !== undefined){
let data22 = data.api;
const _errs49 = errors;
if(typeof data22 !== "string"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/api",schemaPath:"#/properties/api/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((data22 === "ensemble") || (data22 === "openai")) || (data22 === "openai-responses")) || (data22 === "anthropic")) || (data22 === "gemini")) || (data22 === "azure")) || (data22 === "openrouter")) || (data22 === "ollama")) || (data22 === "llama.cpp"))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/api",schemaPath:"#/properties/api/enum",keyword:"enum",params:{allowedValues: schema_848efbd271b9.properties.api.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs49 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data23 = data.url;
const _errs51 = errors;
if(errors === _errs51){
if(typeof data23 === "string"){
if(data23.length > 2000 && func_0044e423799d(data23) > 2000){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(!pattern_a85a7a2707df.test(data23)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://[^\\s/?#@]+(/[^\\s?#]*)?$\""}];
return false;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs51 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.model !== undefined){
let data24 = data.model;
const _errs53 = errors;
const _errs54 = errors;
if(errors === _errs54){
if(typeof data24 === "string"){
if(data24.length > 200 && func_0044e423799d(data24) > 200){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data24.length < 1){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/model",schemaPath:"spec://protocol/#/$defs/AgentModelName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs53 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deployment !== undefined){
let data25 = data.deployment;
const _errs56 = errors;
if(errors === _errs56){
if(typeof data25 === "string"){
if(data25.length > 200 && func_0044e423799d(data25) > 200){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data25.length < 1){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/deployment",schemaPath:"#/properties/deployment/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs56 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.contextTokens !== undefined){
let data26 = data.contextTokens;
const _errs58 = errors;
if(!(((typeof data26 == "number") && (!(data26 % 1) && !isNaN(data26))) && (isFinite(data26)))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs58){
if((typeof data26 == "number") && (isFinite(data26))){
if(data26 > 100000000 || isNaN(data26)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000000},message:"must be <= 100000000"}];
return false;
}
else {
if(data26 < 2000 || isNaN(data26)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/contextTokens",schemaPath:"#/properties/contextTokens/minimum",keyword:"minimum",params:{comparison: ">=", limit: 2000},message:"must be >= 2000"}];
return false;
}
}
}
}
var valid0 = _errs58 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data27 = data.outputTokens;
const _errs60 = errors;
if(!(((typeof data27 == "number") && (!(data27 % 1) && !isNaN(data27))) && (isFinite(data27)))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs60){
if((typeof data27 == "number") && (isFinite(data27))){
if(data27 > 10000000 || isNaN(data27)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/maximum",keyword:"maximum",params:{comparison: "<=", limit: 10000000},message:"must be <= 10000000"}];
return false;
}
else {
if(data27 < 1 || isNaN(data27)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"#/properties/outputTokens/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs60 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reasoningEffort !== undefined){
let data28 = data.reasoningEffort;
const _errs62 = errors;
if(typeof data28 !== "string"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/reasoningEffort",schemaPath:"spec://protocol/#/$defs/ReasoningEffort/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data28 === "none") || (data28 === "minimal")) || (data28 === "low")) || (data28 === "medium")) || (data28 === "high")) || (data28 === "xhigh")) || (data28 === "max"))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/reasoningEffort",schemaPath:"spec://protocol/#/$defs/ReasoningEffort/enum",keyword:"enum",params:{allowedValues: schema_03ec75acade2.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs62 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.models !== undefined){
let data29 = data.models;
const _errs65 = errors;
if(errors === _errs65){
if(Array.isArray(data29)){
if(data29.length > 100){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid11 = true;
const len3 = data29.length;
for(let i3=0; i3<len3; i3++){
const _errs67 = errors;
if(!(validate_type_ModelChoice(data29[i3], {instancePath:instancePath+"/models/" + i3,parentData:data29,parentDataProperty:i3,rootData}))){
vErrors = vErrors === null ? validate_type_ModelChoice.errors : vErrors.concat(validate_type_ModelChoice.errors);
errors = vErrors.length;
}
var valid11 = _errs67 === errors;
if(!valid11){
break;
}
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs65 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.apiKey !== undefined){
let data31 = data.apiKey;
const _errs68 = errors;
if(errors === _errs68){
if(typeof data31 === "string"){
if(data31.length > 200 && func_0044e423799d(data31) > 200){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"#/properties/apiKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data31)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"#/properties/apiKey/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/apiKey",schemaPath:"#/properties/apiKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs68 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.headers !== undefined){
let data32 = data.headers;
const _errs70 = errors;
if(errors === _errs70){
if(data32 && typeof data32 == "object" && !Array.isArray(data32)){
for(const key0 in data32){
const _errs73 = errors;
if(typeof data32[key0] !== "string"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/headers/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/headers/additionalProperties/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid12 = _errs73 === errors;
if(!valid12){
break;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/headers",schemaPath:"#/properties/headers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs70 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.secretHeaders !== undefined){
let data34 = data.secretHeaders;
const _errs75 = errors;
if(errors === _errs75){
if(data34 && typeof data34 == "object" && !Array.isArray(data34)){
for(const key1 in data34){
let data35 = data34[key1];
const _errs78 = errors;
const _errs79 = errors;
if(errors === _errs79){
if(typeof data35 === "string"){
if(data35.length > 100 && func_0044e423799d(data35) > 100){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data35.length < 1){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data35)){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/secretHeaders/" + key1.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid13 = _errs78 === errors;
if(!valid13){
break;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/secretHeaders",schemaPath:"#/properties/secretHeaders/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs75 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tools !== undefined){
let data36 = data.tools;
const _errs81 = errors;
if(errors === _errs81){
if(Array.isArray(data36)){
if(data36.length > 3){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/tools",schemaPath:"#/properties/tools/maxItems",keyword:"maxItems",params:{limit: 3},message:"must NOT have more than 3 items"}];
return false;
}
else {
var valid15 = true;
const len4 = data36.length;
for(let i4=0; i4<len4; i4++){
let data37 = data36[i4];
const _errs83 = errors;
if(typeof data37 !== "string"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/tools/" + i4,schemaPath:"#/properties/tools/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data37 === "files") || (data37 === "run")) || (data37 === "mcp"))){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/tools/" + i4,schemaPath:"#/properties/tools/items/enum",keyword:"enum",params:{allowedValues: schema_848efbd271b9.properties.tools.items.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid15 = _errs83 === errors;
if(!valid15){
break;
}
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/tools",schemaPath:"#/properties/tools/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs81 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServers !== undefined){
let data38 = data.mcpServers;
const _errs85 = errors;
if(errors === _errs85){
if(data38 && typeof data38 == "object" && !Array.isArray(data38)){
for(const key2 in data38){
const _errs88 = errors;
if(!(validate_type_McpServerConfig(data38[key2], {instancePath:instancePath+"/mcpServers/" + key2.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data38,parentDataProperty:key2,rootData}))){
vErrors = vErrors === null ? validate_type_McpServerConfig.errors : vErrors.concat(validate_type_McpServerConfig.errors);
errors = vErrors.length;
}
var valid16 = _errs88 === errors;
if(!valid16){
break;
}
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/mcpServers",schemaPath:"#/properties/mcpServers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs85 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data40 = data.instructions;
const _errs89 = errors;
if(errors === _errs89){
if(typeof data40 === "string"){
if(data40.length > 10000 && func_0044e423799d(data40) > 10000){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs89 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs91 = errors;
if(typeof data.namesSessions !== "boolean"){
validate_type_EnsembleAgent.errors = [{instancePath:instancePath+"/namesSessions",schemaPath:"#/properties/namesSessions/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs91 === errors;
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
}
}
else {
validate_type_EnsembleAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_EnsembleAgent.errors = vErrors;
return errors === 0;
}

function validate_type_GithubItemData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.owner === undefined) && (missing0 = "owner")) || ((data.repository === undefined) && (missing0 = "repository"))) || ((data.number === undefined) && (missing0 = "number"))){
validate_type_GithubItemData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data0)){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data1 = data.repository;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 100 && func_0044e423799d(data1) > 100){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/repository",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/repository",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0b426fb2f296.test(data1)){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/repository",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/repository",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.number !== undefined){
let data2 = data.number;
const _errs7 = errors;
const _errs8 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/number",schemaPath:"spec://protocol/#/$defs/GithubNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_GithubItemData.errors = [{instancePath:instancePath+"/number",schemaPath:"spec://protocol/#/$defs/GithubNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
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
validate_type_GithubItemData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_GithubItemData.errors = vErrors;
return errors === 0;
}

function validate_type_HostAbort(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.id === undefined) && (missing0 = "id"))){
validate_type_HostAbort.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostAbort.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("abort" !== data0){
validate_type_HostAbort.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "abort"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostAbort.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostAbort.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data2 = data.id;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostAbort.errors = [{instancePath:instancePath+"/id",schemaPath:"#/properties/id/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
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
validate_type_HostAbort.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostAbort.errors = vErrors;
return errors === 0;
}

function validate_type_HostCall(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.id === undefined) && (missing0 = "id"))) || ((data.method === undefined) && (missing0 = "method"))) || ((data.args === undefined) && (missing0 = "args"))){
validate_type_HostCall.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostCall.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("call" !== data0){
validate_type_HostCall.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "call"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostCall.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostCall.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data2 = data.id;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostCall.errors = [{instancePath:instancePath+"/id",schemaPath:"#/properties/id/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
const _errs8 = errors;
if(typeof data.method !== "string"){
validate_type_HostCall.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
const _errs10 = errors;
if(errors === _errs10){
if(!(Array.isArray(data.args))){
validate_type_HostCall.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
}
else {
validate_type_HostCall.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostCall.errors = vErrors;
return errors === 0;
}

function validate_type_HostClient(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.client === undefined) && (missing0 = "client"))){
validate_type_HostClient.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostClient.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("client" !== data0){
validate_type_HostClient.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "client"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostClient.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostClient.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data2 = data.turnId;
const _errs6 = errors;
const _errs7 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "turnId");
}
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_type_HostClient.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostClient.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.client !== undefined){
let data3 = data.client;
const _errs9 = errors;
const _errs10 = errors;
let valid3 = false;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
let missing1;
if((((data3.read === undefined) && (missing1 = "read")) || ((data3.write === undefined) && (missing1 = "write"))) || ((data3.terminals === undefined) && (missing1 = "terminals"))){
const err0 = {instancePath:instancePath+"/client",schemaPath:"spec://protocol/#/$defs/HostClientAbilities/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
else {
if(data3.read !== undefined){
const _errs14 = errors;
if(typeof data3.read !== "boolean"){
const err1 = {instancePath:instancePath+"/client/read",schemaPath:"spec://protocol/#/$defs/HostClientAbilities/properties/read/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
var valid5 = _errs14 === errors;
}
else {
var valid5 = true;
}
if(valid5){
if(data3.write !== undefined){
const _errs16 = errors;
if(typeof data3.write !== "boolean"){
const err2 = {instancePath:instancePath+"/client/write",schemaPath:"spec://protocol/#/$defs/HostClientAbilities/properties/write/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var valid5 = _errs16 === errors;
}
else {
var valid5 = true;
}
if(valid5){
if(data3.terminals !== undefined){
const _errs18 = errors;
if(typeof data3.terminals !== "boolean"){
const err3 = {instancePath:instancePath+"/client/terminals",schemaPath:"spec://protocol/#/$defs/HostClientAbilities/properties/terminals/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var valid5 = _errs18 === errors;
}
else {
var valid5 = true;
}
}
}
}
}
else {
const err4 = {instancePath:instancePath+"/client",schemaPath:"spec://protocol/#/$defs/HostClientAbilities/type",keyword:"type",params:{type: "object"},message:"must be object"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
}
var _valid0 = _errs11 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs20 = errors;
if(data3 !== null){
const err5 = {instancePath:instancePath+"/client",schemaPath:"#/properties/client/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
var _valid0 = _errs20 === errors;
valid3 = valid3 || _valid0;
}
if(!valid3){
const err6 = {instancePath:instancePath+"/client",schemaPath:"#/properties/client/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
validate_type_HostClient.errors = vErrors;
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
}
}
}
}
}
else {
validate_type_HostClient.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostClient.errors = vErrors;
return errors === 0;
}

function validate_type_HostCommand(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.name === undefined) && (missing0 = "name"))) || ((data.args === undefined) && (missing0 = "args"))){
validate_type_HostCommand.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostCommand.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("command" !== data0){
validate_type_HostCommand.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "command"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostCommand.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostCommand.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
const _errs6 = errors;
if(typeof data.name !== "string"){
validate_type_HostCommand.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
const _errs8 = errors;
if(errors === _errs8){
if(!(Array.isArray(data.args))){
validate_type_HostCommand.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate_type_HostCommand.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostCommand.errors = vErrors;
return errors === 0;
}

function validate_type_HostCommitted(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.n === undefined) && (missing0 = "n"))){
validate_type_HostCommitted.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostCommitted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("committed" !== data0){
validate_type_HostCommitted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "committed"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostCommitted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostCommitted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.n !== undefined){
let data2 = data.n;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostCommitted.errors = [{instancePath:instancePath+"/n",schemaPath:"#/properties/n/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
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
validate_type_HostCommitted.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostCommitted.errors = vErrors;
return errors === 0;
}

function validate_type_HostGrantEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.grantId === undefined) && (missing0 = "grantId")) || ((data.host === undefined) && (missing0 = "host"))) || ((data.scope === undefined) && (missing0 = "scope"))){
validate_type_HostGrantEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.grantId !== undefined){
let data0 = data.grantId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "grantId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/grantId",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/grantId",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.host !== undefined){
let data1 = data.host;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 300 && func_0044e423799d(data1) > 300){
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/host",schemaPath:"spec://protocol/#/$defs/HostAndPort/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 300 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/host",schemaPath:"spec://protocol/#/$defs/HostAndPort/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/host",schemaPath:"spec://protocol/#/$defs/HostAndPort/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.scope !== undefined){
let data2 = data.scope;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/HostGrantScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "session") || (data2 === "repository"))){
validate_type_HostGrantEntry.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/HostGrantScope/enum",keyword:"enum",params:{allowedValues: schema_f310077e0c3e.enum},message:"must be equal to one of the allowed values"}];
return false;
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
validate_type_HostGrantEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostGrantEntry.errors = vErrors;
return errors === 0;
}

function validate_type_HostHello(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.protocol === undefined) && (missing0 = "protocol"))) || ((data.agents === undefined) && (missing0 = "agents"))) || ((data.version === undefined) && (missing0 = "version"))) || ((data.processes === undefined) && (missing0 = "processes"))){
validate_type_HostHello.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostHello.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("hello" !== data0){
validate_type_HostHello.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "hello"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.protocol !== undefined){
let data1 = data.protocol;
const _errs3 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_HostHello.errors = [{instancePath:instancePath+"/protocol",schemaPath:"#/properties/protocol/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agents !== undefined){
let data2 = data.agents;
const _errs5 = errors;
if(errors === _errs5){
if(Array.isArray(data2)){
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs7 = errors;
if(!(validate_type_HostedAgent(data2[i0], {instancePath:instancePath+"/agents/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_HostedAgent.errors : vErrors.concat(validate_type_HostedAgent.errors);
errors = vErrors.length;
}
var valid1 = _errs7 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_HostHello.errors = [{instancePath:instancePath+"/agents",schemaPath:"#/properties/agents/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
const _errs8 = errors;
if(typeof data.version !== "string"){
validate_type_HostHello.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.processes !== undefined){
let data5 = data.processes;
const _errs10 = errors;
if(errors === _errs10){
if(Array.isArray(data5)){
var valid2 = true;
const len1 = data5.length;
for(let i1=0; i1<len1; i1++){
const _errs12 = errors;
if(!(validate_type_HostedProcesses(data5[i1], {instancePath:instancePath+"/processes/" + i1,parentData:data5,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_HostedProcesses.errors : vErrors.concat(validate_type_HostedProcesses.errors);
errors = vErrors.length;
}
var valid2 = _errs12 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_HostHello.errors = [{instancePath:instancePath+"/processes",schemaPath:"#/properties/processes/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
}
else {
validate_type_HostHello.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostHello.errors = vErrors;
return errors === 0;
}

function validate_type_HostInput(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.n === undefined) && (missing0 = "n"))) || ((data.input === undefined) && (missing0 = "input"))){
validate_type_HostInput.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostInput.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("input" !== data0){
validate_type_HostInput.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "input"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostInput.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostInput.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.n !== undefined){
let data2 = data.n;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostInput.errors = [{instancePath:instancePath+"/n",schemaPath:"#/properties/n/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.input !== undefined){
let data3 = data.input;
const _errs8 = errors;
if(errors === _errs8){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_type_HostInput.errors = [{instancePath:instancePath+"/input",schemaPath:"#/properties/input/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate_type_HostInput.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostInput.errors = vErrors;
return errors === 0;
}

function validate_type_HostOutcome(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.error !== undefined){
let data0 = data.error;
const _errs2 = errors;
if(errors === _errs2){
if(data0 && typeof data0 == "object" && !Array.isArray(data0)){
let missing0;
if((((data0.kind === undefined) && (missing0 = "kind")) || ((data0.code === undefined) && (missing0 = "code"))) || ((data0.message === undefined) && (missing0 = "message"))){
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error",schemaPath:"spec://protocol/#/$defs/HostError/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data0.kind !== undefined){
let data1 = data0.kind;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error/kind",schemaPath:"spec://protocol/#/$defs/HostError/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data1 === "agent") || (data1 === "gateway")) || (data1 === "other"))){
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error/kind",schemaPath:"spec://protocol/#/$defs/HostError/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_cf79766e88d7.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid2 = _errs4 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data0.code !== undefined){
const _errs6 = errors;
if(typeof data0.code !== "string"){
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error/code",schemaPath:"spec://protocol/#/$defs/HostError/properties/code/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid2 = _errs6 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data0.message !== undefined){
const _errs8 = errors;
if(typeof data0.message !== "string"){
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error/message",schemaPath:"spec://protocol/#/$defs/HostError/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid2 = _errs8 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data0.isSafe !== undefined){
const _errs10 = errors;
if(typeof data0.isSafe !== "boolean"){
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error/isSafe",schemaPath:"spec://protocol/#/$defs/HostError/properties/isSafe/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid2 = _errs10 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data0.data !== undefined){
let data5 = data0.data;
const _errs12 = errors;
if(errors === _errs12){
if(data5 && typeof data5 == "object" && !Array.isArray(data5)){
}
else {
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error/data",schemaPath:"spec://protocol/#/$defs/HostError/properties/data/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid2 = _errs12 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
}
}
else {
validate_type_HostOutcome.errors = [{instancePath:instancePath+"/error",schemaPath:"spec://protocol/#/$defs/HostError/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
}
else {
validate_type_HostOutcome.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostOutcome.errors = vErrors;
return errors === 0;
}

function validate_type_HostProcessCall(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.id === undefined) && (missing0 = "id"))) || ((data.method === undefined) && (missing0 = "method"))) || ((data.args === undefined) && (missing0 = "args"))){
validate_type_HostProcessCall.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("process_call" !== data0){
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "process_call"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data2 = data.id;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/id",schemaPath:"#/properties/id/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
const _errs8 = errors;
if(typeof data.method !== "string"){
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.args !== undefined){
const _errs10 = errors;
if(errors === _errs10){
if(!(Array.isArray(data.args))){
validate_type_HostProcessCall.errors = [{instancePath:instancePath+"/args",schemaPath:"#/properties/args/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
}
else {
validate_type_HostProcessCall.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostProcessCall.errors = vErrors;
return errors === 0;
}

function validate_type_HostProcessResult(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.id === undefined) && (missing0 = "id"))) || ((data.outcome === undefined) && (missing0 = "outcome"))){
validate_type_HostProcessResult.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostProcessResult.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("process_result" !== data0){
validate_type_HostProcessResult.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "process_result"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostProcessResult.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostProcessResult.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data2 = data.id;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostProcessResult.errors = [{instancePath:instancePath+"/id",schemaPath:"#/properties/id/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outcome !== undefined){
const _errs8 = errors;
if(!(validate_type_HostOutcome(data.outcome, {instancePath:instancePath+"/outcome",parentData:data,parentDataProperty:"outcome",rootData}))){
vErrors = vErrors === null ? validate_type_HostOutcome.errors : vErrors.concat(validate_type_HostOutcome.errors);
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
validate_type_HostProcessResult.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostProcessResult.errors = vErrors;
return errors === 0;
}

function validate_type_HostResult(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.id === undefined) && (missing0 = "id"))) || ((data.outcome === undefined) && (missing0 = "outcome"))){
validate_type_HostResult.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostResult.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("result" !== data0){
validate_type_HostResult.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "result"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostResult.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostResult.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data2 = data.id;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostResult.errors = [{instancePath:instancePath+"/id",schemaPath:"#/properties/id/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outcome !== undefined){
const _errs8 = errors;
if(!(validate_type_HostOutcome(data.outcome, {instancePath:instancePath+"/outcome",parentData:data,parentDataProperty:"outcome",rootData}))){
vErrors = vErrors === null ? validate_type_HostOutcome.errors : vErrors.concat(validate_type_HostOutcome.errors);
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
validate_type_HostResult.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostResult.errors = vErrors;
return errors === 0;
}

function validate_type_HostTaken(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.first === undefined) && (missing0 = "first"))) || ((data.n === undefined) && (missing0 = "n"))) || ((data.seq === undefined) && (missing0 = "seq"))){
validate_type_HostTaken.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostTaken.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("taken" !== data0){
validate_type_HostTaken.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "taken"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostTaken.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostTaken.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.first !== undefined){
let data2 = data.first;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HostTaken.errors = [{instancePath:instancePath+"/first",schemaPath:"#/properties/first/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.n !== undefined){
let data3 = data.n;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_HostTaken.errors = [{instancePath:instancePath+"/n",schemaPath:"#/properties/n/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data4 = data.seq;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_HostTaken.errors = [{instancePath:instancePath+"/seq",schemaPath:"#/properties/seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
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
}
else {
validate_type_HostTaken.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostTaken.errors = vErrors;
return errors === 0;
}

function validate_type_HostWarning(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.message === undefined) && (missing0 = "message"))){
validate_type_HostWarning.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostWarning.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("warn" !== data0){
validate_type_HostWarning.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "warn"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostWarning.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostWarning.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
const _errs6 = errors;
if(typeof data.message !== "string"){
validate_type_HostWarning.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.level !== undefined){
let data3 = data.level;
const _errs8 = errors;
if(typeof data3 !== "string"){
validate_type_HostWarning.errors = [{instancePath:instancePath+"/level",schemaPath:"#/properties/level/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data3 === "info") || (data3 === "warn"))){
validate_type_HostWarning.errors = [{instancePath:instancePath+"/level",schemaPath:"#/properties/level/enum",keyword:"enum",params:{allowedValues: schema_9a223d5042da.properties.level.enum},message:"must be equal to one of the allowed values"}];
return false;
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
validate_type_HostWarning.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostWarning.errors = vErrors;
return errors === 0;
}

function validate_type_HostedAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.sessionId === undefined) && (missing0 = "sessionId")) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.isRunning === undefined) && (missing0 = "isRunning"))) || ((data.isStopping === undefined) && (missing0 = "isStopping"))) || ((data.steered === undefined) && (missing0 = "steered"))) || ((data.asking === undefined) && (missing0 = "asking"))){
validate_type_HostedAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data1 = data.turnId;
const _errs4 = errors;
const _errs5 = errors;
let valid2 = false;
const _errs6 = errors;
const _errs7 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "turnId");
}
if(errors === _errs7){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
const err0 = {instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""};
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
const err1 = {instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"};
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
const err2 = {instancePath:instancePath+"/turnId",schemaPath:"#/properties/turnId/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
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
const err3 = {instancePath:instancePath+"/turnId",schemaPath:"#/properties/turnId/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_type_HostedAgent.errors = vErrors;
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
if(data.isRunning !== undefined){
const _errs11 = errors;
if(typeof data.isRunning !== "boolean"){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/isRunning",schemaPath:"#/properties/isRunning/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isStopping !== undefined){
const _errs13 = errors;
if(typeof data.isStopping !== "boolean"){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/isStopping",schemaPath:"#/properties/isStopping/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isOutdated !== undefined){
const _errs15 = errors;
if(typeof data.isOutdated !== "boolean"){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/isOutdated",schemaPath:"#/properties/isOutdated/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isolation !== undefined){
const _errs17 = errors;
if(typeof data.isolation !== "string"){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/isolation",schemaPath:"#/properties/isolation/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.entry !== undefined){
const _errs19 = errors;
if(typeof data.entry !== "string"){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/entry",schemaPath:"#/properties/entry/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.steered !== undefined){
let data7 = data.steered;
const _errs21 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/steered",schemaPath:"#/properties/steered/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.asking !== undefined){
let data8 = data.asking;
const _errs23 = errors;
if(errors === _errs23){
if(Array.isArray(data8)){
var valid4 = true;
const len0 = data8.length;
for(let i0=0; i0<len0; i0++){
const _errs25 = errors;
if(typeof data8[i0] !== "string"){
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/asking/" + i0,schemaPath:"#/properties/asking/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs25 === errors;
if(!valid4){
break;
}
}
}
else {
validate_type_HostedAgent.errors = [{instancePath:instancePath+"/asking",schemaPath:"#/properties/asking/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs23 === errors;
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
validate_type_HostedAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostedAgent.errors = vErrors;
return errors === 0;
}

function validate_type_HostedProcesses(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.tenantId === undefined) && (missing0 = "tenantId"))) || ((data.entry === undefined) && (missing0 = "entry"))) || ((data.items === undefined) && (missing0 = "items"))){
validate_type_HostedProcesses.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("processes" !== data0){
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "processes"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tenantId !== undefined){
const _errs6 = errors;
if(typeof data.tenantId !== "string"){
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/tenantId",schemaPath:"#/properties/tenantId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.entry !== undefined){
const _errs8 = errors;
if(typeof data.entry !== "string"){
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/entry",schemaPath:"#/properties/entry/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.items !== undefined){
let data4 = data.items;
const _errs10 = errors;
if(errors === _errs10){
if(Array.isArray(data4)){
var valid2 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
const _errs12 = errors;
if(!(validate_type_SessionProcess(data4[i0], {instancePath:instancePath+"/items/" + i0,parentData:data4,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_SessionProcess.errors : vErrors.concat(validate_type_SessionProcess.errors);
errors = vErrors.length;
}
var valid2 = _errs12 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_HostedProcesses.errors = [{instancePath:instancePath+"/items",schemaPath:"#/properties/items/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
}
else {
validate_type_HostedProcesses.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostedProcesses.errors = vErrors;
return errors === 0;
}

function validate_type_HostedScreen(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.processId === undefined) && (missing0 = "processId"))) || ((data.update === undefined) && (missing0 = "update"))){
validate_type_HostedScreen.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_HostedScreen.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("screen" !== data0){
validate_type_HostedScreen.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "screen"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_HostedScreen.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostedScreen.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.processId !== undefined){
let data2 = data.processId;
const _errs6 = errors;
const _errs7 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "processId");
}
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_type_HostedScreen.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_HostedScreen.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.update !== undefined){
const _errs9 = errors;
if(!(validate_type_ScreenUpdate(data.update, {instancePath:instancePath+"/update",parentData:data,parentDataProperty:"update",rootData}))){
vErrors = vErrors === null ? validate_type_ScreenUpdate.errors : vErrors.concat(validate_type_ScreenUpdate.errors);
errors = vErrors.length;
}
var valid0 = _errs9 === errors;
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
validate_type_HostedScreen.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HostedScreen.errors = vErrors;
return errors === 0;
}

function validate_type_InvitationAcceptedData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.userId === undefined) && (missing0 = "userId")) || ((data.role === undefined) && (missing0 = "role"))){
validate_type_InvitationAcceptedData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data1)){
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_InvitationAcceptedData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_InvitationAcceptedData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_InvitationAcceptedData.errors = vErrors;
return errors === 0;
}

function validate_type_JobEntryData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_JobEntryData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_056f81440661.test(data0)){
validate_type_JobEntryData.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/JobType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z_]{1,50}[.][a-z_]{1,49}$\""}];
return false;
}
}
else {
validate_type_JobEntryData.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/JobType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data1 = data.userId;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 255 && func_0044e423799d(data1) > 255){
validate_type_JobEntryData.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_JobEntryData.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_JobEntryData.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_JobEntryData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_JobEntryData.errors = vErrors;
return errors === 0;
}

function validate_type_LandingEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.landingId === undefined) && (missing0 = "landingId")) || ((data.approvedBy === undefined) && (missing0 = "approvedBy"))){
validate_type_LandingEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.landingId !== undefined){
let data0 = data.landingId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "landingId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/landingId",schemaPath:"spec://protocol/#/$defs/LandingId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/landingId",schemaPath:"spec://protocol/#/$defs/LandingId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.approvedBy !== undefined){
let data1 = data.approvedBy;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 255 && func_0044e423799d(data1) > 255){
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/approvedBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/approvedBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/approvedBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data2 = data.reason;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/HoldReason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((data2 === "other_tasks") || (data2 === "task_failed")) || (data2 === "unread")) || (data2 === "tests_changed")) || (data2 === "protected_files")) || (data2 === "findings")) || (data2 === "repair_failed")) || (data2 === "changed")) || (data2 === "base_fails")) || (data2 === "timed_out")) || (data2 === "base_moves")) || (data2 === "disk_full")) || (data2 === "setup_failed")) || (data2 === "not_run")) || (data2 === "no_tests")) || (data2 === "flaky")) || (data2 === "limit")) || (data2 === "checks")) || (data2 === "blocked"))){
validate_type_LandingEntry.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/HoldReason/enum",keyword:"enum",params:{allowedValues: schema_00a9c0e11e14.enum},message:"must be equal to one of the allowed values"}];
return false;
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
validate_type_LandingEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_LandingEntry.errors = vErrors;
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

function validate_type_MemberData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.role === undefined) && (missing0 = "role")){
validate_type_MemberData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.role !== undefined){
let data0 = data.role;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_MemberData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_MemberData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data0)){
validate_type_MemberData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_MemberData.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_MemberData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_MemberData.errors = vErrors;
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

function validate_type_ModelUsage(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.model === undefined) && (missing0 = "model")) || ((data.inputTokens === undefined) && (missing0 = "inputTokens"))) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate_type_ModelUsage.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.model !== undefined){
let data0 = data.model;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.inputTokens !== undefined){
let data1 = data.inputTokens;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data2 = data.outputTokens;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cachedInputTokens !== undefined){
let data3 = data.cachedInputTokens;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cacheWriteTokens !== undefined){
let data4 = data.cacheWriteTokens;
const _errs12 = errors;
const _errs13 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs13){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 0 || isNaN(data4)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credits !== undefined){
let data5 = data.credits;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(!pattern_be135fba95f1.test(data5)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data6 = data.unchargedCredits;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(!pattern_be135fba95f1.test(data6)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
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
validate_type_ModelUsage.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ModelUsage.errors = vErrors;
return errors === 0;
}

function validate_type_NewExport(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.what === undefined) && (missing0 = "what")){
validate_type_NewExport.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.what !== undefined){
let data0 = data.what;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_NewExport.errors = [{instancePath:instancePath+"/what",schemaPath:"spec://protocol/#/$defs/ExportExtent/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "tenant") || (data0 === "sessions")) || (data0 === "session"))){
validate_type_NewExport.errors = [{instancePath:instancePath+"/what",schemaPath:"spec://protocol/#/$defs/ExportExtent/enum",keyword:"enum",params:{allowedValues: schema_8a67a9fc4e37.enum},message:"must be equal to one of the allowed values"}];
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
validate_type_NewExport.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_NewExport.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_NewExport.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_NewExport.errors = vErrors;
return errors === 0;
}

function validate_type_NotificationData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.itemId === undefined) && (missing0 = "itemId")){
validate_type_NotificationData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.itemId !== undefined){
let data0 = data.itemId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "itemId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_NotificationData.errors = [{instancePath:instancePath+"/itemId",schemaPath:"spec://protocol/#/$defs/InboxItemId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_NotificationData.errors = [{instancePath:instancePath+"/itemId",schemaPath:"spec://protocol/#/$defs/InboxItemId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_NotificationData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_NotificationData.errors = vErrors;
return errors === 0;
}

function validate_type_PodiumAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.default === undefined){
data.default = false;
}
if(data.outlivesGateway === undefined){
data.outlivesGateway = true;
}
let missing0;
if(((data.runtime === undefined) && (missing0 = "runtime")) || ((data.agent === undefined) && (missing0 = "agent"))){
validate_type_PodiumAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.runtime !== undefined){
let data0 = data.runtime;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("podium" !== data0){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/runtime",schemaPath:"#/properties/runtime/const",keyword:"const",params:{allowedValue: "podium"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data1 = data.title;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/title",schemaPath:"spec://protocol/#/$defs/AgentTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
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
if(data2.length > 1000 && func_0044e423799d(data2) > 1000){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.startMs !== undefined){
let data3 = data.startMs;
const _errs8 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 86400000 || isNaN(data3)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data3 < 1000 || isNaN(data3)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/startMs",schemaPath:"#/properties/startMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.silenceMs !== undefined){
let data4 = data.silenceMs;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 86400000 || isNaN(data4)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data4 < 1000 || isNaN(data4)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/silenceMs",schemaPath:"#/properties/silenceMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.idleMs !== undefined){
let data5 = data.idleMs;
const _errs12 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 86400000 || isNaN(data5)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/maximum",keyword:"maximum",params:{comparison: "<=", limit: 86400000},message:"must be <= 86400000"}];
return false;
}
else {
if(data5 < 1000 || isNaN(data5)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/idleMs",schemaPath:"#/properties/idleMs/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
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
if(data.skillsFolder !== undefined){
let data6 = data.skillsFolder;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data6 === "string"){
if(data6.length > 200 && func_0044e423799d(data6) > 200){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f07fb80b29ea.test(data6)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$\""}];
return false;
}
}
}
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/skillsFolder",schemaPath:"#/properties/skillsFolder/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
const _errs16 = errors;
if(!(validate_type_SettingValues(data.settings, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pricing !== undefined){
const _errs17 = errors;
if(!(validate_type_AgentPricing(data.pricing, {instancePath:instancePath+"/pricing",parentData:data,parentDataProperty:"pricing",rootData}))){
vErrors = vErrors === null ? validate_type_AgentPricing.errors : vErrors.concat(validate_type_AgentPricing.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data9 = data.credentials;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data9)){
var valid2 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data10 === "string"){
if(data10.length > 100 && func_0044e423799d(data10) > 100){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data10)){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/credentials/" + i0,schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs20 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs23 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs24 = errors;
if(typeof data.default !== "boolean"){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/default",schemaPath:"#/properties/default/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
if(valid0){
const _errs26 = errors;
if(typeof data.outlivesGateway !== "boolean"){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/outlivesGateway",schemaPath:"#/properties/outlivesGateway/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
if(valid0){
if(data.agent !== undefined){
let data14 = data.agent;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data14 === "string"){
if(data14.length > 300 && func_0044e423799d(data14) > 300){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/agent",schemaPath:"#/properties/agent/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 300 characters"}];
return false;
}
else {
if(data14.length < 1){
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/agent",schemaPath:"#/properties/agent/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/agent",schemaPath:"#/properties/agent/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.config !== undefined){
let data15 = data.config;
const _errs30 = errors;
if(errors === _errs30){
if(data15 && typeof data15 == "object" && !Array.isArray(data15)){
}
else {
validate_type_PodiumAgent.errors = [{instancePath:instancePath+"/config",schemaPath:"#/properties/config/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs30 === errors;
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
validate_type_PodiumAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_PodiumAgent.errors = vErrors;
return errors === 0;
}

function validate_type_PredefinedRoom(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_type_PredefinedRoom.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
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
const _errs7 = errors;
const _errs8 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 1000000 || isNaN(data2)){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"}];
return false;
}
else {
if(data2 < 1 || isNaN(data2)){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data3 = data.visibility;
const _errs10 = errors;
if(typeof data3 !== "string"){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data3 === "public") || (data3 === "private"))){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema_336ec9814ac7.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs13 = errors;
if(!(validate_type_RoomMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_RoomMembers.errors : vErrors.concat(validate_type_RoomMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defaultSubscriptions !== undefined){
const _errs14 = errors;
if(!(validate_type_RoomSubscriptions(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate_type_RoomSubscriptions.errors : vErrors.concat(validate_type_RoomSubscriptions.errors);
errors = vErrors.length;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
const _errs15 = errors;
if(!(validate_type_RoomEventDefinitions(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinitions.errors : vErrors.concat(validate_type_RoomEventDefinitions.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agents !== undefined){
const _errs16 = errors;
if(!(validate_type_RoomAgents(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgents.errors : vErrors.concat(validate_type_RoomAgents.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.syncHistoryOnJoin !== undefined){
let data8 = data.syncHistoryOnJoin;
const _errs17 = errors;
const _errs18 = errors;
let valid5 = false;
const _errs19 = errors;
const _errs20 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
const err0 = {instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if(errors === _errs20){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 1000 || isNaN(data8)){
const err1 = {instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(data8 < 0 || isNaN(data8)){
const err2 = {instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"};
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
var _valid0 = _errs19 === errors;
valid5 = valid5 || _valid0;
if(!valid5){
const _errs22 = errors;
if(typeof data8 !== "boolean"){
const err3 = {instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"#/properties/syncHistoryOnJoin/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var _valid0 = _errs22 === errors;
valid5 = valid5 || _valid0;
}
if(!valid5){
const err4 = {instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"#/properties/syncHistoryOnJoin/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
validate_type_PredefinedRoom.errors = vErrors;
return false;
}
else {
errors = _errs18;
if(vErrors !== null){
if(_errs18){
vErrors.length = _errs18;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tenants !== undefined){
let data9 = data.tenants;
const _errs24 = errors;
if(errors === _errs24){
if(Array.isArray(data9)){
if(data9.length > 1000){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/tenants",schemaPath:"#/properties/tenants/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
var valid7 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data10 === "string"){
if(!pattern_d19ac9e43a5d.test(data10)){
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/tenants/" + i0,schemaPath:"spec://protocol/#/$defs/TenantId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$\""}];
return false;
}
}
else {
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/tenants/" + i0,schemaPath:"spec://protocol/#/$defs/TenantId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid7 = _errs26 === errors;
if(!valid7){
break;
}
}
}
}
else {
validate_type_PredefinedRoom.errors = [{instancePath:instancePath+"/tenants",schemaPath:"#/properties/tenants/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs24 === errors;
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
validate_type_PredefinedRoom.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_PredefinedRoom.errors = vErrors;
return errors === 0;
}

function validate_type_RequestData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.turnId === undefined) && (missing0 = "turnId")) || ((data.requestId === undefined) && (missing0 = "requestId"))){
validate_type_RequestData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_type_RequestData.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_RequestData.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.requestId !== undefined){
let data1 = data.requestId;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 128 && func_0044e423799d(data1) > 128){
validate_type_RequestData.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_RequestData.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_RequestData.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_RequestData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RequestData.errors = vErrors;
return errors === 0;
}

function validate_type_ResumeHostedAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))){
validate_type_ResumeHostedAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ResumeHostedAgent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("resume" !== data0){
validate_type_ResumeHostedAgent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "resume"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ResumeHostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ResumeHostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ResumeHostedAgent.errors = [{instancePath:instancePath+"/seq",schemaPath:"#/properties/seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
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
validate_type_ResumeHostedAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ResumeHostedAgent.errors = vErrors;
return errors === 0;
}

function validate_type_ReviewEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.reviewId === undefined) && (missing0 = "reviewId")){
validate_type_ReviewEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.reviewId !== undefined){
let data0 = data.reviewId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "reviewId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ReviewEntry.errors = [{instancePath:instancePath+"/reviewId",schemaPath:"spec://protocol/#/$defs/ReviewId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ReviewEntry.errors = [{instancePath:instancePath+"/reviewId",schemaPath:"spec://protocol/#/$defs/ReviewId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_ReviewEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ReviewEntry.errors = vErrors;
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

function validate_type_RoomTokenRevocation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.visitorId === undefined) && (missing0 = "visitorId")){
validate_type_RoomTokenRevocation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.visitorId !== undefined){
let data0 = data.visitorId;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_type_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_83e0a27f3ae0.test(data0)){
validate_type_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:@|+-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomTokenRevocation.errors = [{instancePath:instancePath+"/visitorId",schemaPath:"spec://protocol/#/$defs/VisitorId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_RoomTokenRevocation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomTokenRevocation.errors = vErrors;
return errors === 0;
}

function validate_type_ScreenUpdate(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.data === undefined) && (missing0 = "data")) || ((data.columns === undefined) && (missing0 = "columns"))) || ((data.rows === undefined) && (missing0 = "rows"))){
validate_type_ScreenUpdate.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.data !== undefined){
const _errs1 = errors;
if(typeof data.data !== "string"){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/data",schemaPath:"#/properties/data/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.columns !== undefined){
let data1 = data.columns;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/columns",schemaPath:"spec://protocol/#/$defs/TerminalColumns/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 1000 || isNaN(data1)){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/columns",schemaPath:"spec://protocol/#/$defs/TerminalColumns/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data1 < 2 || isNaN(data1)){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/columns",schemaPath:"spec://protocol/#/$defs/TerminalColumns/minimum",keyword:"minimum",params:{comparison: ">=", limit: 2},message:"must be >= 2"}];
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
if(data.rows !== undefined){
let data2 = data.rows;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/rows",schemaPath:"spec://protocol/#/$defs/TerminalRows/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 500 || isNaN(data2)){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/rows",schemaPath:"spec://protocol/#/$defs/TerminalRows/maximum",keyword:"maximum",params:{comparison: "<=", limit: 500},message:"must be <= 500"}];
return false;
}
else {
if(data2 < 1 || isNaN(data2)){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/rows",schemaPath:"spec://protocol/#/$defs/TerminalRows/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(data.snapshot !== undefined){
const _errs9 = errors;
if(typeof data.snapshot !== "boolean"){
validate_type_ScreenUpdate.errors = [{instancePath:instancePath+"/snapshot",schemaPath:"#/properties/snapshot/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs9 === errors;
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
validate_type_ScreenUpdate.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ScreenUpdate.errors = vErrors;
return errors === 0;
}

function validate_type_SessionProcess(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.id === undefined) && (missing0 = "id")) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_type_SessionProcess.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
const _errs4 = errors;
if(typeof data.command !== "string"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isAgent !== undefined){
const _errs6 = errors;
if(typeof data.isAgent !== "boolean"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/isAgent",schemaPath:"#/properties/isAgent/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data3 = data.createdBy;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 255 && func_0044e423799d(data3) > 255){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data4 = data.createdAt;
const _errs11 = errors;
const _errs12 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 0 || isNaN(data4)){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.exitCode !== undefined){
let data5 = data.exitCode;
const _errs14 = errors;
const _errs15 = errors;
let valid4 = false;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
const err0 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/0/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 2147483647 || isNaN(data5)){
const err1 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/0/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(data5 < -2147483648 || isNaN(data5)){
const err2 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/0/minimum",keyword:"minimum",params:{comparison: ">=", limit: -2147483648},message:"must be >= -2147483648"};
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
var _valid0 = _errs16 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs18 = errors;
if(data5 !== null){
const err3 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var _valid0 = _errs18 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err4 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
validate_type_SessionProcess.errors = vErrors;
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
if(valid0){
if(data.notices !== undefined){
let data6 = data.notices;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data6)){
var valid5 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(data7 && typeof data7 == "object" && !Array.isArray(data7)){
let missing1;
if((data7.title === undefined) && (missing1 = "title")){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0,schemaPath:"spec://protocol/#/$defs/ProcessNotice/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data7.title !== undefined){
const _errs25 = errors;
if(typeof data7.title !== "string"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0+"/title",schemaPath:"spec://protocol/#/$defs/ProcessNotice/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs25 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.description !== undefined){
const _errs27 = errors;
if(typeof data7.description !== "string"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/ProcessNotice/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs27 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.code !== undefined){
const _errs29 = errors;
if(typeof data7.code !== "string"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0+"/code",schemaPath:"spec://protocol/#/$defs/ProcessNotice/properties/code/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs29 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.host !== undefined){
const _errs31 = errors;
if(typeof data7.host !== "string"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0+"/host",schemaPath:"spec://protocol/#/$defs/ProcessNotice/properties/host/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs31 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.isGrantable !== undefined){
const _errs33 = errors;
if(typeof data7.isGrantable !== "boolean"){
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0+"/isGrantable",schemaPath:"spec://protocol/#/$defs/ProcessNotice/properties/isGrantable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid7 = _errs33 === errors;
}
else {
var valid7 = true;
}
}
}
}
}
}
}
else {
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices/" + i0,schemaPath:"spec://protocol/#/$defs/ProcessNotice/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid5 = _errs22 === errors;
if(!valid5){
break;
}
}
}
else {
validate_type_SessionProcess.errors = [{instancePath:instancePath+"/notices",schemaPath:"#/properties/notices/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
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
else {
validate_type_SessionProcess.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionProcess.errors = vErrors;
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

function validate_type_StartHostedAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.entry === undefined) && (missing0 = "entry"))) || ((data.mcpServers === undefined) && (missing0 = "mcpServers"))){
validate_type_StartHostedAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_StartHostedAgent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("start" !== data0){
validate_type_StartHostedAgent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "start"},message:"must be equal to constant"}];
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
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_StartHostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_StartHostedAgent.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.entry !== undefined){
const _errs6 = errors;
if(!(validate_type_AgentConfig(data.entry, {instancePath:instancePath+"/entry",parentData:data,parentDataProperty:"entry",rootData}))){
vErrors = vErrors === null ? validate_type_AgentConfig.errors : vErrors.concat(validate_type_AgentConfig.errors);
errors = vErrors.length;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mcpServers !== undefined){
let data3 = data.mcpServers;
const _errs7 = errors;
if(errors === _errs7){
if(Array.isArray(data3)){
var valid2 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs9 = errors;
if(errors === _errs9){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
}
else {
validate_type_StartHostedAgent.errors = [{instancePath:instancePath+"/mcpServers/" + i0,schemaPath:"#/properties/mcpServers/items/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid2 = _errs9 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_StartHostedAgent.errors = [{instancePath:instancePath+"/mcpServers",schemaPath:"#/properties/mcpServers/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate_type_StartHostedAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_StartHostedAgent.errors = vErrors;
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

function validate_type_TransferEntryData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.errors === undefined) && (missing0 = "errors")){
validate_type_TransferEntryData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.errors !== undefined){
let data0 = data.errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_TransferEntryData.errors = [{instancePath:instancePath+"/errors",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_TransferEntryData.errors = [{instancePath:instancePath+"/errors",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
}
}
else {
validate_type_TransferEntryData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TransferEntryData.errors = vErrors;
return errors === 0;
}

function validate_type_TurnUsage(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.inputTokens === undefined) && (missing0 = "inputTokens")) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate_type_TurnUsage.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.inputTokens !== undefined){
let data0 = data.inputTokens;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.outputTokens !== undefined){
let data1 = data.outputTokens;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.cachedInputTokens !== undefined){
let data2 = data.cachedInputTokens;
const _errs7 = errors;
const _errs8 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.cacheWriteTokens !== undefined){
let data3 = data.cacheWriteTokens;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.models !== undefined){
let data4 = data.models;
const _errs13 = errors;
if(errors === _errs13){
if(Array.isArray(data4)){
if(data4.length > 50){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid5 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
const _errs15 = errors;
if(!(validate_type_ModelUsage(data4[i0], {instancePath:instancePath+"/models/" + i0,parentData:data4,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ModelUsage.errors : vErrors.concat(validate_type_ModelUsage.errors);
errors = vErrors.length;
}
var valid5 = _errs15 === errors;
if(!valid5){
break;
}
}
}
}
else {
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cost !== undefined){
const _errs16 = errors;
if(!(validate_type_Cost(data.cost, {instancePath:instancePath+"/cost",parentData:data,parentDataProperty:"cost",rootData}))){
vErrors = vErrors === null ? validate_type_Cost.errors : vErrors.concat(validate_type_Cost.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.meteredByProxy !== undefined){
const _errs17 = errors;
if(typeof data.meteredByProxy !== "boolean"){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/meteredByProxy",schemaPath:"#/properties/meteredByProxy/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credits !== undefined){
let data8 = data.credits;
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data8 === "string"){
if(!pattern_be135fba95f1.test(data8)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data9 = data.unchargedCredits;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data9 === "string"){
if(!pattern_be135fba95f1.test(data9)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
else {
validate_type_TurnUsage.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TurnUsage.errors = vErrors;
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

function validate_whole_AcpAuthenticateMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.token === undefined) && (missing0 = "token")){
validate_whole_AcpAuthenticateMeta.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.token !== undefined){
let data0 = data.token;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 8192 && func_0044e423799d(data0) > 8192){
validate_whole_AcpAuthenticateMeta.errors = [{instancePath:instancePath+"/token",schemaPath:"#/properties/token/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 8192 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AcpAuthenticateMeta.errors = [{instancePath:instancePath+"/token",schemaPath:"#/properties/token/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpAuthenticateMeta.errors = [{instancePath:instancePath+"/token",schemaPath:"#/properties/token/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_AcpAuthenticateMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpAuthenticateMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpErrorData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.code === undefined) && (missing0 = "code")){
validate_whole_AcpErrorData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.code !== undefined){
let data0 = data.code;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data0 === "INVALID_JSON") || (data0 === "INVALID_MESSAGE")) || (data0 === "INVALID_REQUEST")) || (data0 === "METHOD_NOT_FOUND")) || (data0 === "METHOD_NOT_ALLOWED")) || (data0 === "REQUEST_CANCELLED")) || (data0 === "MESSAGE_TOO_LARGE")) || (data0 === "UNAUTHENTICATED")) || (data0 === "AUTH_FAILED")) || (data0 === "AUTH_TIMEOUT")) || (data0 === "AUTH_RATE_LIMITED")) || (data0 === "FORBIDDEN")) || (data0 === "STEP_UP_REQUIRED")) || (data0 === "RATE_LIMITED")) || (data0 === "PROTOCOL_VERSION_MISMATCH")) || (data0 === "SESSION_NOT_FOUND")) || (data0 === "SESSION_ARCHIVED")) || (data0 === "INVALID_STATE")) || (data0 === "TURN_IN_PROGRESS")) || (data0 === "NO_ACTIVE_TURN")) || (data0 === "QUESTION_NOT_FOUND")) || (data0 === "FILE_NOT_FOUND")) || (data0 === "ITERATION_NOT_FOUND")) || (data0 === "PATH_OUTSIDE_WORKSPACE")) || (data0 === "FILE_TOO_LARGE")) || (data0 === "RANGE_NOT_SATISFIABLE")) || (data0 === "QUOTA_EXCEEDED")) || (data0 === "UNSUPPORTED_MEDIA_TYPE")) || (data0 === "OBJECTS_UNAVAILABLE")) || (data0 === "QUEUE_FULL")) || (data0 === "TURN_NOT_QUEUED")) || (data0 === "TURN_STOPPED")) || (data0 === "TURN_TIMED_OUT")) || (data0 === "OUTPUT_INVALID")) || (data0 === "AGENT_NOT_FOUND")) || (data0 === "AGENT_UNAVAILABLE")) || (data0 === "AGENT_FAILED")) || (data0 === "UPSTREAM_TIMEOUT")) || (data0 === "GATEWAY_RESTARTED")) || (data0 === "INSUFFICIENT_CREDITS")) || (data0 === "BUDGET_EXCEEDED")) || (data0 === "ROOM_NOT_FOUND")) || (data0 === "ROOM_EXISTS")) || (data0 === "ROOM_FULL")) || (data0 === "JOIN_DENIED")) || (data0 === "EVENT_NOT_ALLOWED")) || (data0 === "VALIDATION_FAILED")) || (data0 === "MEMBER_NOT_FOUND")) || (data0 === "LAST_OWNER")) || (data0 === "TENANT_SUSPENDED")) || (data0 === "TENANT_ARCHIVED")) || (data0 === "NOT_FOUND")) || (data0 === "CONFLICT")) || (data0 === "VERSION_CONFLICT")) || (data0 === "PRECONDITION_FAILED")) || (data0 === "INTEGRATION_NOT_CONNECTED")) || (data0 === "INTEGRATION_REFUSED")) || (data0 === "INTEGRATION_UNAVAILABLE")) || (data0 === "CONFIG_UNAVAILABLE")) || (data0 === "COMPACTED")) || (data0 === "SLOW_CONSUMER")) || (data0 === "SHUTTING_DOWN")) || (data0 === "OWNER_UNAVAILABLE")) || (data0 === "OUTCOME_UNKNOWN")) || (data0 === "INTERNAL"))){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/enum",keyword:"enum",params:{allowedValues: schema_ed835ecff8a1.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.details !== undefined){
let data1 = data.details;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
let missing1;
if(((data2.path === undefined) && (missing1 = "path")) || ((data2.message === undefined) && (missing1 = "message"))){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/details/" + i0,schemaPath:"spec://protocol/#/$defs/ErrorDetail/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data2.path !== undefined){
const _errs9 = errors;
if(typeof data2.path !== "string"){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/details/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ErrorDetail/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs9 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data2.message !== undefined){
const _errs11 = errors;
if(typeof data2.message !== "string"){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/details/" + i0+"/message",schemaPath:"spec://protocol/#/$defs/ErrorDetail/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs11 === errors;
}
else {
var valid4 = true;
}
}
}
}
else {
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/details/" + i0,schemaPath:"spec://protocol/#/$defs/ErrorDetail/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
else {
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/details",schemaPath:"#/properties/details/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data5 = data.sessionId;
const _errs13 = errors;
const _errs14 = errors;
if(typeof data5 === "string"){
func_223810ecdb56(data5, data, "sessionId");
}
if(errors === _errs14){
if(typeof data5 === "string"){
if(!pattern_7048d6116204.test(data5)){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.retryAfterMs !== undefined){
let data6 = data.retryAfterMs;
const _errs16 = errors;
const _errs17 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/retryAfterMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs17){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/retryAfterMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.currentVersion !== undefined){
let data7 = data.currentVersion;
const _errs19 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/currentVersion",schemaPath:"#/properties/currentVersion/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.operation !== undefined){
let data8 = data.operation;
const _errs21 = errors;
const _errs22 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/operation",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/operation",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
let data9 = data.method;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data9 === "string"){
if(data9.length > 256 && func_0044e423799d(data9) > 256){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
}
else {
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outcomeUnknown !== undefined){
const _errs26 = errors;
if(typeof data.outcomeUnknown !== "boolean"){
validate_whole_AcpErrorData.errors = [{instancePath:instancePath+"/outcomeUnknown",schemaPath:"#/properties/outcomeUnknown/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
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
}
}
else {
validate_whole_AcpErrorData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpErrorData.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpNewSessionMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.visibility !== undefined){
let data2 = data.visibility;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "tenant") || (data2 === "private"))){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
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
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data4 = data.metadata;
const _errs13 = errors;
if((typeof data4 !== "string" || data4.length > 2730) && func_d00d3541ce50(data4) > 16384){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs13){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
}
else {
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.folderId !== undefined){
let data5 = data.folderId;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 400 && func_0044e423799d(data5) > 400){
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/folderId",schemaPath:"#/properties/folderId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 400 characters"}];
return false;
}
}
else {
validate_whole_AcpNewSessionMeta.errors = [{instancePath:instancePath+"/folderId",schemaPath:"#/properties/folderId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
else {
validate_whole_AcpNewSessionMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpNewSessionMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpPromptMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.whenBusy === undefined){
data.whenBusy = "reject";
}
if(data.clientTurnId !== undefined){
let data0 = data.clientTurnId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_AcpPromptMeta.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AcpPromptMeta.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpPromptMeta.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.whenBusy;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_AcpPromptMeta.errors = [{instancePath:instancePath+"/whenBusy",schemaPath:"#/properties/whenBusy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data1 === "reject") || (data1 === "queue")) || (data1 === "interrupt"))){
validate_whole_AcpPromptMeta.errors = [{instancePath:instancePath+"/whenBusy",schemaPath:"#/properties/whenBusy/enum",keyword:"enum",params:{allowedValues: schema_e0d26e3e3751.properties.whenBusy.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
}
else {
validate_whole_AcpPromptMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpPromptMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpPromptResultMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.turnId === undefined) && (missing0 = "turnId")){
validate_whole_AcpPromptResultMeta.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_whole_AcpPromptResultMeta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_AcpPromptResultMeta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.usage !== undefined){
const _errs4 = errors;
if(!(validate_type_TurnUsage(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate_type_TurnUsage.errors : vErrors.concat(validate_type_TurnUsage.errors);
errors = vErrors.length;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.duplicate !== undefined){
const _errs5 = errors;
if(typeof data.duplicate !== "boolean"){
validate_whole_AcpPromptResultMeta.errors = [{instancePath:instancePath+"/duplicate",schemaPath:"#/properties/duplicate/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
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
validate_whole_AcpPromptResultMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpPromptResultMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpRequestMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.requestId === undefined) && (missing0 = "requestId")) || ((data.turnId === undefined) && (missing0 = "turnId"))){
validate_whole_AcpRequestMeta.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_whole_AcpRequestMeta.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AcpRequestMeta.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpRequestMeta.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data1 = data.turnId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "turnId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_AcpRequestMeta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_AcpRequestMeta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_AcpRequestMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpRequestMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpResumeMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.afterSeq !== undefined){
let data0 = data.afterSeq;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_whole_AcpResumeMeta.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_whole_AcpResumeMeta.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.epoch !== undefined){
let data1 = data.epoch;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_AcpResumeMeta.errors = [{instancePath:instancePath+"/epoch",schemaPath:"spec://protocol/#/$defs/Epoch/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_AcpResumeMeta.errors = [{instancePath:instancePath+"/epoch",schemaPath:"spec://protocol/#/$defs/Epoch/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpResumeMeta.errors = [{instancePath:instancePath+"/epoch",schemaPath:"spec://protocol/#/$defs/Epoch/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_AcpResumeMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpResumeMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpSessionMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.epoch === undefined) && (missing0 = "epoch")) || ((data.lastSeq === undefined) && (missing0 = "lastSeq"))) || ((data.agentType === undefined) && (missing0 = "agentType"))){
validate_whole_AcpSessionMeta.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.epoch !== undefined){
let data0 = data.epoch;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/epoch",schemaPath:"spec://protocol/#/$defs/Epoch/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/epoch",schemaPath:"spec://protocol/#/$defs/Epoch/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/epoch",schemaPath:"spec://protocol/#/$defs/Epoch/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.lastSeq !== undefined){
let data1 = data.lastSeq;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/lastSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/lastSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.resume !== undefined){
let data2 = data.resume;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/resume",schemaPath:"#/properties/resume/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data2 === "live") || (data2 === "continued")) || (data2 === "reset"))){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/resume",schemaPath:"#/properties/resume/enum",keyword:"enum",params:{allowedValues: schema_ef139361792c.properties.resume.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs7 === errors;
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
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data3)){
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_AcpSessionMeta.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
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
validate_whole_AcpSessionMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpSessionMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AcpUpdateMeta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.seq !== undefined){
let data0 = data.seq;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 1 || isNaN(data0)){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(data.turnId !== undefined){
let data1 = data.turnId;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "turnId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data2 = data.userId;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 255 && func_0044e423799d(data2) > 255){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientTurnId !== undefined){
let data3 = data.clientTurnId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.notice !== undefined){
let data4 = data.notice;
const _errs13 = errors;
const _errs15 = errors;
let valid6 = false;
const _errs16 = errors;
if(typeof data4 !== "string"){
const err0 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs16 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs18 = errors;
if(typeof data4 !== "string"){
const err1 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/1/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if("agent.starting" !== data4){
const err2 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/1/const",keyword:"const",params:{allowedValue: "agent.starting"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs18 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs20 = errors;
if(typeof data4 !== "string"){
const err3 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/2/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
if("agent.retrying" !== data4){
const err4 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/2/const",keyword:"const",params:{allowedValue: "agent.retrying"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid0 = _errs20 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs22 = errors;
if(typeof data4 !== "string"){
const err5 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/3/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
if("agent.notice" !== data4){
const err6 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/3/const",keyword:"const",params:{allowedValue: "agent.notice"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var _valid0 = _errs22 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs24 = errors;
if(typeof data4 !== "string"){
const err7 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/4/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
if("context.restored" !== data4){
const err8 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/4/const",keyword:"const",params:{allowedValue: "context.restored"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid0 = _errs24 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs26 = errors;
if(typeof data4 !== "string"){
const err9 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/5/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
if("files_skipped" !== data4){
const err10 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/5/const",keyword:"const",params:{allowedValue: "files_skipped"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
var _valid0 = _errs26 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs28 = errors;
if(typeof data4 !== "string"){
const err11 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/6/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
}
if("files_unstored" !== data4){
const err12 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/6/const",keyword:"const",params:{allowedValue: "files_unstored"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err12];
}
else {
vErrors.push(err12);
}
errors++;
}
var _valid0 = _errs28 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs30 = errors;
if(typeof data4 !== "string"){
const err13 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/7/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err13];
}
else {
vErrors.push(err13);
}
errors++;
}
if("mcp_server.failed" !== data4){
const err14 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/7/const",keyword:"const",params:{allowedValue: "mcp_server.failed"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err14];
}
else {
vErrors.push(err14);
}
errors++;
}
var _valid0 = _errs30 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs32 = errors;
if(typeof data4 !== "string"){
const err15 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/8/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err15];
}
else {
vErrors.push(err15);
}
errors++;
}
if("sandbox.limit_exceeded" !== data4){
const err16 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/8/const",keyword:"const",params:{allowedValue: "sandbox.limit_exceeded"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err16];
}
else {
vErrors.push(err16);
}
errors++;
}
var _valid0 = _errs32 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs34 = errors;
if(typeof data4 !== "string"){
const err17 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/9/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err17];
}
else {
vErrors.push(err17);
}
errors++;
}
if("project.unavailable" !== data4){
const err18 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf/9/const",keyword:"const",params:{allowedValue: "project.unavailable"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err18];
}
else {
vErrors.push(err18);
}
errors++;
}
var _valid0 = _errs34 === errors;
valid6 = valid6 || _valid0;
}
}
}
}
}
}
}
}
}
if(!valid6){
const err19 = {instancePath:instancePath+"/notice",schemaPath:"spec://protocol/#/$defs/AcpNotice/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err19];
}
else {
vErrors.push(err19);
}
errors++;
validate_whole_AcpUpdateMeta.errors = vErrors;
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
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.parentToolCallId !== undefined){
const _errs36 = errors;
if(typeof data.parentToolCallId !== "string"){
validate_whole_AcpUpdateMeta.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"#/properties/parentToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs36 === errors;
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
validate_whole_AcpUpdateMeta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AcpUpdateMeta.errors = vErrors;
return errors === 0;
}

function validate_whole_AgentsFile(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
for(const key0 in data){
const _errs2 = errors;
if(!(validate_type_AgentConfig(data[key0], {instancePath:instancePath+"/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_AgentConfig.errors : vErrors.concat(validate_type_AgentConfig.errors);
errors = vErrors.length;
}
var valid0 = _errs2 === errors;
if(!valid0){
break;
}
}
}
else {
validate_whole_AgentsFile.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_AgentsFile.errors = vErrors;
return errors === 0;
}

function validate_whole_FromAgentHost(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_whole_FromAgentHost.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((((((((((data0 === "hello") || (data0 === "input")) || (data0 === "call")) || (data0 === "abort")) || (data0 === "result")) || (data0 === "warn")) || (data0 === "health")) || (data0 === "processes")) || (data0 === "screen")) || (data0 === "process_result"))){
validate_whole_FromAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_8fa8a6399e2a.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(tag0 === "hello"){
if(!(validate_type_HostHello(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostHello.errors : vErrors.concat(validate_type_HostHello.errors);
errors = vErrors.length;
}
}
else if(tag0 === "input"){
if(!(validate_type_HostInput(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostInput.errors : vErrors.concat(validate_type_HostInput.errors);
errors = vErrors.length;
}
}
else if(tag0 === "call"){
if(!(validate_type_HostCall(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostCall.errors : vErrors.concat(validate_type_HostCall.errors);
errors = vErrors.length;
}
}
else if(tag0 === "abort"){
if(!(validate_type_HostAbort(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostAbort.errors : vErrors.concat(validate_type_HostAbort.errors);
errors = vErrors.length;
}
}
else if(tag0 === "result"){
if(!(validate_type_HostResult(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostResult.errors : vErrors.concat(validate_type_HostResult.errors);
errors = vErrors.length;
}
}
else if(tag0 === "warn"){
if(!(validate_type_HostWarning(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostWarning.errors : vErrors.concat(validate_type_HostWarning.errors);
errors = vErrors.length;
}
}
else if(tag0 === "health"){
const _errs10 = errors;
if(errors === _errs10){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing1;
if(((data.type === undefined) && (missing1 = "type")) || ((data.unavailable === undefined) && (missing1 = "unavailable"))){
validate_whole_FromAgentHost.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/HostHealth/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data1 = data.type;
const _errs12 = errors;
if(typeof data1 !== "string"){
validate_whole_FromAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/HostHealth/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("health" !== data1){
validate_whole_FromAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/HostHealth/properties/type/const",keyword:"const",params:{allowedValue: "health"},message:"must be equal to constant"}];
return false;
}
var valid10 = _errs12 === errors;
}
else {
var valid10 = true;
}
if(valid10){
if(data.unavailable !== undefined){
let data2 = data.unavailable;
const _errs14 = errors;
if(errors === _errs14){
if(Array.isArray(data2)){
var valid11 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs16 = errors;
if(typeof data2[i0] !== "string"){
validate_whole_FromAgentHost.errors = [{instancePath:instancePath+"/unavailable/" + i0,schemaPath:"spec://protocol/#/$defs/HostHealth/properties/unavailable/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid11 = _errs16 === errors;
if(!valid11){
break;
}
}
}
else {
validate_whole_FromAgentHost.errors = [{instancePath:instancePath+"/unavailable",schemaPath:"spec://protocol/#/$defs/HostHealth/properties/unavailable/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid10 = _errs14 === errors;
}
else {
var valid10 = true;
}
}
}
}
else {
validate_whole_FromAgentHost.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/HostHealth/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
else if(tag0 === "processes"){
if(!(validate_type_HostedProcesses(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostedProcesses.errors : vErrors.concat(validate_type_HostedProcesses.errors);
errors = vErrors.length;
}
}
else if(tag0 === "screen"){
if(!(validate_type_HostedScreen(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostedScreen.errors : vErrors.concat(validate_type_HostedScreen.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process_result"){
if(!(validate_type_HostProcessResult(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostProcessResult.errors : vErrors.concat(validate_type_HostProcessResult.errors);
errors = vErrors.length;
}
}
else {
validate_whole_FromAgentHost.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_whole_FromAgentHost.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_whole_FromAgentHost.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FromAgentHost.errors = vErrors;
return errors === 0;
}

function validate_whole_JournalData(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data["session.created"] === undefined) && (missing0 = "session.created")) || ((data["session.imported"] === undefined) && (missing0 = "session.imported"))) || ((data["session.updated"] === undefined) && (missing0 = "session.updated"))) || ((data["session.access_changed"] === undefined) && (missing0 = "session.access_changed"))) || ((data["session.opened"] === undefined) && (missing0 = "session.opened"))) || ((data["session.archived"] === undefined) && (missing0 = "session.archived"))) || ((data["session.unarchived"] === undefined) && (missing0 = "session.unarchived"))) || ((data["session.deleted"] === undefined) && (missing0 = "session.deleted"))) || ((data["session.rewound"] === undefined) && (missing0 = "session.rewound"))) || ((data["session.conversation_started"] === undefined) && (missing0 = "session.conversation_started"))) || ((data["session.file_restored"] === undefined) && (missing0 = "session.file_restored"))) || ((data["session.file_saved"] === undefined) && (missing0 = "session.file_saved"))) || ((data["session.changes_discarded"] === undefined) && (missing0 = "session.changes_discarded"))) || ((data["session.changes_restored"] === undefined) && (missing0 = "session.changes_restored"))) || ((data["session.files_lost"] === undefined) && (missing0 = "session.files_lost"))) || ((data["session.committed"] === undefined) && (missing0 = "session.committed"))) || ((data["session.branch_updated"] === undefined) && (missing0 = "session.branch_updated"))) || ((data["session.delivered"] === undefined) && (missing0 = "session.delivered"))) || ((data["session.settings_changed"] === undefined) && (missing0 = "session.settings_changed"))) || ((data["session.queue_changed"] === undefined) && (missing0 = "session.queue_changed"))) || ((data["turn.started"] === undefined) && (missing0 = "turn.started"))) || ((data["turn.steered"] === undefined) && (missing0 = "turn.steered"))) || ((data["turn.completed"] === undefined) && (missing0 = "turn.completed"))) || ((data["turn.stopped"] === undefined) && (missing0 = "turn.stopped"))) || ((data["turn.withdrawn"] === undefined) && (missing0 = "turn.withdrawn"))) || ((data["turn.failed"] === undefined) && (missing0 = "turn.failed"))) || ((data["question.asked"] === undefined) && (missing0 = "question.asked"))) || ((data["question.answered"] === undefined) && (missing0 = "question.answered"))) || ((data["permission.asked"] === undefined) && (missing0 = "permission.asked"))) || ((data["permission.answered"] === undefined) && (missing0 = "permission.answered"))) || ((data["member.joined"] === undefined) && (missing0 = "member.joined"))) || ((data["member.added"] === undefined) && (missing0 = "member.added"))) || ((data["member.role_changed"] === undefined) && (missing0 = "member.role_changed"))) || ((data["member.email_changed"] === undefined) && (missing0 = "member.email_changed"))) || ((data["member.removed"] === undefined) && (missing0 = "member.removed"))) || ((data["member.signed_in"] === undefined) && (missing0 = "member.signed_in"))) || ((data["member.signed_out"] === undefined) && (missing0 = "member.signed_out"))) || ((data["member.sign_in_failed"] === undefined) && (missing0 = "member.sign_in_failed"))) || ((data["member.password_changed"] === undefined) && (missing0 = "member.password_changed"))) || ((data["member.passkey_added"] === undefined) && (missing0 = "member.passkey_added"))) || ((data["member.passkey_removed"] === undefined) && (missing0 = "member.passkey_removed"))) || ((data["member.two_factor_enabled"] === undefined) && (missing0 = "member.two_factor_enabled"))) || ((data["member.two_factor_disabled"] === undefined) && (missing0 = "member.two_factor_disabled"))) || ((data["invitation.created"] === undefined) && (missing0 = "invitation.created"))) || ((data["invitation.accepted"] === undefined) && (missing0 = "invitation.accepted"))) || ((data["invitation.deleted"] === undefined) && (missing0 = "invitation.deleted"))) || ((data["setting.changed"] === undefined) && (missing0 = "setting.changed"))) || ((data["setting.deleted"] === undefined) && (missing0 = "setting.deleted"))) || ((data["project.changed"] === undefined) && (missing0 = "project.changed"))) || ((data["project.deleted"] === undefined) && (missing0 = "project.deleted"))) || ((data["skill.changed"] === undefined) && (missing0 = "skill.changed"))) || ((data["skill.deleted"] === undefined) && (missing0 = "skill.deleted"))) || ((data["device.changed"] === undefined) && (missing0 = "device.changed"))) || ((data["device.deleted"] === undefined) && (missing0 = "device.deleted"))) || ((data["configuration.changed"] === undefined) && (missing0 = "configuration.changed"))) || ((data["configuration.deleted"] === undefined) && (missing0 = "configuration.deleted"))) || ((data["configuration.skipped"] === undefined) && (missing0 = "configuration.skipped"))) || ((data["file.uploaded"] === undefined) && (missing0 = "file.uploaded"))) || ((data["file.deleted"] === undefined) && (missing0 = "file.deleted"))) || ((data["file.restored"] === undefined) && (missing0 = "file.restored"))) || ((data["file.purged"] === undefined) && (missing0 = "file.purged"))) || ((data["file.signed"] === undefined) && (missing0 = "file.signed"))) || ((data["credits.spent"] === undefined) && (missing0 = "credits.spent"))) || ((data["access.denied"] === undefined) && (missing0 = "access.denied"))) || ((data["notification.created"] === undefined) && (missing0 = "notification.created"))) || ((data["notification.read"] === undefined) && (missing0 = "notification.read"))) || ((data["notification.all_read"] === undefined) && (missing0 = "notification.all_read"))) || ((data["notification.closed"] === undefined) && (missing0 = "notification.closed"))) || ((data["session.process_started"] === undefined) && (missing0 = "session.process_started"))) || ((data["session.process_removed"] === undefined) && (missing0 = "session.process_removed"))) || ((data["repository.created"] === undefined) && (missing0 = "repository.created"))) || ((data["repository.changed"] === undefined) && (missing0 = "repository.changed"))) || ((data["repository.deleted"] === undefined) && (missing0 = "repository.deleted"))) || ((data["permission_rule.created"] === undefined) && (missing0 = "permission_rule.created"))) || ((data["permission_rule.applied"] === undefined) && (missing0 = "permission_rule.applied"))) || ((data["permission_rule.deleted"] === undefined) && (missing0 = "permission_rule.deleted"))) || ((data["host_grant.created"] === undefined) && (missing0 = "host_grant.created"))) || ((data["host_grant.deleted"] === undefined) && (missing0 = "host_grant.deleted"))) || ((data["pull_request.proposed"] === undefined) && (missing0 = "pull_request.proposed"))) || ((data["pull_request.merge_requested"] === undefined) && (missing0 = "pull_request.merge_requested"))) || ((data["pull_request.merged"] === undefined) && (missing0 = "pull_request.merged"))) || ((data["pull_request.auto_merge_enabled"] === undefined) && (missing0 = "pull_request.auto_merge_enabled"))) || ((data["pull_request.auto_merge_cancelled"] === undefined) && (missing0 = "pull_request.auto_merge_cancelled"))) || ((data["pull_request.found"] === undefined) && (missing0 = "pull_request.found"))) || ((data["pull_request.replied"] === undefined) && (missing0 = "pull_request.replied"))) || ((data["pull_request.thread_resolved"] === undefined) && (missing0 = "pull_request.thread_resolved"))) || ((data["pull_request.review_requested"] === undefined) && (missing0 = "pull_request.review_requested"))) || ((data["pull_request.checks_restarted"] === undefined) && (missing0 = "pull_request.checks_restarted"))) || ((data["pull_request.branch_deleted"] === undefined) && (missing0 = "pull_request.branch_deleted"))) || ((data["branch.renamed"] === undefined) && (missing0 = "branch.renamed"))) || ((data["comparison.created"] === undefined) && (missing0 = "comparison.created"))) || ((data["comparison.ready"] === undefined) && (missing0 = "comparison.ready"))) || ((data["comparison.feedback_sent"] === undefined) && (missing0 = "comparison.feedback_sent"))) || ((data["comparison.retested"] === undefined) && (missing0 = "comparison.retested"))) || ((data["comparison.kept"] === undefined) && (missing0 = "comparison.kept"))) || ((data["comparison.stopped"] === undefined) && (missing0 = "comparison.stopped"))) || ((data["review.created"] === undefined) && (missing0 = "review.created"))) || ((data["review.ready"] === undefined) && (missing0 = "review.ready"))) || ((data["review.failed"] === undefined) && (missing0 = "review.failed"))) || ((data["review.changed"] === undefined) && (missing0 = "review.changed"))) || ((data["review.sent"] === undefined) && (missing0 = "review.sent"))) || ((data["review.retested"] === undefined) && (missing0 = "review.retested"))) || ((data["review.stopped"] === undefined) && (missing0 = "review.stopped"))) || ((data["session.tests_started"] === undefined) && (missing0 = "session.tests_started"))) || ((data["landing.created"] === undefined) && (missing0 = "landing.created"))) || ((data["landing.held"] === undefined) && (missing0 = "landing.held"))) || ((data["landing.waiting"] === undefined) && (missing0 = "landing.waiting"))) || ((data["landing.retried"] === undefined) && (missing0 = "landing.retried"))) || ((data["landing.resumed"] === undefined) && (missing0 = "landing.resumed"))) || ((data["landing.approved"] === undefined) && (missing0 = "landing.approved"))) || ((data["landing.rejected"] === undefined) && (missing0 = "landing.rejected"))) || ((data["landing.reviewer_chosen"] === undefined) && (missing0 = "landing.reviewer_chosen"))) || ((data["landing.landed"] === undefined) && (missing0 = "landing.landed"))) || ((data["landing.ready"] === undefined) && (missing0 = "landing.ready"))) || ((data["landing.stopped"] === undefined) && (missing0 = "landing.stopped"))) || ((data["agent.changed"] === undefined) && (missing0 = "agent.changed"))) || ((data["agent.deleted"] === undefined) && (missing0 = "agent.deleted"))) || ((data["mcp_server.changed"] === undefined) && (missing0 = "mcp_server.changed"))) || ((data["mcp_server.deleted"] === undefined) && (missing0 = "mcp_server.deleted"))) || ((data["mcp_connection.started"] === undefined) && (missing0 = "mcp_connection.started"))) || ((data["mcp_connection.created"] === undefined) && (missing0 = "mcp_connection.created"))) || ((data["mcp_connection.deleted"] === undefined) && (missing0 = "mcp_connection.deleted"))) || ((data["member.erased"] === undefined) && (missing0 = "member.erased"))) || ((data["room.changed"] === undefined) && (missing0 = "room.changed"))) || ((data["room.deleted"] === undefined) && (missing0 = "room.deleted"))) || ((data["visitor.revoked"] === undefined) && (missing0 = "visitor.revoked"))) || ((data["api_key.created"] === undefined) && (missing0 = "api_key.created"))) || ((data["api_key.changed"] === undefined) && (missing0 = "api_key.changed"))) || ((data["api_key.rotated"] === undefined) && (missing0 = "api_key.rotated"))) || ((data["api_key.deleted"] === undefined) && (missing0 = "api_key.deleted"))) || ((data["role.created"] === undefined) && (missing0 = "role.created"))) || ((data["role.changed"] === undefined) && (missing0 = "role.changed"))) || ((data["role.deleted"] === undefined) && (missing0 = "role.deleted"))) || ((data["job.dead"] === undefined) && (missing0 = "job.dead"))) || ((data["job.cancelled"] === undefined) && (missing0 = "job.cancelled"))) || ((data["job.retried"] === undefined) && (missing0 = "job.retried"))) || ((data["sign_in_provider.created"] === undefined) && (missing0 = "sign_in_provider.created"))) || ((data["sign_in_provider.changed"] === undefined) && (missing0 = "sign_in_provider.changed"))) || ((data["sign_in_provider.deleted"] === undefined) && (missing0 = "sign_in_provider.deleted"))) || ((data["directory_user.created"] === undefined) && (missing0 = "directory_user.created"))) || ((data["directory_user.changed"] === undefined) && (missing0 = "directory_user.changed"))) || ((data["directory_user.deleted"] === undefined) && (missing0 = "directory_user.deleted"))) || ((data["directory_group.created"] === undefined) && (missing0 = "directory_group.created"))) || ((data["directory_group.changed"] === undefined) && (missing0 = "directory_group.changed"))) || ((data["directory_group.deleted"] === undefined) && (missing0 = "directory_group.deleted"))) || ((data["credential.changed"] === undefined) && (missing0 = "credential.changed"))) || ((data["credential.deleted"] === undefined) && (missing0 = "credential.deleted"))) || ((data["credential.key_rotated"] === undefined) && (missing0 = "credential.key_rotated"))) || ((data["personal_credential.changed"] === undefined) && (missing0 = "personal_credential.changed"))) || ((data["personal_credential.deleted"] === undefined) && (missing0 = "personal_credential.deleted"))) || ((data["personal_sign_in.started"] === undefined) && (missing0 = "personal_sign_in.started"))) || ((data["personal_sign_in.created"] === undefined) && (missing0 = "personal_sign_in.created"))) || ((data["personal_sign_in.deleted"] === undefined) && (missing0 = "personal_sign_in.deleted"))) || ((data["integration.connected"] === undefined) && (missing0 = "integration.connected"))) || ((data["integration.changed"] === undefined) && (missing0 = "integration.changed"))) || ((data["integration.disconnected"] === undefined) && (missing0 = "integration.disconnected"))) || ((data["issue.created"] === undefined) && (missing0 = "issue.created"))) || ((data["comment.created"] === undefined) && (missing0 = "comment.created"))) || ((data["pull_request.created"] === undefined) && (missing0 = "pull_request.created"))) || ((data["webhook.created"] === undefined) && (missing0 = "webhook.created"))) || ((data["webhook.changed"] === undefined) && (missing0 = "webhook.changed"))) || ((data["webhook.rotated"] === undefined) && (missing0 = "webhook.rotated"))) || ((data["webhook.disabled"] === undefined) && (missing0 = "webhook.disabled"))) || ((data["webhook.tested"] === undefined) && (missing0 = "webhook.tested"))) || ((data["webhook.deleted"] === undefined) && (missing0 = "webhook.deleted"))) || ((data["storage.freed"] === undefined) && (missing0 = "storage.freed"))) || ((data["credits.granted"] === undefined) && (missing0 = "credits.granted"))) || ((data["budget.changed"] === undefined) && (missing0 = "budget.changed"))) || ((data["budget.exceeded"] === undefined) && (missing0 = "budget.exceeded"))) || ((data["budget.reached"] === undefined) && (missing0 = "budget.reached"))) || ((data["automation.created"] === undefined) && (missing0 = "automation.created"))) || ((data["automation.changed"] === undefined) && (missing0 = "automation.changed"))) || ((data["automation.paused"] === undefined) && (missing0 = "automation.paused"))) || ((data["automation.resumed"] === undefined) && (missing0 = "automation.resumed"))) || ((data["automation.deleted"] === undefined) && (missing0 = "automation.deleted"))) || ((data["automation_run.created"] === undefined) && (missing0 = "automation_run.created"))) || ((data["automation_run.held"] === undefined) && (missing0 = "automation_run.held"))) || ((data["automation_run.released"] === undefined) && (missing0 = "automation_run.released"))) || ((data["automation_run.started"] === undefined) && (missing0 = "automation_run.started"))) || ((data["automation_run.waiting"] === undefined) && (missing0 = "automation_run.waiting"))) || ((data["automation_run.decided"] === undefined) && (missing0 = "automation_run.decided"))) || ((data["automation_run.succeeded"] === undefined) && (missing0 = "automation_run.succeeded"))) || ((data["automation_run.posted"] === undefined) && (missing0 = "automation_run.posted"))) || ((data["automation_run.failed"] === undefined) && (missing0 = "automation_run.failed"))) || ((data["automation_run.cancelled"] === undefined) && (missing0 = "automation_run.cancelled"))) || ((data["export.created"] === undefined) && (missing0 = "export.created"))) || ((data["export.completed"] === undefined) && (missing0 = "export.completed"))) || ((data["export.failed"] === undefined) && (missing0 = "export.failed"))) || ((data["import.created"] === undefined) && (missing0 = "import.created"))) || ((data["import.completed"] === undefined) && (missing0 = "import.completed"))) || ((data["import.failed"] === undefined) && (missing0 = "import.failed"))){
validate_whole_JournalData.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data["session.created"] !== undefined){
let data0 = data["session.created"];
const _errs1 = errors;
if(errors === _errs1){
if(data0 && typeof data0 == "object" && !Array.isArray(data0)){
let missing1;
if((data0.agentType === undefined) && (missing1 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created",schemaPath:"#/properties/session.created/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data0.agentType !== undefined){
let data1 = data0.agentType;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data1)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs3 === errors;
}
else {
var valid1 = true;
}
if(valid1){
if(data0.forkedFrom !== undefined){
let data2 = data0.forkedFrom;
const _errs6 = errors;
const _errs7 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data0, "forkedFrom");
}
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created/forkedFrom",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created/forkedFrom",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs6 === errors;
}
else {
var valid1 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.created",schemaPath:"#/properties/session.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.imported"] !== undefined){
let data3 = data["session.imported"];
const _errs9 = errors;
if(errors === _errs9){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
let missing2;
if(((data3.agentType === undefined) && (missing2 = "agentType")) || ((data3.importId === undefined) && (missing2 = "importId"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported",schemaPath:"#/properties/session.imported/required",keyword:"required",params:{missingProperty: missing2},message:"must have required property '"+missing2+"'"}];
return false;
}
else {
if(data3.agentType !== undefined){
let data4 = data3.agentType;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data4)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs11 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data3.importId !== undefined){
let data5 = data3.importId;
const _errs14 = errors;
const _errs15 = errors;
if(typeof data5 === "string"){
func_223810ecdb56(data5, data3, "importId");
}
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern_7048d6116204.test(data5)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported/importId",schemaPath:"spec://protocol/#/$defs/JobId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported/importId",schemaPath:"spec://protocol/#/$defs/JobId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs14 === errors;
}
else {
var valid4 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.imported",schemaPath:"#/properties/session.imported/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.updated"] !== undefined){
let data6 = data["session.updated"];
const _errs17 = errors;
if(errors === _errs17){
if(!(data6 && typeof data6 == "object" && !Array.isArray(data6))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.updated",schemaPath:"#/properties/session.updated/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.access_changed"] !== undefined){
let data7 = data["session.access_changed"];
const _errs19 = errors;
if(errors === _errs19){
if(data7 && typeof data7 == "object" && !Array.isArray(data7)){
let missing3;
if((data7.visibility === undefined) && (missing3 = "visibility")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.access_changed",schemaPath:"#/properties/session.access_changed/required",keyword:"required",params:{missingProperty: missing3},message:"must have required property '"+missing3+"'"}];
return false;
}
else {
if(data7.visibility !== undefined){
let data8 = data7.visibility;
if(typeof data8 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.access_changed/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data8 === "tenant") || (data8 === "private"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.access_changed/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.access_changed",schemaPath:"#/properties/session.access_changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.opened"] !== undefined){
let data9 = data["session.opened"];
const _errs24 = errors;
if(errors === _errs24){
if(data9 && typeof data9 == "object" && !Array.isArray(data9)){
let missing4;
if((data9.owner === undefined) && (missing4 = "owner")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.opened",schemaPath:"#/properties/session.opened/required",keyword:"required",params:{missingProperty: missing4},message:"must have required property '"+missing4+"'"}];
return false;
}
else {
if(data9.owner !== undefined){
let data10 = data9.owner;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data10 === "string"){
if(data10.length > 255 && func_0044e423799d(data10) > 255){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.opened/owner",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.opened/owner",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.opened/owner",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.opened",schemaPath:"#/properties/session.opened/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.archived"] !== undefined){
let data11 = data["session.archived"];
const _errs29 = errors;
if(errors === _errs29){
if(!(data11 && typeof data11 == "object" && !Array.isArray(data11))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.archived",schemaPath:"#/properties/session.archived/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.unarchived"] !== undefined){
let data12 = data["session.unarchived"];
const _errs31 = errors;
if(errors === _errs31){
if(!(data12 && typeof data12 == "object" && !Array.isArray(data12))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.unarchived",schemaPath:"#/properties/session.unarchived/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.deleted"] !== undefined){
let data13 = data["session.deleted"];
const _errs33 = errors;
if(errors === _errs33){
if(!(data13 && typeof data13 == "object" && !Array.isArray(data13))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.deleted",schemaPath:"#/properties/session.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.rewound"] !== undefined){
let data14 = data["session.rewound"];
const _errs35 = errors;
if(errors === _errs35){
if(data14 && typeof data14 == "object" && !Array.isArray(data14)){
let missing5;
if((data14.turnId === undefined) && (missing5 = "turnId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.rewound",schemaPath:"#/properties/session.rewound/required",keyword:"required",params:{missingProperty: missing5},message:"must have required property '"+missing5+"'"}];
return false;
}
else {
if(data14.turnId !== undefined){
let data15 = data14.turnId;
const _errs38 = errors;
if(typeof data15 === "string"){
func_223810ecdb56(data15, data14, "turnId");
}
if(errors === _errs38){
if(typeof data15 === "string"){
if(!pattern_7048d6116204.test(data15)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.rewound/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.rewound/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.rewound",schemaPath:"#/properties/session.rewound/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.conversation_started"] !== undefined){
let data16 = data["session.conversation_started"];
const _errs40 = errors;
if(errors === _errs40){
if(data16 && typeof data16 == "object" && !Array.isArray(data16)){
let missing6;
if((data16.agentType === undefined) && (missing6 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.conversation_started",schemaPath:"#/properties/session.conversation_started/required",keyword:"required",params:{missingProperty: missing6},message:"must have required property '"+missing6+"'"}];
return false;
}
else {
if(data16.agentType !== undefined){
let data17 = data16.agentType;
const _errs43 = errors;
if(errors === _errs43){
if(typeof data17 === "string"){
if(data17.length > 64 && func_0044e423799d(data17) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.conversation_started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data17.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.conversation_started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data17)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.conversation_started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.conversation_started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.conversation_started",schemaPath:"#/properties/session.conversation_started/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs40 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.file_restored"] !== undefined){
let data18 = data["session.file_restored"];
const _errs45 = errors;
if(errors === _errs45){
if(data18 && typeof data18 == "object" && !Array.isArray(data18)){
let missing7;
if((data18.iteration === undefined) && (missing7 = "iteration")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_restored",schemaPath:"#/properties/session.file_restored/required",keyword:"required",params:{missingProperty: missing7},message:"must have required property '"+missing7+"'"}];
return false;
}
else {
if(data18.iteration !== undefined){
let data19 = data18.iteration;
const _errs48 = errors;
if(!(((typeof data19 == "number") && (!(data19 % 1) && !isNaN(data19))) && (isFinite(data19)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_restored/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs48){
if((typeof data19 == "number") && (isFinite(data19))){
if(data19 < 1 || isNaN(data19)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_restored/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_restored",schemaPath:"#/properties/session.file_restored/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs45 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.file_saved"] !== undefined){
let data20 = data["session.file_saved"];
const _errs50 = errors;
if(errors === _errs50){
if(data20 && typeof data20 == "object" && !Array.isArray(data20)){
let missing8;
if((data20.iteration === undefined) && (missing8 = "iteration")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_saved",schemaPath:"#/properties/session.file_saved/required",keyword:"required",params:{missingProperty: missing8},message:"must have required property '"+missing8+"'"}];
return false;
}
else {
if(data20.iteration !== undefined){
let data21 = data20.iteration;
const _errs53 = errors;
if(!(((typeof data21 == "number") && (!(data21 % 1) && !isNaN(data21))) && (isFinite(data21)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_saved/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs53){
if((typeof data21 == "number") && (isFinite(data21))){
if(data21 < 1 || isNaN(data21)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_saved/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.file_saved",schemaPath:"#/properties/session.file_saved/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs50 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.changes_discarded"] !== undefined){
let data22 = data["session.changes_discarded"];
const _errs55 = errors;
if(errors === _errs55){
if(data22 && typeof data22 == "object" && !Array.isArray(data22)){
let missing9;
if((data22.discardId === undefined) && (missing9 = "discardId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_discarded",schemaPath:"#/properties/session.changes_discarded/required",keyword:"required",params:{missingProperty: missing9},message:"must have required property '"+missing9+"'"}];
return false;
}
else {
if(data22.discardId !== undefined){
let data23 = data22.discardId;
const _errs58 = errors;
if(typeof data23 === "string"){
func_223810ecdb56(data23, data22, "discardId");
}
if(errors === _errs58){
if(typeof data23 === "string"){
if(!pattern_7048d6116204.test(data23)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_discarded/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_discarded/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_discarded",schemaPath:"#/properties/session.changes_discarded/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs55 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.changes_restored"] !== undefined){
let data24 = data["session.changes_restored"];
const _errs60 = errors;
if(errors === _errs60){
if(data24 && typeof data24 == "object" && !Array.isArray(data24)){
let missing10;
if((data24.discardId === undefined) && (missing10 = "discardId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_restored",schemaPath:"#/properties/session.changes_restored/required",keyword:"required",params:{missingProperty: missing10},message:"must have required property '"+missing10+"'"}];
return false;
}
else {
if(data24.discardId !== undefined){
let data25 = data24.discardId;
const _errs63 = errors;
if(typeof data25 === "string"){
func_223810ecdb56(data25, data24, "discardId");
}
if(errors === _errs63){
if(typeof data25 === "string"){
if(!pattern_7048d6116204.test(data25)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_restored/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_restored/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.changes_restored",schemaPath:"#/properties/session.changes_restored/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs60 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.files_lost"] !== undefined){
let data26 = data["session.files_lost"];
const _errs65 = errors;
if(errors === _errs65){
if(data26 && typeof data26 == "object" && !Array.isArray(data26)){
let missing11;
if((data26.afterSeq === undefined) && (missing11 = "afterSeq")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.files_lost",schemaPath:"#/properties/session.files_lost/required",keyword:"required",params:{missingProperty: missing11},message:"must have required property '"+missing11+"'"}];
return false;
}
else {
if(data26.afterSeq !== undefined){
let data27 = data26.afterSeq;
const _errs67 = errors;
const _errs68 = errors;
if(!(((typeof data27 == "number") && (!(data27 % 1) && !isNaN(data27))) && (isFinite(data27)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.files_lost/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs68){
if((typeof data27 == "number") && (isFinite(data27))){
if(data27 < 0 || isNaN(data27)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.files_lost/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid23 = _errs67 === errors;
}
else {
var valid23 = true;
}
if(valid23){
if(data26.lostEvents !== undefined){
let data28 = data26.lostEvents;
const _errs70 = errors;
const _errs71 = errors;
if(!(((typeof data28 == "number") && (!(data28 % 1) && !isNaN(data28))) && (isFinite(data28)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.files_lost/lostEvents",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs71){
if((typeof data28 == "number") && (isFinite(data28))){
if(data28 < 0 || isNaN(data28)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.files_lost/lostEvents",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid23 = _errs70 === errors;
}
else {
var valid23 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.files_lost",schemaPath:"#/properties/session.files_lost/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs65 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.committed"] !== undefined){
let data29 = data["session.committed"];
const _errs73 = errors;
if(errors === _errs73){
if(data29 && typeof data29 == "object" && !Array.isArray(data29)){
let missing12;
if((data29.commit === undefined) && (missing12 = "commit")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.committed",schemaPath:"#/properties/session.committed/required",keyword:"required",params:{missingProperty: missing12},message:"must have required property '"+missing12+"'"}];
return false;
}
else {
if(data29.commit !== undefined){
let data30 = data29.commit;
const _errs76 = errors;
if(errors === _errs76){
if(typeof data30 === "string"){
if(!pattern_1401a3e7c43e.test(data30)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.committed/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.committed/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.committed",schemaPath:"#/properties/session.committed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs73 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.branch_updated"] !== undefined){
let data31 = data["session.branch_updated"];
const _errs78 = errors;
if(errors === _errs78){
if(data31 && typeof data31 == "object" && !Array.isArray(data31)){
let missing13;
if((data31.commit === undefined) && (missing13 = "commit")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.branch_updated",schemaPath:"#/properties/session.branch_updated/required",keyword:"required",params:{missingProperty: missing13},message:"must have required property '"+missing13+"'"}];
return false;
}
else {
if(data31.commit !== undefined){
let data32 = data31.commit;
const _errs81 = errors;
if(errors === _errs81){
if(typeof data32 === "string"){
if(!pattern_1401a3e7c43e.test(data32)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.branch_updated/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.branch_updated/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.branch_updated",schemaPath:"#/properties/session.branch_updated/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs78 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.delivered"] !== undefined){
let data33 = data["session.delivered"];
const _errs83 = errors;
if(errors === _errs83){
if(data33 && typeof data33 == "object" && !Array.isArray(data33)){
let missing14;
if(((data33.commit === undefined) && (missing14 = "commit")) || ((data33.how === undefined) && (missing14 = "how"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.delivered",schemaPath:"#/properties/session.delivered/required",keyword:"required",params:{missingProperty: missing14},message:"must have required property '"+missing14+"'"}];
return false;
}
else {
if(data33.commit !== undefined){
let data34 = data33.commit;
const _errs85 = errors;
const _errs86 = errors;
if(errors === _errs86){
if(typeof data34 === "string"){
if(!pattern_1401a3e7c43e.test(data34)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.delivered/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.delivered/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid30 = _errs85 === errors;
}
else {
var valid30 = true;
}
if(valid30){
if(data33.how !== undefined){
let data35 = data33.how;
const _errs88 = errors;
if(typeof data35 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.delivered/how",schemaPath:"#/properties/session.delivered/properties/how/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data35 === "branch") || (data35 === "merge")) || (data35 === "apply")) || (data35 === "push"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.delivered/how",schemaPath:"#/properties/session.delivered/properties/how/enum",keyword:"enum",params:{allowedValues: schema_7e2adf8ba3e6.properties["session.delivered"].properties.how.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid30 = _errs88 === errors;
}
else {
var valid30 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.delivered",schemaPath:"#/properties/session.delivered/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs83 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.settings_changed"] !== undefined){
let data36 = data["session.settings_changed"];
const _errs90 = errors;
if(errors === _errs90){
if(!(data36 && typeof data36 == "object" && !Array.isArray(data36))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.settings_changed",schemaPath:"#/properties/session.settings_changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs90 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.queue_changed"] !== undefined){
let data37 = data["session.queue_changed"];
const _errs92 = errors;
if(errors === _errs92){
if(data37 && typeof data37 == "object" && !Array.isArray(data37)){
if(data37.turnId !== undefined){
let data38 = data37.turnId;
const _errs94 = errors;
const _errs95 = errors;
if(typeof data38 === "string"){
func_223810ecdb56(data38, data37, "turnId");
}
if(errors === _errs95){
if(typeof data38 === "string"){
if(!pattern_7048d6116204.test(data38)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.queue_changed/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.queue_changed/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid32 = _errs94 === errors;
}
else {
var valid32 = true;
}
if(valid32){
if(data37.textLength !== undefined){
let data39 = data37.textLength;
const _errs97 = errors;
const _errs98 = errors;
if(!(((typeof data39 == "number") && (!(data39 % 1) && !isNaN(data39))) && (isFinite(data39)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.queue_changed/textLength",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs98){
if((typeof data39 == "number") && (isFinite(data39))){
if(data39 < 0 || isNaN(data39)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.queue_changed/textLength",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid32 = _errs97 === errors;
}
else {
var valid32 = true;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.queue_changed",schemaPath:"#/properties/session.queue_changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs92 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["turn.started"] !== undefined){
let data40 = data["turn.started"];
const _errs100 = errors;
if(errors === _errs100){
if(data40 && typeof data40 == "object" && !Array.isArray(data40)){
let missing15;
if(((data40.turnId === undefined) && (missing15 = "turnId")) || ((data40.textLength === undefined) && (missing15 = "textLength"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.started",schemaPath:"#/properties/turn.started/required",keyword:"required",params:{missingProperty: missing15},message:"must have required property '"+missing15+"'"}];
return false;
}
else {
if(data40.turnId !== undefined){
let data41 = data40.turnId;
const _errs102 = errors;
const _errs103 = errors;
if(typeof data41 === "string"){
func_223810ecdb56(data41, data40, "turnId");
}
if(errors === _errs103){
if(typeof data41 === "string"){
if(!pattern_7048d6116204.test(data41)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.started/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.started/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid35 = _errs102 === errors;
}
else {
var valid35 = true;
}
if(valid35){
if(data40.textLength !== undefined){
let data42 = data40.textLength;
const _errs105 = errors;
const _errs106 = errors;
if(!(((typeof data42 == "number") && (!(data42 % 1) && !isNaN(data42))) && (isFinite(data42)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.started/textLength",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs106){
if((typeof data42 == "number") && (isFinite(data42))){
if(data42 < 0 || isNaN(data42)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.started/textLength",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid35 = _errs105 === errors;
}
else {
var valid35 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.started",schemaPath:"#/properties/turn.started/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs100 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["turn.steered"] !== undefined){
let data43 = data["turn.steered"];
const _errs108 = errors;
if(errors === _errs108){
if(data43 && typeof data43 == "object" && !Array.isArray(data43)){
let missing16;
if(((data43.turnId === undefined) && (missing16 = "turnId")) || ((data43.textLength === undefined) && (missing16 = "textLength"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.steered",schemaPath:"#/properties/turn.steered/required",keyword:"required",params:{missingProperty: missing16},message:"must have required property '"+missing16+"'"}];
return false;
}
else {
if(data43.turnId !== undefined){
let data44 = data43.turnId;
const _errs110 = errors;
const _errs111 = errors;
if(typeof data44 === "string"){
func_223810ecdb56(data44, data43, "turnId");
}
if(errors === _errs111){
if(typeof data44 === "string"){
if(!pattern_7048d6116204.test(data44)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.steered/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.steered/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid38 = _errs110 === errors;
}
else {
var valid38 = true;
}
if(valid38){
if(data43.textLength !== undefined){
let data45 = data43.textLength;
const _errs113 = errors;
const _errs114 = errors;
if(!(((typeof data45 == "number") && (!(data45 % 1) && !isNaN(data45))) && (isFinite(data45)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.steered/textLength",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs114){
if((typeof data45 == "number") && (isFinite(data45))){
if(data45 < 0 || isNaN(data45)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.steered/textLength",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid38 = _errs113 === errors;
}
else {
var valid38 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.steered",schemaPath:"#/properties/turn.steered/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs108 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["turn.completed"] !== undefined){
let data46 = data["turn.completed"];
const _errs116 = errors;
if(errors === _errs116){
if(data46 && typeof data46 == "object" && !Array.isArray(data46)){
let missing17;
if((((data46.turnId === undefined) && (missing17 = "turnId")) || ((data46.stopReason === undefined) && (missing17 = "stopReason"))) || ((data46.usage === undefined) && (missing17 = "usage"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed",schemaPath:"#/properties/turn.completed/required",keyword:"required",params:{missingProperty: missing17},message:"must have required property '"+missing17+"'"}];
return false;
}
else {
if(data46.turnId !== undefined){
let data47 = data46.turnId;
const _errs118 = errors;
const _errs119 = errors;
if(typeof data47 === "string"){
func_223810ecdb56(data47, data46, "turnId");
}
if(errors === _errs119){
if(typeof data47 === "string"){
if(!pattern_7048d6116204.test(data47)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid41 = _errs118 === errors;
}
else {
var valid41 = true;
}
if(valid41){
if(data46.stopReason !== undefined){
let data48 = data46.stopReason;
const _errs121 = errors;
if(typeof data48 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed/stopReason",schemaPath:"#/properties/turn.completed/properties/stopReason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data48 === "end_turn") || (data48 === "max_tokens")) || (data48 === "max_turn_requests")) || (data48 === "refusal"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed/stopReason",schemaPath:"#/properties/turn.completed/properties/stopReason/enum",keyword:"enum",params:{allowedValues: schema_7e2adf8ba3e6.properties["turn.completed"].properties.stopReason.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid41 = _errs121 === errors;
}
else {
var valid41 = true;
}
if(valid41){
if(data46.isEmpty !== undefined){
const _errs123 = errors;
if(typeof data46.isEmpty !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed/isEmpty",schemaPath:"#/properties/turn.completed/properties/isEmpty/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid41 = _errs123 === errors;
}
else {
var valid41 = true;
}
if(valid41){
if(data46.usage !== undefined){
const _errs125 = errors;
if(!(validate_type_TurnUsage(data46.usage, {instancePath:instancePath+"/turn.completed/usage",parentData:data46,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate_type_TurnUsage.errors : vErrors.concat(validate_type_TurnUsage.errors);
errors = vErrors.length;
}
var valid41 = _errs125 === errors;
}
else {
var valid41 = true;
}
if(valid41){
if(data46.continues !== undefined){
const _errs126 = errors;
if(typeof data46.continues !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed/continues",schemaPath:"#/properties/turn.completed/properties/continues/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid41 = _errs126 === errors;
}
else {
var valid41 = true;
}
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.completed",schemaPath:"#/properties/turn.completed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs116 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["turn.stopped"] !== undefined){
let data52 = data["turn.stopped"];
const _errs128 = errors;
if(errors === _errs128){
if(data52 && typeof data52 == "object" && !Array.isArray(data52)){
let missing18;
if(((data52.turnId === undefined) && (missing18 = "turnId")) || ((data52.usage === undefined) && (missing18 = "usage"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.stopped",schemaPath:"#/properties/turn.stopped/required",keyword:"required",params:{missingProperty: missing18},message:"must have required property '"+missing18+"'"}];
return false;
}
else {
if(data52.turnId !== undefined){
let data53 = data52.turnId;
const _errs130 = errors;
const _errs131 = errors;
if(typeof data53 === "string"){
func_223810ecdb56(data53, data52, "turnId");
}
if(errors === _errs131){
if(typeof data53 === "string"){
if(!pattern_7048d6116204.test(data53)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.stopped/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.stopped/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid43 = _errs130 === errors;
}
else {
var valid43 = true;
}
if(valid43){
if(data52.usage !== undefined){
const _errs133 = errors;
if(!(validate_type_TurnUsage(data52.usage, {instancePath:instancePath+"/turn.stopped/usage",parentData:data52,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate_type_TurnUsage.errors : vErrors.concat(validate_type_TurnUsage.errors);
errors = vErrors.length;
}
var valid43 = _errs133 === errors;
}
else {
var valid43 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.stopped",schemaPath:"#/properties/turn.stopped/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs128 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["turn.withdrawn"] !== undefined){
let data55 = data["turn.withdrawn"];
const _errs134 = errors;
if(errors === _errs134){
if(data55 && typeof data55 == "object" && !Array.isArray(data55)){
let missing19;
if((data55.turnId === undefined) && (missing19 = "turnId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.withdrawn",schemaPath:"#/properties/turn.withdrawn/required",keyword:"required",params:{missingProperty: missing19},message:"must have required property '"+missing19+"'"}];
return false;
}
else {
if(data55.turnId !== undefined){
let data56 = data55.turnId;
const _errs137 = errors;
if(typeof data56 === "string"){
func_223810ecdb56(data56, data55, "turnId");
}
if(errors === _errs137){
if(typeof data56 === "string"){
if(!pattern_7048d6116204.test(data56)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.withdrawn/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.withdrawn/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.withdrawn",schemaPath:"#/properties/turn.withdrawn/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs134 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["turn.failed"] !== undefined){
let data57 = data["turn.failed"];
const _errs139 = errors;
if(errors === _errs139){
if(data57 && typeof data57 == "object" && !Array.isArray(data57)){
let missing20;
if(((data57.turnId === undefined) && (missing20 = "turnId")) || ((data57.code === undefined) && (missing20 = "code"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed",schemaPath:"#/properties/turn.failed/required",keyword:"required",params:{missingProperty: missing20},message:"must have required property '"+missing20+"'"}];
return false;
}
else {
if(data57.turnId !== undefined){
let data58 = data57.turnId;
const _errs141 = errors;
const _errs142 = errors;
if(typeof data58 === "string"){
func_223810ecdb56(data58, data57, "turnId");
}
if(errors === _errs142){
if(typeof data58 === "string"){
if(!pattern_7048d6116204.test(data58)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid47 = _errs141 === errors;
}
else {
var valid47 = true;
}
if(valid47){
if(data57.code !== undefined){
let data59 = data57.code;
const _errs144 = errors;
if(typeof data59 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data59 === "INVALID_JSON") || (data59 === "INVALID_MESSAGE")) || (data59 === "INVALID_REQUEST")) || (data59 === "METHOD_NOT_FOUND")) || (data59 === "METHOD_NOT_ALLOWED")) || (data59 === "REQUEST_CANCELLED")) || (data59 === "MESSAGE_TOO_LARGE")) || (data59 === "UNAUTHENTICATED")) || (data59 === "AUTH_FAILED")) || (data59 === "AUTH_TIMEOUT")) || (data59 === "AUTH_RATE_LIMITED")) || (data59 === "FORBIDDEN")) || (data59 === "STEP_UP_REQUIRED")) || (data59 === "RATE_LIMITED")) || (data59 === "PROTOCOL_VERSION_MISMATCH")) || (data59 === "SESSION_NOT_FOUND")) || (data59 === "SESSION_ARCHIVED")) || (data59 === "INVALID_STATE")) || (data59 === "TURN_IN_PROGRESS")) || (data59 === "NO_ACTIVE_TURN")) || (data59 === "QUESTION_NOT_FOUND")) || (data59 === "FILE_NOT_FOUND")) || (data59 === "ITERATION_NOT_FOUND")) || (data59 === "PATH_OUTSIDE_WORKSPACE")) || (data59 === "FILE_TOO_LARGE")) || (data59 === "RANGE_NOT_SATISFIABLE")) || (data59 === "QUOTA_EXCEEDED")) || (data59 === "UNSUPPORTED_MEDIA_TYPE")) || (data59 === "OBJECTS_UNAVAILABLE")) || (data59 === "QUEUE_FULL")) || (data59 === "TURN_NOT_QUEUED")) || (data59 === "TURN_STOPPED")) || (data59 === "TURN_TIMED_OUT")) || (data59 === "OUTPUT_INVALID")) || (data59 === "AGENT_NOT_FOUND")) || (data59 === "AGENT_UNAVAILABLE")) || (data59 === "AGENT_FAILED")) || (data59 === "UPSTREAM_TIMEOUT")) || (data59 === "GATEWAY_RESTARTED")) || (data59 === "INSUFFICIENT_CREDITS")) || (data59 === "BUDGET_EXCEEDED")) || (data59 === "ROOM_NOT_FOUND")) || (data59 === "ROOM_EXISTS")) || (data59 === "ROOM_FULL")) || (data59 === "JOIN_DENIED")) || (data59 === "EVENT_NOT_ALLOWED")) || (data59 === "VALIDATION_FAILED")) || (data59 === "MEMBER_NOT_FOUND")) || (data59 === "LAST_OWNER")) || (data59 === "TENANT_SUSPENDED")) || (data59 === "TENANT_ARCHIVED")) || (data59 === "NOT_FOUND")) || (data59 === "CONFLICT")) || (data59 === "VERSION_CONFLICT")) || (data59 === "PRECONDITION_FAILED")) || (data59 === "INTEGRATION_NOT_CONNECTED")) || (data59 === "INTEGRATION_REFUSED")) || (data59 === "INTEGRATION_UNAVAILABLE")) || (data59 === "CONFIG_UNAVAILABLE")) || (data59 === "COMPACTED")) || (data59 === "SLOW_CONSUMER")) || (data59 === "SHUTTING_DOWN")) || (data59 === "OWNER_UNAVAILABLE")) || (data59 === "OUTCOME_UNKNOWN")) || (data59 === "INTERNAL"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/enum",keyword:"enum",params:{allowedValues: schema_ed835ecff8a1.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid47 = _errs144 === errors;
}
else {
var valid47 = true;
}
if(valid47){
if(data57.pause !== undefined){
let data60 = data57.pause;
const _errs147 = errors;
if(typeof data60 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed/pause",schemaPath:"#/properties/turn.failed/properties/pause/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data60 === "timed") || (data60 === "held"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed/pause",schemaPath:"#/properties/turn.failed/properties/pause/enum",keyword:"enum",params:{allowedValues: schema_7e2adf8ba3e6.properties["turn.failed"].properties.pause.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid47 = _errs147 === errors;
}
else {
var valid47 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/turn.failed",schemaPath:"#/properties/turn.failed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs139 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["question.asked"] !== undefined){
const _errs149 = errors;
if(!(validate_type_RequestData(data["question.asked"], {instancePath:instancePath+"/question.asked",parentData:data,parentDataProperty:"question.asked",rootData}))){
vErrors = vErrors === null ? validate_type_RequestData.errors : vErrors.concat(validate_type_RequestData.errors);
errors = vErrors.length;
}
var valid0 = _errs149 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["question.answered"] !== undefined){
let data62 = data["question.answered"];
const _errs150 = errors;
if(errors === _errs150){
if(data62 && typeof data62 == "object" && !Array.isArray(data62)){
let missing21;
if((((data62.turnId === undefined) && (missing21 = "turnId")) || ((data62.requestId === undefined) && (missing21 = "requestId"))) || ((data62.dismissed === undefined) && (missing21 = "dismissed"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered",schemaPath:"#/properties/question.answered/required",keyword:"required",params:{missingProperty: missing21},message:"must have required property '"+missing21+"'"}];
return false;
}
else {
if(data62.turnId !== undefined){
let data63 = data62.turnId;
const _errs152 = errors;
const _errs153 = errors;
if(typeof data63 === "string"){
func_223810ecdb56(data63, data62, "turnId");
}
if(errors === _errs153){
if(typeof data63 === "string"){
if(!pattern_7048d6116204.test(data63)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid50 = _errs152 === errors;
}
else {
var valid50 = true;
}
if(valid50){
if(data62.requestId !== undefined){
let data64 = data62.requestId;
const _errs155 = errors;
const _errs156 = errors;
if(errors === _errs156){
if(typeof data64 === "string"){
if(data64.length > 128 && func_0044e423799d(data64) > 128){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data64.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid50 = _errs155 === errors;
}
else {
var valid50 = true;
}
if(valid50){
if(data62.dismissed !== undefined){
const _errs158 = errors;
if(typeof data62.dismissed !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered/dismissed",schemaPath:"#/properties/question.answered/properties/dismissed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid50 = _errs158 === errors;
}
else {
var valid50 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/question.answered",schemaPath:"#/properties/question.answered/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs150 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["permission.asked"] !== undefined){
let data66 = data["permission.asked"];
const _errs160 = errors;
if(errors === _errs160){
if(data66 && typeof data66 == "object" && !Array.isArray(data66)){
let missing22;
if(((data66.turnId === undefined) && (missing22 = "turnId")) || ((data66.requestId === undefined) && (missing22 = "requestId"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked",schemaPath:"#/properties/permission.asked/required",keyword:"required",params:{missingProperty: missing22},message:"must have required property '"+missing22+"'"}];
return false;
}
else {
if(data66.turnId !== undefined){
let data67 = data66.turnId;
const _errs162 = errors;
const _errs163 = errors;
if(typeof data67 === "string"){
func_223810ecdb56(data67, data66, "turnId");
}
if(errors === _errs163){
if(typeof data67 === "string"){
if(!pattern_7048d6116204.test(data67)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid53 = _errs162 === errors;
}
else {
var valid53 = true;
}
if(valid53){
if(data66.requestId !== undefined){
let data68 = data66.requestId;
const _errs165 = errors;
const _errs166 = errors;
if(errors === _errs166){
if(typeof data68 === "string"){
if(data68.length > 128 && func_0044e423799d(data68) > 128){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data68.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid53 = _errs165 === errors;
}
else {
var valid53 = true;
}
if(valid53){
if(data66.kind !== undefined){
let data69 = data66.kind;
const _errs168 = errors;
if(typeof data69 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data69 === "read") || (data69 === "edit")) || (data69 === "delete")) || (data69 === "move")) || (data69 === "search")) || (data69 === "execute")) || (data69 === "think")) || (data69 === "fetch")) || (data69 === "switch_mode")) || (data69 === "other"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema_f6ee9c5be26c.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid53 = _errs168 === errors;
}
else {
var valid53 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.asked",schemaPath:"#/properties/permission.asked/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs160 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["permission.answered"] !== undefined){
let data70 = data["permission.answered"];
const _errs171 = errors;
if(errors === _errs171){
if(data70 && typeof data70 == "object" && !Array.isArray(data70)){
let missing23;
if((((data70.turnId === undefined) && (missing23 = "turnId")) || ((data70.requestId === undefined) && (missing23 = "requestId"))) || ((data70.approved === undefined) && (missing23 = "approved"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered",schemaPath:"#/properties/permission.answered/required",keyword:"required",params:{missingProperty: missing23},message:"must have required property '"+missing23+"'"}];
return false;
}
else {
if(data70.turnId !== undefined){
let data71 = data70.turnId;
const _errs173 = errors;
const _errs174 = errors;
if(typeof data71 === "string"){
func_223810ecdb56(data71, data70, "turnId");
}
if(errors === _errs174){
if(typeof data71 === "string"){
if(!pattern_7048d6116204.test(data71)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid57 = _errs173 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data70.requestId !== undefined){
let data72 = data70.requestId;
const _errs176 = errors;
const _errs177 = errors;
if(errors === _errs177){
if(typeof data72 === "string"){
if(data72.length > 128 && func_0044e423799d(data72) > 128){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data72.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid57 = _errs176 === errors;
}
else {
var valid57 = true;
}
if(valid57){
if(data70.approved !== undefined){
const _errs179 = errors;
if(typeof data70.approved !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered/approved",schemaPath:"#/properties/permission.answered/properties/approved/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid57 = _errs179 === errors;
}
else {
var valid57 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission.answered",schemaPath:"#/properties/permission.answered/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs171 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.joined"] !== undefined){
const _errs181 = errors;
if(!(validate_type_MemberData(data["member.joined"], {instancePath:instancePath+"/member.joined",parentData:data,parentDataProperty:"member.joined",rootData}))){
vErrors = vErrors === null ? validate_type_MemberData.errors : vErrors.concat(validate_type_MemberData.errors);
errors = vErrors.length;
}
var valid0 = _errs181 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.added"] !== undefined){
const _errs182 = errors;
if(!(validate_type_MemberData(data["member.added"], {instancePath:instancePath+"/member.added",parentData:data,parentDataProperty:"member.added",rootData}))){
vErrors = vErrors === null ? validate_type_MemberData.errors : vErrors.concat(validate_type_MemberData.errors);
errors = vErrors.length;
}
var valid0 = _errs182 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.role_changed"] !== undefined){
const _errs183 = errors;
if(!(validate_type_MemberData(data["member.role_changed"], {instancePath:instancePath+"/member.role_changed",parentData:data,parentDataProperty:"member.role_changed",rootData}))){
vErrors = vErrors === null ? validate_type_MemberData.errors : vErrors.concat(validate_type_MemberData.errors);
errors = vErrors.length;
}
var valid0 = _errs183 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.email_changed"] !== undefined){
let data77 = data["member.email_changed"];
const _errs184 = errors;
if(errors === _errs184){
if(!(data77 && typeof data77 == "object" && !Array.isArray(data77))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.email_changed",schemaPath:"#/properties/member.email_changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs184 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.removed"] !== undefined){
let data78 = data["member.removed"];
const _errs186 = errors;
if(errors === _errs186){
if(!(data78 && typeof data78 == "object" && !Array.isArray(data78))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.removed",schemaPath:"#/properties/member.removed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs186 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.signed_in"] !== undefined){
let data79 = data["member.signed_in"];
const _errs188 = errors;
if(errors === _errs188){
if(data79 && typeof data79 == "object" && !Array.isArray(data79)){
let missing24;
if(((data79.signInId === undefined) && (missing24 = "signInId")) || ((data79.secondFactor === undefined) && (missing24 = "secondFactor"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in",schemaPath:"#/properties/member.signed_in/required",keyword:"required",params:{missingProperty: missing24},message:"must have required property '"+missing24+"'"}];
return false;
}
else {
if(data79.signInId !== undefined){
let data80 = data79.signInId;
const _errs190 = errors;
if(errors === _errs190){
if(typeof data80 === "string"){
if(data80.length > 64 && func_0044e423799d(data80) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/signInId",schemaPath:"#/properties/member.signed_in/properties/signInId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/signInId",schemaPath:"#/properties/member.signed_in/properties/signInId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid60 = _errs190 === errors;
}
else {
var valid60 = true;
}
if(valid60){
if(data79.secondFactor !== undefined){
const _errs192 = errors;
if(typeof data79.secondFactor !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/secondFactor",schemaPath:"#/properties/member.signed_in/properties/secondFactor/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid60 = _errs192 === errors;
}
else {
var valid60 = true;
}
if(valid60){
if(data79.method !== undefined){
let data82 = data79.method;
const _errs194 = errors;
const _errs195 = errors;
if(errors === _errs195){
if(typeof data82 === "string"){
if(data82.length > 64 && func_0044e423799d(data82) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/method",schemaPath:"spec://protocol/#/$defs/SignInMethod/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/method",schemaPath:"spec://protocol/#/$defs/SignInMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid60 = _errs194 === errors;
}
else {
var valid60 = true;
}
if(valid60){
if(data79.provider !== undefined){
let data83 = data79.provider;
const _errs197 = errors;
if(errors === _errs197){
if(typeof data83 === "string"){
if(data83.length > 64 && func_0044e423799d(data83) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/provider",schemaPath:"#/properties/member.signed_in/properties/provider/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in/provider",schemaPath:"#/properties/member.signed_in/properties/provider/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid60 = _errs197 === errors;
}
else {
var valid60 = true;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_in",schemaPath:"#/properties/member.signed_in/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs188 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.signed_out"] !== undefined){
let data84 = data["member.signed_out"];
const _errs199 = errors;
const _errs200 = errors;
if(errors === _errs200){
if(data84 && typeof data84 == "object" && !Array.isArray(data84)){
let missing25;
if((data84.signInId === undefined) && (missing25 = "signInId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_out",schemaPath:"spec://protocol/#/$defs/SignInData/required",keyword:"required",params:{missingProperty: missing25},message:"must have required property '"+missing25+"'"}];
return false;
}
else {
if(data84.signInId !== undefined){
let data85 = data84.signInId;
const _errs202 = errors;
if(errors === _errs202){
if(typeof data85 === "string"){
if(data85.length > 64 && func_0044e423799d(data85) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_out/signInId",schemaPath:"spec://protocol/#/$defs/SignInData/properties/signInId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_out/signInId",schemaPath:"spec://protocol/#/$defs/SignInData/properties/signInId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.signed_out",schemaPath:"spec://protocol/#/$defs/SignInData/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs199 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.sign_in_failed"] !== undefined){
let data86 = data["member.sign_in_failed"];
const _errs204 = errors;
if(errors === _errs204){
if(data86 && typeof data86 == "object" && !Array.isArray(data86)){
let missing26;
if((data86.secondFactor === undefined) && (missing26 = "secondFactor")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.sign_in_failed",schemaPath:"#/properties/member.sign_in_failed/required",keyword:"required",params:{missingProperty: missing26},message:"must have required property '"+missing26+"'"}];
return false;
}
else {
if(data86.secondFactor !== undefined){
if(typeof data86.secondFactor !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.sign_in_failed/secondFactor",schemaPath:"#/properties/member.sign_in_failed/properties/secondFactor/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.sign_in_failed",schemaPath:"#/properties/member.sign_in_failed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs204 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.password_changed"] !== undefined){
let data88 = data["member.password_changed"];
const _errs208 = errors;
if(errors === _errs208){
if(!(data88 && typeof data88 == "object" && !Array.isArray(data88))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.password_changed",schemaPath:"#/properties/member.password_changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs208 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.passkey_added"] !== undefined){
let data89 = data["member.passkey_added"];
const _errs210 = errors;
if(errors === _errs210){
if(!(data89 && typeof data89 == "object" && !Array.isArray(data89))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.passkey_added",schemaPath:"#/properties/member.passkey_added/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs210 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.passkey_removed"] !== undefined){
let data90 = data["member.passkey_removed"];
const _errs212 = errors;
if(errors === _errs212){
if(!(data90 && typeof data90 == "object" && !Array.isArray(data90))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.passkey_removed",schemaPath:"#/properties/member.passkey_removed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs212 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.two_factor_enabled"] !== undefined){
let data91 = data["member.two_factor_enabled"];
const _errs214 = errors;
if(errors === _errs214){
if(!(data91 && typeof data91 == "object" && !Array.isArray(data91))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.two_factor_enabled",schemaPath:"#/properties/member.two_factor_enabled/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs214 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.two_factor_disabled"] !== undefined){
let data92 = data["member.two_factor_disabled"];
const _errs216 = errors;
if(errors === _errs216){
if(!(data92 && typeof data92 == "object" && !Array.isArray(data92))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.two_factor_disabled",schemaPath:"#/properties/member.two_factor_disabled/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs216 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["invitation.created"] !== undefined){
const _errs218 = errors;
if(!(validate_type_MemberData(data["invitation.created"], {instancePath:instancePath+"/invitation.created",parentData:data,parentDataProperty:"invitation.created",rootData}))){
vErrors = vErrors === null ? validate_type_MemberData.errors : vErrors.concat(validate_type_MemberData.errors);
errors = vErrors.length;
}
var valid0 = _errs218 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["invitation.accepted"] !== undefined){
const _errs219 = errors;
if(!(validate_type_InvitationAcceptedData(data["invitation.accepted"], {instancePath:instancePath+"/invitation.accepted",parentData:data,parentDataProperty:"invitation.accepted",rootData}))){
vErrors = vErrors === null ? validate_type_InvitationAcceptedData.errors : vErrors.concat(validate_type_InvitationAcceptedData.errors);
errors = vErrors.length;
}
var valid0 = _errs219 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["invitation.deleted"] !== undefined){
let data95 = data["invitation.deleted"];
const _errs220 = errors;
if(errors === _errs220){
if(!(data95 && typeof data95 == "object" && !Array.isArray(data95))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/invitation.deleted",schemaPath:"#/properties/invitation.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs220 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["setting.changed"] !== undefined){
const _errs222 = errors;
if(!(validate_type_ConfigurationData(data["setting.changed"], {instancePath:instancePath+"/setting.changed",parentData:data,parentDataProperty:"setting.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs222 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["setting.deleted"] !== undefined){
const _errs223 = errors;
if(!(validate_type_ConfigurationData(data["setting.deleted"], {instancePath:instancePath+"/setting.deleted",parentData:data,parentDataProperty:"setting.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs223 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["project.changed"] !== undefined){
const _errs224 = errors;
if(!(validate_type_ConfigurationData(data["project.changed"], {instancePath:instancePath+"/project.changed",parentData:data,parentDataProperty:"project.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs224 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["project.deleted"] !== undefined){
const _errs225 = errors;
if(!(validate_type_ConfigurationData(data["project.deleted"], {instancePath:instancePath+"/project.deleted",parentData:data,parentDataProperty:"project.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs225 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["skill.changed"] !== undefined){
const _errs226 = errors;
if(!(validate_type_ConfigurationData(data["skill.changed"], {instancePath:instancePath+"/skill.changed",parentData:data,parentDataProperty:"skill.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs226 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["skill.deleted"] !== undefined){
const _errs227 = errors;
if(!(validate_type_ConfigurationData(data["skill.deleted"], {instancePath:instancePath+"/skill.deleted",parentData:data,parentDataProperty:"skill.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs227 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["device.changed"] !== undefined){
const _errs228 = errors;
if(!(validate_type_ConfigurationData(data["device.changed"], {instancePath:instancePath+"/device.changed",parentData:data,parentDataProperty:"device.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs228 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["device.deleted"] !== undefined){
const _errs229 = errors;
if(!(validate_type_ConfigurationData(data["device.deleted"], {instancePath:instancePath+"/device.deleted",parentData:data,parentDataProperty:"device.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs229 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["configuration.changed"] !== undefined){
const _errs230 = errors;
if(!(validate_type_ConfigurationData(data["configuration.changed"], {instancePath:instancePath+"/configuration.changed",parentData:data,parentDataProperty:"configuration.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs230 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["configuration.deleted"] !== undefined){
const _errs231 = errors;
if(!(validate_type_ConfigurationData(data["configuration.deleted"], {instancePath:instancePath+"/configuration.deleted",parentData:data,parentDataProperty:"configuration.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs231 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["configuration.skipped"] !== undefined){
let data106 = data["configuration.skipped"];
const _errs232 = errors;
if(errors === _errs232){
if(data106 && typeof data106 == "object" && !Array.isArray(data106)){
let missing27;
if(((data106.afterRevision === undefined) && (missing27 = "afterRevision")) || ((data106.untilRevision === undefined) && (missing27 = "untilRevision"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/configuration.skipped",schemaPath:"#/properties/configuration.skipped/required",keyword:"required",params:{missingProperty: missing27},message:"must have required property '"+missing27+"'"}];
return false;
}
else {
if(data106.afterRevision !== undefined){
let data107 = data106.afterRevision;
const _errs234 = errors;
const _errs235 = errors;
if(!(((typeof data107 == "number") && (!(data107 % 1) && !isNaN(data107))) && (isFinite(data107)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/configuration.skipped/afterRevision",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs235){
if((typeof data107 == "number") && (isFinite(data107))){
if(data107 < 0 || isNaN(data107)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/configuration.skipped/afterRevision",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid65 = _errs234 === errors;
}
else {
var valid65 = true;
}
if(valid65){
if(data106.untilRevision !== undefined){
let data108 = data106.untilRevision;
const _errs237 = errors;
const _errs238 = errors;
if(!(((typeof data108 == "number") && (!(data108 % 1) && !isNaN(data108))) && (isFinite(data108)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/configuration.skipped/untilRevision",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs238){
if((typeof data108 == "number") && (isFinite(data108))){
if(data108 < 0 || isNaN(data108)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/configuration.skipped/untilRevision",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid65 = _errs237 === errors;
}
else {
var valid65 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/configuration.skipped",schemaPath:"#/properties/configuration.skipped/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs232 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["file.uploaded"] !== undefined){
let data109 = data["file.uploaded"];
const _errs240 = errors;
if(errors === _errs240){
if(data109 && typeof data109 == "object" && !Array.isArray(data109)){
let missing28;
if((((data109.mimeType === undefined) && (missing28 = "mimeType")) || ((data109.size === undefined) && (missing28 = "size"))) || ((data109.hash === undefined) && (missing28 = "hash"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded",schemaPath:"#/properties/file.uploaded/required",keyword:"required",params:{missingProperty: missing28},message:"must have required property '"+missing28+"'"}];
return false;
}
else {
if(data109.mimeType !== undefined){
let data110 = data109.mimeType;
const _errs242 = errors;
if(errors === _errs242){
if(typeof data110 === "string"){
if(data110.length > 127 && func_0044e423799d(data110) > 127){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded/mimeType",schemaPath:"#/properties/file.uploaded/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded/mimeType",schemaPath:"#/properties/file.uploaded/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid68 = _errs242 === errors;
}
else {
var valid68 = true;
}
if(valid68){
if(data109.size !== undefined){
let data111 = data109.size;
const _errs244 = errors;
const _errs245 = errors;
if(!(((typeof data111 == "number") && (!(data111 % 1) && !isNaN(data111))) && (isFinite(data111)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs245){
if((typeof data111 == "number") && (isFinite(data111))){
if(data111 < 0 || isNaN(data111)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid68 = _errs244 === errors;
}
else {
var valid68 = true;
}
if(valid68){
if(data109.hash !== undefined){
let data112 = data109.hash;
const _errs247 = errors;
const _errs248 = errors;
if(errors === _errs248){
if(typeof data112 === "string"){
if(!pattern_c55edb89f249.test(data112)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid68 = _errs247 === errors;
}
else {
var valid68 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.uploaded",schemaPath:"#/properties/file.uploaded/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs240 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["file.deleted"] !== undefined){
let data113 = data["file.deleted"];
const _errs250 = errors;
if(errors === _errs250){
if(!(data113 && typeof data113 == "object" && !Array.isArray(data113))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.deleted",schemaPath:"#/properties/file.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs250 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["file.restored"] !== undefined){
let data114 = data["file.restored"];
const _errs252 = errors;
if(errors === _errs252){
if(!(data114 && typeof data114 == "object" && !Array.isArray(data114))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.restored",schemaPath:"#/properties/file.restored/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs252 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["file.purged"] !== undefined){
let data115 = data["file.purged"];
const _errs254 = errors;
if(errors === _errs254){
if(!(data115 && typeof data115 == "object" && !Array.isArray(data115))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.purged",schemaPath:"#/properties/file.purged/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs254 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["file.signed"] !== undefined){
let data116 = data["file.signed"];
const _errs256 = errors;
if(errors === _errs256){
if(data116 && typeof data116 == "object" && !Array.isArray(data116)){
let missing29;
if((data116.expiresAt === undefined) && (missing29 = "expiresAt")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.signed",schemaPath:"#/properties/file.signed/required",keyword:"required",params:{missingProperty: missing29},message:"must have required property '"+missing29+"'"}];
return false;
}
else {
if(data116.expiresAt !== undefined){
let data117 = data116.expiresAt;
const _errs259 = errors;
if(errors === _errs259){
if(typeof data117 === "string"){
if(!pattern_f1b6aacfe57f.test(data117)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.signed/expiresAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.signed/expiresAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/file.signed",schemaPath:"#/properties/file.signed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs256 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["credits.spent"] !== undefined){
let data118 = data["credits.spent"];
const _errs261 = errors;
if(errors === _errs261){
if(data118 && typeof data118 == "object" && !Array.isArray(data118)){
let missing30;
if(((data118.turnId === undefined) && (missing30 = "turnId")) || ((data118.amount === undefined) && (missing30 = "amount"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.spent",schemaPath:"#/properties/credits.spent/required",keyword:"required",params:{missingProperty: missing30},message:"must have required property '"+missing30+"'"}];
return false;
}
else {
if(data118.turnId !== undefined){
let data119 = data118.turnId;
const _errs263 = errors;
const _errs264 = errors;
if(typeof data119 === "string"){
func_223810ecdb56(data119, data118, "turnId");
}
if(errors === _errs264){
if(typeof data119 === "string"){
if(!pattern_7048d6116204.test(data119)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.spent/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.spent/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid73 = _errs263 === errors;
}
else {
var valid73 = true;
}
if(valid73){
if(data118.amount !== undefined){
let data120 = data118.amount;
const _errs266 = errors;
const _errs267 = errors;
if(errors === _errs267){
if(typeof data120 === "string"){
if(!pattern_be135fba95f1.test(data120)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.spent/amount",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.spent/amount",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid73 = _errs266 === errors;
}
else {
var valid73 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.spent",schemaPath:"#/properties/credits.spent/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs261 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["access.denied"] !== undefined){
let data121 = data["access.denied"];
const _errs269 = errors;
if(errors === _errs269){
if(data121 && typeof data121 == "object" && !Array.isArray(data121)){
let missing31;
if(((data121.action === undefined) && (missing31 = "action")) || ((data121.count === undefined) && (missing31 = "count"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/access.denied",schemaPath:"#/properties/access.denied/required",keyword:"required",params:{missingProperty: missing31},message:"must have required property '"+missing31+"'"}];
return false;
}
else {
if(data121.action !== undefined){
let data122 = data121.action;
const _errs271 = errors;
if(errors === _errs271){
if(typeof data122 === "string"){
if(data122.length > 128 && func_0044e423799d(data122) > 128){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/access.denied/action",schemaPath:"#/properties/access.denied/properties/action/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/access.denied/action",schemaPath:"#/properties/access.denied/properties/action/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid76 = _errs271 === errors;
}
else {
var valid76 = true;
}
if(valid76){
if(data121.count !== undefined){
let data123 = data121.count;
const _errs273 = errors;
const _errs274 = errors;
if(!(((typeof data123 == "number") && (!(data123 % 1) && !isNaN(data123))) && (isFinite(data123)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/access.denied/count",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs274){
if((typeof data123 == "number") && (isFinite(data123))){
if(data123 < 0 || isNaN(data123)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/access.denied/count",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid76 = _errs273 === errors;
}
else {
var valid76 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/access.denied",schemaPath:"#/properties/access.denied/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs269 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["notification.created"] !== undefined){
const _errs276 = errors;
if(!(validate_type_NotificationData(data["notification.created"], {instancePath:instancePath+"/notification.created",parentData:data,parentDataProperty:"notification.created",rootData}))){
vErrors = vErrors === null ? validate_type_NotificationData.errors : vErrors.concat(validate_type_NotificationData.errors);
errors = vErrors.length;
}
var valid0 = _errs276 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["notification.read"] !== undefined){
const _errs277 = errors;
if(!(validate_type_NotificationData(data["notification.read"], {instancePath:instancePath+"/notification.read",parentData:data,parentDataProperty:"notification.read",rootData}))){
vErrors = vErrors === null ? validate_type_NotificationData.errors : vErrors.concat(validate_type_NotificationData.errors);
errors = vErrors.length;
}
var valid0 = _errs277 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["notification.all_read"] !== undefined){
let data126 = data["notification.all_read"];
const _errs278 = errors;
if(errors === _errs278){
if(!(data126 && typeof data126 == "object" && !Array.isArray(data126))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/notification.all_read",schemaPath:"#/properties/notification.all_read/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs278 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["notification.closed"] !== undefined){
let data127 = data["notification.closed"];
const _errs280 = errors;
if(errors === _errs280){
if(data127 && typeof data127 == "object" && !Array.isArray(data127)){
let missing32;
if((data127.key === undefined) && (missing32 = "key")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/notification.closed",schemaPath:"#/properties/notification.closed/required",keyword:"required",params:{missingProperty: missing32},message:"must have required property '"+missing32+"'"}];
return false;
}
else {
if(data127.key !== undefined){
let data128 = data127.key;
const _errs282 = errors;
if(errors === _errs282){
if(typeof data128 === "string"){
if(data128.length > 512 && func_0044e423799d(data128) > 512){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/notification.closed/key",schemaPath:"#/properties/notification.closed/properties/key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/notification.closed/key",schemaPath:"#/properties/notification.closed/properties/key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/notification.closed",schemaPath:"#/properties/notification.closed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs280 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.process_started"] !== undefined){
let data129 = data["session.process_started"];
const _errs284 = errors;
if(errors === _errs284){
if(data129 && typeof data129 == "object" && !Array.isArray(data129)){
let missing33;
if((data129.processId === undefined) && (missing33 = "processId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_started",schemaPath:"#/properties/session.process_started/required",keyword:"required",params:{missingProperty: missing33},message:"must have required property '"+missing33+"'"}];
return false;
}
else {
if(data129.processId !== undefined){
let data130 = data129.processId;
const _errs287 = errors;
if(typeof data130 === "string"){
func_223810ecdb56(data130, data129, "processId");
}
if(errors === _errs287){
if(typeof data130 === "string"){
if(!pattern_7048d6116204.test(data130)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_started/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_started/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_started",schemaPath:"#/properties/session.process_started/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs284 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.process_removed"] !== undefined){
let data131 = data["session.process_removed"];
const _errs289 = errors;
if(errors === _errs289){
if(data131 && typeof data131 == "object" && !Array.isArray(data131)){
let missing34;
if((data131.processId === undefined) && (missing34 = "processId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_removed",schemaPath:"#/properties/session.process_removed/required",keyword:"required",params:{missingProperty: missing34},message:"must have required property '"+missing34+"'"}];
return false;
}
else {
if(data131.processId !== undefined){
let data132 = data131.processId;
const _errs292 = errors;
if(typeof data132 === "string"){
func_223810ecdb56(data132, data131, "processId");
}
if(errors === _errs292){
if(typeof data132 === "string"){
if(!pattern_7048d6116204.test(data132)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_removed/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_removed/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.process_removed",schemaPath:"#/properties/session.process_removed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs289 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["repository.created"] !== undefined){
let data133 = data["repository.created"];
const _errs294 = errors;
if(errors === _errs294){
if(!(data133 && typeof data133 == "object" && !Array.isArray(data133))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/repository.created",schemaPath:"#/properties/repository.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs294 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["repository.changed"] !== undefined){
let data134 = data["repository.changed"];
const _errs296 = errors;
if(errors === _errs296){
if(!(data134 && typeof data134 == "object" && !Array.isArray(data134))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/repository.changed",schemaPath:"#/properties/repository.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs296 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["repository.deleted"] !== undefined){
let data135 = data["repository.deleted"];
const _errs298 = errors;
if(errors === _errs298){
if(!(data135 && typeof data135 == "object" && !Array.isArray(data135))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/repository.deleted",schemaPath:"#/properties/repository.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs298 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["permission_rule.created"] !== undefined){
let data136 = data["permission_rule.created"];
const _errs300 = errors;
if(errors === _errs300){
if(data136 && typeof data136 == "object" && !Array.isArray(data136)){
let missing35;
if((data136.ruleId === undefined) && (missing35 = "ruleId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.created",schemaPath:"#/properties/permission_rule.created/required",keyword:"required",params:{missingProperty: missing35},message:"must have required property '"+missing35+"'"}];
return false;
}
else {
if(data136.ruleId !== undefined){
let data137 = data136.ruleId;
const _errs303 = errors;
if(typeof data137 === "string"){
func_223810ecdb56(data137, data136, "ruleId");
}
if(errors === _errs303){
if(typeof data137 === "string"){
if(!pattern_7048d6116204.test(data137)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.created/ruleId",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.created/ruleId",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.created",schemaPath:"#/properties/permission_rule.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs300 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["permission_rule.applied"] !== undefined){
let data138 = data["permission_rule.applied"];
const _errs305 = errors;
if(errors === _errs305){
if(data138 && typeof data138 == "object" && !Array.isArray(data138)){
let missing36;
if((data138.turnId === undefined) && (missing36 = "turnId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.applied",schemaPath:"#/properties/permission_rule.applied/required",keyword:"required",params:{missingProperty: missing36},message:"must have required property '"+missing36+"'"}];
return false;
}
else {
if(data138.turnId !== undefined){
let data139 = data138.turnId;
const _errs307 = errors;
const _errs308 = errors;
if(typeof data139 === "string"){
func_223810ecdb56(data139, data138, "turnId");
}
if(errors === _errs308){
if(typeof data139 === "string"){
if(!pattern_7048d6116204.test(data139)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.applied/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.applied/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid85 = _errs307 === errors;
}
else {
var valid85 = true;
}
if(valid85){
if(data138.kind !== undefined){
let data140 = data138.kind;
const _errs310 = errors;
if(typeof data140 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.applied/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data140 === "read") || (data140 === "edit")) || (data140 === "delete")) || (data140 === "move")) || (data140 === "search")) || (data140 === "execute")) || (data140 === "think")) || (data140 === "fetch")) || (data140 === "switch_mode")) || (data140 === "other"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.applied/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema_f6ee9c5be26c.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid85 = _errs310 === errors;
}
else {
var valid85 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.applied",schemaPath:"#/properties/permission_rule.applied/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs305 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["permission_rule.deleted"] !== undefined){
let data141 = data["permission_rule.deleted"];
const _errs313 = errors;
if(errors === _errs313){
if(data141 && typeof data141 == "object" && !Array.isArray(data141)){
let missing37;
if((data141.ruleId === undefined) && (missing37 = "ruleId")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.deleted",schemaPath:"#/properties/permission_rule.deleted/required",keyword:"required",params:{missingProperty: missing37},message:"must have required property '"+missing37+"'"}];
return false;
}
else {
if(data141.ruleId !== undefined){
let data142 = data141.ruleId;
const _errs316 = errors;
if(typeof data142 === "string"){
func_223810ecdb56(data142, data141, "ruleId");
}
if(errors === _errs316){
if(typeof data142 === "string"){
if(!pattern_7048d6116204.test(data142)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.deleted/ruleId",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.deleted/ruleId",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/permission_rule.deleted",schemaPath:"#/properties/permission_rule.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs313 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["host_grant.created"] !== undefined){
const _errs318 = errors;
if(!(validate_type_HostGrantEntry(data["host_grant.created"], {instancePath:instancePath+"/host_grant.created",parentData:data,parentDataProperty:"host_grant.created",rootData}))){
vErrors = vErrors === null ? validate_type_HostGrantEntry.errors : vErrors.concat(validate_type_HostGrantEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs318 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["host_grant.deleted"] !== undefined){
const _errs319 = errors;
if(!(validate_type_HostGrantEntry(data["host_grant.deleted"], {instancePath:instancePath+"/host_grant.deleted",parentData:data,parentDataProperty:"host_grant.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_HostGrantEntry.errors : vErrors.concat(validate_type_HostGrantEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs319 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.proposed"] !== undefined){
let data145 = data["pull_request.proposed"];
const _errs320 = errors;
if(errors === _errs320){
if(data145 && typeof data145 == "object" && !Array.isArray(data145)){
let missing38;
if((((((data145.number === undefined) && (missing38 = "number")) || ((data145.commit === undefined) && (missing38 = "commit"))) || ((data145.head === undefined) && (missing38 = "head"))) || ((data145.base === undefined) && (missing38 = "base"))) || ((data145.isNew === undefined) && (missing38 = "isNew"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed",schemaPath:"#/properties/pull_request.proposed/required",keyword:"required",params:{missingProperty: missing38},message:"must have required property '"+missing38+"'"}];
return false;
}
else {
if(data145.number !== undefined){
let data146 = data145.number;
const _errs322 = errors;
if(!(((typeof data146 == "number") && (!(data146 % 1) && !isNaN(data146))) && (isFinite(data146)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/number",schemaPath:"#/properties/pull_request.proposed/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs322){
if((typeof data146 == "number") && (isFinite(data146))){
if(data146 < 1 || isNaN(data146)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/number",schemaPath:"#/properties/pull_request.proposed/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid90 = _errs322 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data145.commit !== undefined){
let data147 = data145.commit;
const _errs324 = errors;
const _errs325 = errors;
if(errors === _errs325){
if(typeof data147 === "string"){
if(!pattern_1401a3e7c43e.test(data147)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid90 = _errs324 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data145.head !== undefined){
let data148 = data145.head;
const _errs327 = errors;
const _errs328 = errors;
if(errors === _errs328){
if(typeof data148 === "string"){
if(data148.length > 250 && func_0044e423799d(data148) > 250){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/head",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data148.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/head",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data148)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/head",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/head",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid90 = _errs327 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data145.base !== undefined){
let data149 = data145.base;
const _errs330 = errors;
const _errs331 = errors;
if(errors === _errs331){
if(typeof data149 === "string"){
if(data149.length > 250 && func_0044e423799d(data149) > 250){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/base",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data149.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/base",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data149)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/base",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/base",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid90 = _errs330 === errors;
}
else {
var valid90 = true;
}
if(valid90){
if(data145.isNew !== undefined){
const _errs333 = errors;
if(typeof data145.isNew !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed/isNew",schemaPath:"#/properties/pull_request.proposed/properties/isNew/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid90 = _errs333 === errors;
}
else {
var valid90 = true;
}
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.proposed",schemaPath:"#/properties/pull_request.proposed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs320 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.merge_requested"] !== undefined){
let data151 = data["pull_request.merge_requested"];
const _errs335 = errors;
if(errors === _errs335){
if(data151 && typeof data151 == "object" && !Array.isArray(data151)){
let missing39;
if(((data151.number === undefined) && (missing39 = "number")) || ((data151.commit === undefined) && (missing39 = "commit"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merge_requested",schemaPath:"#/properties/pull_request.merge_requested/required",keyword:"required",params:{missingProperty: missing39},message:"must have required property '"+missing39+"'"}];
return false;
}
else {
if(data151.number !== undefined){
let data152 = data151.number;
const _errs337 = errors;
if(!(((typeof data152 == "number") && (!(data152 % 1) && !isNaN(data152))) && (isFinite(data152)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merge_requested/number",schemaPath:"#/properties/pull_request.merge_requested/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs337){
if((typeof data152 == "number") && (isFinite(data152))){
if(data152 < 1 || isNaN(data152)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merge_requested/number",schemaPath:"#/properties/pull_request.merge_requested/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid94 = _errs337 === errors;
}
else {
var valid94 = true;
}
if(valid94){
if(data151.commit !== undefined){
let data153 = data151.commit;
const _errs339 = errors;
const _errs340 = errors;
if(errors === _errs340){
if(typeof data153 === "string"){
if(!pattern_1401a3e7c43e.test(data153)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merge_requested/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merge_requested/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid94 = _errs339 === errors;
}
else {
var valid94 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merge_requested",schemaPath:"#/properties/pull_request.merge_requested/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs335 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.merged"] !== undefined){
let data154 = data["pull_request.merged"];
const _errs342 = errors;
if(errors === _errs342){
if(data154 && typeof data154 == "object" && !Array.isArray(data154)){
let missing40;
if((((((data154.number === undefined) && (missing40 = "number")) || ((data154.commit === undefined) && (missing40 = "commit"))) || ((data154.base === undefined) && (missing40 = "base"))) || ((data154.method === undefined) && (missing40 = "method"))) || ((data154.isQueued === undefined) && (missing40 = "isQueued"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged",schemaPath:"#/properties/pull_request.merged/required",keyword:"required",params:{missingProperty: missing40},message:"must have required property '"+missing40+"'"}];
return false;
}
else {
if(data154.number !== undefined){
let data155 = data154.number;
const _errs344 = errors;
if(!(((typeof data155 == "number") && (!(data155 % 1) && !isNaN(data155))) && (isFinite(data155)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/number",schemaPath:"#/properties/pull_request.merged/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs344){
if((typeof data155 == "number") && (isFinite(data155))){
if(data155 < 1 || isNaN(data155)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/number",schemaPath:"#/properties/pull_request.merged/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid96 = _errs344 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data154.commit !== undefined){
let data156 = data154.commit;
const _errs346 = errors;
const _errs347 = errors;
if(errors === _errs347){
if(typeof data156 === "string"){
if(!pattern_1401a3e7c43e.test(data156)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid96 = _errs346 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data154.base !== undefined){
let data157 = data154.base;
const _errs349 = errors;
const _errs350 = errors;
if(errors === _errs350){
if(typeof data157 === "string"){
if(data157.length > 250 && func_0044e423799d(data157) > 250){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/base",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data157.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/base",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data157)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/base",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/base",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid96 = _errs349 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data154.method !== undefined){
let data158 = data154.method;
const _errs352 = errors;
if(typeof data158 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/method",schemaPath:"spec://protocol/#/$defs/MergeMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data158 === "merge") || (data158 === "squash")) || (data158 === "rebase")) || (data158 === "fastForward"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/method",schemaPath:"spec://protocol/#/$defs/MergeMethod/enum",keyword:"enum",params:{allowedValues: schema_a1c15f938a10.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid96 = _errs352 === errors;
}
else {
var valid96 = true;
}
if(valid96){
if(data154.isQueued !== undefined){
const _errs355 = errors;
if(typeof data154.isQueued !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged/isQueued",schemaPath:"#/properties/pull_request.merged/properties/isQueued/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid96 = _errs355 === errors;
}
else {
var valid96 = true;
}
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.merged",schemaPath:"#/properties/pull_request.merged/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs342 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.auto_merge_enabled"] !== undefined){
let data160 = data["pull_request.auto_merge_enabled"];
const _errs357 = errors;
if(errors === _errs357){
if(data160 && typeof data160 == "object" && !Array.isArray(data160)){
let missing41;
if(((((data160.number === undefined) && (missing41 = "number")) || ((data160.commit === undefined) && (missing41 = "commit"))) || ((data160.base === undefined) && (missing41 = "base"))) || ((data160.method === undefined) && (missing41 = "method"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled",schemaPath:"#/properties/pull_request.auto_merge_enabled/required",keyword:"required",params:{missingProperty: missing41},message:"must have required property '"+missing41+"'"}];
return false;
}
else {
if(data160.number !== undefined){
let data161 = data160.number;
const _errs359 = errors;
if(!(((typeof data161 == "number") && (!(data161 % 1) && !isNaN(data161))) && (isFinite(data161)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/number",schemaPath:"#/properties/pull_request.auto_merge_enabled/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs359){
if((typeof data161 == "number") && (isFinite(data161))){
if(data161 < 1 || isNaN(data161)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/number",schemaPath:"#/properties/pull_request.auto_merge_enabled/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid100 = _errs359 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data160.commit !== undefined){
let data162 = data160.commit;
const _errs361 = errors;
const _errs362 = errors;
if(errors === _errs362){
if(typeof data162 === "string"){
if(!pattern_1401a3e7c43e.test(data162)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid100 = _errs361 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data160.base !== undefined){
let data163 = data160.base;
const _errs364 = errors;
const _errs365 = errors;
if(errors === _errs365){
if(typeof data163 === "string"){
if(data163.length > 250 && func_0044e423799d(data163) > 250){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/base",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data163.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/base",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data163)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/base",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/base",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid100 = _errs364 === errors;
}
else {
var valid100 = true;
}
if(valid100){
if(data160.method !== undefined){
let data164 = data160.method;
const _errs367 = errors;
if(typeof data164 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/method",schemaPath:"spec://protocol/#/$defs/MergeMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data164 === "merge") || (data164 === "squash")) || (data164 === "rebase")) || (data164 === "fastForward"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled/method",schemaPath:"spec://protocol/#/$defs/MergeMethod/enum",keyword:"enum",params:{allowedValues: schema_a1c15f938a10.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid100 = _errs367 === errors;
}
else {
var valid100 = true;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_enabled",schemaPath:"#/properties/pull_request.auto_merge_enabled/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs357 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.auto_merge_cancelled"] !== undefined){
let data165 = data["pull_request.auto_merge_cancelled"];
const _errs370 = errors;
if(errors === _errs370){
if(data165 && typeof data165 == "object" && !Array.isArray(data165)){
let missing42;
if((data165.number === undefined) && (missing42 = "number")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_cancelled",schemaPath:"#/properties/pull_request.auto_merge_cancelled/required",keyword:"required",params:{missingProperty: missing42},message:"must have required property '"+missing42+"'"}];
return false;
}
else {
if(data165.number !== undefined){
let data166 = data165.number;
const _errs372 = errors;
if(!(((typeof data166 == "number") && (!(data166 % 1) && !isNaN(data166))) && (isFinite(data166)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_cancelled/number",schemaPath:"#/properties/pull_request.auto_merge_cancelled/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs372){
if((typeof data166 == "number") && (isFinite(data166))){
if(data166 < 1 || isNaN(data166)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_cancelled/number",schemaPath:"#/properties/pull_request.auto_merge_cancelled/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.auto_merge_cancelled",schemaPath:"#/properties/pull_request.auto_merge_cancelled/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs370 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.found"] !== undefined){
let data167 = data["pull_request.found"];
const _errs374 = errors;
if(errors === _errs374){
if(data167 && typeof data167 == "object" && !Array.isArray(data167)){
let missing43;
if((data167.number === undefined) && (missing43 = "number")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.found",schemaPath:"#/properties/pull_request.found/required",keyword:"required",params:{missingProperty: missing43},message:"must have required property '"+missing43+"'"}];
return false;
}
else {
if(data167.number !== undefined){
let data168 = data167.number;
const _errs376 = errors;
if(!(((typeof data168 == "number") && (!(data168 % 1) && !isNaN(data168))) && (isFinite(data168)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.found/number",schemaPath:"#/properties/pull_request.found/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs376){
if((typeof data168 == "number") && (isFinite(data168))){
if(data168 < 1 || isNaN(data168)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.found/number",schemaPath:"#/properties/pull_request.found/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.found",schemaPath:"#/properties/pull_request.found/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs374 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.replied"] !== undefined){
let data169 = data["pull_request.replied"];
const _errs378 = errors;
if(errors === _errs378){
if(data169 && typeof data169 == "object" && !Array.isArray(data169)){
let missing44;
if(((data169.number === undefined) && (missing44 = "number")) || ((data169.threadId === undefined) && (missing44 = "threadId"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.replied",schemaPath:"#/properties/pull_request.replied/required",keyword:"required",params:{missingProperty: missing44},message:"must have required property '"+missing44+"'"}];
return false;
}
else {
if(data169.number !== undefined){
let data170 = data169.number;
const _errs380 = errors;
if(!(((typeof data170 == "number") && (!(data170 % 1) && !isNaN(data170))) && (isFinite(data170)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.replied/number",schemaPath:"#/properties/pull_request.replied/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs380){
if((typeof data170 == "number") && (isFinite(data170))){
if(data170 < 1 || isNaN(data170)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.replied/number",schemaPath:"#/properties/pull_request.replied/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid106 = _errs380 === errors;
}
else {
var valid106 = true;
}
if(valid106){
if(data169.threadId !== undefined){
let data171 = data169.threadId;
const _errs382 = errors;
const _errs383 = errors;
if(errors === _errs383){
if(typeof data171 === "string"){
if(!pattern_33e7e49a4ba8.test(data171)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.replied/threadId",schemaPath:"spec://protocol/#/$defs/FeedbackId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.replied/threadId",schemaPath:"spec://protocol/#/$defs/FeedbackId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid106 = _errs382 === errors;
}
else {
var valid106 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.replied",schemaPath:"#/properties/pull_request.replied/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs378 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.thread_resolved"] !== undefined){
let data172 = data["pull_request.thread_resolved"];
const _errs385 = errors;
if(errors === _errs385){
if(data172 && typeof data172 == "object" && !Array.isArray(data172)){
let missing45;
if(((data172.number === undefined) && (missing45 = "number")) || ((data172.threadId === undefined) && (missing45 = "threadId"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.thread_resolved",schemaPath:"#/properties/pull_request.thread_resolved/required",keyword:"required",params:{missingProperty: missing45},message:"must have required property '"+missing45+"'"}];
return false;
}
else {
if(data172.number !== undefined){
let data173 = data172.number;
const _errs387 = errors;
if(!(((typeof data173 == "number") && (!(data173 % 1) && !isNaN(data173))) && (isFinite(data173)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.thread_resolved/number",schemaPath:"#/properties/pull_request.thread_resolved/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs387){
if((typeof data173 == "number") && (isFinite(data173))){
if(data173 < 1 || isNaN(data173)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.thread_resolved/number",schemaPath:"#/properties/pull_request.thread_resolved/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid108 = _errs387 === errors;
}
else {
var valid108 = true;
}
if(valid108){
if(data172.threadId !== undefined){
let data174 = data172.threadId;
const _errs389 = errors;
const _errs390 = errors;
if(errors === _errs390){
if(typeof data174 === "string"){
if(!pattern_33e7e49a4ba8.test(data174)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.thread_resolved/threadId",schemaPath:"spec://protocol/#/$defs/FeedbackId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.thread_resolved/threadId",schemaPath:"spec://protocol/#/$defs/FeedbackId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid108 = _errs389 === errors;
}
else {
var valid108 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.thread_resolved",schemaPath:"#/properties/pull_request.thread_resolved/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs385 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.review_requested"] !== undefined){
let data175 = data["pull_request.review_requested"];
const _errs392 = errors;
if(errors === _errs392){
if(data175 && typeof data175 == "object" && !Array.isArray(data175)){
let missing46;
if(((data175.number === undefined) && (missing46 = "number")) || ((data175.reviewers === undefined) && (missing46 = "reviewers"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested",schemaPath:"#/properties/pull_request.review_requested/required",keyword:"required",params:{missingProperty: missing46},message:"must have required property '"+missing46+"'"}];
return false;
}
else {
if(data175.number !== undefined){
let data176 = data175.number;
const _errs394 = errors;
if(!(((typeof data176 == "number") && (!(data176 % 1) && !isNaN(data176))) && (isFinite(data176)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/number",schemaPath:"#/properties/pull_request.review_requested/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs394){
if((typeof data176 == "number") && (isFinite(data176))){
if(data176 < 1 || isNaN(data176)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/number",schemaPath:"#/properties/pull_request.review_requested/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid110 = _errs394 === errors;
}
else {
var valid110 = true;
}
if(valid110){
if(data175.reviewers !== undefined){
let data177 = data175.reviewers;
const _errs396 = errors;
if(errors === _errs396){
if(Array.isArray(data177)){
if(data177.length > 15){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/reviewers",schemaPath:"#/properties/pull_request.review_requested/properties/reviewers/maxItems",keyword:"maxItems",params:{limit: 15},message:"must NOT have more than 15 items"}];
return false;
}
else {
var valid111 = true;
const len0 = data177.length;
for(let i0=0; i0<len0; i0++){
let data178 = data177[i0];
const _errs398 = errors;
const _errs399 = errors;
if(errors === _errs399){
if(typeof data178 === "string"){
if(data178.length > 255 && func_0044e423799d(data178) > 255){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/reviewers/" + i0,schemaPath:"spec://protocol/#/$defs/ReviewerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(!pattern_687decad65c9.test(data178)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/reviewers/" + i0,schemaPath:"spec://protocol/#/$defs/ReviewerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^\\s/]+(/[^\\s/]+)?$\""}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/reviewers/" + i0,schemaPath:"spec://protocol/#/$defs/ReviewerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid111 = _errs398 === errors;
if(!valid111){
break;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested/reviewers",schemaPath:"#/properties/pull_request.review_requested/properties/reviewers/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid110 = _errs396 === errors;
}
else {
var valid110 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.review_requested",schemaPath:"#/properties/pull_request.review_requested/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs392 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.checks_restarted"] !== undefined){
let data179 = data["pull_request.checks_restarted"];
const _errs401 = errors;
if(errors === _errs401){
if(data179 && typeof data179 == "object" && !Array.isArray(data179)){
let missing47;
if((((data179.number === undefined) && (missing47 = "number")) || ((data179.commit === undefined) && (missing47 = "commit"))) || ((data179.checks === undefined) && (missing47 = "checks"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted",schemaPath:"#/properties/pull_request.checks_restarted/required",keyword:"required",params:{missingProperty: missing47},message:"must have required property '"+missing47+"'"}];
return false;
}
else {
if(data179.number !== undefined){
let data180 = data179.number;
const _errs403 = errors;
if(!(((typeof data180 == "number") && (!(data180 % 1) && !isNaN(data180))) && (isFinite(data180)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted/number",schemaPath:"#/properties/pull_request.checks_restarted/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs403){
if((typeof data180 == "number") && (isFinite(data180))){
if(data180 < 1 || isNaN(data180)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted/number",schemaPath:"#/properties/pull_request.checks_restarted/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid113 = _errs403 === errors;
}
else {
var valid113 = true;
}
if(valid113){
if(data179.commit !== undefined){
let data181 = data179.commit;
const _errs405 = errors;
const _errs406 = errors;
if(errors === _errs406){
if(typeof data181 === "string"){
if(!pattern_1401a3e7c43e.test(data181)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid113 = _errs405 === errors;
}
else {
var valid113 = true;
}
if(valid113){
if(data179.checks !== undefined){
let data182 = data179.checks;
const _errs408 = errors;
const _errs409 = errors;
if(!(((typeof data182 == "number") && (!(data182 % 1) && !isNaN(data182))) && (isFinite(data182)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted/checks",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs409){
if((typeof data182 == "number") && (isFinite(data182))){
if(data182 < 0 || isNaN(data182)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted/checks",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid113 = _errs408 === errors;
}
else {
var valid113 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.checks_restarted",schemaPath:"#/properties/pull_request.checks_restarted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs401 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.branch_deleted"] !== undefined){
let data183 = data["pull_request.branch_deleted"];
const _errs411 = errors;
if(errors === _errs411){
if(data183 && typeof data183 == "object" && !Array.isArray(data183)){
let missing48;
if((((data183.number === undefined) && (missing48 = "number")) || ((data183.commit === undefined) && (missing48 = "commit"))) || ((data183.head === undefined) && (missing48 = "head"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted",schemaPath:"#/properties/pull_request.branch_deleted/required",keyword:"required",params:{missingProperty: missing48},message:"must have required property '"+missing48+"'"}];
return false;
}
else {
if(data183.number !== undefined){
let data184 = data183.number;
const _errs413 = errors;
if(!(((typeof data184 == "number") && (!(data184 % 1) && !isNaN(data184))) && (isFinite(data184)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/number",schemaPath:"#/properties/pull_request.branch_deleted/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs413){
if((typeof data184 == "number") && (isFinite(data184))){
if(data184 < 1 || isNaN(data184)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/number",schemaPath:"#/properties/pull_request.branch_deleted/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid116 = _errs413 === errors;
}
else {
var valid116 = true;
}
if(valid116){
if(data183.commit !== undefined){
let data185 = data183.commit;
const _errs415 = errors;
const _errs416 = errors;
if(errors === _errs416){
if(typeof data185 === "string"){
if(!pattern_1401a3e7c43e.test(data185)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid116 = _errs415 === errors;
}
else {
var valid116 = true;
}
if(valid116){
if(data183.head !== undefined){
let data186 = data183.head;
const _errs418 = errors;
const _errs419 = errors;
if(errors === _errs419){
if(typeof data186 === "string"){
if(data186.length > 250 && func_0044e423799d(data186) > 250){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/head",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data186.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/head",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data186)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/head",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted/head",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid116 = _errs418 === errors;
}
else {
var valid116 = true;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/pull_request.branch_deleted",schemaPath:"#/properties/pull_request.branch_deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs411 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["branch.renamed"] !== undefined){
let data187 = data["branch.renamed"];
const _errs421 = errors;
if(errors === _errs421){
if(data187 && typeof data187 == "object" && !Array.isArray(data187)){
let missing49;
if((data187.name === undefined) && (missing49 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/branch.renamed",schemaPath:"#/properties/branch.renamed/required",keyword:"required",params:{missingProperty: missing49},message:"must have required property '"+missing49+"'"}];
return false;
}
else {
if(data187.name !== undefined){
let data188 = data187.name;
const _errs424 = errors;
if(errors === _errs424){
if(typeof data188 === "string"){
if(data188.length > 250 && func_0044e423799d(data188) > 250){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/branch.renamed/name",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data188.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/branch.renamed/name",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data188)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/branch.renamed/name",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/branch.renamed/name",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/branch.renamed",schemaPath:"#/properties/branch.renamed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs421 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comparison.created"] !== undefined){
const _errs426 = errors;
if(!(validate_type_ComparisonEntry(data["comparison.created"], {instancePath:instancePath+"/comparison.created",parentData:data,parentDataProperty:"comparison.created",rootData}))){
vErrors = vErrors === null ? validate_type_ComparisonEntry.errors : vErrors.concat(validate_type_ComparisonEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs426 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comparison.ready"] !== undefined){
const _errs427 = errors;
if(!(validate_type_ComparisonEntry(data["comparison.ready"], {instancePath:instancePath+"/comparison.ready",parentData:data,parentDataProperty:"comparison.ready",rootData}))){
vErrors = vErrors === null ? validate_type_ComparisonEntry.errors : vErrors.concat(validate_type_ComparisonEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs427 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comparison.feedback_sent"] !== undefined){
const _errs428 = errors;
if(!(validate_type_AttemptEntry(data["comparison.feedback_sent"], {instancePath:instancePath+"/comparison.feedback_sent",parentData:data,parentDataProperty:"comparison.feedback_sent",rootData}))){
vErrors = vErrors === null ? validate_type_AttemptEntry.errors : vErrors.concat(validate_type_AttemptEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs428 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comparison.retested"] !== undefined){
const _errs429 = errors;
if(!(validate_type_ComparisonEntry(data["comparison.retested"], {instancePath:instancePath+"/comparison.retested",parentData:data,parentDataProperty:"comparison.retested",rootData}))){
vErrors = vErrors === null ? validate_type_ComparisonEntry.errors : vErrors.concat(validate_type_ComparisonEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs429 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comparison.kept"] !== undefined){
const _errs430 = errors;
if(!(validate_type_AttemptEntry(data["comparison.kept"], {instancePath:instancePath+"/comparison.kept",parentData:data,parentDataProperty:"comparison.kept",rootData}))){
vErrors = vErrors === null ? validate_type_AttemptEntry.errors : vErrors.concat(validate_type_AttemptEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs430 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comparison.stopped"] !== undefined){
const _errs431 = errors;
if(!(validate_type_ComparisonEntry(data["comparison.stopped"], {instancePath:instancePath+"/comparison.stopped",parentData:data,parentDataProperty:"comparison.stopped",rootData}))){
vErrors = vErrors === null ? validate_type_ComparisonEntry.errors : vErrors.concat(validate_type_ComparisonEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs431 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.created"] !== undefined){
const _errs432 = errors;
if(!(validate_type_ReviewEntry(data["review.created"], {instancePath:instancePath+"/review.created",parentData:data,parentDataProperty:"review.created",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs432 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.ready"] !== undefined){
const _errs433 = errors;
if(!(validate_type_ReviewEntry(data["review.ready"], {instancePath:instancePath+"/review.ready",parentData:data,parentDataProperty:"review.ready",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs433 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.failed"] !== undefined){
const _errs434 = errors;
if(!(validate_type_ReviewEntry(data["review.failed"], {instancePath:instancePath+"/review.failed",parentData:data,parentDataProperty:"review.failed",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs434 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.changed"] !== undefined){
const _errs435 = errors;
if(!(validate_type_ReviewEntry(data["review.changed"], {instancePath:instancePath+"/review.changed",parentData:data,parentDataProperty:"review.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs435 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.sent"] !== undefined){
const _errs436 = errors;
if(!(validate_type_ReviewEntry(data["review.sent"], {instancePath:instancePath+"/review.sent",parentData:data,parentDataProperty:"review.sent",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs436 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.retested"] !== undefined){
const _errs437 = errors;
if(!(validate_type_ReviewEntry(data["review.retested"], {instancePath:instancePath+"/review.retested",parentData:data,parentDataProperty:"review.retested",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs437 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["review.stopped"] !== undefined){
const _errs438 = errors;
if(!(validate_type_ReviewEntry(data["review.stopped"], {instancePath:instancePath+"/review.stopped",parentData:data,parentDataProperty:"review.stopped",rootData}))){
vErrors = vErrors === null ? validate_type_ReviewEntry.errors : vErrors.concat(validate_type_ReviewEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs438 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["session.tests_started"] !== undefined){
let data202 = data["session.tests_started"];
const _errs439 = errors;
if(errors === _errs439){
if(data202 && typeof data202 == "object" && !Array.isArray(data202)){
let missing50;
if((data202.tree === undefined) && (missing50 = "tree")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.tests_started",schemaPath:"#/properties/session.tests_started/required",keyword:"required",params:{missingProperty: missing50},message:"must have required property '"+missing50+"'"}];
return false;
}
else {
if(data202.tree !== undefined){
let data203 = data202.tree;
const _errs442 = errors;
if(errors === _errs442){
if(typeof data203 === "string"){
if(!pattern_1401a3e7c43e.test(data203)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.tests_started/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.tests_started/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/session.tests_started",schemaPath:"#/properties/session.tests_started/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs439 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.created"] !== undefined){
const _errs444 = errors;
if(!(validate_type_LandingEntry(data["landing.created"], {instancePath:instancePath+"/landing.created",parentData:data,parentDataProperty:"landing.created",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs444 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.held"] !== undefined){
const _errs445 = errors;
if(!(validate_type_LandingEntry(data["landing.held"], {instancePath:instancePath+"/landing.held",parentData:data,parentDataProperty:"landing.held",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs445 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.waiting"] !== undefined){
const _errs446 = errors;
if(!(validate_type_LandingEntry(data["landing.waiting"], {instancePath:instancePath+"/landing.waiting",parentData:data,parentDataProperty:"landing.waiting",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs446 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.retried"] !== undefined){
const _errs447 = errors;
if(!(validate_type_LandingEntry(data["landing.retried"], {instancePath:instancePath+"/landing.retried",parentData:data,parentDataProperty:"landing.retried",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs447 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.resumed"] !== undefined){
const _errs448 = errors;
if(!(validate_type_LandingEntry(data["landing.resumed"], {instancePath:instancePath+"/landing.resumed",parentData:data,parentDataProperty:"landing.resumed",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs448 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.approved"] !== undefined){
const _errs449 = errors;
if(!(validate_type_LandingEntry(data["landing.approved"], {instancePath:instancePath+"/landing.approved",parentData:data,parentDataProperty:"landing.approved",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs449 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.rejected"] !== undefined){
const _errs450 = errors;
if(!(validate_type_LandingEntry(data["landing.rejected"], {instancePath:instancePath+"/landing.rejected",parentData:data,parentDataProperty:"landing.rejected",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs450 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.reviewer_chosen"] !== undefined){
const _errs451 = errors;
if(!(validate_type_LandingEntry(data["landing.reviewer_chosen"], {instancePath:instancePath+"/landing.reviewer_chosen",parentData:data,parentDataProperty:"landing.reviewer_chosen",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs451 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.landed"] !== undefined){
const _errs452 = errors;
if(!(validate_type_LandingEntry(data["landing.landed"], {instancePath:instancePath+"/landing.landed",parentData:data,parentDataProperty:"landing.landed",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs452 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.ready"] !== undefined){
const _errs453 = errors;
if(!(validate_type_LandingEntry(data["landing.ready"], {instancePath:instancePath+"/landing.ready",parentData:data,parentDataProperty:"landing.ready",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs453 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["landing.stopped"] !== undefined){
const _errs454 = errors;
if(!(validate_type_LandingEntry(data["landing.stopped"], {instancePath:instancePath+"/landing.stopped",parentData:data,parentDataProperty:"landing.stopped",rootData}))){
vErrors = vErrors === null ? validate_type_LandingEntry.errors : vErrors.concat(validate_type_LandingEntry.errors);
errors = vErrors.length;
}
var valid0 = _errs454 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["agent.changed"] !== undefined){
let data215 = data["agent.changed"];
const _errs455 = errors;
if(errors === _errs455){
if(data215 && typeof data215 == "object" && !Array.isArray(data215)){
let missing51;
if((data215.agentType === undefined) && (missing51 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.changed",schemaPath:"#/properties/agent.changed/required",keyword:"required",params:{missingProperty: missing51},message:"must have required property '"+missing51+"'"}];
return false;
}
else {
if(data215.agentType !== undefined){
let data216 = data215.agentType;
const _errs458 = errors;
if(errors === _errs458){
if(typeof data216 === "string"){
if(data216.length > 64 && func_0044e423799d(data216) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.changed/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data216.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.changed/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data216)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.changed/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.changed/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.changed",schemaPath:"#/properties/agent.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs455 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["agent.deleted"] !== undefined){
let data217 = data["agent.deleted"];
const _errs460 = errors;
if(errors === _errs460){
if(data217 && typeof data217 == "object" && !Array.isArray(data217)){
let missing52;
if((data217.agentType === undefined) && (missing52 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.deleted",schemaPath:"#/properties/agent.deleted/required",keyword:"required",params:{missingProperty: missing52},message:"must have required property '"+missing52+"'"}];
return false;
}
else {
if(data217.agentType !== undefined){
let data218 = data217.agentType;
const _errs463 = errors;
if(errors === _errs463){
if(typeof data218 === "string"){
if(data218.length > 64 && func_0044e423799d(data218) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data218.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data218)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/agent.deleted",schemaPath:"#/properties/agent.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs460 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["mcp_server.changed"] !== undefined){
let data219 = data["mcp_server.changed"];
const _errs465 = errors;
if(errors === _errs465){
if(data219 && typeof data219 == "object" && !Array.isArray(data219)){
let missing53;
if((data219.name === undefined) && (missing53 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.changed",schemaPath:"#/properties/mcp_server.changed/required",keyword:"required",params:{missingProperty: missing53},message:"must have required property '"+missing53+"'"}];
return false;
}
else {
if(data219.name !== undefined){
let data220 = data219.name;
const _errs468 = errors;
if(errors === _errs468){
if(typeof data220 === "string"){
if(data220.length > 64 && func_0044e423799d(data220) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.changed/name",schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data220.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.changed/name",schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data220)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.changed/name",schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.changed/name",schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.changed",schemaPath:"#/properties/mcp_server.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs465 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["mcp_server.deleted"] !== undefined){
let data221 = data["mcp_server.deleted"];
const _errs470 = errors;
if(errors === _errs470){
if(data221 && typeof data221 == "object" && !Array.isArray(data221)){
let missing54;
if((data221.name === undefined) && (missing54 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.deleted",schemaPath:"#/properties/mcp_server.deleted/required",keyword:"required",params:{missingProperty: missing54},message:"must have required property '"+missing54+"'"}];
return false;
}
else {
if(data221.name !== undefined){
let data222 = data221.name;
const _errs473 = errors;
if(errors === _errs473){
if(typeof data222 === "string"){
if(data222.length > 64 && func_0044e423799d(data222) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data222.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data222)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_server.deleted",schemaPath:"#/properties/mcp_server.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs470 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["mcp_connection.started"] !== undefined){
let data223 = data["mcp_connection.started"];
const _errs475 = errors;
if(errors === _errs475){
if(data223 && typeof data223 == "object" && !Array.isArray(data223)){
let missing55;
if((data223.name === undefined) && (missing55 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.started",schemaPath:"#/properties/mcp_connection.started/required",keyword:"required",params:{missingProperty: missing55},message:"must have required property '"+missing55+"'"}];
return false;
}
else {
if(data223.name !== undefined){
let data224 = data223.name;
const _errs478 = errors;
if(errors === _errs478){
if(typeof data224 === "string"){
if(data224.length > 64 && func_0044e423799d(data224) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.started/name",schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data224.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.started/name",schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data224)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.started/name",schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.started/name",schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.started",schemaPath:"#/properties/mcp_connection.started/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs475 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["mcp_connection.created"] !== undefined){
let data225 = data["mcp_connection.created"];
const _errs480 = errors;
if(errors === _errs480){
if(data225 && typeof data225 == "object" && !Array.isArray(data225)){
let missing56;
if((data225.name === undefined) && (missing56 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.created",schemaPath:"#/properties/mcp_connection.created/required",keyword:"required",params:{missingProperty: missing56},message:"must have required property '"+missing56+"'"}];
return false;
}
else {
if(data225.name !== undefined){
let data226 = data225.name;
const _errs483 = errors;
if(errors === _errs483){
if(typeof data226 === "string"){
if(data226.length > 64 && func_0044e423799d(data226) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.created/name",schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data226.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.created/name",schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data226)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.created/name",schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.created/name",schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.created",schemaPath:"#/properties/mcp_connection.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs480 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["mcp_connection.deleted"] !== undefined){
let data227 = data["mcp_connection.deleted"];
const _errs485 = errors;
if(errors === _errs485){
if(data227 && typeof data227 == "object" && !Array.isArray(data227)){
let missing57;
if((data227.name === undefined) && (missing57 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.deleted",schemaPath:"#/properties/mcp_connection.deleted/required",keyword:"required",params:{missingProperty: missing57},message:"must have required property '"+missing57+"'"}];
return false;
}
else {
if(data227.name !== undefined){
let data228 = data227.name;
const _errs488 = errors;
if(errors === _errs488){
if(typeof data228 === "string"){
if(data228.length > 64 && func_0044e423799d(data228) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data228.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data228)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.deleted/name",schemaPath:"spec://protocol/#/$defs/McpServerName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/mcp_connection.deleted",schemaPath:"#/properties/mcp_connection.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs485 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["member.erased"] !== undefined){
let data229 = data["member.erased"];
const _errs490 = errors;
if(errors === _errs490){
if(!(data229 && typeof data229 == "object" && !Array.isArray(data229))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/member.erased",schemaPath:"#/properties/member.erased/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs490 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["room.changed"] !== undefined){
const _errs492 = errors;
if(!(validate_type_ConfigurationData(data["room.changed"], {instancePath:instancePath+"/room.changed",parentData:data,parentDataProperty:"room.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs492 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["room.deleted"] !== undefined){
const _errs493 = errors;
if(!(validate_type_ConfigurationData(data["room.deleted"], {instancePath:instancePath+"/room.deleted",parentData:data,parentDataProperty:"room.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs493 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["visitor.revoked"] !== undefined){
const _errs494 = errors;
if(!(validate_type_RoomTokenRevocation(data["visitor.revoked"], {instancePath:instancePath+"/visitor.revoked",parentData:data,parentDataProperty:"visitor.revoked",rootData}))){
vErrors = vErrors === null ? validate_type_RoomTokenRevocation.errors : vErrors.concat(validate_type_RoomTokenRevocation.errors);
errors = vErrors.length;
}
var valid0 = _errs494 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["api_key.created"] !== undefined){
let data233 = data["api_key.created"];
const _errs495 = errors;
if(errors === _errs495){
if(!(data233 && typeof data233 == "object" && !Array.isArray(data233))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/api_key.created",schemaPath:"#/properties/api_key.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs495 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["api_key.changed"] !== undefined){
let data234 = data["api_key.changed"];
const _errs497 = errors;
if(errors === _errs497){
if(!(data234 && typeof data234 == "object" && !Array.isArray(data234))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/api_key.changed",schemaPath:"#/properties/api_key.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs497 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["api_key.rotated"] !== undefined){
let data235 = data["api_key.rotated"];
const _errs499 = errors;
if(errors === _errs499){
if(!(data235 && typeof data235 == "object" && !Array.isArray(data235))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/api_key.rotated",schemaPath:"#/properties/api_key.rotated/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs499 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["api_key.deleted"] !== undefined){
let data236 = data["api_key.deleted"];
const _errs501 = errors;
if(errors === _errs501){
if(!(data236 && typeof data236 == "object" && !Array.isArray(data236))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/api_key.deleted",schemaPath:"#/properties/api_key.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs501 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["role.created"] !== undefined){
let data237 = data["role.created"];
const _errs503 = errors;
if(errors === _errs503){
if(!(data237 && typeof data237 == "object" && !Array.isArray(data237))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/role.created",schemaPath:"#/properties/role.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs503 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["role.changed"] !== undefined){
let data238 = data["role.changed"];
const _errs505 = errors;
if(errors === _errs505){
if(!(data238 && typeof data238 == "object" && !Array.isArray(data238))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/role.changed",schemaPath:"#/properties/role.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs505 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["role.deleted"] !== undefined){
let data239 = data["role.deleted"];
const _errs507 = errors;
if(errors === _errs507){
if(!(data239 && typeof data239 == "object" && !Array.isArray(data239))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/role.deleted",schemaPath:"#/properties/role.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs507 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["job.dead"] !== undefined){
const _errs509 = errors;
if(!(validate_type_JobEntryData(data["job.dead"], {instancePath:instancePath+"/job.dead",parentData:data,parentDataProperty:"job.dead",rootData}))){
vErrors = vErrors === null ? validate_type_JobEntryData.errors : vErrors.concat(validate_type_JobEntryData.errors);
errors = vErrors.length;
}
var valid0 = _errs509 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["job.cancelled"] !== undefined){
const _errs510 = errors;
if(!(validate_type_JobEntryData(data["job.cancelled"], {instancePath:instancePath+"/job.cancelled",parentData:data,parentDataProperty:"job.cancelled",rootData}))){
vErrors = vErrors === null ? validate_type_JobEntryData.errors : vErrors.concat(validate_type_JobEntryData.errors);
errors = vErrors.length;
}
var valid0 = _errs510 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["job.retried"] !== undefined){
const _errs511 = errors;
if(!(validate_type_JobEntryData(data["job.retried"], {instancePath:instancePath+"/job.retried",parentData:data,parentDataProperty:"job.retried",rootData}))){
vErrors = vErrors === null ? validate_type_JobEntryData.errors : vErrors.concat(validate_type_JobEntryData.errors);
errors = vErrors.length;
}
var valid0 = _errs511 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["sign_in_provider.created"] !== undefined){
let data243 = data["sign_in_provider.created"];
const _errs512 = errors;
if(errors === _errs512){
if(!(data243 && typeof data243 == "object" && !Array.isArray(data243))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/sign_in_provider.created",schemaPath:"#/properties/sign_in_provider.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs512 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["sign_in_provider.changed"] !== undefined){
let data244 = data["sign_in_provider.changed"];
const _errs514 = errors;
if(errors === _errs514){
if(!(data244 && typeof data244 == "object" && !Array.isArray(data244))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/sign_in_provider.changed",schemaPath:"#/properties/sign_in_provider.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs514 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["sign_in_provider.deleted"] !== undefined){
let data245 = data["sign_in_provider.deleted"];
const _errs516 = errors;
if(errors === _errs516){
if(!(data245 && typeof data245 == "object" && !Array.isArray(data245))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/sign_in_provider.deleted",schemaPath:"#/properties/sign_in_provider.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs516 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["directory_user.created"] !== undefined){
let data246 = data["directory_user.created"];
const _errs518 = errors;
if(errors === _errs518){
if(!(data246 && typeof data246 == "object" && !Array.isArray(data246))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/directory_user.created",schemaPath:"#/properties/directory_user.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs518 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["directory_user.changed"] !== undefined){
let data247 = data["directory_user.changed"];
const _errs520 = errors;
if(errors === _errs520){
if(!(data247 && typeof data247 == "object" && !Array.isArray(data247))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/directory_user.changed",schemaPath:"#/properties/directory_user.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs520 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["directory_user.deleted"] !== undefined){
let data248 = data["directory_user.deleted"];
const _errs522 = errors;
if(errors === _errs522){
if(!(data248 && typeof data248 == "object" && !Array.isArray(data248))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/directory_user.deleted",schemaPath:"#/properties/directory_user.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs522 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["directory_group.created"] !== undefined){
let data249 = data["directory_group.created"];
const _errs524 = errors;
if(errors === _errs524){
if(!(data249 && typeof data249 == "object" && !Array.isArray(data249))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/directory_group.created",schemaPath:"#/properties/directory_group.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs524 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["directory_group.changed"] !== undefined){
let data250 = data["directory_group.changed"];
const _errs526 = errors;
if(errors === _errs526){
if(!(data250 && typeof data250 == "object" && !Array.isArray(data250))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/directory_group.changed",schemaPath:"#/properties/directory_group.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs526 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["directory_group.deleted"] !== undefined){
let data251 = data["directory_group.deleted"];
const _errs528 = errors;
if(errors === _errs528){
if(!(data251 && typeof data251 == "object" && !Array.isArray(data251))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/directory_group.deleted",schemaPath:"#/properties/directory_group.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs528 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["credential.changed"] !== undefined){
const _errs530 = errors;
if(!(validate_type_ConfigurationData(data["credential.changed"], {instancePath:instancePath+"/credential.changed",parentData:data,parentDataProperty:"credential.changed",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs530 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["credential.deleted"] !== undefined){
const _errs531 = errors;
if(!(validate_type_ConfigurationData(data["credential.deleted"], {instancePath:instancePath+"/credential.deleted",parentData:data,parentDataProperty:"credential.deleted",rootData}))){
vErrors = vErrors === null ? validate_type_ConfigurationData.errors : vErrors.concat(validate_type_ConfigurationData.errors);
errors = vErrors.length;
}
var valid0 = _errs531 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["credential.key_rotated"] !== undefined){
let data254 = data["credential.key_rotated"];
const _errs532 = errors;
if(errors === _errs532){
if(data254 && typeof data254 == "object" && !Array.isArray(data254)){
let missing58;
if(((data254.keyId === undefined) && (missing58 = "keyId")) || ((data254.count === undefined) && (missing58 = "count"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated",schemaPath:"#/properties/credential.key_rotated/required",keyword:"required",params:{missingProperty: missing58},message:"must have required property '"+missing58+"'"}];
return false;
}
else {
if(data254.keyId !== undefined){
let data255 = data254.keyId;
const _errs534 = errors;
const _errs535 = errors;
if(errors === _errs535){
if(typeof data255 === "string"){
if(data255.length > 64 && func_0044e423799d(data255) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated/keyId",schemaPath:"spec://protocol/#/$defs/EncryptionKeyId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data255.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated/keyId",schemaPath:"spec://protocol/#/$defs/EncryptionKeyId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated/keyId",schemaPath:"spec://protocol/#/$defs/EncryptionKeyId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid137 = _errs534 === errors;
}
else {
var valid137 = true;
}
if(valid137){
if(data254.count !== undefined){
let data256 = data254.count;
const _errs537 = errors;
const _errs538 = errors;
if(!(((typeof data256 == "number") && (!(data256 % 1) && !isNaN(data256))) && (isFinite(data256)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated/count",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs538){
if((typeof data256 == "number") && (isFinite(data256))){
if(data256 < 0 || isNaN(data256)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated/count",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid137 = _errs537 === errors;
}
else {
var valid137 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credential.key_rotated",schemaPath:"#/properties/credential.key_rotated/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs532 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["personal_credential.changed"] !== undefined){
let data257 = data["personal_credential.changed"];
const _errs540 = errors;
if(errors === _errs540){
if(data257 && typeof data257 == "object" && !Array.isArray(data257)){
let missing59;
if((data257.name === undefined) && (missing59 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.changed",schemaPath:"#/properties/personal_credential.changed/required",keyword:"required",params:{missingProperty: missing59},message:"must have required property '"+missing59+"'"}];
return false;
}
else {
if(data257.name !== undefined){
let data258 = data257.name;
const _errs543 = errors;
if(errors === _errs543){
if(typeof data258 === "string"){
if(data258.length > 100 && func_0044e423799d(data258) > 100){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.changed/name",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data258.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.changed/name",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data258)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.changed/name",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.changed/name",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.changed",schemaPath:"#/properties/personal_credential.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs540 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["personal_credential.deleted"] !== undefined){
let data259 = data["personal_credential.deleted"];
const _errs545 = errors;
if(errors === _errs545){
if(data259 && typeof data259 == "object" && !Array.isArray(data259)){
let missing60;
if((data259.name === undefined) && (missing60 = "name")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.deleted",schemaPath:"#/properties/personal_credential.deleted/required",keyword:"required",params:{missingProperty: missing60},message:"must have required property '"+missing60+"'"}];
return false;
}
else {
if(data259.name !== undefined){
let data260 = data259.name;
const _errs548 = errors;
if(errors === _errs548){
if(typeof data260 === "string"){
if(data260.length > 100 && func_0044e423799d(data260) > 100){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.deleted/name",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data260.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.deleted/name",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data260)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.deleted/name",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.deleted/name",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_credential.deleted",schemaPath:"#/properties/personal_credential.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs545 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["personal_sign_in.started"] !== undefined){
let data261 = data["personal_sign_in.started"];
const _errs550 = errors;
if(errors === _errs550){
if(data261 && typeof data261 == "object" && !Array.isArray(data261)){
let missing61;
if((data261.agentType === undefined) && (missing61 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.started",schemaPath:"#/properties/personal_sign_in.started/required",keyword:"required",params:{missingProperty: missing61},message:"must have required property '"+missing61+"'"}];
return false;
}
else {
if(data261.agentType !== undefined){
let data262 = data261.agentType;
const _errs553 = errors;
if(errors === _errs553){
if(typeof data262 === "string"){
if(data262.length > 64 && func_0044e423799d(data262) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data262.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data262)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.started/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.started",schemaPath:"#/properties/personal_sign_in.started/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs550 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["personal_sign_in.created"] !== undefined){
let data263 = data["personal_sign_in.created"];
const _errs555 = errors;
if(errors === _errs555){
if(data263 && typeof data263 == "object" && !Array.isArray(data263)){
let missing62;
if((data263.agentType === undefined) && (missing62 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.created",schemaPath:"#/properties/personal_sign_in.created/required",keyword:"required",params:{missingProperty: missing62},message:"must have required property '"+missing62+"'"}];
return false;
}
else {
if(data263.agentType !== undefined){
let data264 = data263.agentType;
const _errs558 = errors;
if(errors === _errs558){
if(typeof data264 === "string"){
if(data264.length > 64 && func_0044e423799d(data264) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data264.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data264)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.created/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.created",schemaPath:"#/properties/personal_sign_in.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs555 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["personal_sign_in.deleted"] !== undefined){
let data265 = data["personal_sign_in.deleted"];
const _errs560 = errors;
if(errors === _errs560){
if(data265 && typeof data265 == "object" && !Array.isArray(data265)){
let missing63;
if((data265.agentType === undefined) && (missing63 = "agentType")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.deleted",schemaPath:"#/properties/personal_sign_in.deleted/required",keyword:"required",params:{missingProperty: missing63},message:"must have required property '"+missing63+"'"}];
return false;
}
else {
if(data265.agentType !== undefined){
let data266 = data265.agentType;
const _errs563 = errors;
if(errors === _errs563){
if(typeof data266 === "string"){
if(data266.length > 64 && func_0044e423799d(data266) > 64){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data266.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data266)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.deleted/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/personal_sign_in.deleted",schemaPath:"#/properties/personal_sign_in.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs560 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["integration.connected"] !== undefined){
let data267 = data["integration.connected"];
const _errs565 = errors;
if(errors === _errs565){
if(!(data267 && typeof data267 == "object" && !Array.isArray(data267))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/integration.connected",schemaPath:"#/properties/integration.connected/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs565 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["integration.changed"] !== undefined){
let data268 = data["integration.changed"];
const _errs567 = errors;
if(errors === _errs567){
if(!(data268 && typeof data268 == "object" && !Array.isArray(data268))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/integration.changed",schemaPath:"#/properties/integration.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs567 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["integration.disconnected"] !== undefined){
let data269 = data["integration.disconnected"];
const _errs569 = errors;
if(errors === _errs569){
if(!(data269 && typeof data269 == "object" && !Array.isArray(data269))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/integration.disconnected",schemaPath:"#/properties/integration.disconnected/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs569 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["issue.created"] !== undefined){
const _errs571 = errors;
if(!(validate_type_GithubItemData(data["issue.created"], {instancePath:instancePath+"/issue.created",parentData:data,parentDataProperty:"issue.created",rootData}))){
vErrors = vErrors === null ? validate_type_GithubItemData.errors : vErrors.concat(validate_type_GithubItemData.errors);
errors = vErrors.length;
}
var valid0 = _errs571 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["comment.created"] !== undefined){
const _errs572 = errors;
if(!(validate_type_GithubItemData(data["comment.created"], {instancePath:instancePath+"/comment.created",parentData:data,parentDataProperty:"comment.created",rootData}))){
vErrors = vErrors === null ? validate_type_GithubItemData.errors : vErrors.concat(validate_type_GithubItemData.errors);
errors = vErrors.length;
}
var valid0 = _errs572 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["pull_request.created"] !== undefined){
const _errs573 = errors;
if(!(validate_type_GithubItemData(data["pull_request.created"], {instancePath:instancePath+"/pull_request.created",parentData:data,parentDataProperty:"pull_request.created",rootData}))){
vErrors = vErrors === null ? validate_type_GithubItemData.errors : vErrors.concat(validate_type_GithubItemData.errors);
errors = vErrors.length;
}
var valid0 = _errs573 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["webhook.created"] !== undefined){
let data273 = data["webhook.created"];
const _errs574 = errors;
if(errors === _errs574){
if(!(data273 && typeof data273 == "object" && !Array.isArray(data273))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.created",schemaPath:"#/properties/webhook.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs574 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["webhook.changed"] !== undefined){
let data274 = data["webhook.changed"];
const _errs576 = errors;
if(errors === _errs576){
if(!(data274 && typeof data274 == "object" && !Array.isArray(data274))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.changed",schemaPath:"#/properties/webhook.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs576 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["webhook.rotated"] !== undefined){
let data275 = data["webhook.rotated"];
const _errs578 = errors;
if(errors === _errs578){
if(!(data275 && typeof data275 == "object" && !Array.isArray(data275))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.rotated",schemaPath:"#/properties/webhook.rotated/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs578 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["webhook.disabled"] !== undefined){
let data276 = data["webhook.disabled"];
const _errs580 = errors;
if(errors === _errs580){
if(data276 && typeof data276 == "object" && !Array.isArray(data276)){
let missing64;
if(((data276.reason === undefined) && (missing64 = "reason")) || ((data276.owner === undefined) && (missing64 = "owner"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled",schemaPath:"#/properties/webhook.disabled/required",keyword:"required",params:{missingProperty: missing64},message:"must have required property '"+missing64+"'"}];
return false;
}
else {
if(data276.reason !== undefined){
let data277 = data276.reason;
const _errs582 = errors;
if(typeof data277 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled/reason",schemaPath:"#/properties/webhook.disabled/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data277 === "gone") || (data277 === "failing"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled/reason",schemaPath:"#/properties/webhook.disabled/properties/reason/enum",keyword:"enum",params:{allowedValues: schema_7e2adf8ba3e6.properties["webhook.disabled"].properties.reason.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid150 = _errs582 === errors;
}
else {
var valid150 = true;
}
if(valid150){
if(data276.owner !== undefined){
let data278 = data276.owner;
const _errs584 = errors;
const _errs585 = errors;
if(errors === _errs585){
if(typeof data278 === "string"){
if(data278.length > 255 && func_0044e423799d(data278) > 255){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled/owner",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data278.length < 1){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled/owner",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled/owner",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid150 = _errs584 === errors;
}
else {
var valid150 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.disabled",schemaPath:"#/properties/webhook.disabled/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs580 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["webhook.tested"] !== undefined){
let data279 = data["webhook.tested"];
const _errs587 = errors;
if(errors === _errs587){
if(!(data279 && typeof data279 == "object" && !Array.isArray(data279))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.tested",schemaPath:"#/properties/webhook.tested/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs587 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["webhook.deleted"] !== undefined){
let data280 = data["webhook.deleted"];
const _errs589 = errors;
if(errors === _errs589){
if(!(data280 && typeof data280 == "object" && !Array.isArray(data280))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/webhook.deleted",schemaPath:"#/properties/webhook.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs589 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["storage.freed"] !== undefined){
let data281 = data["storage.freed"];
const _errs591 = errors;
if(errors === _errs591){
if(data281 && typeof data281 == "object" && !Array.isArray(data281)){
let missing65;
if((data281.freedBytes === undefined) && (missing65 = "freedBytes")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/storage.freed",schemaPath:"#/properties/storage.freed/required",keyword:"required",params:{missingProperty: missing65},message:"must have required property '"+missing65+"'"}];
return false;
}
else {
if(data281.freedBytes !== undefined){
let data282 = data281.freedBytes;
const _errs594 = errors;
if(!(((typeof data282 == "number") && (!(data282 % 1) && !isNaN(data282))) && (isFinite(data282)))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/storage.freed/freedBytes",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs594){
if((typeof data282 == "number") && (isFinite(data282))){
if(data282 < 0 || isNaN(data282)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/storage.freed/freedBytes",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/storage.freed",schemaPath:"#/properties/storage.freed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs591 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["credits.granted"] !== undefined){
let data283 = data["credits.granted"];
const _errs596 = errors;
if(errors === _errs596){
if(data283 && typeof data283 == "object" && !Array.isArray(data283)){
let missing66;
if((data283.amount === undefined) && (missing66 = "amount")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.granted",schemaPath:"#/properties/credits.granted/required",keyword:"required",params:{missingProperty: missing66},message:"must have required property '"+missing66+"'"}];
return false;
}
else {
if(data283.amount !== undefined){
let data284 = data283.amount;
const _errs599 = errors;
if(errors === _errs599){
if(typeof data284 === "string"){
if(!pattern_be135fba95f1.test(data284)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.granted/amount",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.granted/amount",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/credits.granted",schemaPath:"#/properties/credits.granted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs596 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["budget.changed"] !== undefined){
let data285 = data["budget.changed"];
const _errs601 = errors;
if(errors === _errs601){
if(!(data285 && typeof data285 == "object" && !Array.isArray(data285))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.changed",schemaPath:"#/properties/budget.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs601 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["budget.exceeded"] !== undefined){
let data286 = data["budget.exceeded"];
const _errs603 = errors;
if(errors === _errs603){
if(data286 && typeof data286 == "object" && !Array.isArray(data286)){
let missing67;
if((data286.period === undefined) && (missing67 = "period")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.exceeded",schemaPath:"#/properties/budget.exceeded/required",keyword:"required",params:{missingProperty: missing67},message:"must have required property '"+missing67+"'"}];
return false;
}
else {
if(data286.period !== undefined){
let data287 = data286.period;
if(typeof data287 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.exceeded/period",schemaPath:"#/properties/budget.exceeded/properties/period/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data287 === "day") || (data287 === "month"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.exceeded/period",schemaPath:"#/properties/budget.exceeded/properties/period/enum",keyword:"enum",params:{allowedValues: schema_7e2adf8ba3e6.properties["budget.exceeded"].properties.period.enum},message:"must be equal to one of the allowed values"}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.exceeded",schemaPath:"#/properties/budget.exceeded/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs603 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["budget.reached"] !== undefined){
let data288 = data["budget.reached"];
const _errs607 = errors;
if(errors === _errs607){
if(data288 && typeof data288 == "object" && !Array.isArray(data288)){
let missing68;
if((data288.period === undefined) && (missing68 = "period")){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.reached",schemaPath:"#/properties/budget.reached/required",keyword:"required",params:{missingProperty: missing68},message:"must have required property '"+missing68+"'"}];
return false;
}
else {
if(data288.period !== undefined){
let data289 = data288.period;
if(typeof data289 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.reached/period",schemaPath:"#/properties/budget.reached/properties/period/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data289 === "day") || (data289 === "month"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.reached/period",schemaPath:"#/properties/budget.reached/properties/period/enum",keyword:"enum",params:{allowedValues: schema_7e2adf8ba3e6.properties["budget.reached"].properties.period.enum},message:"must be equal to one of the allowed values"}];
return false;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/budget.reached",schemaPath:"#/properties/budget.reached/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs607 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation.created"] !== undefined){
let data290 = data["automation.created"];
const _errs611 = errors;
if(errors === _errs611){
if(!(data290 && typeof data290 == "object" && !Array.isArray(data290))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation.created",schemaPath:"#/properties/automation.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs611 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation.changed"] !== undefined){
let data291 = data["automation.changed"];
const _errs613 = errors;
if(errors === _errs613){
if(!(data291 && typeof data291 == "object" && !Array.isArray(data291))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation.changed",schemaPath:"#/properties/automation.changed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs613 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation.paused"] !== undefined){
let data292 = data["automation.paused"];
const _errs615 = errors;
if(errors === _errs615){
if(!(data292 && typeof data292 == "object" && !Array.isArray(data292))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation.paused",schemaPath:"#/properties/automation.paused/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs615 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation.resumed"] !== undefined){
let data293 = data["automation.resumed"];
const _errs617 = errors;
if(errors === _errs617){
if(!(data293 && typeof data293 == "object" && !Array.isArray(data293))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation.resumed",schemaPath:"#/properties/automation.resumed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs617 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation.deleted"] !== undefined){
let data294 = data["automation.deleted"];
const _errs619 = errors;
if(errors === _errs619){
if(!(data294 && typeof data294 == "object" && !Array.isArray(data294))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation.deleted",schemaPath:"#/properties/automation.deleted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs619 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.created"] !== undefined){
let data295 = data["automation_run.created"];
const _errs621 = errors;
if(errors === _errs621){
if(data295 && typeof data295 == "object" && !Array.isArray(data295)){
let missing69;
if(((data295.runId === undefined) && (missing69 = "runId")) || ((data295.cause === undefined) && (missing69 = "cause"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.created",schemaPath:"#/properties/automation_run.created/required",keyword:"required",params:{missingProperty: missing69},message:"must have required property '"+missing69+"'"}];
return false;
}
else {
if(data295.runId !== undefined){
let data296 = data295.runId;
const _errs623 = errors;
const _errs624 = errors;
if(typeof data296 === "string"){
func_223810ecdb56(data296, data295, "runId");
}
if(errors === _errs624){
if(typeof data296 === "string"){
if(!pattern_7048d6116204.test(data296)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.created/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.created/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid158 = _errs623 === errors;
}
else {
var valid158 = true;
}
if(valid158){
if(data295.cause !== undefined){
let data297 = data295.cause;
const _errs626 = errors;
if(typeof data297 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.created/cause",schemaPath:"spec://protocol/#/$defs/RunCause/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data297 === "schedule") || (data297 === "interval")) || (data297 === "event")) || (data297 === "webhook")) || (data297 === "user"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.created/cause",schemaPath:"spec://protocol/#/$defs/RunCause/enum",keyword:"enum",params:{allowedValues: schema_1cc7928049bb.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid158 = _errs626 === errors;
}
else {
var valid158 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.created",schemaPath:"#/properties/automation_run.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs621 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.held"] !== undefined){
let data298 = data["automation_run.held"];
const _errs629 = errors;
if(errors === _errs629){
if(data298 && typeof data298 == "object" && !Array.isArray(data298)){
let missing70;
if(((data298.runId === undefined) && (missing70 = "runId")) || ((data298.heldBy === undefined) && (missing70 = "heldBy"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.held",schemaPath:"#/properties/automation_run.held/required",keyword:"required",params:{missingProperty: missing70},message:"must have required property '"+missing70+"'"}];
return false;
}
else {
if(data298.runId !== undefined){
let data299 = data298.runId;
const _errs631 = errors;
const _errs632 = errors;
if(typeof data299 === "string"){
func_223810ecdb56(data299, data298, "runId");
}
if(errors === _errs632){
if(typeof data299 === "string"){
if(!pattern_7048d6116204.test(data299)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.held/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.held/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid161 = _errs631 === errors;
}
else {
var valid161 = true;
}
if(valid161){
if(data298.heldBy !== undefined){
let data300 = data298.heldBy;
const _errs634 = errors;
if(typeof data300 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.held/heldBy",schemaPath:"spec://protocol/#/$defs/RunHold/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data300 === "pause") || (data300 === "dailyLimit")) || (data300 === "overload"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.held/heldBy",schemaPath:"spec://protocol/#/$defs/RunHold/enum",keyword:"enum",params:{allowedValues: schema_d557c4e0fc15.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid161 = _errs634 === errors;
}
else {
var valid161 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.held",schemaPath:"#/properties/automation_run.held/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs629 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.released"] !== undefined){
const _errs637 = errors;
if(!(validate_type_AutomationRunData(data["automation_run.released"], {instancePath:instancePath+"/automation_run.released",parentData:data,parentDataProperty:"automation_run.released",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationRunData.errors : vErrors.concat(validate_type_AutomationRunData.errors);
errors = vErrors.length;
}
var valid0 = _errs637 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.started"] !== undefined){
const _errs638 = errors;
if(!(validate_type_AutomationRunData(data["automation_run.started"], {instancePath:instancePath+"/automation_run.started",parentData:data,parentDataProperty:"automation_run.started",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationRunData.errors : vErrors.concat(validate_type_AutomationRunData.errors);
errors = vErrors.length;
}
var valid0 = _errs638 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.waiting"] !== undefined){
const _errs639 = errors;
if(!(validate_type_AutomationRunData(data["automation_run.waiting"], {instancePath:instancePath+"/automation_run.waiting",parentData:data,parentDataProperty:"automation_run.waiting",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationRunData.errors : vErrors.concat(validate_type_AutomationRunData.errors);
errors = vErrors.length;
}
var valid0 = _errs639 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.decided"] !== undefined){
let data304 = data["automation_run.decided"];
const _errs640 = errors;
if(errors === _errs640){
if(data304 && typeof data304 == "object" && !Array.isArray(data304)){
let missing71;
if(((data304.runId === undefined) && (missing71 = "runId")) || ((data304.approved === undefined) && (missing71 = "approved"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.decided",schemaPath:"#/properties/automation_run.decided/required",keyword:"required",params:{missingProperty: missing71},message:"must have required property '"+missing71+"'"}];
return false;
}
else {
if(data304.runId !== undefined){
let data305 = data304.runId;
const _errs642 = errors;
const _errs643 = errors;
if(typeof data305 === "string"){
func_223810ecdb56(data305, data304, "runId");
}
if(errors === _errs643){
if(typeof data305 === "string"){
if(!pattern_7048d6116204.test(data305)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.decided/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.decided/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid164 = _errs642 === errors;
}
else {
var valid164 = true;
}
if(valid164){
if(data304.approved !== undefined){
const _errs645 = errors;
if(typeof data304.approved !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.decided/approved",schemaPath:"#/properties/automation_run.decided/properties/approved/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid164 = _errs645 === errors;
}
else {
var valid164 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.decided",schemaPath:"#/properties/automation_run.decided/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs640 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.succeeded"] !== undefined){
const _errs647 = errors;
if(!(validate_type_AutomationRunData(data["automation_run.succeeded"], {instancePath:instancePath+"/automation_run.succeeded",parentData:data,parentDataProperty:"automation_run.succeeded",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationRunData.errors : vErrors.concat(validate_type_AutomationRunData.errors);
errors = vErrors.length;
}
var valid0 = _errs647 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.posted"] !== undefined){
let data308 = data["automation_run.posted"];
const _errs648 = errors;
if(errors === _errs648){
if(data308 && typeof data308 == "object" && !Array.isArray(data308)){
let missing72;
if(((data308.runId === undefined) && (missing72 = "runId")) || ((data308.url === undefined) && (missing72 = "url"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.posted",schemaPath:"#/properties/automation_run.posted/required",keyword:"required",params:{missingProperty: missing72},message:"must have required property '"+missing72+"'"}];
return false;
}
else {
if(data308.runId !== undefined){
let data309 = data308.runId;
const _errs650 = errors;
const _errs651 = errors;
if(typeof data309 === "string"){
func_223810ecdb56(data309, data308, "runId");
}
if(errors === _errs651){
if(typeof data309 === "string"){
if(!pattern_7048d6116204.test(data309)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.posted/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.posted/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid166 = _errs650 === errors;
}
else {
var valid166 = true;
}
if(valid166){
if(data308.url !== undefined){
let data310 = data308.url;
const _errs653 = errors;
if(errors === _errs653){
if(typeof data310 === "string"){
if(data310.length > 2000 && func_0044e423799d(data310) > 2000){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.posted/url",schemaPath:"#/properties/automation_run.posted/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.posted/url",schemaPath:"#/properties/automation_run.posted/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid166 = _errs653 === errors;
}
else {
var valid166 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.posted",schemaPath:"#/properties/automation_run.posted/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs648 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.failed"] !== undefined){
let data311 = data["automation_run.failed"];
const _errs655 = errors;
if(errors === _errs655){
if(data311 && typeof data311 == "object" && !Array.isArray(data311)){
let missing73;
if(((data311.runId === undefined) && (missing73 = "runId")) || ((data311.code === undefined) && (missing73 = "code"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.failed",schemaPath:"#/properties/automation_run.failed/required",keyword:"required",params:{missingProperty: missing73},message:"must have required property '"+missing73+"'"}];
return false;
}
else {
if(data311.runId !== undefined){
let data312 = data311.runId;
const _errs657 = errors;
const _errs658 = errors;
if(typeof data312 === "string"){
func_223810ecdb56(data312, data311, "runId");
}
if(errors === _errs658){
if(typeof data312 === "string"){
if(!pattern_7048d6116204.test(data312)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.failed/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.failed/runId",schemaPath:"spec://protocol/#/$defs/AutomationRunId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid168 = _errs657 === errors;
}
else {
var valid168 = true;
}
if(valid168){
if(data311.code !== undefined){
let data313 = data311.code;
const _errs660 = errors;
if(typeof data313 !== "string"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.failed/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data313 === "INVALID_JSON") || (data313 === "INVALID_MESSAGE")) || (data313 === "INVALID_REQUEST")) || (data313 === "METHOD_NOT_FOUND")) || (data313 === "METHOD_NOT_ALLOWED")) || (data313 === "REQUEST_CANCELLED")) || (data313 === "MESSAGE_TOO_LARGE")) || (data313 === "UNAUTHENTICATED")) || (data313 === "AUTH_FAILED")) || (data313 === "AUTH_TIMEOUT")) || (data313 === "AUTH_RATE_LIMITED")) || (data313 === "FORBIDDEN")) || (data313 === "STEP_UP_REQUIRED")) || (data313 === "RATE_LIMITED")) || (data313 === "PROTOCOL_VERSION_MISMATCH")) || (data313 === "SESSION_NOT_FOUND")) || (data313 === "SESSION_ARCHIVED")) || (data313 === "INVALID_STATE")) || (data313 === "TURN_IN_PROGRESS")) || (data313 === "NO_ACTIVE_TURN")) || (data313 === "QUESTION_NOT_FOUND")) || (data313 === "FILE_NOT_FOUND")) || (data313 === "ITERATION_NOT_FOUND")) || (data313 === "PATH_OUTSIDE_WORKSPACE")) || (data313 === "FILE_TOO_LARGE")) || (data313 === "RANGE_NOT_SATISFIABLE")) || (data313 === "QUOTA_EXCEEDED")) || (data313 === "UNSUPPORTED_MEDIA_TYPE")) || (data313 === "OBJECTS_UNAVAILABLE")) || (data313 === "QUEUE_FULL")) || (data313 === "TURN_NOT_QUEUED")) || (data313 === "TURN_STOPPED")) || (data313 === "TURN_TIMED_OUT")) || (data313 === "OUTPUT_INVALID")) || (data313 === "AGENT_NOT_FOUND")) || (data313 === "AGENT_UNAVAILABLE")) || (data313 === "AGENT_FAILED")) || (data313 === "UPSTREAM_TIMEOUT")) || (data313 === "GATEWAY_RESTARTED")) || (data313 === "INSUFFICIENT_CREDITS")) || (data313 === "BUDGET_EXCEEDED")) || (data313 === "ROOM_NOT_FOUND")) || (data313 === "ROOM_EXISTS")) || (data313 === "ROOM_FULL")) || (data313 === "JOIN_DENIED")) || (data313 === "EVENT_NOT_ALLOWED")) || (data313 === "VALIDATION_FAILED")) || (data313 === "MEMBER_NOT_FOUND")) || (data313 === "LAST_OWNER")) || (data313 === "TENANT_SUSPENDED")) || (data313 === "TENANT_ARCHIVED")) || (data313 === "NOT_FOUND")) || (data313 === "CONFLICT")) || (data313 === "VERSION_CONFLICT")) || (data313 === "PRECONDITION_FAILED")) || (data313 === "INTEGRATION_NOT_CONNECTED")) || (data313 === "INTEGRATION_REFUSED")) || (data313 === "INTEGRATION_UNAVAILABLE")) || (data313 === "CONFIG_UNAVAILABLE")) || (data313 === "COMPACTED")) || (data313 === "SLOW_CONSUMER")) || (data313 === "SHUTTING_DOWN")) || (data313 === "OWNER_UNAVAILABLE")) || (data313 === "OUTCOME_UNKNOWN")) || (data313 === "INTERNAL"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.failed/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/enum",keyword:"enum",params:{allowedValues: schema_ed835ecff8a1.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid168 = _errs660 === errors;
}
else {
var valid168 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/automation_run.failed",schemaPath:"#/properties/automation_run.failed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs655 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["automation_run.cancelled"] !== undefined){
const _errs663 = errors;
if(!(validate_type_AutomationRunData(data["automation_run.cancelled"], {instancePath:instancePath+"/automation_run.cancelled",parentData:data,parentDataProperty:"automation_run.cancelled",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationRunData.errors : vErrors.concat(validate_type_AutomationRunData.errors);
errors = vErrors.length;
}
var valid0 = _errs663 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["export.created"] !== undefined){
const _errs664 = errors;
if(!(validate_type_NewExport(data["export.created"], {instancePath:instancePath+"/export.created",parentData:data,parentDataProperty:"export.created",rootData}))){
vErrors = vErrors === null ? validate_type_NewExport.errors : vErrors.concat(validate_type_NewExport.errors);
errors = vErrors.length;
}
var valid0 = _errs664 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["export.completed"] !== undefined){
const _errs665 = errors;
if(!(validate_type_TransferEntryData(data["export.completed"], {instancePath:instancePath+"/export.completed",parentData:data,parentDataProperty:"export.completed",rootData}))){
vErrors = vErrors === null ? validate_type_TransferEntryData.errors : vErrors.concat(validate_type_TransferEntryData.errors);
errors = vErrors.length;
}
var valid0 = _errs665 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["export.failed"] !== undefined){
let data317 = data["export.failed"];
const _errs666 = errors;
if(errors === _errs666){
if(!(data317 && typeof data317 == "object" && !Array.isArray(data317))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/export.failed",schemaPath:"#/properties/export.failed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs666 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["import.created"] !== undefined){
let data318 = data["import.created"];
const _errs668 = errors;
if(errors === _errs668){
if(data318 && typeof data318 == "object" && !Array.isArray(data318)){
let missing74;
if(((data318.fileId === undefined) && (missing74 = "fileId")) || ((data318.dryRun === undefined) && (missing74 = "dryRun"))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/import.created",schemaPath:"#/properties/import.created/required",keyword:"required",params:{missingProperty: missing74},message:"must have required property '"+missing74+"'"}];
return false;
}
else {
if(data318.fileId !== undefined){
let data319 = data318.fileId;
const _errs670 = errors;
const _errs671 = errors;
if(typeof data319 === "string"){
func_223810ecdb56(data319, data318, "fileId");
}
if(errors === _errs671){
if(typeof data319 === "string"){
if(!pattern_7048d6116204.test(data319)){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/import.created/fileId",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/import.created/fileId",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid171 = _errs670 === errors;
}
else {
var valid171 = true;
}
if(valid171){
if(data318.dryRun !== undefined){
const _errs673 = errors;
if(typeof data318.dryRun !== "boolean"){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/import.created/dryRun",schemaPath:"#/properties/import.created/properties/dryRun/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid171 = _errs673 === errors;
}
else {
var valid171 = true;
}
}
}
}
else {
validate_whole_JournalData.errors = [{instancePath:instancePath+"/import.created",schemaPath:"#/properties/import.created/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs668 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["import.completed"] !== undefined){
const _errs675 = errors;
if(!(validate_type_TransferEntryData(data["import.completed"], {instancePath:instancePath+"/import.completed",parentData:data,parentDataProperty:"import.completed",rootData}))){
vErrors = vErrors === null ? validate_type_TransferEntryData.errors : vErrors.concat(validate_type_TransferEntryData.errors);
errors = vErrors.length;
}
var valid0 = _errs675 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data["import.failed"] !== undefined){
let data322 = data["import.failed"];
const _errs676 = errors;
if(errors === _errs676){
if(!(data322 && typeof data322 == "object" && !Array.isArray(data322))){
validate_whole_JournalData.errors = [{instancePath:instancePath+"/import.failed",schemaPath:"#/properties/import.failed/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs676 === errors;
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
validate_whole_JournalData.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_JournalData.errors = vErrors;
return errors === 0;
}

function validate_whole_McpRange(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.field === undefined) && (missing0 = "field")){
validate_whole_McpRange.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.field !== undefined){
let data0 = data.field;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(!pattern_e09f36da65bb.test(data0)){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(/[\\s\\S]*)?$\""}];
return false;
}
}
}
else {
validate_whole_McpRange.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.offset !== undefined){
let data1 = data.offset;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/offset",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/offset",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.length !== undefined){
let data2 = data.length;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/length",schemaPath:"#/properties/length/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs6){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/length",schemaPath:"#/properties/length/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data3 = data.hash;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_whole_McpRange.errors = [{instancePath:instancePath+"/hash",schemaPath:"#/properties/hash/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_McpRange.errors = [{instancePath:instancePath+"/hash",schemaPath:"#/properties/hash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_McpRange.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_McpRange.errors = vErrors;
return errors === 0;
}

function validate_whole_PushMessage(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.tag === undefined) && (missing0 = "tag")) || ((data.closed === undefined) && (missing0 = "closed"))) || ((data.title === undefined) && (missing0 = "title"))) || ((data.text === undefined) && (missing0 = "text"))) || ((data.subject === undefined) && (missing0 = "subject"))){
validate_whole_PushMessage.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.tag !== undefined){
let data0 = data.tag;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 1024 && func_0044e423799d(data0) > 1024){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/tag",schemaPath:"#/properties/tag/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1024 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/tag",schemaPath:"#/properties/tag/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.closed !== undefined){
const _errs3 = errors;
if(typeof data.closed !== "boolean"){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/closed",schemaPath:"#/properties/closed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data2 = data.title;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data2 === "string"){
if(data2.length > 200 && func_0044e423799d(data2) > 200){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
let data3 = data.text;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data3 === "string"){
if(data3.length > 4096 && func_0044e423799d(data3) > 4096){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.subject !== undefined){
let data4 = data.subject;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data4 === "string"){
if(data4.length > 512 && func_0044e423799d(data4) > 512){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/subject",schemaPath:"#/properties/subject/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/subject",schemaPath:"#/properties/subject/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.answerPath !== undefined){
let data5 = data.answerPath;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data5 === "string"){
if(data5.length > 2048 && func_0044e423799d(data5) > 2048){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/answerPath",schemaPath:"#/properties/answerPath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/answerPath",schemaPath:"#/properties/answerPath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.choices !== undefined){
let data6 = data.choices;
const _errs13 = errors;
if(errors === _errs13){
if(Array.isArray(data6)){
if(data6.length > 2){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices",schemaPath:"#/properties/choices/maxItems",keyword:"maxItems",params:{limit: 2},message:"must NOT have more than 2 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(data7 && typeof data7 == "object" && !Array.isArray(data7)){
let missing1;
if(((data7.label === undefined) && (missing1 = "label")) || ((data7.value === undefined) && (missing1 = "value"))){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices/" + i0,schemaPath:"spec://protocol/#/$defs/PushChoice/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data7.label !== undefined){
let data8 = data7.label;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data8 === "string"){
if(data8.length > 64 && func_0044e423799d(data8) > 64){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices/" + i0+"/label",schemaPath:"spec://protocol/#/$defs/PushChoice/properties/label/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices/" + i0+"/label",schemaPath:"spec://protocol/#/$defs/PushChoice/properties/label/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs18 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data7.value !== undefined){
let data9 = data7.value;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data9 === "string"){
if(data9.length > 16 && func_0044e423799d(data9) > 16){
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices/" + i0+"/value",schemaPath:"spec://protocol/#/$defs/PushChoice/properties/value/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16 characters"}];
return false;
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices/" + i0+"/value",schemaPath:"spec://protocol/#/$defs/PushChoice/properties/value/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs20 === errors;
}
else {
var valid3 = true;
}
}
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices/" + i0,schemaPath:"spec://protocol/#/$defs/PushChoice/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid1 = _errs15 === errors;
if(!valid1){
break;
}
}
}
}
else {
validate_whole_PushMessage.errors = [{instancePath:instancePath+"/choices",schemaPath:"#/properties/choices/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
}
else {
validate_whole_PushMessage.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_PushMessage.errors = vErrors;
return errors === 0;
}

function validate_whole_RepositoryFile(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.$schema !== undefined){
let data0 = data.$schema;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 2000 && func_0044e423799d(data0) > 2000){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/$schema",schemaPath:"#/properties/%24schema/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/$schema",schemaPath:"#/properties/%24schema/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.setupCommand !== undefined){
let data1 = data.setupCommand;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 4000 && func_0044e423799d(data1) > 4000){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
}
else {
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runCommand !== undefined){
let data2 = data.runCommand;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 4000 && func_0044e423799d(data2) > 4000){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
}
else {
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testCommand !== undefined){
let data3 = data.testCommand;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 4000 && func_0044e423799d(data3) > 4000){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
}
else {
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fixCommand !== undefined){
let data4 = data.fixCommand;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 4000 && func_0044e423799d(data4) > 4000){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
}
else {
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/fixCommand",schemaPath:"spec://protocol/#/$defs/CommandOrBlank/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.copyFiles !== undefined){
const _errs15 = errors;
if(!(validate_type_CopyFiles(data.copyFiles, {instancePath:instancePath+"/copyFiles",parentData:data,parentDataProperty:"copyFiles",rootData}))){
vErrors = vErrors === null ? validate_type_CopyFiles.errors : vErrors.concat(validate_type_CopyFiles.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchPattern !== undefined){
let data6 = data.branchPattern;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(data6.length > 100 && func_0044e423799d(data6) > 100){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testPaths !== undefined){
const _errs19 = errors;
if(!(validate_type_TestPaths(data.testPaths, {instancePath:instancePath+"/testPaths",parentData:data,parentDataProperty:"testPaths",rootData}))){
vErrors = vErrors === null ? validate_type_TestPaths.errors : vErrors.concat(validate_type_TestPaths.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testTimeLimitMs !== undefined){
let data8 = data.testTimeLimitMs;
const _errs20 = errors;
const _errs21 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs21){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 3600000 || isNaN(data8)){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600000},message:"must be <= 3600000"}];
return false;
}
else {
if(data8 < 1000 || isNaN(data8)){
validate_whole_RepositoryFile.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
return false;
}
}
}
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
validate_whole_RepositoryFile.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RepositoryFile.errors = vErrors;
return errors === 0;
}

function validate_whole_ReviewerAnswer(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.findings === undefined) && (missing0 = "findings")){
validate_whole_ReviewerAnswer.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.findings !== undefined){
let data0 = data.findings;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 20){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings",schemaPath:"#/properties/findings/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
if(errors === _errs3){
if(data1 && typeof data1 == "object" && !Array.isArray(data1)){
let missing1;
if((((data1.path === undefined) && (missing1 = "path")) || ((data1.severity === undefined) && (missing1 = "severity"))) || ((data1.claim === undefined) && (missing1 = "claim"))){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0,schemaPath:"#/properties/findings/items/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data1.path !== undefined){
let data2 = data1.path;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data2 === "string"){
if(data2.length > 1000 && func_0044e423799d(data2) > 1000){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/path",schemaPath:"#/properties/findings/items/properties/path/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/path",schemaPath:"#/properties/findings/items/properties/path/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/path",schemaPath:"#/properties/findings/items/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs5 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data1.line !== undefined){
let data3 = data1.line;
const _errs7 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/line",schemaPath:"#/properties/findings/items/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 2147483647 || isNaN(data3)){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/line",schemaPath:"#/properties/findings/items/properties/line/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/line",schemaPath:"#/properties/findings/items/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid2 = _errs7 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data1.severity !== undefined){
let data4 = data1.severity;
const _errs9 = errors;
if(typeof data4 !== "string"){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/severity",schemaPath:"#/properties/findings/items/properties/severity/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data4 === "high") || (data4 === "medium")) || (data4 === "low"))){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/severity",schemaPath:"#/properties/findings/items/properties/severity/enum",keyword:"enum",params:{allowedValues: schema_7fd352cde3b9.properties.findings.items.properties.severity.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid2 = _errs9 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data1.claim !== undefined){
let data5 = data1.claim;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data5 === "string"){
if(data5.length > 2000 && func_0044e423799d(data5) > 2000){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/claim",schemaPath:"#/properties/findings/items/properties/claim/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/claim",schemaPath:"#/properties/findings/items/properties/claim/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/claim",schemaPath:"#/properties/findings/items/properties/claim/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs11 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data1.testPath !== undefined){
let data6 = data1.testPath;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data6 === "string"){
if(data6.length > 1000 && func_0044e423799d(data6) > 1000){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/testPath",schemaPath:"#/properties/findings/items/properties/testPath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 1000 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/testPath",schemaPath:"#/properties/findings/items/properties/testPath/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0+"/testPath",schemaPath:"#/properties/findings/items/properties/testPath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs13 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
}
}
else {
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings/" + i0,schemaPath:"#/properties/findings/items/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
else {
validate_whole_ReviewerAnswer.errors = [{instancePath:instancePath+"/findings",schemaPath:"#/properties/findings/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
}
}
}
else {
validate_whole_ReviewerAnswer.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ReviewerAnswer.errors = vErrors;
return errors === 0;
}

function validate_whole_RoomsFile(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
for(const key0 in data){
const _errs2 = errors;
if(!(validate_type_PredefinedRoom(data[key0], {instancePath:instancePath+"/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),parentData:data,parentDataProperty:key0,rootData}))){
vErrors = vErrors === null ? validate_type_PredefinedRoom.errors : vErrors.concat(validate_type_PredefinedRoom.errors);
errors = vErrors.length;
}
var valid0 = _errs2 === errors;
if(!valid0){
break;
}
}
}
else {
validate_whole_RoomsFile.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RoomsFile.errors = vErrors;
return errors === 0;
}

function validate_whole_SignInMethods(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.issuers !== undefined){
let data0 = data.issuers;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(data1 && typeof data1 == "object" && !Array.isArray(data1)){
let missing0;
if((((((data1.name === undefined) && (missing0 = "name")) || ((data1.clientId === undefined) && (missing0 = "clientId"))) || ((data1.scope === undefined) && (missing0 = "scope"))) || ((data1.authorizationEndpoint === undefined) && (missing0 = "authorizationEndpoint"))) || ((data1.tokenEndpoint === undefined) && (missing0 = "tokenEndpoint"))){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0,schemaPath:"spec://protocol/#/$defs/SignInIssuer/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data1.name !== undefined){
const _errs6 = errors;
if(typeof data1.name !== "string"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/SignInIssuer/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs6 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data1.clientId !== undefined){
const _errs8 = errors;
if(typeof data1.clientId !== "string"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0+"/clientId",schemaPath:"spec://protocol/#/$defs/SignInIssuer/properties/clientId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs8 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data1.scope !== undefined){
const _errs10 = errors;
if(typeof data1.scope !== "string"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0+"/scope",schemaPath:"spec://protocol/#/$defs/SignInIssuer/properties/scope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs10 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data1.audience !== undefined){
const _errs12 = errors;
if(typeof data1.audience !== "string"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0+"/audience",schemaPath:"spec://protocol/#/$defs/SignInIssuer/properties/audience/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs12 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data1.authorizationEndpoint !== undefined){
const _errs14 = errors;
if(typeof data1.authorizationEndpoint !== "string"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0+"/authorizationEndpoint",schemaPath:"spec://protocol/#/$defs/SignInIssuer/properties/authorizationEndpoint/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs14 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data1.tokenEndpoint !== undefined){
const _errs16 = errors;
if(typeof data1.tokenEndpoint !== "string"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0+"/tokenEndpoint",schemaPath:"spec://protocol/#/$defs/SignInIssuer/properties/tokenEndpoint/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs16 === errors;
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
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers/" + i0,schemaPath:"spec://protocol/#/$defs/SignInIssuer/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
else {
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/issuers",schemaPath:"#/properties/issuers/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hasAccounts !== undefined){
let data8 = data.hasAccounts;
const _errs18 = errors;
if(typeof data8 !== "boolean"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/hasAccounts",schemaPath:"#/properties/hasAccounts/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
if(true !== data8){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/hasAccounts",schemaPath:"#/properties/hasAccounts/const",keyword:"const",params:{allowedValue: true},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.canSendEmail !== undefined){
const _errs20 = errors;
if(typeof data.canSendEmail !== "boolean"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/canSendEmail",schemaPath:"#/properties/canSendEmail/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isOpen !== undefined){
const _errs22 = errors;
if(typeof data.isOpen !== "boolean"){
validate_whole_SignInMethods.errors = [{instancePath:instancePath+"/isOpen",schemaPath:"#/properties/isOpen/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
else {
validate_whole_SignInMethods.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_SignInMethods.errors = vErrors;
return errors === 0;
}

function validate_whole_ToAgentHost(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((((((((((((data0 === "start") || (data0 === "command")) || (data0 === "call")) || (data0 === "result")) || (data0 === "taken")) || (data0 === "committed")) || (data0 === "client")) || (data0 === "resume")) || (data0 === "discard")) || (data0 === "end")) || (data0 === "permit")) || (data0 === "process_call"))){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_816e742f8b89.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(tag0 === "start"){
if(!(validate_type_StartHostedAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_StartHostedAgent.errors : vErrors.concat(validate_type_StartHostedAgent.errors);
errors = vErrors.length;
}
}
else if(tag0 === "command"){
if(!(validate_type_HostCommand(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostCommand.errors : vErrors.concat(validate_type_HostCommand.errors);
errors = vErrors.length;
}
}
else if(tag0 === "call"){
if(!(validate_type_HostCall(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostCall.errors : vErrors.concat(validate_type_HostCall.errors);
errors = vErrors.length;
}
}
else if(tag0 === "result"){
if(!(validate_type_HostResult(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostResult.errors : vErrors.concat(validate_type_HostResult.errors);
errors = vErrors.length;
}
}
else if(tag0 === "taken"){
if(!(validate_type_HostTaken(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostTaken.errors : vErrors.concat(validate_type_HostTaken.errors);
errors = vErrors.length;
}
}
else if(tag0 === "committed"){
if(!(validate_type_HostCommitted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostCommitted.errors : vErrors.concat(validate_type_HostCommitted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "client"){
if(!(validate_type_HostClient(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostClient.errors : vErrors.concat(validate_type_HostClient.errors);
errors = vErrors.length;
}
}
else if(tag0 === "resume"){
if(!(validate_type_ResumeHostedAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ResumeHostedAgent.errors : vErrors.concat(validate_type_ResumeHostedAgent.errors);
errors = vErrors.length;
}
}
else if(tag0 === "discard"){
if(!(validate_type_DiscardHostedAgent(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_DiscardHostedAgent.errors : vErrors.concat(validate_type_DiscardHostedAgent.errors);
errors = vErrors.length;
}
}
else if(tag0 === "end"){
const _errs13 = errors;
if(errors === _errs13){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing1;
if((data.type === undefined) && (missing1 = "type")){
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/EndHost/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data1 = data.type;
if(typeof data1 !== "string"){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/EndHost/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("end" !== data1){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/EndHost/properties/type/const",keyword:"const",params:{allowedValue: "end"},message:"must be equal to constant"}];
return false;
}
}
}
}
else {
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/EndHost/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
else if(tag0 === "permit"){
const _errs18 = errors;
if(errors === _errs18){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing2;
if((((data.type === undefined) && (missing2 = "type")) || ((data.monotonic === undefined) && (missing2 = "monotonic"))) || ((data.wall === undefined) && (missing2 = "wall"))){
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/HostPermit/required",keyword:"required",params:{missingProperty: missing2},message:"must have required property '"+missing2+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data2 = data.type;
const _errs20 = errors;
if(typeof data2 !== "string"){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/HostPermit/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("permit" !== data2){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/HostPermit/properties/type/const",keyword:"const",params:{allowedValue: "permit"},message:"must be equal to constant"}];
return false;
}
var valid16 = _errs20 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data.monotonic !== undefined){
let data3 = data.monotonic;
const _errs22 = errors;
if(!((typeof data3 == "number") && (isFinite(data3)))){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/monotonic",schemaPath:"spec://protocol/#/$defs/HostPermit/properties/monotonic/type",keyword:"type",params:{type: "number"},message:"must be number"}];
return false;
}
var valid16 = _errs22 === errors;
}
else {
var valid16 = true;
}
if(valid16){
if(data.wall !== undefined){
let data4 = data.wall;
const _errs24 = errors;
if(!((typeof data4 == "number") && (isFinite(data4)))){
validate_whole_ToAgentHost.errors = [{instancePath:instancePath+"/wall",schemaPath:"spec://protocol/#/$defs/HostPermit/properties/wall/type",keyword:"type",params:{type: "number"},message:"must be number"}];
return false;
}
var valid16 = _errs24 === errors;
}
else {
var valid16 = true;
}
}
}
}
}
else {
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/HostPermit/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
else if(tag0 === "process_call"){
if(!(validate_type_HostProcessCall(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_HostProcessCall.errors : vErrors.concat(validate_type_HostProcessCall.errors);
errors = vErrors.length;
}
}
else {
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_whole_ToAgentHost.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ToAgentHost.errors = vErrors;
return errors === 0;
}

function validate_whole_WebhookNotification(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.text === undefined) && (missing0 = "text")) || ((data.itemId === undefined) && (missing0 = "itemId"))) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.title === undefined) && (missing0 = "title"))) || ((data.message === undefined) && (missing0 = "message"))) || ((data.subject === undefined) && (missing0 = "subject"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_whole_WebhookNotification.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.text !== undefined){
let data0 = data.text;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 20000 && func_0044e423799d(data0) > 20000){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.itemId !== undefined){
let data1 = data.itemId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "itemId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/itemId",schemaPath:"spec://protocol/#/$defs/InboxItemId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/itemId",schemaPath:"spec://protocol/#/$defs/InboxItemId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data2 = data.kind;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
let data3 = data.title;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 200 && func_0044e423799d(data3) > 200){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data4 = data.message;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data4 === "string"){
if(data4.length > 10000 && func_0044e423799d(data4) > 10000){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.subject !== undefined){
let data5 = data.subject;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data5 === "string"){
if(data5.length > 512 && func_0044e423799d(data5) > 512){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/subject",schemaPath:"#/properties/subject/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/subject",schemaPath:"#/properties/subject/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data6 = data.createdAt;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data6 === "string"){
if(!pattern_f1b6aacfe57f.test(data6)){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
let data7 = data.url;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data7 === "string"){
if(data7.length > 4096 && func_0044e423799d(data7) > 4096){
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
}
}
}
else {
validate_whole_WebhookNotification.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_WebhookNotification.errors = vErrors;
return errors === 0;
}
