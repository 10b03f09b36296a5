package dev.trimtab.feature.alarms.source;

import dev.trimtab.cluster.status.Disk;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.runtime.controller.ControllerStatus;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** What the leader knows of itself: backups, memory, disk, plugins, controllers, workflows and undos. */
public final class ServerAlarms implements AlarmSource {
    private static final AlarmType BACKUP =
            new AlarmType("backup-failed", "Check the folder of backups, and the room on its disk.");
    private static final AlarmType MEMORY =
            new AlarmType("memory-low", "Delete data, or raise the heap or the target's quota.");
    private static final AlarmType DISK = new AlarmType("disk-low", "Enlarge the disk, or keep less history.");
    private static final AlarmType PLUGIN =
            new AlarmType("plugin-failing", "Start the plugin's host, or correct the file in the plugin folder.");
    private static final AlarmType UNDO =
            new AlarmType("undo-failed", "Remove the cause and cancel the commit, or confirm it to keep its change.");

    private static final AlarmType PAUSED = new AlarmType(
            "workflow-paused", "Remove the cause and resume the workflow instance, or cancel the instance.");
    private static final AlarmType RESTORED = new AlarmType(
            "restore-not-reviewed",
            "Check the restore report in the portal or with 'trimtab restore-report', and acknowledge it.");

    private static final Path SYSTEM = Path.parse("/system");
    private static final int NEAR_PERCENT = 80;
    private static final int DISK_NEAR_PERCENT = 90;
    private static final int CRITICAL_PERCENT = 97;
    private static final int HYSTERESIS_PERCENT = 2;
    /** On a small disk, these come before the percentages. The store stops the archive at 224 MiB, and changes at 160 MiB. */
    private static final long DISK_NEAR_BYTES = 320L << 20;

    private static final long DISK_CRITICAL_BYTES = 224L << 20;
    /** Failed work is retried, and usually succeeds then. */
    private static final Duration FAILING = Duration.ofSeconds(30);

    private final Kernel kernel;
    private final Supervisor supervisor;
    private final Workflows workflows;
    private final Supplier<Disk> disk;

    /** In bytes, as of one revision of {@code system}. */
    private final Map<TargetId, Long> quotas = new HashMap<>();

    private long quotasAt = -1;

    /** @param disk of the data folder */
    public ServerAlarms(Kernel kernel, Supervisor supervisor, Workflows workflows, Supplier<Disk> disk) {
        this.kernel = kernel;
        this.supervisor = supervisor;
        this.workflows = workflows;
        this.disk = disk;
    }

    @Override
    public String name() {
        return "the server";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(
                BACKUP,
                MEMORY,
                DISK,
                PLUGIN,
                UNDO,
                PAUSED,
                RESTORED,
                AlarmType.CONTROLLER_FAILING,
                AlarmType.WORKFLOW_FAILED);
    }

    @Override
    public void check(Findings findings) {
        TargetView system = kernel.targets().require(TargetId.SYSTEM);
        DataNode state = DataNode.root(system, Content.STATE).at("system");
        backups(state.at("backups"), findings);
        plugins(state.at("models"), findings);
        readQuotas(system);
        room(findings);
        controllers(findings);
        workflows(findings);
        undos(findings);
        LastRestore.of(kernel.store())
                .filter(last -> last.acknowledgedBy().isEmpty())
                .ifPresent(_ -> findings.raise(new Finding(
                                RESTORED.at(Resource.SERVER),
                                Severity.MAJOR,
                                "The server was restored, and nobody has checked who has access again and what is paused")
                        .mendedAt("/restore-report")));
    }

    private static void backups(DataNode backups, Findings findings) {
        AlarmId id = BACKUP.at(Resource.of(TargetId.SYSTEM, SYSTEM.child("backups")));
        if (backups.at("last-error").exists()) {
            findings.raise(new Finding(id, Severity.MAJOR, "The last backup has failed: " + backups.text("last-error"))
                    .causing(Set.of(AlarmType.CONTROLLER_FAILING.at(Resource.SERVER, "backups"))));
        } else if (!backups.exists()) {
            findings.keepBriefly(id::equals);
        }
    }

    private static void plugins(DataNode models, Findings findings) {
        Resource resource = Resource.of(TargetId.SYSTEM, SYSTEM.child("models"));
        for (DataNode model : models.entries("model")) {
            if (model.at("state").text("plugin").equals("away")) {
                String name = model.text("name") + " " + model.text("version");
                findings.raise(new Finding(
                                PLUGIN.at(resource, name),
                                Severity.MAJOR,
                                "The plugin of the model " + name + " is away: "
                                        + model.at("state").text("last-error"))
                        .mendedAt("/plugins")
                        .after(FAILING));
            }
        }
        for (DataNode file : models.entries("refused-file")) {
            findings.raise(new Finding(
                            PLUGIN.at(resource, file.text("name")),
                            Severity.MINOR,
                            file.text("name") + " in the plugin folder is refused: " + file.text("reason"))
                    .mendedAt("/models"));
        }
    }

    private void readQuotas(TargetView system) {
        if (quotasAt != system.snapshot().transaction()) {
            quotasAt = system.snapshot().transaction();
            quotas.clear();
            for (DataNode entry : DataNode.root(system, Content.CONFIG)
                    .at("system", "targets")
                    .entries("target")) {
                if (entry.at("quota").exists()) {
                    quotas.put(new TargetId(entry.text("name")), entry.number("quota") << 20);
                }
            }
        }
    }

    private void room(Findings findings) {
        long limit = kernel.transactions().admission().memory().limit();
        near(
                MEMORY.at(Resource.SERVER),
                kernel.targets().bytes(),
                limit,
                NEAR_PERCENT,
                "The configurations take %d %% of the memory that they may have",
                findings);
        quotas.forEach((target, quota) -> near(
                MEMORY.at(Resource.of(target)),
                kernel.targets().bytes(target),
                quota,
                NEAR_PERCENT,
                "The configuration of " + target + " takes %d %% of its quota",
                findings));
        disk(DISK.at(Resource.SERVER), disk.get(), "the leader's data folder", findings);
    }

    static void disk(AlarmId id, Disk disk, String folder, Findings findings) {
        long nearBytes = DISK_NEAR_BYTES + (findings.isRaised(id) ? DISK_NEAR_BYTES / 10 : 0);
        if (disk.size() > 0 && disk.free() < nearBytes && disk.free() > disk.size() / 100 * (100 - CRITICAL_PERCENT)) {
            var finding = new Finding(
                    id,
                    disk.free() < DISK_CRITICAL_BYTES ? Severity.CRITICAL : Severity.MINOR,
                    "The disk of " + folder + " has only " + (disk.free() >> 20) + " MiB free");
            findings.raise(finding.mendedAt(page(id)));
            return;
        }
        near(
                id,
                disk.size() - disk.free(),
                disk.size(),
                DISK_NEAR_PERCENT,
                "The disk of " + folder + " is %d %% full",
                findings);
    }

    private static void near(AlarmId id, long used, long limit, int nearPercent, String text, Findings findings) {
        int percent = limit <= 0 ? 0 : (int) (100.0 * used / limit);
        if (percent >= nearPercent - (findings.isRaised(id) ? HYSTERESIS_PERCENT : 0)) {
            var finding = new Finding(
                    id, percent >= CRITICAL_PERCENT ? Severity.CRITICAL : Severity.MINOR, text.formatted(percent));
            findings.raise(finding.mendedAt(page(id)));
        }
    }

    private static String page(AlarmId id) {
        return id.resource().equals(Resource.SERVER) ? "/server" : "/targets";
    }

    private void controllers(Findings findings) {
        for (ControllerStatus status : supervisor.status()) {
            for (ControllerStatus.Problem problem : status.problems()) {
                String name = (status.name() + " " + problem.subject()).strip();
                findings.raise(new Finding(
                                AlarmType.CONTROLLER_FAILING.at(Resource.SERVER, name),
                                Severity.MINOR,
                                "The background work '" + name + "' keeps failing: " + problem.reason())
                        .mendedAt("/server")
                        .after(FAILING));
            }
        }
    }

    private void workflows(Findings findings) {
        for (var instance : workflows.unfinished()) {
            var pause = instance.pause();
            if (pause != null && pause.isByServer() && !instance.isPausedByRestore()) {
                findings.raise(new Finding(
                                PAUSED.at(instance.resource(), instance.id()),
                                Severity.MINOR,
                                "The workflow " + instance.workflow() + " waits for a person: " + pause.reason())
                        .mendedAt("/workflows/" + instance.id()));
            } else if (instance.state().status() == State.Status.FAILED) {
                findings.raise(new Finding(
                                AlarmType.WORKFLOW_FAILED.at(instance.resource(), instance.id()),
                                Severity.MINOR,
                                "The workflow " + instance.workflow() + " has failed: "
                                        + instance.state().problem())
                        .mendedAt("/workflows/" + instance.id()));
            }
        }
    }

    /** The cause may name any target, so the text leaves it out. */
    private void undos(Findings findings) {
        for (PendingCommit commit : kernel.transactions().confirmedCommits().failedUndos()) {
            if (commit.cause() == PendingCommit.Cause.RESTORE) {
                continue;
            }
            TargetId first = commit.targets().stream()
                    .filter(target -> kernel.targets().findLoaded(target).isPresent())
                    .findFirst()
                    .orElse(TargetId.SYSTEM);
            String text = "Commit '" + commit.id() + "' of " + commit.author()
                    + (commit.cause() == PendingCommit.Cause.REFUSAL
                            ? " was refused by a backend, and could not be undone. Its change stays"
                            : " was not confirmed, and could not be undone. Its change stays, and its locks have ended");
            findings.raise(new Finding(UNDO.at(Resource.of(first), commit.id()), Severity.MAJOR, text)
                    .mendedAt("/history/" + commit.transaction()));
        }
    }
}
