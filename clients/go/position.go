package diminuendo

import (
	"errors"
	"strconv"
)

var errGap = errors.New("the event stream has skipped an event")

// envelope has the fields of events that control a stream. They also place an event of an unknown type.
type envelope struct {
	Type, Epoch, Resume, Specversion, Code, Message      string
	Seq, Sequence, ReplayFrom, LastSeq, ReconnectAfterMs int64
	TS, RetryAfterMs                                     *int64
}

// position is the point from which a stream resumes. That of the activity stays empty: it starts with the current state.
type position struct {
	id, epoch string
	// last is the number of the last event that was delivered or is not needed.
	last int64
	// isSession means that the numbers have no gaps. Rooms and the journal filter their events.
	isSession bool
	isOver    bool
}

// advance moves past an event, and reports whether it is new.
func (p *position) advance(id string, event envelope) (bool, error) {
	switch {
	case event.Specversion != "":
		if event.Sequence <= p.last {
			return false, nil
		}
		p.id, p.last = id, event.Sequence
	case event.Type == "state_snapshot":
		p.epoch, p.isSession = event.Epoch, true
		p.moveTo(event.ReplayFrom - 1)
	case event.Type == "room_joined":
		p.epoch = event.Epoch
		switch event.Resume {
		case "live":
			p.moveTo(event.LastSeq)
		case "reset":
			p.moveTo(0)
		}
	case event.Type == "room_synced":
		p.moveTo(max(p.last, event.Seq))
	case event.Type == "session_synced" && event.Seq > p.last:
		return false, &ConnectionError{errGap}
	case event.Type == "room_deleted", event.Type == "session_deleted" && p.isSession:
		p.isOver = true
	case event.Seq > 0 && event.TS != nil && p.epoch != "":
		if event.Seq <= p.last {
			return false, nil
		}
		if p.isSession && event.Seq > p.last+1 {
			return false, &ConnectionError{errGap}
		}
		p.moveTo(event.Seq)
	}
	return true, nil
}

func (p *position) moveTo(seq int64) {
	p.id, p.last = strconv.FormatInt(seq, 10), seq
}
