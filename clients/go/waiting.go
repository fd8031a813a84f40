package diminuendo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

const (
	// maxWait is the longest wait of one request. Proxies often end a silent one after 30 or 60 seconds.
	maxWait      = 20 * time.Second
	progressWait = 2 * time.Second
	// minInterval is the shortest time between two requests that wait for the same work.
	minInterval = time.Second
)

// complete sends a request until its work has ended, and decodes the result.
func (c *Client) complete(ctx context.Context, r *request, result any) error {
	if r.ends != nil {
		return c.waitForWork(ctx, r, result)
	}
	if r.mode == modeJob {
		return c.completeJob(ctx, r, result)
	}
	if r.mode == modeSlow && r.header.Get("Prefer") == "" {
		r.preferWait(c.timeout)
	}
	for {
		next := time.Now().Add(minInterval)
		a, err := c.read(ctx, r)
		if err != nil {
			return err
		}
		if !hasType(a.Response, progressType) {
			return a.decode(result)
		}
		var progress RequestProgress
		if r.onProgress != nil && a.decode(&progress) == nil {
			r.onProgress(progress)
		}
		r.isPatient = true
		if err := sleep(ctx, time.Until(next)); err != nil {
			return err
		}
	}
}

// completeJob waits for the result of a turn. A caller who sets Prefer receives the first response.
func (c *Client) completeJob(ctx context.Context, r *request, result any) error {
	var job struct{ SessionID string }
	_ = Unmarshal(r.content, &job)
	waits := r.header.Get("Prefer") == ""
	if waits {
		// The first response comes at once, so that the session is known if the gateway becomes unreachable.
		r.header.Set("Prefer", "wait=0")
	}
	a, err := c.read(ctx, r)
	for next := time.Now(); waits && err == nil && a.StatusCode == http.StatusAccepted; {
		_ = a.decode(&job)
		r.isPatient = true
		r.preferWait(c.timeout)
		if err = sleep(ctx, time.Until(next)); err == nil {
			next = time.Now().Add(minInterval)
			a, err = c.read(ctx, r)
		}
	}
	if err == nil {
		err = a.decode(result)
	}
	if err == nil {
		return nil
	}
	if rejection, ok := errors.AsType[*APIError](err); ok && rejection.Turn != nil {
		job.SessionID = rejection.Turn.SessionID
	}
	return &CallError{job.SessionID, r.header.Get(idempotencyKey), err}
}

func (r *request) preferWait(timeout time.Duration) {
	wait := min(maxWait, max(minInterval, timeout*2/3))
	if r.onProgress != nil {
		wait = min(wait, progressWait)
	}
	r.header.Set("Prefer", fmt.Sprintf("wait=%d", wait/time.Second))
}

// preferredWait returns the time for which the gateway may delay its response.
func (r *request) preferredWait() time.Duration {
	var seconds uint16
	_, value, _ := strings.Cut(strings.ToLower(r.header.Get("Prefer")), "wait")
	_, _ = fmt.Sscanf(strings.TrimLeft(value, ` ="`), "%d", &seconds)
	return time.Duration(seconds) * time.Second
}
