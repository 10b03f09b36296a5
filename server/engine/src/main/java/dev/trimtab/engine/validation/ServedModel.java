package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.engine.yang.Omissions;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model with its compiled constraints. Thread-safe.
 *
 * <p>The first call of {@link #model} or {@link #validator} loads a {@linkplain #deferred deferred} one. So code that goes through all
 * models first selects by their {@link #id} or {@link #outline}.
 */
public final class ServedModel {
    private final ModelDescription description;
    private final ModelOutline outline;
    private volatile @Nullable Loaded loaded;

    private record Loaded(LoadedModel model, Validator validator) {}

    public ServedModel(LoadedModel model, Validator validator) {
        this(model.description(), ModelOutline.of(model, validator));
        this.loaded = new Loaded(model, validator);
    }

    private ServedModel(ModelDescription description, ModelOutline outline) {
        this.description = description;
        this.outline = outline;
    }

    public static ServedModel of(LoadedModel model) {
        return new ServedModel(model, Validator.compile(model));
    }

    /** A model that is known to load, and to have this outline. It is loaded when it is first needed. */
    public static ServedModel deferred(ModelDescription description, ModelOutline outline) {
        return new ServedModel(description, outline);
    }

    /**
     * Loads a model and compiles its constraints.
     *
     * @throws ModelLoadException with the faults of all steps
     */
    public static ServedModel load(ModelDescription description, LoadChecks checks) {
        var omissions = new Omissions();
        LoadedModel model = LoadedModel.load(description, checks, omissions);
        Validator validator = Validator.compile(model, omissions);
        ModelLoadException.refuseFaults(description, omissions);
        return new ServedModel(model, validator);
    }

    public ModelId id() {
        return description.id();
    }

    public ModelDescription description() {
        return description;
    }

    public ModelOutline outline() {
        return outline;
    }

    /** See {@link ModelOutline#warnings}. */
    public List<String> warnings() {
        return outline.warnings();
    }

    public boolean isLoaded() {
        return loaded != null;
    }

    public LoadedModel model() {
        return loaded().model();
    }

    public Validator validator() {
        return loaded().validator();
    }

    private Loaded loaded() {
        Loaded present = loaded;
        return present != null ? present : loadOnce();
    }

    private synchronized Loaded loadOnce() {
        Loaded present = loaded;
        if (present == null) {
            LoadedModel model = LoadedModel.load(description);
            present = new Loaded(model, Validator.compile(model));
            loaded = present;
        }
        return present;
    }

    @Override
    public String toString() {
        return id().toString();
    }
}
