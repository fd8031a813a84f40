package diminuendo;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.StringJoiner;

/** A server-sent event. In a heartbeat both fields are empty, and a position in the journal has only an ID. */
record Frame(String id, String data) {
  /** Reads up to the next empty line. A frame that is cut off is an error. */
  static Frame read(BufferedReader reader) throws IOException {
    var id = "";
    var data = new StringJoiner("\n");
    for (var line = reader.readLine(); line != null; line = reader.readLine()) {
      if (line.isEmpty()) {
        return new Frame(id, data.toString());
      } else if (line.startsWith("id:")) {
        id = line.substring("id:".length()).strip();
      } else if (line.startsWith("data:")) {
        data.add(line.substring("data:".length()));
      }
    }
    throw new IOException("The event stream was closed.");
  }
}
