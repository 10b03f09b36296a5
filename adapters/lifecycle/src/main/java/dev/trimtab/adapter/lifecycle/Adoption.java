package dev.trimtab.adapter.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * Judges whether a Helm release that is not in the ledger may be adopted, and says what that would replace. It names values, and never
 * shows them.
 *
 * @param running the release's last revision
 */
record Adoption(Owner owner, HelmRevision running, ReleaseSpec wanted, boolean allowsDowngrade) {
    /** With this label, whoever hands a release over agrees to lose the values that the model does not have. */
    static final String REPLACE_VALUES = "trimtab.dev/replace-values";

    private static final int NAMED_MAX = 5;

    /**
     * Why the release is left alone; empty if it may be adopted.
     *
     * @param isHandedOver whether it has the adapter's labels, or has been imported
     * @param mayDropValues whether it has the label {@link #REPLACE_VALUES}
     */
    Optional<String> refusal(boolean isHandedOver, boolean mayDropValues) {
        List<String> dropped = wanted.values().lacks(running.values());
        boolean isRefusedDowngrade = isDowngrade() && !allowsDowngrade;
        if (isHandedOver && !isOtherChart() && !isRefusedDowngrade && (dropped.isEmpty() || mayDropValues)) {
            return Optional.empty();
        }
        String found = (isHandedOver ? "this release is not in the ledger" : "somebody else has installed this release")
                + ": " + running.chart() + " " + running.version() + " runs";
        if (isOtherChart()) {
            return Optional.of(found + ", not the chart " + wanted.chart().name()
                    + ". Give one of the two another name or namespace");
        }
        return Optional.of(found + "." + replaced(dropped) + " To keep what runs, run 'trimtab import " + owner.target()
                + "'. To hand it over" + (dropped.isEmpty() ? "" : " and lose those values") + ", "
                + steps(isHandedOver, dropped.isEmpty() || mayDropValues, isRefusedDowngrade));
    }

    private boolean isOtherChart() {
        return !running.chart().equals(wanted.chart().name());
    }

    /** A version that cannot be compared may be a later one. */
    boolean isDowngrade() {
        Semver present = Semver.parse(running.version());
        return present == null || new Semver(wanted.version()).isLowerThan(present);
    }

    private String replaced(List<String> dropped) {
        List<String> changes = new ArrayList<>();
        if (!running.version().equals(wanted.version())) {
            changes.add((isDowngrade() ? "downgrade" : "upgrade") + " it to " + wanted.version());
        }
        if (!dropped.isEmpty()) {
            changes.add("drop its values " + some(dropped));
        }
        List<String> changed = wanted.values().contradicts(running.values());
        if (!changed.isEmpty()) {
            changes.add("change its values " + some(changed));
        }
        return changes.isEmpty() ? "" : " The model would " + String.join(", and ", changes) + ".";
    }

    private String steps(boolean hasLabels, boolean losesNothingUnasked, boolean isRefusedDowngrade) {
        List<String> steps = new ArrayList<>();
        if (isRefusedDowngrade) {
            steps.add("set the deployment's downgrade-to to its version");
        }
        if (!hasLabels || !losesNothingUnasked) {
            steps.add("run helm upgrade with --reuse-values --labels " + owner.selector()
                    + (losesNothingUnasked ? "" : "," + REPLACE_VALUES + "=true"));
        }
        return String.join(", and ", steps);
    }

    private static String some(List<String> paths) {
        List<String> named = paths.stream()
                .limit(NAMED_MAX)
                .map(path -> path.length() > 40 ? path.substring(0, 40) + "..." : path)
                .toList();
        return String.join(", ", named)
                + (paths.size() > NAMED_MAX ? " and " + (paths.size() - NAMED_MAX) + " more" : "");
    }
}
