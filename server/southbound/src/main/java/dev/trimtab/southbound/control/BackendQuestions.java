package dev.trimtab.southbound.control;

import com.google.common.collect.Comparators;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.archive.Archiver;
import dev.trimtab.southbound.backend.AnswerMemory;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.control.BackendController.Session;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.CorrectionPlan;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.hold.Hold;
import dev.trimtab.southbound.observe.Coverage;
import dev.trimtab.southbound.observe.DeviceReadings;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.Revocation;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.state.Cause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads one backend for previews, comparisons and questions. No method changes the backend. */
public record BackendQuestions(BackendController of) {
    /** Returns the backend's previews of a change. Blocks. */
    public List<BackendPreview> previews(TargetChange change, TargetSnapshot present) {
        if (of.connection().isObserved()) {
            return List.of();
        }
        if (!change.model().equals(present.model().id())) {
            if (!of.isDevice() && of.connection().adapter() == null) {
                return List.of(
                        BackendPreview.unknown(
                                of.id(),
                                "this adapter runs in its own process, and cannot be asked whether it serves the new version. Check that before you migrate"));
            }
            return change.migrated()
                    .filter(_ -> of.isDevice())
                    .map(this::preview)
                    .orElse(List.of());
        }
        try {
            return of.hold().isOn()
                    ? List.of(BackendPreview.unknown(of.id(), "the backend is held, and gets this when its hold ends"))
                    : of.running().drivers().get().preview(change, present);
        } catch (BackendRefusedException | BackendUnavailableException e) {
            return List.of(BackendPreview.unknown(of.id(), String.valueOf(e.getMessage())));
        }
    }

    private List<BackendPreview> preview(Migrated migration) {
        String text = "";
        if (migration.notes().stream().anyMatch(note -> note.kind() == MigrationNote.Kind.LOST)) {
            text = "! over gNMI, the device loses the values that the new model lacks; over NETCONF they stay\n";
        }
        if (ManagementPolicy.of(of.connection()).deletesAdditions()) {
            text += "! the device is held afterwards if the new model shows nodes that a correction would delete\n";
        }
        return text.isEmpty()
                ? List.of()
                : List.of(new BackendPreview(of.id().name(), "", BackendPreview.Outcome.CHANGE, text));
    }

    /** Compares the backend with a configuration, which it may not have got. Blocks. */
    public Observed observe(TargetSnapshot present) {
        return observe(present, of.hold().isOn());
    }

    /** Compares a backend with a configuration that is not committed. Blocks. */
    public Observed observeProposed(TargetSnapshot proposed) {
        return observe(
                proposed,
                of.current().flatMap(running -> running.backend().systems()).isPresent());
    }

    private Observed observe(TargetSnapshot present, boolean isUnsent) {
        return of.hold().isComparable()
                ? AnswerMemory.during(
                        () -> Observed.of(() -> of.running().drivers().get().observe(present, isUnsent)))
                : new Observed.Unknown(Cause.UNRESTORED, "the target is not restored");
    }

    /**
     * Returns what a correction would overwrite. Blocks.
     *
     * @param withheld the access that is taken out of the configuration first
     */
    public CorrectionPlan correctionPlan(TargetSnapshot present, List<Revocation> withheld) {
        // A correction delivers what an adapter has refused or was denied, and its systems lack that.
        boolean isRefused = of.status().hasRefused()
                && of.current().flatMap(running -> running.backend().systems()).isPresent();
        Observed found = observe(
                Nodes.written(present, withheld.stream().map(Revocation::edit).toList()),
                of.hold().isOn() || !withheld.isEmpty() || isRefused);
        Cause held = of.hold().reason().map(Hold.Reason::cause).orElse(null);
        return CorrectionPlan.of(of.id().name(), found, of.shared().clock().instant(), held);
    }

    /** Returns why the device may have more than the stored configuration at some schema nodes. Does not block. */
    public Optional<String> gap(List<Path> nodes) {
        Session running = of.current().orElse(null);
        if (running != null
                && running.backend().session() != 0
                && !of.hold().isOn()
                && !running.drivers().parts().context().hasChangesWaiting()
                && of.state().watch().findings().coverage().covers(nodes)) {
            return Optional.empty();
        }
        return Optional.of("the answer covers only "
                + (of.connection().isObserved() ? "the last import" : "what Trimtab manages") + ", and "
                + (running == null || running.backend().session() == 0
                        ? DeviceReadings.NOT_CONNECTED
                        : (of.status().differs()
                                        ? "the device has other values, perhaps in place of defaults"
                                        : "the device may have more")
                                + "; ask the devices (--devices)"));
    }

    /** Returns the device's newest archived version. An old version is not reported as incomplete, since the answer gives its time. */
    public AnswerSource.Data archived(TargetSnapshot stored, List<Path> nodes) {
        Archiver.Status status =
                of.drivers().map(one -> one.archiver().status()).orElse(new Archiver.Status(null, ""));
        DeviceArchive archive = of.shared().archive();
        DeviceVersion last = archive.of(stored.target(), of.log().addedBy(stored.target()), Long.MAX_VALUE)
                .findFirst()
                .filter(one -> one.model().equals(stored.model().id()))
                .orElse(null);
        if (last == null) {
            return AnswerSource.Data.unknown("the archive has no version of the device"
                    + (status.problem().isEmpty() ? " yet" : ": " + status.problem()));
        }
        var device = ArchivedDevice.of(last, archive.configuration(last), stored.model(), stored.served());
        Set<Path> skipped = device.skipped().stream()
                .filter(one -> !one.isHashed())
                .map(DeviceVersion.Skipped::path)
                .filter(node -> stored.model().root().descendant(node).isPresent())
                .collect(Collectors.toUnmodifiableSet());
        return new AnswerSource.Data(
                device.snapshot(),
                status.checked() == null ? last.time() : Comparators.max(status.checked(), last.time()),
                Coverage.of(stored.model(), Stream.of(Path.ROOT), skipped.stream())
                                .covers(nodes)
                        ? ""
                        : "the archive has skipped some of these values; 'trimtab get --device' names them",
                skipped);
    }

    public AnswerSource.Data read(TargetSnapshot stored, List<Path> nodes, AnswerSource.From from) {
        Session running = of.current().orElse(null);
        if (running == null) {
            return AnswerSource.Data.unknown(DeviceReadings.NOT_CONNECTED);
        }
        return from == AnswerSource.From.DEVICE
                ? running.readings().now(stored, nodes)
                : running.readings().last(stored, nodes);
    }
}
