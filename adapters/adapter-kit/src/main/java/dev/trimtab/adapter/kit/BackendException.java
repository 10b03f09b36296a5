package dev.trimtab.adapter.kit;

import dev.trimtab.model.secret.SecretForms;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system behind the adapter did not take a configuration; the two cases differ in what the caller may do. */
public abstract sealed class BackendException extends Exception
        permits BackendRefusedException, BackendUnavailableException {
    private static final long serialVersionUID = 1;

    private transient List<Inspector.Difference> foundElsewhere = List.of();

    BackendException(String reason, @Nullable Throwable cause) {
        super(SecretForms.masked(reason), cause);
    }

    /** Sentence for the person who sent the configuration: which system, and what it said. */
    public String reason() {
        return String.valueOf(getMessage());
    }

    /** The differences at the other systems, if this is why {@link Inspector#compareEach} could not compare one. */
    public List<Inspector.Difference> foundElsewhere() {
        return foundElsewhere;
    }

    BackendException with(List<Inspector.Difference> found) {
        foundElsewhere = List.copyOf(found);
        return this;
    }
}
