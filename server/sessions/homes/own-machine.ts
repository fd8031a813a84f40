import { homedir } from "node:os";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { secretsByName } from "../../agents/entry-secrets.ts";
import { HOME_FOLDER_VARIABLES } from "../../agents/home/home-plan.ts";
import { KNOWN_HOMES } from "../../agents/known-agents.ts";
import { type Environment, minimalEnvironment, userEnvironment } from "../../agents/process/process-environment.ts";
import type { AgentEvent, AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import { KEY_PROVIDERS } from "../../agents/sandbox/keys/key-providers.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { LaunchSettingsSource, StartingSession } from "../agent/launch-settings.ts";
import type { SessionHomes } from "./session-homes.ts";
import { copyShellSettings, shellFolders } from "./shell-settings.ts";

/** Variables with the key or the address of a model. */
const MODEL_VARIABLES = [
  ...KNOWN_HOMES.flatMap(({ keyVariables }) => keyVariables),
  ...KEY_PROVIDERS.flatMap(({ urlVariables }) => urlVariables),
];

/** Variables of the system, the desktop and the terminal, which nobody misses, and those that a sandbox sets by itself. */
const UNREMARKABLE = [
  /^(_|(XDG|LC|DBUS|GTK|GDK|QT|GNOME|KDE|WAYLAND|DESKTOP|SESSION|SYSTEMD|XPC|WSL2?|SSH|GPG|ITERM|KITTY|VTE|VSCODE|NVM|HOMEBREW|ZSH|LESS)_)/,
  /^(LOGNAME|HOSTNAME|MAIL|LANGUAGE|DISPLAY|XAUTHORITY|COLORTERM|LS_?COLORS|(MAN|INFO|F)PATH|LESS\w*|PAGER|EDITOR|VISUAL|BROWSER|ZSH)$/,
  /^((https?|all|no)_proxy|COMMAND_MODE|SSL_CERT_(FILE|DIR)|NODE_EXTRA_CA_CERTS)$/i,
];
/** Maximum number of variables that a notice names. */
const MAX_NAMES = 12;

const PRIVATE_HOME: AgentEvent = {
  type: "agent.notice",
  severity: "info",
  title: "This agent has a home folder of its own, with copies of your settings and links to your tools.",
  description:
    "The session uses a stored key or sign-in, or has run in a sandbox. For your home folder, start a new session with an agent that is signed in from your terminal.",
};

export interface OwnMachineOptions extends Pick<ModuleContext, "logger"> {
  readonly homes: Pick<SessionHomes, "provide">;
  readonly catalogue: Pick<AgentCatalogue, "driven">;
  /** See `SessionHomesOptions`. */
  readonly developerTenant: string | null;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
}

/** Gives sessions their home. If a user has started the gateway with `diminuendo`, that user's sessions also get what their terminal has. */
export class OwnMachine {
  readonly #options: OwnMachineOptions;
  readonly #user: Environment | null;

  constructor(options: OwnMachineOptions) {
    this.#options = options;
    this.#user = userEnvironment(options.env);
  }

  /** Takes the place of `SessionHomes.provide`. */
  readonly provide: LaunchSettingsSource = async (starting, earlier) => {
    const { homes, catalogue, developerTenant, env } = this.#options;
    const user = starting.tenantId === developerTenant ? this.#user : null;
    const { entry } = (starting.tenantCatalogue ?? catalogue).driven(starting.session.agentType);
    if (user === null || entry === undefined || entry.runtime === "podium") return homes.provide(starting, earlier);
    // The user has also added the agents of this tenant.
    const asOwn = { ...earlier, tenantLimits: undefined };
    // A container has the `PATH` of its image.
    const activatesPython = starting.deletesIn === undefined && (earlier.isolation?.launcher.kind ?? "bubblewrap") === "bubblewrap";
    // Only an agent program can need a private home: for a stored key or sign-in, or because its conversation is there.
    const program = entry.runtime === "acp" && !starting.isTerminal ? entry : undefined;
    if (earlier.isolation !== undefined) {
      const given = await this.#withShell(user, starting, await homes.provide(starting, asOwn));
      const passed = { ...minimalEnvironment(env, program?.passEnv), ...program?.env, ...earlier.environment, ...given.environment };
      const lacks = program === undefined ? [] : lackNotices(user, passed);
      return { ...given, activatesPython, notices: [...(given.notices ?? []), ...lacks] };
    }
    const given = program === undefined ? {} : await homes.provide(starting, asOwn);
    const inherited = inheritedVariables(user, program, earlier, given.home !== undefined);
    const secrets = [...(given.secrets ?? []), ...secretsByName(user)];
    const environment = { ...inherited, ...given.environment };
    return { ...given, environment, activatesPython, secrets, ...(given.home && { notices: [PRIVATE_HOME] }) };
  };

  /** Adds the settings of the user's shell to the home of a sandbox. */
  async #withShell(
    user: Environment,
    starting: StartingSession,
    given: Partial<AgentLaunchSettings>,
  ): Promise<Partial<AgentLaunchSettings>> {
    const { home } = given;
    if (home === undefined || starting.deletesIn !== undefined) return given;
    const shell = { userHome: user["HOME"] ?? homedir(), zshFolder: user["ZDOTDIR"] };
    const warn = (error: unknown) => this.#options.logger.warn({ sessionId: starting.session.id, error }, "copying shell settings failed");
    if (starting.isTerminal) await copyShellSettings(home.path, shell, warn);
    // The agent has the same readable paths as a terminal, so that they can share a sandbox.
    return { ...given, home: { ...home, readable: [...(home.readable ?? []), ...shellFolders(shell.userHome)] } };
  }
}

/** Returns a notice that names what a sandbox lacks of the user's terminal; none if it lacks nothing. Pure. */
function lackNotices(user: Environment, passed: Environment): AgentEvent[] {
  const known = [...Object.keys(passed), ...MODEL_VARIABLES, ...HOME_FOLDER_VARIABLES];
  const names = Object.keys(user).filter((name) => !known.includes(name) && !UNREMARKABLE.some((pattern) => pattern.test(name)));
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : "";
  const lacking = [
    ...(user["SSH_AUTH_SOCK"] ? ["your ssh-agent"] : []),
    ...(names.length > 0 ? [`your variables ${names.sort().slice(0, MAX_NAMES).join(", ")}${more}`] : []),
  ];
  const description = `It lacks ${lacking.join(" and ")}. To work without a sandbox, run diminuendo --no-sandbox`;
  const title = "The sandbox does not have all that your terminal has.";
  return lacking.length === 0 ? [] : [{ type: "agent.notice", severity: "info", title, description }];
}

/**
 * Returns the user's variables that a program receives. Those of its entry and its session take precedence. Pure.
 *
 * @param program the entry of an agent program; undefined for commands
 */
function inheritedVariables(
  user: Environment,
  program: AcpAgent | undefined,
  { environment, signInFolder }: AgentLaunchSettings,
  hasPrivateHome: boolean,
): Environment {
  const own = Object.keys({ ...program?.env, ...environment });
  // A key of the user must not go to the server of an entry, nor replace the key or sign-in of a session.
  const hasOwnModel = signInFolder !== undefined || own.some((name) => MODEL_VARIABLES.includes(name));
  const omitted = [...own, ...(hasOwnModel ? MODEL_VARIABLES : []), ...(hasPrivateHome ? HOME_FOLDER_VARIABLES : [])];
  return Object.fromEntries(Object.entries(user).filter(([name]) => !omitted.includes(name)));
}
