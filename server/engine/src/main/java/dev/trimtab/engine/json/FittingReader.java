package dev.trimtab.engine.json;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;

/**
 * Reads what a device says of itself, configuration and state. Devices have nodes that the model does not know, and write numbers and names
 * in several ways: what fits the model is taken, everything else is a violation and is left out.
 */
public final class FittingReader {
    /** The rule of the violation for a value that cannot be decoded. */
    public static final String UNREADABLE = "unreadable";

    private FittingReader() {}

    /**
     * Reads a value.
     *
     * @return without a node if nothing fits
     * @throws dev.trimtab.engine.failure.FailureException with {@code UnknownNode} if the model has no node at {@code path}; with {@code
     *     Malformed} for a text that is no JSON and a scalar where only JSON fits
     */
    public static Decoded read(LoadedModel model, Path path, Value value) {
        return read(PathResolver.resolve(model, path), value);
    }

    /** The same at a place that is already resolved. */
    public static Decoded read(Instance at, Value value) {
        return value instanceof Value.Json(byte[] json, boolean _)
                ? JsonReader.readFitting(at, json)
                : ValueReader.scalar(at, value);
    }

    /** The same for a device's configuration. Every violation is kept, and nodes are left out as {@link DeviceAttributes} says. */
    public static Decoded readConfiguration(Instance at, Value value) {
        return value instanceof Value.Json(byte[] json, boolean _)
                ? JsonReader.readOfDevice(at, json)
                : ValueReader.scalar(at, value);
    }
}
