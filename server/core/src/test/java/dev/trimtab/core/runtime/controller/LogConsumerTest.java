package dev.trimtab.core.runtime.controller;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.engine.failure.Failure;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class LogConsumerTest {
    @Test
    void stopIsCleanOnANodeThatNoLongerLeads() {
        LogConsumer consumer = started(new Failure.Unavailable("the leader", Duration.ZERO).asException());

        assertThatNoException().isThrownBy(consumer::stop);
    }

    @Test
    void stopDoesNotHideADefect() {
        LogConsumer consumer = started(new IllegalStateException("a defect"));

        assertThatIllegalStateException().isThrownBy(consumer::stop);
    }

    private static LogConsumer started(RuntimeException ofEachCommit) {
        ConfigStore real = ConfigStore.inMemory();
        var store = (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("commit") || method.getName().equals("change")) {
                        throw ofEachCommit;
                    }
                    return method.invoke(real, arguments);
                });
        var handler = new LogConsumer.Handler() {
            @Override
            public long initialPosition() {
                return 0;
            }

            @Override
            public void handle(CommittedTransaction transaction) {}
        };
        var consumer =
                new LogConsumer("test", store, new LogPosition(store, "position", 0), handler, InstantSource.system());
        consumer.start();
        return consumer;
    }
}
