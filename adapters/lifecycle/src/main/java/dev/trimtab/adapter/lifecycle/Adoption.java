package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/** Judges whether a Helm release that is not in the ledger may be adopted, and says what that would replace. It names values, and never shows them. */
final class Adoption {
    /** With this label, whoever hands a release over agrees to lose the values that the model does not have. */
    private static final String REPLACE_VALUES = "trimtab.dev/replace-values";

    private static final int NAMED_MAX = 5;
    private static final int PATH_CHARACTERS_MAX = 40;

    private final Owner owner;
    private final JsonNode lastSecret;
    private final HelmRevision running;
    private final ReleaseSpec wanted;
    private final ClusterPlan.Deployment deployment;
    private final List<String> dropped;

    /** @param found not empty */
    Adoption(Owner owner, HelmSecrets found, ReleaseSpec wanted, ClusterPlan.Deployment deployment)
            throws BackendRefusedException {
        this.owner = owner;
        this.lastSecret = found.all().getLast();
        this.running = found.inEffect();
        this.wanted = wanted;
        this.deployment = deployment;
        this.dropped = wanted.values().lacks(running.values());
    }

    /** Why the release is left alone; empty if it may be adopted. */
    Optional<String> refusal() {
        boolean isLabelled = owner.owns(lastSecret);
        boolean dropsUnasked = !dropped.isEmpty()
                && !(isLabelled && HelmSecrets.label(lastSecret, REPLACE_VALUES).equals("true"));
        boolean downgradesUnasked = isDowngrade() && !deployment.allowsDowngrade();
        boolean isOfOtherTarget = owner.isOfOtherTarget(lastSecret);
        boolean isHandedOver = isLabelled || (deployment.adopts(wanted.id()) && !isOfOtherTarget);
        if (isHandedOver && !isOtherChart() && !downgradesUnasked && !dropsUnasked) {
            return Optional.empty();
        }
        String whose = isLabelled
                ? "this release is not in the ledger"
                : (isOfOtherTarget ? "another target" : "somebody else") + " has installed this release";
        if (isOtherChart()) {
            return Optional.of(whose + ": " + running.chart() + " " + running.version() + " runs, not the chart "
                    + wanted.chart().name() + ". Give one of the two another name or namespace");
        }
        List<String> steps = new ArrayList<>();
        if (downgradesUnasked) {
            steps.add("set the deployment's downgrade-to to its version");
        }
        if (!isLabelled || dropsUnasked) {
            steps.add("run helm upgrade with --reuse-values --labels " + owner.selector()
                    + (dropsUnasked ? "," + REPLACE_VALUES + "=true" : ""));
        }
        return Optional.of(whose + ": " + summary()
                + (isOfOtherTarget ? "" : " To keep what runs, run 'trimtab import " + owner.target() + "'.")
                + " To hand it over" + (dropped.isEmpty() ? "" : " and lose those values") + ", "
                + String.join(", and ", steps));
    }

    String preview() {
        return summary()
                + (running.isOf(wanted)
                        ? ""
                        : " An undo leaves the release installed, and does not bring back what runs now.");
    }

    /** What runs, and what the model would replace. */
    private String summary() {
        List<String> changes = new ArrayList<>();
        if (!wanted.hasVersion(running.version())) {
            changes.add((isDowngrade() ? "downgrade" : "upgrade") + " it to " + wanted.version());
        }
        if (!dropped.isEmpty()) {
            changes.add("drop its values " + some(dropped));
        }
        List<String> changed = wanted.values().contradicts(running.values());
        if (!changed.isEmpty()) {
            changes.add("change its values " + some(changed));
        }
        return running.chart() + " " + running.version() + " runs."
                + (changes.isEmpty() ? "" : " The model would " + String.join(", and ", changes) + ".");
    }

    private boolean isOtherChart() {
        return !running.chart().equals(wanted.chart().name());
    }

    /** A version that cannot be compared may be a later one. */
    private boolean isDowngrade() {
        Semver present = Semver.parse(ReleaseSpec.plain(running.version()));
        return present == null || new Semver(ReleaseSpec.plain(wanted.version())).isLowerThan(present);
    }

    private static String some(List<String> paths) {
        List<String> named = paths.stream()
                .limit(NAMED_MAX)
                .map(path ->
                        path.length() > PATH_CHARACTERS_MAX ? path.substring(0, PATH_CHARACTERS_MAX) + "..." : path)
                .toList();
        return String.join(", ", named)
                + (paths.size() > NAMED_MAX ? " and " + (paths.size() - NAMED_MAX) + " more" : "");
    }
}
