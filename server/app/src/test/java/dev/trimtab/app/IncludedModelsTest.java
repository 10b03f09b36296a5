package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.YangSource;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncludedModelsTest {
    private final ModelDescription lifecycle = new LifecyclePlugin().describe();

    @Test
    void includedModelIsLoadedWhenItIsNeededAndHasTheRecordedOutline() {
        ServedModel served = IncludedModels.recorded().serve(lifecycle);
        assertThat(served.outline().modules()).isNotEmpty();
        assertThat(served.isLoaded()).isFalse();

        var loaded = new ServedModel(served.model(), served.validator());

        assertThat(served.isLoaded()).isTrue();
        assertThat(served.outline()).isEqualTo(loaded.outline());
    }

    @Test
    void otherYangUnderTheSameNameIsLoadedAtOnce() {
        var faulty = new ModelDescription(lifecycle.id(), "", List.of(new YangSource("m.yang", "module m {", true)));

        assertThatThrownBy(() -> IncludedModels.recorded().serve(faulty)).isInstanceOf(ModelLoadException.class);
    }
}
