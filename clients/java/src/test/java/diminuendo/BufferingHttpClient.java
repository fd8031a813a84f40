package diminuendo;

import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** Returns a response only when it is complete. */
final class BufferingHttpClient extends HttpClient {
  private final HttpClient inner;

  BufferingHttpClient(HttpClient inner) {
    this.inner = inner;
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, BodyHandler<T> handler) {
    return inner.sendAsync(request, info -> BodySubscribers.mapping(BodySubscribers.ofByteArray(), bytes -> {
      var subscriber = handler.apply(info);
      subscriber.onSubscribe(new Flow.Subscription() {
        @Override public void request(long count) {}
        @Override public void cancel() {}
      });
      subscriber.onNext(List.of(ByteBuffer.wrap(bytes)));
      subscriber.onComplete();
      return subscriber.getBody().toCompletableFuture().join();
    }));
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, BodyHandler<T> handler, PushPromiseHandler<T> pushes) {
    return sendAsync(request, handler);
  }

  @Override public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler) { return sendAsync(request, handler).join(); }
  @Override public Optional<CookieHandler> cookieHandler() { return inner.cookieHandler(); }
  @Override public Optional<Duration> connectTimeout() { return inner.connectTimeout(); }
  @Override public Redirect followRedirects() { return inner.followRedirects(); }
  @Override public Optional<ProxySelector> proxy() { return inner.proxy(); }
  @Override public SSLContext sslContext() { return inner.sslContext(); }
  @Override public SSLParameters sslParameters() { return inner.sslParameters(); }
  @Override public Optional<Authenticator> authenticator() { return inner.authenticator(); }
  @Override public Version version() { return inner.version(); }
  @Override public Optional<Executor> executor() { return inner.executor(); }
}
