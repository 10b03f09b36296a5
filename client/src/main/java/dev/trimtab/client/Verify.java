package dev.trimtab.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;

/** The options of {@link Change#verify(Verify)}. An option that is not set has the server's default. Not thread-safe. */
public final class Verify {
    private final ObjectNode options = Json.object();

    /** Sets the time between the arrival of the change and the comparison, in whole seconds. */
    public Verify settle(Duration time) {
        options.put("settle", time.toSeconds());
        return this;
    }

    /** Also compares the targets that a label selector matches. */
    public Verify watch(String selector) {
        options.put("watch", selector);
        return this;
    }

    /** Names what may stop working, such as a path, the type of an alarm, or a compliance rule. */
    public Verify expectLoss(String... losses) {
        List.of(losses).forEach(options.withArrayProperty("expect-loss")::add);
        return this;
    }

    /** Sets the percentage of a site's 5G devices that may leave. */
    public Verify maxLoss(int percent) {
        options.put("max-loss", percent);
        return this;
    }

    ObjectNode json() {
        return options.deepCopy();
    }
}
