import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser, Page } from "playwright-core";
import { MeasuredPage } from "../browser.ts";
import type { MeasuredGateway } from "./gateway.ts";
import { settle } from "./usage.ts";

/** Time without requests after which a page has loaded all that it shows, in ms. It fetches the base a second after the first changes. */
const QUIET_MS = 1200;
const TIMEOUT_MS = 120_000;

/** Works in the console that a gateway serves, so that each version gets the requests of its own console. The changes are visible. */
export class ConsoleUser {
  readonly page: Page;
  readonly #gateway: MeasuredGateway;
  readonly #turns = new EventEmitter();
  #requests = 0;

  private constructor(page: Page, gateway: MeasuredGateway) {
    this.page = page;
    this.#gateway = gateway;
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on("request", () => this.#requests++).on("response", () => this.#requests++);
    page.on("websocket", (socket) =>
      socket.on("framereceived", ({ payload }) => {
        if (payload.includes('"type":"turn_complete"')) this.#turns.emit("complete");
      }),
    );
  }

  static async of(browser: Browser, gateway: MeasuredGateway): Promise<ConsoleUser> {
    return new ConsoleUser((await MeasuredPage.open(browser)).page, gateway);
  }

  /** Opens the page for a new task of the agent `measured`. */
  async open(repositoryId: string): Promise<void> {
    await this.page.goto(`http://127.0.0.1:${this.#gateway.port}/?repository=${repositoryId}`);
    await this.page.getByLabel("Agent", { exact: true }).selectOption("measured");
    await this.#settle();
  }

  /** Types a task, and sends it once its session is prepared. */
  async firstTask(text: string): Promise<void> {
    await Promise.all([this.page.waitForResponse(/prepared-session/), this.page.getByRole("textbox").fill(text)]);
    await this.#settle();
    await this.page.keyboard.press("Enter");
    await this.page.getByRole("button", { name: "Rewind", exact: true }).waitFor();
    await this.#settle();
  }

  /** Runs a further turn, and waits for the work that follows it. */
  async turn(text: string): Promise<void> {
    await this.page.locator("textarea").first().fill(text);
    await Promise.all([once(this.#turns, "complete", { signal: AbortSignal.timeout(TIMEOUT_MS) }), this.page.keyboard.press("Enter")]);
    await this.#settle();
  }

  async #settle(): Promise<void> {
    for (let seen = -1; seen !== this.#requests;) {
      seen = this.#requests;
      await Promise.all([sleep(QUIET_MS), settle(this.#gateway.pid)]);
    }
  }
}
