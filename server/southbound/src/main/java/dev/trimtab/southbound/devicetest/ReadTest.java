package dev.trimtab.southbound.devicetest;

import dev.trimtab.core.read.StatePlaces;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Setting;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.archive.TextFetches;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The checks of a device test that only read. They are safe at an observed device. */
public record ReadTest(TestRun run, Remedies remedies) {

    private static final String OUTSIDE = "unknown-element";

    /**
     * Runs all checks that only read.
     *
     * @param noEvents gives the reason why the device sends no events; an empty one if it does
     */
    public void runAll(Supplier<String> noEvents) throws InterruptedException {
        if (login()) {
            TargetSnapshot found = configuration();
            if (!run.isSilent()) {
                ownText();
            }
            if (!run.isSilent()) {
                new StateTest(run, remedies).runAll(found);
            }
            events(noEvents.get());
            run.judgeSpeed();
        }
        run.skipRest(Aspect.LOGIN, Aspect.SPEED, run.isSilent() ? "the device does not answer" : "it needs the login");
        run.skipRest(Aspect.WRITE, Aspect.ROLLBACK_TIMER, "it needs the write test");
    }

    /**
     * Checks a new login, since the existing session survives a changed password. A refused login is not repeated, since that may lock the
     * account.
     */
    private boolean login() throws InterruptedException {
        run.nextTopic();
        String remedy = "Unless the cause names a setting, check the address, the port and the credentials."
                + (run.device.polls() ? " A few devices also need the setting netconf/ssh-subsystem." : "");
        if (run.device.session() == 0) {
            String problem = run.device.problem();
            run.fails(Aspect.LOGIN, problem.isEmpty() ? "there is no connection yet" : problem, remedy);
            return false;
        }
        try {
            var _ = run.call("log in", List.of(), () -> {
                if (run.device.logIn(0) == Backend.Access.NOT_TRIED) {
                    run.skips(Aspect.LOGIN, "the device calls home, and is connected");
                } else {
                    run.works(Aspect.LOGIN, "the device accepts a new login");
                }
                return List.of();
            });
            return true;
        } catch (BackendRefusedException | BackendUnavailableException e) {
            run.fails(Aspect.LOGIN, e.getMessage(), remedy);
            return false;
        }
    }

    /** Returns what the device has configured, or else the stored configuration. */
    private TargetSnapshot configuration() throws InterruptedException {
        run.nextTopic();
        List<Reading> answer;
        try {
            answer = run.read(Path.ROOT);
        } catch (BackendRefusedException | BackendUnavailableException e) {
            remedies.fails(
                    Aspect.CONFIGURATION,
                    e.getMessage(),
                    run.isSilent()
                            ? "See the row speed."
                            : (e instanceof BackendRefusedException
                                            ? "Check that the account may read the whole configuration. "
                                            : "The device is away or busy, so repeat the test later. ")
                                    + Remedies.REPORT,
                    this::showsConfiguration);
            run.skips(Aspect.MODEL, "it needs the configuration");
            return run.stored;
        }
        PresentTree present = PresentTree.of(run.model(), answer, null);
        var reads = new DeviceReads(run.context.id(), run.device);
        if (Nodes.isEmpty(present.root()) && reads.isUnderstood(present)) {
            remedies.fails(
                    Aspect.CONFIGURATION,
                    "the device's answer has nothing of the model",
                    "If the device has no configuration yet, repeat the test later. Otherwise check the target's model and the connection's profile. "
                            + Remedies.REPORT,
                    this::showsConfiguration);
            run.skips(Aspect.MODEL, "the device shows no values");
        } else {
            run.works(Aspect.CONFIGURATION, "the device gives its whole configuration");
            fit(present, reads.whyNotUnderstood(run.model(), answer, present));
        }
        return Nodes.with(run.stored, present.tree());
    }

    private boolean showsConfiguration(Backend device) throws BackendRefusedException, BackendUnavailableException {
        PresentTree present = PresentTree.of(run.model(), device.read(Path.ROOT), null);
        return !Nodes.isEmpty(present.root())
                && Nodes.leaves(present.root())
                        > present.foreign().stream()
                                .filter(one -> !one.rule().equals(OUTSIDE))
                                .count();
    }

    private void fit(PresentTree present, String notUnderstood) throws InterruptedException {
        String dryRun = "The import's dry run names each node that it skips, with the reason. ";
        if (!notUnderstood.isEmpty()) {
            remedies.fails(Aspect.MODEL, notUnderstood, dryRun + Remedies.REPORT, this::showsConfiguration);
            return;
        }
        List<Path> unfit = nodes(present, true);
        List<Path> outside = nodes(present, false);
        String detail = "values that fit the model: " + Nodes.leaves(present.root())
                + (unfit.isEmpty() ? "" : "; those at " + StateReport.listed(unfit) + " do not")
                + (outside.isEmpty() ? "" : "; the model lacks " + StateReport.listed(outside));
        if (unfit.isEmpty()) {
            run.works(Aspect.MODEL, detail);
        } else {
            run.fails(
                    Aspect.MODEL,
                    detail,
                    "Trimtab leaves those values alone. Build the model from the YANG of the device's own release. "
                            + dryRun
                            + Remedies.REPORT);
        }
    }

    /** Returns the nodes with values that break their types, or else those that the model lacks. A deactivated node is neither. */
    private static List<Path> nodes(PresentTree present, boolean areUnfit) {
        return present.foreign().stream()
                .filter(one -> !present.hasAttribute(one.path()) && one.rule().equals(OUTSIDE) != areUnfit)
                .map(one -> StatePlaces.withoutKeys(one.path()))
                .distinct()
                .toList();
    }

    /** The text has secrets, so neither the row nor its evidence has any of it. */
    private void ownText() throws InterruptedException {
        run.nextTopic();
        Optional<String> off = TextFetches.whyOff(run.model());
        if (off.isPresent()) {
            run.skips(Aspect.OWN_TEXT, off.get());
            return;
        }
        String remedy = "Check that the account may send this request, and that the device's release has it.";
        try {
            var _ = run.call("read the device's own text", List.of(), () -> {
                Backend.OwnText text = run.device.ownText().orElse(null);
                if (text == null) {
                    run.skips(Aspect.OWN_TEXT, "the vendor's file names no request for it");
                } else if (text.refusal().isEmpty()) {
                    run.works(
                            Aspect.OWN_TEXT,
                            "lines in " + text.source() + ": "
                                    + text.text().lines().count());
                } else {
                    run.fails(Aspect.OWN_TEXT, text.refusal(), remedy + " Until then, the archive keeps the XML.");
                }
                return List.of();
            });
        } catch (BackendRefusedException | BackendUnavailableException e) {
            run.fails(Aspect.OWN_TEXT, e.getMessage(), remedy);
        }
    }

    private void events(String absence) {
        run.nextTopic();
        ConnectionSettings.Drift drift = run.context.connection().drift();
        if (drift.events() == ConnectionSettings.Drift.Events.OFF) {
            run.skips(Aspect.EVENTS, absence, "Turn them on.", new Setting("drift-events", "report"));
        } else if (absence.isEmpty()) {
            run.works(Aspect.EVENTS, "the device has accepted the subscription to its changes");
        } else {
            List<Setting> settings = run.device.settingForEvents().stream().toList();
            run.fails(
                    Aspect.EVENTS,
                    absence,
                    !settings.isEmpty()
                            ? "Allow that, if the device has a session to spare."
                            : "The server checks for drift every "
                                    + drift.interval().toSeconds()
                                    + " s all the same. To find drift sooner, lower the setting drift-interval.",
                    settings);
        }
    }
}
