package dev.trimtab.feature.sims;

import com.google.common.collect.Sets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.feature.sims.file.Card;
import dev.trimtab.feature.sims.file.Field;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cards whose keys are to be erased, and the other places where their IMSIs have stood. Not thread-safe. */
final class ErasedCards {

    private final VisibleTarget target;
    private final SiteCards site;
    private final CardHistory history;
    private final Set<Path> chosen = new LinkedHashSet<>();
    private final Set<Path> earlier = new LinkedHashSet<>();
    private final Set<Path> inUse = new LinkedHashSet<>();
    private final Map<Path, String> imsis = new HashMap<>();

    ErasedCards(VisibleTarget target, SiteCards site, CardHistory history) {
        this.target = target;
        this.site = site;
        this.history = history;
    }

    /**
     * Finds the cards.
     *
     * @param names identifiers or IMSIs; none for all retired cards
     * @throws FailureException if one is unknown or not retired, or there are none
     */
    void choose(List<String> names) {
        Map<String, String> byImsi = new HashMap<>();
        site.cards().forEach((id, card) -> {
            Optional.ofNullable(card.get(Field.IMSI)).ifPresent(imsi -> {
                byImsi.put(imsi, id);
                imsis.put(path(id), imsi);
            });
            if (names.isEmpty() && isRetired(card)) {
                chosen.add(path(id));
            }
        });
        names.forEach(name -> choose(byImsi.getOrDefault(name, name)));
        if (chosen.isEmpty()) {
            throw new Failure.FailedPrecondition(
                            site.path() + " has no retired card. Retire the cards first, or name deleted ones")
                    .asException();
        }
        for (Path card : chosen) {
            Optional.ofNullable(imsis.get(card))
                    .or(() -> history.imsiAt(card))
                    .ifPresent(imsi -> history.placesOf(imsi).stream()
                            .filter(place -> !chosen.contains(place))
                            .forEach(place ->
                                    (hasSecrets(place) || isReused(place, imsi) ? inUse : earlier).add(place)));
        }
    }

    private void choose(String name) {
        Card card = site.cards().get(name);
        if (card != null && !isRetired(card)) {
            throw new Failure.FailedPrecondition("card " + name + " is not retired; set its status to retired first")
                    .asException();
        }
        if (card != null || history.imsiAt(path(name)).isPresent()) {
            chosen.add(path(name));
            return;
        }
        List<Path> places =
                history.placesOf(name).stream().filter(site.path()::contains).toList();
        if (places.isEmpty()) {
            throw new Failure.NotFound(site.path() + " has no card " + name + ", and its history has no deleted one")
                    .asException();
        }
        chosen.add(places.stream()
                .filter(place -> !hasSecrets(place) && !isReused(place, name))
                .findFirst()
                .orElseThrow(() -> nameIsReused(name, places.getFirst())));
    }

    private FailureException nameIsReused(String imsi, Path place) {
        String id = place.elements().getLast().keys().get("sim-id");
        String first = hasSecrets(place)
                ? "In one transaction, add the later card with its keys under a new name, and delete " + id
                        + ". Then name "
                : "To erase the keys of both there, name ";
        return new Failure.FailedPrecondition("another card has got the name of card " + imsi
                        + " since, and the history of a name is erased as a whole. " + first + id
                        + " in place of the IMSI")
                .asException();
    }

    /** Whether a later card has had the name, so that its keys are in the same history. */
    private boolean isReused(Path place, String imsi) {
        return !history.imsiAt(place).equals(Optional.of(imsi));
    }

    private Path path(String id) {
        return SiteCards.card(site.path(), id);
    }

    private static boolean isRetired(Card card) {
        return SiteCards.RETIRED.equals(card.get(Field.STATUS));
    }

    private boolean hasSecrets(Path card) {
        Instance at = target.resolve(card);
        return target.view()
                .snapshot()
                .read(at.id())
                .filter(node -> !SecretLeaves.byModel(at, node).isEmpty())
                .isPresent();
    }

    int count() {
        return chosen.size();
    }

    /** The chosen cards that still have secrets in the configuration. */
    List<Path> configured() {
        return chosen.stream().filter(this::hasSecrets).toList();
    }

    /** Where the history is erased. */
    List<Path> places() {
        return List.copyOf(Sets.union(chosen, earlier));
    }

    /** Earlier names of the chosen cards. */
    Set<Path> earlier() {
        return earlier;
    }

    /** Other cards that have or had one of the IMSIs, and have secrets now or a later IMSI. They are not touched. */
    Set<Path> inUse() {
        return inUse;
    }
}
