import type { SignInMethods } from "../../../../generated/gateway/types.ts";

const { root = "/", signIn } = document.documentElement.dataset;

/** URL of the gateway. Ends with a slash. */
export const ROOT = new URL(root, location.href);

/** Null if the gateway requires no token. */
export const SIGN_IN: SignInMethods | null = signIn === undefined ? null : JSON.parse(signIn);
