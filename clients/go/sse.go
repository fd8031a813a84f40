package diminuendo

import (
	"bufio"
	"bytes"
)

// frame is a server-sent event. A heartbeat has neither field, and a position in the journal only an ID.
type frame struct {
	id   string
	data []byte
}

// readFrame reads up to the next empty line. Lines may have any length. A frame that is cut off is an error.
func readFrame(reader *bufio.Reader) (frame, error) {
	var f frame
	for {
		line, err := reader.ReadBytes('\n')
		if err != nil {
			return frame{}, err
		}
		line = bytes.TrimRight(line, "\r\n")
		if len(line) == 0 {
			f.data = bytes.TrimSuffix(f.data, []byte("\n"))
			return f, nil
		}
		name, value, _ := bytes.Cut(line, []byte(":"))
		value = bytes.TrimPrefix(value, []byte(" "))
		switch string(name) {
		case "id":
			f.id = string(value)
		case "data":
			f.data = append(append(f.data, value...), '\n')
		}
	}
}
