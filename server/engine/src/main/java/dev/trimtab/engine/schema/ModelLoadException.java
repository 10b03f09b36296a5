package dev.trimtab.engine.schema;

import dev.trimtab.engine.yang.Fault;
import dev.trimtab.engine.yang.FaultyYangException;
import dev.trimtab.engine.yang.Omissions;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A model's YANG cannot be used; the message is one sentence naming file, line, statement and reason. */
public final class ModelLoadException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<Fault> faults;

    /** A fault that no one place of a file has. */
    public ModelLoadException(String message, @Nullable Throwable cause) {
        super(message, cause);
        this.faults = List.of(Fault.ofModel(message));
    }

    ModelLoadException(ModelId model, List<Fault> faults, @Nullable Throwable cause) {
        super("model " + model + " cannot be loaded: " + FaultyYangException.message(faults), cause);
        this.faults = List.copyOf(faults);
    }

    /** Refuses a model that has faults, unless it is lenient. */
    public static void refuseFaults(ModelDescription model, Omissions omissions) {
        if (!model.isLenient() && !omissions.faults().isEmpty()) {
            throw new ModelLoadException(model.id(), omissions.faults(), null);
        }
    }

    /** Everything that was found wrong, one or more; each with its place as far as it has one. */
    public List<Fault> faults() {
        return faults;
    }
}
