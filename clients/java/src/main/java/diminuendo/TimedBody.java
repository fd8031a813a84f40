package diminuendo;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;

/** The body of a response whose reads have a time limit. The timeout of Java's HTTP client covers only the headers. */
final class TimedBody extends InputStream implements BodySubscriber<TimedBody> {
  static final String SILENT = "Nothing was received in time. A proxy or the HTTP client may buffer the response.";

  /** Time by which the body has to end. If it is null, each read may take the time of a silence. */
  Long deadline;

  private final Waiter waiter;
  private final long silence;
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  /** The link of the chain that is read next, and the one that arrives next. Null as a result is the end. */
  private volatile CompletableFuture<Chunk> head = new CompletableFuture<>();
  private CompletableFuture<Chunk> tail = head;
  private Iterator<ByteBuffer> buffers = Collections.emptyIterator();
  private ByteBuffer current = ByteBuffer.allocate(0);

  TimedBody(Waiter waiter, long deadline, long silence) {
    this.waiter = waiter;
    this.deadline = deadline;
    this.silence = silence;
  }

  @Override
  public int read() throws IOException {
    return fill() ? current.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (length > 0 && !fill()) {
      return -1;
    }
    int count = Math.min(length, current.remaining());
    current.get(target, offset, count);
    return count;
  }

  @Override
  public void close() {
    head.completeExceptionally(new IOException("The body is closed."));
    subscription.thenAccept(Flow.Subscription::cancel);
  }

  @Override
  public CompletionStage<TimedBody> getBody() {
    return CompletableFuture.completedFuture(this);
  }

  @Override
  public void onSubscribe(Flow.Subscription source) {
    subscription.complete(source);
    source.request(1);
  }

  @Override
  public void onNext(List<ByteBuffer> received) {
    var link = tail;
    tail = new CompletableFuture<>();
    link.complete(new Chunk(received, tail));
  }

  @Override
  public void onError(Throwable error) {
    tail.completeExceptionally(error);
  }

  @Override
  public void onComplete() {
    tail.complete(null);
  }

  /** Waits for bytes. Returns false at the end. */
  private boolean fill() throws IOException {
    while (!current.hasRemaining()) {
      if (buffers.hasNext()) {
        current = buffers.next();
        continue;
      }
      var chunk = nextChunk();
      if (chunk == null) {
        return false;
      }
      buffers = chunk.buffers().iterator();
      head = chunk.next();
      subscription.join().request(1);
    }
    return true;
  }

  private Chunk nextChunk() throws IOException {
    try {
      return waiter.await(head, deadline == null ? silence : deadline - Waiter.now());
    } catch (TimeoutException error) {
      throw new HttpTimeoutException(SILENT);
    } catch (ExecutionException error) {
      throw new IOException(error.getCause().getMessage(), error.getCause());
    }
  }

  private record Chunk(List<ByteBuffer> buffers, CompletableFuture<Chunk> next) {}
}
