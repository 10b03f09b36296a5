package dev.trimtab.feature.gitops.repository;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Names the repositories and clones that have the files of targets. It refuses nothing. */
public record GitCopies(Services services) implements AdmissionCheck {

    private static final int NAMED_MAX = 10;

    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        return Verdict.ALLOW;
    }

    @Override
    public List<String> copiesOf(List<TargetId> targets) {
        SetMultimap<String, TargetId> places = TreeMultimap.create();
        for (TargetId target : targets) {
            services.authorities()
                    .repositories()
                    .of(target)
                    .ifPresent(repository -> places.put(
                            "the repository " + repository.name() + " (" + repository.url() + "), of its clone git/"
                                    + services.cloneOf(repository).getFileName() + " in each node's data folder",
                            target));
            services.targets().settings(target).stream()
                    .flatMap(settings -> settings.backends().values().stream())
                    .flatMap(connection -> Stream.ofNullable(connection.adapter()))
                    .filter(adapter -> adapter.name().equals("git"))
                    .forEach(adapter -> places.put(
                            "the repository " + adapter.options().get("repository")
                                    + ", of the adapter git's clone in each node's data folder",
                            target));
        }
        return places.asMap().entrySet().stream()
                .map(place ->
                        "what " + named(place.getValue()) + " had in these leaves stays readable in the history of "
                                + place.getKey() + ", and of everybody's own clones; change these secrets")
                .toList();
    }

    private static String named(Collection<TargetId> targets) {
        return Joiner.on(", ").join(Iterables.limit(targets, NAMED_MAX))
                + (targets.size() > NAMED_MAX ? " and " + (targets.size() - NAMED_MAX) + " more targets" : "");
    }
}
