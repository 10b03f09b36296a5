package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The subscribers of one target that a configuration wants under another address than before. Their site has a new endpoint, or one
 * database has two addresses. Such a subscriber is adopted at the new address, and is not deleted at the old one.
 */
record Relocation(TargetId target, JsonNode configuration, ClientContext context, Owners owners, Set<URI> forgotten) {
    /** The IMSIs that are wanted elsewhere, and whose documents in this database must stay. */
    Set<String> leaving(URI database) throws BackendRefusedException {
        Set<URI> aliases = owners.aliases(database).collect(Collectors.toSet());
        Set<Path> movedSites = new HashSet<>();
        boolean namesAlias = false;
        for (ConfigNode site : ConfigNode.root(configuration).entries(Core.SITES, "site-id")) {
            List<URI> addresses = Core.find(site).map(Core::addresses).orElse(List.of());
            namesAlias |= addresses.stream().anyMatch(aliases::contains);
            if (!addresses.contains(database)
                    && context.accepted(Core.connection(target.value(), site, database))
                            .isPresent()) {
                movedSites.add(site.path());
            }
        }
        if (movedSites.isEmpty() && !namesAlias) {
            return Set.of();
        }
        return Open5gsTranslation.subscribers(configuration).stream()
                .filter(object -> aliases.contains(object.system())
                        || movedSites.contains(object.origin().parent()))
                .map(object -> object.key().name())
                .collect(Collectors.toSet());
    }

    /** Whether one of these subscribers comes from another address, or goes to one. */
    boolean moves(URI database, List<String> imsis) throws BackendRefusedException {
        for (URI other : owners.otherDatabases(target, database, imsis)) {
            if (imsis.stream().anyMatch(leaving(other)::contains)
                    || imsis.stream().anyMatch(leaving(database)::contains)) {
                return true;
            }
        }
        return false;
    }

    /** Refuses a new endpoint whose database lacks subscribers of the old one. It may be a typing error, and a new document would lose fields. */
    void requireCopied(URI database, List<String> missing) throws BackendRefusedException {
        for (URI old : owners.otherDatabases(target, database, missing)) {
            Set<String> leaving = leaving(old);
            long count = missing.stream()
                    .filter(imsi -> leaving.contains(imsi) && context.isClaimed(Subscriber.key(old, imsi)))
                    .count();
            if (count > 0
                    && !forgotten.contains(old)
                    && owners.aliases(database).noneMatch(old::equals)) {
                throw new BackendRefusedException(
                        "%s lacks %d subscribers of %s; check the endpoint, or copy the database first. If the old one is gone for good, name it in the setting adapters.open5gs.forget"
                                .formatted(database, count, old));
            }
        }
    }
}
