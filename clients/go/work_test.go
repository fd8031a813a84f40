package diminuendo

import (
	"context"
	"errors"
	"net/http"
	"testing"
)

func inState(state string) http.HandlerFunc { return success(200, `{"state":"`+state+`"}`) }

func TestWaitReturnsForAPersonUnlessItIsUntilTheFinalState(t *testing.T) {
	client, _ := scripted(t, inState("waiting"), drop, problem(503, `{"code":"SHUTTING_DOWN"}`), inState("future"), inState("held"),
		success(200, `{"state":"working","needsPerson":true}`), inState("held"), inState("stopped"))
	var states []string
	for _, options := range [][]CallOption{nil, nil, {WithUntilFinal()}} {
		landing, err := client.Landings.Wait(t.Context(), "s", "l", options...)
		equal(t, err, nil)
		states = append(states, landing.State)
	}
	equal(t, states, []string{"held", "working", "stopped"})
}

func TestWaitOutlastsARateLimitButNotItsPatience(t *testing.T) {
	client, requests := scripted(t, inState("testing"), problem(429, `{"code":"RATE_LIMITED"}`), problem(503, `{"code":"SHUTTING_DOWN"}`))
	WithPatience(0)(client)
	_, err := client.Landings.Wait(t.Context(), "s", "l")
	equal(t, HasCode(err, ErrorCodeShuttingDown), true)
	equal(t, len(requests), 3)
}

func TestWaitEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	client, _ := scripted(t, inState("testing"), thenSilence(func(http.ResponseWriter, *http.Request) { cancel() }))
	defer cancel()
	_, err := client.Landings.Wait(ctx, "s", "l")
	equal(t, errors.Is(err, context.Canceled), true)
}
