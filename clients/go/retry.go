package diminuendo

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"time"
)

// slowestUplink is the speed of uploads that time limits allow for, in bytes per second.
const slowestUplink = 128 << 10

// retry sends a request until it has a response that accept takes, or it may not be repeated. Accept owns the body.
func (c *Client) retry(ctx context.Context, r *request, accept func(*http.Response, *timedBody) error) error {
	expected := r.expectedTime()
	deadline := time.Now().Add(c.timeout + expected)
	giveUpAt, isWaiting := deadline, false
	var failure error
	for attempt := 0; ; attempt++ {
		if isWaiting {
			deadline = time.Now().Add(c.timeout + expected)
		}
		limit := c.timeout
		if r.isRepeatable() {
			limit = c.probeAfter(attempt)
		}
		response, body, err := c.send(ctx, r, deadline, expected+limit)
		if err == nil {
			err = accept(response, body)
		}
		if err == nil {
			return nil
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		failure = moreTelling(failure, err)
		r.mayHaveArrived = r.mayHaveArrived || isUncertain(err)
		if HasCode(err, ErrorCodeConflict) {
			r.conflicts++
		}
		if !isWaiting && (r.isPatient || r.mode == modeJob && (r.mayHaveArrived || c.hasContact.Load())) {
			giveUpAt, isWaiting = time.Now().Add(c.patience), true
		}
		delay := c.backoff(attempt, err)
		_, isLost := err.(*ConnectionError)
		isLate := delay >= time.Until(giveUpAt)
		switch {
		case err == errNoToken, isLost && isLate && (r.mayRepeat(err) || errors.Is(err, errSilent)):
			return &TimeoutError{r.route, failure}
		case isLate || !r.mayRepeat(err):
			return err
		}
		if err := c.pause(ctx, Retry{r.route, err, delay}); err != nil {
			return err
		}
	}
}

// probeAfter returns the time after which an unanswered attempt is abandoned, because its connection may be dead.
// It doubles, because the gateway may only be slow.
func (c *Client) probeAfter(attempt int) time.Duration {
	return max(5*time.Second, c.timeout/6) << min(attempt, 2)
}

// backoff returns the delay after a failure. It is partly random, so that clients do not return all at once.
func (c *Client) backoff(attempt int, failure error) time.Duration {
	delay := min(c.maxDelay, c.minDelay<<min(attempt, 16))
	delay -= rand.N(delay/2 + 1)
	switch err := failure.(type) {
	case *UnexpectedResponseError:
		return max(delay, err.RetryAfter)
	case *APIError:
		if err.RetryAfterMs != nil {
			return max(delay, time.Duration(*err.RetryAfterMs)*time.Millisecond)
		}
	}
	return delay
}

func (c *Client) pause(ctx context.Context, retry Retry) error {
	if c.onRetry != nil {
		c.onRetry(retry)
	}
	c.warnOfNoContact(retry.Err)
	return sleep(ctx, retry.Delay)
}

// warnOfNoContact reports a wrong address long before the timeout. Attempts continue, because the gateway may be starting.
func (c *Client) warnOfNoContact(err error) {
	if c.onRetry == nil && !c.isQuiet.Swap(true) {
		slog.Warn("diminuendo: the gateway has not responded yet, still trying", "url", c.url, "error", err)
	}
}

func sleep(ctx context.Context, delay time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(delay):
	}
	return ctx.Err()
}

// expectedTime returns the time that the upload and the preferred wait may take.
func (r *request) expectedTime() time.Duration {
	return r.preferredWait() + time.Duration(len(r.content)/slowestUplink)*time.Second
}

func (r *request) isRepeatable() bool {
	return r.method == http.MethodGet || r.mode != modePlain
}

// doubtedConflicts is the number of conflicts without a delay after which a request is repeated.
// A gateway of 0.4.0 reports a running attempt in that way.
const doubtedConflicts = 2

// mayRepeat reports whether it is safe and useful to send a request again after a failure.
func (r *request) mayRepeat(failure error) bool {
	switch err := failure.(type) {
	case *ConnectionError:
		return r.isRepeatable() || !isUncertain(err)
	case *UnexpectedResponseError:
		return isTemporaryStatus(err.Status) && (r.isRepeatable() || !isUncertain(err))
	case *APIError:
		if err.Code == ErrorCodeConflict {
			// An earlier attempt may still be in progress. Its response is available afterwards.
			isRunning := err.RetryAfterMs != nil || r.conflicts <= doubtedConflicts
			return r.mode == modeKeyed && r.mayHaveArrived && isRunning || r.mode == modeJob && err.RetryAfterMs != nil && err.Turn == nil
		}
		// After other errors, a service behind the gateway may have applied the change, and the key is released.
		isUnprocessed := err.Status == http.StatusTooManyRequests || err.Code == ErrorCodeShuttingDown || err.Code == ErrorCodeOwnerUnavailable
		isUnavailable := err.Status == http.StatusServiceUnavailable || err.Status == 0
		return err.Retryable() && err.Turn == nil && (isUnprocessed || isUnavailable && r.method == http.MethodGet)
	}
	return failure == errNoToken
}

// isUncertain reports whether a request may have taken effect in spite of a failure.
func isUncertain(failure error) bool {
	switch err := failure.(type) {
	case *ConnectionError:
		cause, ok := errors.AsType[*net.OpError](err)
		return !ok || cause.Op != "dial"
	case *UnexpectedResponseError:
		return err.Status != http.StatusTooManyRequests
	}
	return false
}

// isTemporaryStatus reports whether a proxy that responds with a status may pass on a later request.
func isTemporaryStatus(status int) bool {
	return status == http.StatusTooManyRequests || status >= http.StatusBadGateway
}

// moreTelling returns the later of two failures, unless that is only an attempt that a time limit has cut short.
func moreTelling(earlier, later error) error {
	if earlier != nil && (later == errNoToken || errors.Is(later, errSilent)) {
		return earlier
	}
	return later
}
