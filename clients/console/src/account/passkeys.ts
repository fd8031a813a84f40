import {
  type PublicKeyCredentialCreationOptionsJSON,
  type PublicKeyCredentialRequestOptionsJSON,
  startAuthentication,
  startRegistration,
} from "@simplewebauthn/browser";
import { AuthError, auth } from "./auth-client.ts";

/** Signs in with a passkey of this device. @throws AuthError */
export async function signInWithPasskey(): Promise<void> {
  const optionsJSON = (await auth("passkey/generate-authenticate-options")) as object as PublicKeyCredentialRequestOptionsJSON;
  const response = await startAuthentication({ optionsJSON }).catch(cancelled);
  await auth("passkey/verify-authentication", { response });
}

/** Adds a passkey of this device to the account. @throws AuthError */
export async function addPasskey(name: string): Promise<void> {
  const optionsJSON = (await auth("passkey/generate-register-options")) as object as PublicKeyCredentialCreationOptionsJSON;
  const response = await startRegistration({ optionsJSON }).catch(cancelled);
  await auth("passkey/verify-registration", { response, name });
}

/** Replaces the browser's message, which explains a specification. */
function cancelled(): never {
  throw new AuthError("PASSKEY_CANCELLED", "No passkey was used. Try again, or choose another way.");
}
