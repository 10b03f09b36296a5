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
    private static final String GETS_PLAIN_TEXT =
            " gets the former secrets as plain text, and keeps them in its history";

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
            adapterRepositories(target)
                    .forEach(url -> places.put(
                            "the repository " + url + ", of the adapter git's clone in each node's data folder",
                            target));
        }
        return places.asMap().entrySet().stream()
                .map(place ->
                        "what " + named(place.getValue()) + " had in these leaves stays readable in the history of "
                                + place.getKey() + ", and of everybody's own clones; change these secrets")
                .toList();
    }

    @Override
    public List<String> effectsOfUnmarking(List<TargetId> targets) {
        SetMultimap<String, TargetId> effects = TreeMultimap.create();
        for (TargetId target : targets) {
            services.authorities().repositories().of(target).ifPresent(repository -> {
                String name = "the repository " + repository.name() + " (" + repository.url() + ")";
                if (repository.writesBack()) {
                    effects.put(name + GETS_PLAIN_TEXT, target);
                }
                if (repository.follow() != null) {
                    effects.put(
                            name
                                    + " may not be followed until you export into it again, with the former secrets as plain text",
                            target);
                }
            });
            adapterRepositories(target)
                    .forEach(url -> effects.put("the adapter git's repository " + url + GETS_PLAIN_TEXT, target));
        }
        return effects.asMap().entrySet().stream()
                .map(effect -> named(effect.getValue()) + ": " + effect.getKey())
                .toList();
    }

    private Stream<String> adapterRepositories(TargetId target) {
        return services.targets().settings(target).stream()
                .flatMap(settings -> settings.backends().values().stream())
                .flatMap(connection -> Stream.ofNullable(connection.adapter()))
                .filter(adapter -> adapter.name().equals("git"))
                .map(adapter -> adapter.options().getOrDefault("repository", ""));
    }

    private static String named(Collection<TargetId> targets) {
        return Joiner.on(", ").join(Iterables.limit(targets, NAMED_MAX))
                + (targets.size() > NAMED_MAX ? " and " + (targets.size() - NAMED_MAX) + " more targets" : "");
    }
}
