package diminuendo

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"
)

// The pause between two reads is a tenth of the wait so far, within these limits.
const minPause, maxPause = 100 * time.Millisecond, time.Second

// ends has the states that end a wait. A state that is newer than the SDK does not, because the spec's final states are fixed.
type ends struct {
	property           string
	final, needsPerson []string
}

// WithUntilFinal makes a wait, such as [LandingsService.Wait], continue while the work needs a person.
func WithUntilFinal() CallOption {
	return func(r *request) { r.untilFinal = true }
}

// waitForWork repeats a read until its work has ended or needs a person, and decodes the result.
func (c *Client) waitForWork(ctx context.Context, r *request, result any) error {
	for start := time.Now(); ; {
		r.isPatient = c.hasContact.Load()
		a, err := c.read(ctx, r)
		var work map[string]any
		if err == nil {
			err = a.decode(&work)
		}
		state, _ := work[r.ends.property].(string)
		needsPerson := slices.Contains(r.ends.needsPerson, state) || work["needsPerson"] == true
		switch {
		case isRateLimit(err):
			err = c.pause(ctx, Retry{r.route, err, max(maxPause, c.backoff(0, err))})
		case err != nil:
		case slices.Contains(r.ends.final, state), needsPerson && !r.untilFinal:
			return a.decode(result)
		default:
			err = sleep(ctx, min(maxPause, max(minPause, time.Since(start)/10)))
		}
		if err != nil {
			return err
		}
	}
}

func isRateLimit(err error) bool {
	own, isOwn := errors.AsType[*APIError](err)
	foreign, isForeign := errors.AsType[*UnexpectedResponseError](err)
	return isOwn && own.Status == http.StatusTooManyRequests && own.Retryable() ||
		isForeign && foreign.Status == http.StatusTooManyRequests
}
