import { type FunctionComponent, render } from "preact";
import { guardInputMethods } from "../page/keyboard.ts";
import { ROOT } from "../page/root.ts";
// Applies the theme of the console.
import "../page/preferences.ts";
import "../styles/index.css";
import { AccountPage } from "./account-page.tsx";
import { ConsentPage } from "./consent-page.tsx";
import { DevicePage } from "./device-page.tsx";
import { ResetPasswordPage, VerifyEmailPage } from "./email-pages.tsx";
import { JoinPage } from "./join-page.tsx";
import { SignInPage } from "./sign-in-page.tsx";

/** Pages that people need before the console can connect, by path. */
const PAGES: Readonly<Record<string, FunctionComponent>> = {
  account: AccountPage,
  authorize: ConsentPage,
  device: DevicePage,
  join: JoinPage,
  "reset-password": ResetPasswordPage,
  "verify-email": VerifyEmailPage,
};

const element = document.querySelector("#account");
if (element === null) throw new Error("The page has no place for its content.");
const name = location.pathname.slice(ROOT.pathname.length).replace(/\/$/, "");
const Page = PAGES[name] ?? SignInPage;
guardInputMethods();
// A pasted link can differ from the open page only in its token, and then the browser loads nothing.
addEventListener("hashchange", () => location.reload());
render(
  <main class={name === "account" ? "account-page" : "account-card"}>
    <Page />
  </main>,
  element,
);
