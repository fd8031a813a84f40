import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { type GithubRejection, permissionNames } from "../github-client.ts";
import type { Repository } from "../github-login.ts";

/** The App has no installation with a repository. GitHub does not report whether the repository exists. */
export class NotInstalledError extends GatewayError {
  constructor({ owner, name }: Repository) {
    super(
      "NOT_FOUND",
      `The GitHub App is not installed on ${owner}/${name}, or there is no such repository. Install the App for ${owner}, with this repository.`,
    );
  }
}

/** GitHub does not accept the App itself. */
export class AppRejectedError extends GatewayError {
  /** Field of the connection that is wrong; null if the clock is. */
  readonly field: "appId" | "privateKey" | null;

  constructor(field: AppRejectedError["field"], message: string) {
    super("INTEGRATION_REFUSED", message);
    this.field = field;
  }
}

/** Explains why GitHub has rejected a request of the App itself; null if the reason is not its login. Pure. */
export function appRejection(appId: string, { status, reason }: GithubRejection): AppRejectedError | null {
  if (status === 404 && /integration not found/i.test(reason)) {
    return new AppRejectedError("appId", `GitHub has no App with the ID ${appId}. Use its App ID or client ID, not an installation's ID.`);
  }
  if (status !== 401) return null;
  if (/'iss'/.test(reason))
    return new AppRejectedError("appId", `GitHub does not accept ${appId} as the App's ID. Use its numeric App ID.`);
  if (/'(exp|iat)'/.test(reason)) {
    return new AppRejectedError(null, "GitHub rejects the App because the gateway's clock differs from its own. Synchronise the clocks.");
  }
  return new AppRejectedError(
    "privateKey",
    `GitHub rejects the private key: it is not one of the App ${appId}, or it was deleted. Connect GitHub with a current key of this App.`,
  );
}

export function suspended(owner: string): GatewayError {
  const message = `The installation of the GitHub App for ${owner} is suspended. Unsuspend it in the settings of ${owner} or of the App.`;
  return new GatewayError("INTEGRATION_REFUSED", message);
}

export function notInstalledAnywhere(): GatewayError {
  return new GatewayError("INTEGRATION_REFUSED", "The GitHub App is not installed yet. Choose “Install App” in its settings at GitHub.");
}

/** Names the permissions that an installation lacks. Pure. @param accepted see `permissionNames` */
export function missingPermission({ owner, name }: Repository, accepted: string | undefined): GatewayError {
  const named = permissionNames(accepted);
  const lack = `The GitHub App lacks ${named === "" ? "a permission" : `the permission ${named}`} for ${owner}/${name}.`;
  return new GatewayError("INTEGRATION_REFUSED", `${lack} Add it in the settings of the App, and accept it in those of ${owner}.`);
}
