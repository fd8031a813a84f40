import { GatewayError, type ProviderDirectory, type SignInProvider } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ssoText as text } from "../texts/single-sign-on.ts";
import { requested } from "../ui/requested.ts";
import { all, PAGE } from "../ui/use-lists.ts";

/** A single sign-on provider with its directory. */
export interface Provider extends SignInProvider {
  readonly directory: ProviderDirectory;
  /** Version of both. */
  readonly etag: string;
}

/** Returns the providers of the tenant. */
export async function loadProviders(): Promise<Provider[]> {
  const listed = await all(rest.signInProviders.list({ limit: PAGE }));
  return Promise.all(
    listed.map(async ({ name }) => {
      // The version is read first, so that it is never newer than the values.
      const { body, etag } = await rest.signInProviders.read({ name });
      return { ...body, etag: etag ?? "*", directory: (await rest.directories.read({ name })).body };
    }),
  );
}

/** Changes a provider or its rules. @throws Error with a message for the person */
export async function changeProvider(change: () => Promise<unknown>): Promise<void> {
  await requested(change, text.fields).catch((error: Error) => {
    const code = error.cause instanceof GatewayError ? error.cause.code : null;
    if (code === "VERSION_CONFLICT") throw new Error(text.changedMeanwhile);
    throw code === "PRECONDITION_FAILED" ? new Error(text.nameTaken) : error;
  });
}
