package dev.trimtab.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PacerTest {
    private final List<String> order = new CopyOnWriteArrayList<>();

    @Test
    void urgentWorkGoesFirstAlsoIfItBecomesUrgentWhileItWaits() throws InterruptedException {
        var pacer = new Pacer(1, Duration.ofHours(1));
        Pacer.Turn first = pacer.turn();
        Pacer.Turn hurried = pacer.turn();
        first.await(false);
        first.await(false);
        Thread last = waiting("ordinary", pacer.turn(), false);
        waiting("hurried", hurried, false);
        waiting("urgent", pacer.turn(), true);
        hurried.hurry();
        assertThat(order).isEmpty();

        first.end();

        last.join();
        assertThat(order).containsExactly("urgent", "hurried", "ordinary");
    }

    @Test
    void turnThatLastsTooLongHoldsNobodyUp() throws InterruptedException {
        var pacer = new Pacer(1, Duration.ofMillis(10));
        pacer.turn().await(false);

        waiting("next", pacer.turn(), false).join();

        assertThat(order).containsExactly("next");
    }

    private Thread waiting(String name, Pacer.Turn turn, boolean isUrgent) {
        Thread thread = Thread.ofPlatform().start(() -> {
            try {
                turn.await(isUrgent);
                order.add(name);
                turn.end();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return thread;
    }
}
