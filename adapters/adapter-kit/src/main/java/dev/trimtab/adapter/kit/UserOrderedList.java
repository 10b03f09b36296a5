package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/** The JSON of a list that is {@code ordered-by user}, in a {@link Configuration}. A copy of it is a plain array. */
@SuppressWarnings("unchecked") // Jackson's own ArrayNode.deepCopy
public final class UserOrderedList extends ArrayNode {
    private static final long serialVersionUID = 1;

    UserOrderedList() {
        super(JsonNodeFactory.instance);
    }
}
