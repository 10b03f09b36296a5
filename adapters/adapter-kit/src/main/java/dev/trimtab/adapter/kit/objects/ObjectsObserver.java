package dev.trimtab.adapter.kit.objects;

import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Observer;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Observes any client's systems through its reads. An object that the configuration lacks differs if a change would delete it.
 *
 * @param isConfigured whether the client has had a configuration of a target since the start
 */
record ObjectsObserver(
        SharedClient client,
        Ledgers ledgers,
        AllowedHosts hosts,
        DriftPolicy policy,
        SecretMembers secrets,
        Function<TargetId, Translator> translators,
        Predicate<TargetId> isConfigured)
        implements Observer {
    @Override
    public List<Inspector.Difference> observe(TargetId target, Configuration configuration) throws BackendException {
        Optional<String> unverifiable = client.unverifiable();
        if (unverifiable.isPresent()) {
            throw new BackendRefusedException(unverifiable.get());
        }
        if (!isConfigured.test(target)) {
            client.forTarget(target).configure(ConfigNode.root(configuration.json()));
        }
        Map<URI, SystemContent> wanted = translators.apply(target).preview(configuration.json());
        return Inspector.compareEach(
                new TreeSet<>(Sets.union(wanted.keySet(), ledgers.of(target).presentSystems())),
                system -> observe(target, system, wanted.getOrDefault(system, SystemContent.NOTHING)));
    }

    private List<Inspector.Difference> observe(TargetId target, URI system, SystemContent content)
            throws BackendException {
        BackendRefusedException refusal = content.refusal();
        if (refusal != null) {
            throw refusal;
        }
        List<Inspector.Difference> differences = new ArrayList<>();
        Map<URI, List<WantedObject>> endpoints = content.objects().stream()
                .collect(Collectors.groupingBy(object -> object.key().endpoint()));
        for (var endpoint : endpoints.entrySet()) {
            hosts.require(target, endpoint.getKey());
            differences.addAll(new Comparison(client.forTarget(target), secrets, key -> showsValues(target, key))
                    .of(endpoint.getKey(), endpoint.getValue()));
        }
        ledgers.of(target)
                .dropped(system, content.objects())
                .forEach(object -> differences.add(
                        Comparison.difference(object.origin(), object.key().toString(), "nothing")));
        return differences;
    }

    /** Naming an object in a configuration gives no right to read what somebody else has in it. */
    private boolean showsValues(TargetId target, ObjectKey key) {
        return !ledgers.isOfOthers(target, key) && (client.decidesTakeOvers() || ledgers.has(target, key));
    }

    @Override
    public List<Inspector.Difference> revocations(TargetId target, Configuration configuration)
            throws BackendException {
        if (client.unverifiable().isPresent()) {
            return List.of();
        }
        List<Inspector.Difference> revoked = new ArrayList<>();
        for (var system :
                translators.apply(target).preview(configuration.json()).entrySet()) {
            hosts.require(target, system.getKey());
            revoked.addAll(client.forTarget(target)
                    .revocations(system.getKey(), system.getValue().objects(), ConfigNode.root(configuration.json())));
        }
        return revoked;
    }

    @Override
    public List<Inspector.Difference> takeCorrections(TargetId target) {
        return policy.takeCorrections(target);
    }
}
