package dev.trimtab.core.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SettingsBinderTest {
    private static final SchemaNode ROOT = SystemModel.load().root();

    enum Mode {
        ACTIVE,
        PROPOSE,
        PAUSED
    }

    record Rule(
            String name, @Nullable BigDecimal min, @Nullable BigDecimal max) {}

    record Loop(
            String description,
            Mode mode,
            Set<TargetId> targets,
            @Setting("hold") Duration pause,
            List<Rule> rules) {}

    record Network(Duration probeInterval, int poolFullAt) {}

    record Misspelt(String descripton) {}

    enum TooFew {
        ACTIVE
    }

    record Partial(TooFew mode) {}

    record Unknown(SortedSet<String> targets) {}

    record Wide(long hold) {}

    record Narrow(int hold) {}

    record NoSeconds(Duration poolFullAt) {}

    private static SettingsBinder.Binding bind(String path, Class<?> type) {
        return SettingsBinder.of(ROOT.descendant(Path.parse(path)).orElseThrow(), type);
    }

    @Test
    void componentsGetTheNodesOfTheirNames() throws IOException {
        String json = "{'mode': 'paused', 'target': ['b', 'a'], 'hold': 90, 'rule': [{'name': 'r', 'min': '1.5'}]}";

        assertThat(bind("/system/loops/loop", Loop.class).apply(new ObjectMapper().readTree(json.replace('\'', '"'))))
                .isEqualTo(new Loop(
                        "",
                        Mode.PAUSED,
                        Set.of(new TargetId("a"), new TargetId("b")),
                        Duration.ofSeconds(90),
                        List.of(new Rule("r", new BigDecimal("1.5"), null))));
    }

    @Test
    void absentContainerHasTheModelsDefaults() {
        assertThat(bind("/system/alarms/network", Network.class).apply(MissingNode.getInstance()))
                .isEqualTo(new Network(Duration.ofSeconds(30), 90));
    }

    @Test
    void recordThatDoesNotFitTheModelFailsBeforeAnyValueIsRead() {
        assertThatIllegalStateException()
                .isThrownBy(() -> bind("/system/loops/loop", Misspelt.class))
                .withMessageContaining("has no node descripton");
        assertThatIllegalStateException()
                .isThrownBy(() -> bind("/system/alarms/network", NoSeconds.class))
                .withMessageContaining("is not in seconds");
        assertThatIllegalStateException()
                .isThrownBy(() -> bind("/system/loops/loop", Partial.class))
                .withMessageContaining("cannot hold the values of /system/loops/loop/mode");
        assertThatIllegalStateException()
                .isThrownBy(() -> bind("/system/loops/loop", Unknown.class))
                .withMessageContaining("cannot hold the values of /system/loops/loop/target");
    }

    @Test
    void numberIsNeverTruncated() {
        var json = new ObjectMapper().createObjectNode().put("hold", 4_000_000_000L);

        assertThat(bind("/system/loops/loop", Wide.class).apply(json)).isEqualTo(new Wide(4_000_000_000L));
        assertThatThrownBy(() -> bind("/system/loops/loop", Narrow.class).apply(json))
                .isInstanceOf(ArithmeticException.class);
    }
}
