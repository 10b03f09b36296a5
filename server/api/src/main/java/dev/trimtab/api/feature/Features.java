package dev.trimtab.api.feature;

import dev.trimtab.api.platform.Platform;
import dev.trimtab.core.runtime.CloseStack;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The features of one leader. */
public final class Features implements AutoCloseable {
    private final CloseStack parts = new CloseStack();
    private final List<Feature> all = new ArrayList<>();
    private final Platform platform;

    /** Their checks, functions and metrics are in force on return. */
    public Features(Platform platform, List<Function<Platform, Feature>> makers) {
        this.platform = platform;
        try {
            makers.forEach(maker -> add(parts.keep(maker.apply(platform))));
            all.forEach(feature -> parts.keep(platform.instruments().metrics().add(feature::metrics)::run));
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private void add(Feature feature) {
        all.add(feature);
        feature.checks().forEach(platform.transactions().admission()::add);
        feature.workflows(platform.library());
        platform.alarmSources().addAll(feature.alarms());

        feature.actions(platform.actions().actions());
    }

    /** Starts their controllers, which run until the result is closed. */
    public AutoCloseable start() {
        var running = new CloseStack();
        all.stream()
                .flatMap(feature -> feature.controllers().stream())
                .forEach(controller -> running.keep(platform.supervisor().start(controller)));
        return running;
    }

    public List<Feature> all() {
        return List.copyOf(all);
    }

    @Override
    public void close() {
        parts.close();
    }
}
