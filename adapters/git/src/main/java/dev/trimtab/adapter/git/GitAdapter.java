package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.model.ModelId;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The adapter {@code git}: keeps the configuration of a target of any model as YAML files in a repository. */
public final class GitAdapter implements Adapter {
    private static final String INTERVAL = "poll-seconds";
    private static final int INTERVAL_MAX = 86_400;

    @Override
    public String name() {
        return "git";
    }

    @Override
    public boolean serves(ModelId model) {
        return true;
    }

    @Override
    public void checkOptions(Map<String, String> options) {
        Set<String> known = new TreeSet<>(GitSettings.OPTIONS);
        known.add(INTERVAL);
        for (String option : options.keySet()) {
            if (!known.contains(option)) {
                throw new IllegalArgumentException(
                        "the adapter git has no option '" + option + "'; it has " + String.join(", ", known));
            }
        }
        var _ = interval(options.getOrDefault(INTERVAL, "30"));
        var _ = GitSettings.of(options);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        checkOptions(context.options());
        if (!context.settings().isEmpty()) {
            throw new IllegalArgumentException(
                    "the adapter git has no settings: " + context.settings().keySet());
        }
        ObjectsSettings defaults = ObjectsSettings.defaults();
        var settings = new ObjectsSettings(
                interval(context.options().getOrDefault(INTERVAL, "30")),
                defaults.repeatAfter(),
                defaults.settleTime());
        var client = new GitClient(GitSettings.of(context.options()), context.access(), context.cacheFolder());
        return new ObjectsBackend(new ModelFiles(context.model().root(), client), client, settings, context);
    }

    private static Duration interval(String seconds) {
        if (!seconds.matches("[1-9]\\d{0,4}") || Integer.parseInt(seconds) > INTERVAL_MAX) {
            throw new IllegalArgumentException(INTERVAL + ": expected a number from 1 to " + INTERVAL_MAX);
        }
        return Duration.ofSeconds(Integer.parseInt(seconds));
    }
}
