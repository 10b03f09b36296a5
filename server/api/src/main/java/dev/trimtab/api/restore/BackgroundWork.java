package dev.trimtab.api.restore;

import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The background work that a hold pauses. The words are stored. */
public enum BackgroundWork {
    GIT("git", "git", "following Git, and writing to it"),
    TRIGGERS(Workflows.TRIGGERS, "workflows", "the schedules and triggers of workflows"),
    LOOPS("loops", "loops", "the changes of closed loops"),
    OVERRIDES("overrides", "services", "the expiry of overrides of services' values"),
    REMOVALS(Southbound.REMOVALS, "", "deleting the objects of removed targets");

    private final String word;
    private final String section;
    private final String description;

    BackgroundWork(String word, String section, String description) {
        this.word = word;
        this.section = section;
        this.description = description;
    }

    /** The words of those for which a container below {@code /system} is configured. */
    public static Set<String> configured(Predicate<String> hasSection) {
        return Stream.of(values())
                .filter(work -> !work.section.isEmpty() && hasSection.test(work.section))
                .map(BackgroundWork::word)
                .collect(Collectors.toSet());
    }

    public boolean isPaused(RecordStore store) {
        return LastRestore.pauses(store, word);
    }

    public String word() {
        return word;
    }

    public String description() {
        return description;
    }
}
