package dev.trimtab.adapter.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SetRequest;
import io.grpc.Context;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdapterTargetTest implements Backend {
    private static final TargetId LAB = new TargetId("lab");

    private final List<Configuration> applied = new ArrayList<>();

    @Test
    void setThatItsClientHasGivenUpIsNotBegun(@TempDir Path folder) throws Exception {
        var context = new FakeContext(AdapterModel.empty(), folder);
        var target = AdapterTarget.open(
                LAB,
                new TargetTree(LAB, ServedModel.of(context.model())),
                new AcceptedMarks(context.storage()).of(LAB),
                this,
                Term.NONE);
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            call.cancel(null);
            call.run(() -> assertThatThrownBy(() -> target.set(SetRequest.getDefaultInstance(), null))
                    .isInstanceOf(BackendUnavailableException.class));
        }
        assertThat(applied).isEmpty();

        target.set(SetRequest.getDefaultInstance(), null);

        assertThat(applied).hasSize(1);
    }

    @Override
    public void apply(TargetId target, Configuration configuration) {
        applied.add(configuration);
    }

    @Override
    public void resume(Map<TargetId, Configuration> accepted) {}

    @Override
    public void close() {}
}
