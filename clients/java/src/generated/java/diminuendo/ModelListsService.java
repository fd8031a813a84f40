// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#modelLists}. */
public final class ModelListsService {
  private final Caller caller;

  ModelListsService(Caller caller) { this.caller = caller; }

  /**
   * Asks a provider for its language models. Stores nothing, and takes up to 15 seconds. Fails with {@code INVALID_MESSAGE} for the field
   * {@code apiKey} or {@code credential} if the provider rejects the key, and for the field {@code url} if it returns no list.
   * <p>{@code POST /api/v1/model-lists}. Requires {@code credential:manage}.
   */
  public ModelList create(ModelListRequest body, CallOption... options) {
    return caller.fetch(ModelList.class, new Call("POST", "/api/v1/model-lists", Call.Mode.PLAIN, options, 200).json(body));
  }
}
