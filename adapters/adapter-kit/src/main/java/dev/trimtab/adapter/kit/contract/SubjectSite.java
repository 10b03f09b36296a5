package dev.trimtab.adapter.kit.contract;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An adapter's systems as a site. */
record SubjectSite(Subject subject) implements Site {
    @Override
    public void plant(int entry) {
        subject.plant(entry, false);
    }

    @Override
    public boolean holds(int entry, int variant) {
        return subject.holds(entry, variant);
    }

    @Override
    public String content(int entry) {
        Map<String, Subject.Held> objects = new TreeMap<>(subject.objects(entry));
        return objects.isEmpty() ? "" : objects.toString();
    }

    @Override
    public boolean isReadable() {
        return subject.canAdopt();
    }

    @Override
    public boolean isRestorable() {
        return subject.isRestorable();
    }

    @Override
    public long writes() {
        return subject.writes();
    }

    @Override
    public Optional<Disturbance> outage() {
        return subject.outage();
    }

    @Override
    public Optional<Disturbance> refusal(int entry) {
        return subject.refusal(entry);
    }
}
