package dev.trimtab.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryLimitTest {
    private static final String YANG =
            "module kv { namespace urn:kv; prefix kv; list e { key k; leaf k { type string; } leaf v { type string; } } }";
    private static final TargetId LARGE = new TargetId("large");
    private static final TargetId SMALL = new TargetId("small");

    private final TestServer server = new TestServer(TestModels.with("kv", YANG));

    @BeforeEach
    void addTargets() {
        server.commit(entry(LARGE, "{\"model\":\"kv\",\"version\":\"1.0.0\"}"));
        server.commit(entry(SMALL, "{\"model\":\"kv\",\"version\":\"1.0.0\"}"));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static Operation entry(TargetId target, String json) {
        return TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=" + target + "]", json);
    }

    private static Operation value(TargetId target, int key, int length) {
        return TestServer.update(target, "/e[k=" + key + "]/v", '"' + "x".repeat(length) + '"');
    }

    private static Operation delete(TargetId target, int key) {
        return new Operation.Delete(target, Path.parse("/e[k=" + key + "]"));
    }

    private void fill(TargetId target, int entries) {
        IntStream.range(0, entries).forEach(key -> server.commit(value(target, key, 100_000)));
    }

    @Test
    void quotaRefusesOnlyWhatAddsData() {
        fill(LARGE, 15);

        server.commit(entry(LARGE, "{\"quota\":1}"));

        assertThatThrownBy(() -> server.commit(value(LARGE, 99, 1)))
                .hasMessageContaining("quota of 1 MiB")
                .hasMessageContaining("/system/targets/target[name=large]/quota");
        server.commit(value(LARGE, 0, 10));
        server.commit(delete(LARGE, 1), value(LARGE, 99, 10));
        server.commit(value(SMALL, 0, 100_000));
        server.commit(entry(LARGE, "{\"quota\":2}"), value(LARGE, 98, 100_000));
    }

    @Test
    void largeTargetStopsAtAThirdOfTheHeapAndOthersGoOn() {
        server.service().admission().memory().heap(3_000_000);
        fill(LARGE, 9);

        assertThatThrownBy(() -> server.commit(value(LARGE, 9, 100_000)))
                .hasMessageContaining("filled the server's memory");
        server.commit(value(SMALL, 0, 100_000));
        server.commit(value(SMALL, 1, 20_000));
        assertThatThrownBy(() -> server.commit(value(SMALL, 2, 20_000))).hasMessageContaining("small cannot grow");
        server.commit(entry(LARGE, "{\"quota\":1}"));
        server.commit(delete(LARGE, 0));
        server.commit(value(SMALL, 2, 20_000));
    }

    @Test
    void sizeIsTheSameAfterARestartAndGoesWithItsTarget() {
        IntStream.range(0, 25).forEach(i -> server.commit(value(LARGE, i % 2 * 3, 100_000 - i)));
        server.commit(delete(LARGE, 3));
        long all = server.targets().bytes();
        assertThat(server.targets().bytes(LARGE)).isBetween(100_000L, 101_000L);

        server.restart();

        assertThat(server.targets().bytes()).isEqualTo(all);
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=large]")));
        assertThat(server.targets().bytes()).isEqualTo(server.targets().bytes(TargetId.SYSTEM));
    }
}
