import type { Page, Worker } from "playwright-core";

/**
 * Runs an action, and waits until a page or service worker has shown a notification. Do not poll `getNotifications` instead: Chromium
 * forgets a notification that is being shown during that call.
 */
export async function nextNotification(target: Page | Worker, action: () => Promise<unknown>): Promise<void> {
  // Pages evaluate functions like workers.
  const scope = target as Worker;
  const watch = await scope.evaluateHandle(() => {
    const { prototype } = ServiceWorkerRegistration;
    const { showNotification } = prototype;
    const shown = new Promise<void>((resolve) => {
      prototype.showNotification = function (...parameters) {
        prototype.showNotification = showNotification;
        const showing = showNotification.apply(this, parameters);
        resolve(showing);
        return showing;
      };
    });
    return { shown };
  });
  await action();
  await watch.evaluate(({ shown }) => shown);
}
