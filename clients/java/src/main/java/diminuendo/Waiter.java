package diminuendo;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Performs all waits of one call, so that each ends with its time limit, with an interrupt, or when another thread cancels the call. */
final class Waiter {
  private volatile boolean isCancelled;
  private volatile Future<?> awaited = new CompletableFuture<>();

  /** Returns the time of a clock that is never set. */
  static long now() {
    return System.nanoTime() / 1_000_000;
  }

  /** Returns the result of some work, or else cancels it. */
  <T> T await(Future<T> work, long limit) throws ExecutionException, TimeoutException {
    awaited = work;
    try {
      if (isCancelled) {
        throw new CancellationException();
      }
      return work.get(limit, TimeUnit.MILLISECONDS);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The thread was interrupted.");
    } finally {
      if (!work.isDone()) {
        work.cancel(true);
      }
    }
  }

  void sleep(long delay) {
    try {
      await(new CompletableFuture<>(), delay);
    } catch (ExecutionException | TimeoutException expected) {
      // The delay has passed.
    }
  }

  void cancel() {
    isCancelled = true;
    awaited.cancel(true);
  }
}
