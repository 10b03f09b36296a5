package dev.trimtab.southbound.backend;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.target.Setting;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.opendaylight.yangtools.yang.model.api.Module;

/**
 * The connection to an observed device. It forwards only reads. A method that is not listed here keeps its default, and so never reaches
 * the device. Source: ADR 137.
 */
public final class ReadOnlyBackend implements Backend {
    private final TargetId target;
    private final Backend device;

    public ReadOnlyBackend(TargetId target, Backend device) {
        this.target = target;
        this.device = device;
    }

    /** Returns the failure for an attempt to write to an observed device. */
    public static FailureException refusal(TargetId target) {
        return new Failure.FailedPrecondition("target " + target
                        + " is only observed, so nothing is written to it. Leave the target out, or first let Trimtab manage it. On the command line, run 'trimtab targets manage "
                        + target + "'")
                .asException();
    }

    @Override
    public void set(BackendChange change) throws BackendRefusedException {
        throw new BackendRefusedException(refusal(target).failure().message());
    }

    @Override
    public String call(Path action, ActionCall call) {
        throw refusal(target);
    }

    @Override
    public Optional<Gnoi> gnoi() {
        return device.gnoi().map(service -> new Gnoi() {
            @Override
            public void reboot(String reason, boolean force) {
                throw refusal(target);
            }

            @Override
            public JsonNode ping(JsonNode input) {
                return service.ping(input);
            }
        });
    }

    @Override
    public Optional<Set<Path>> actions(SchemaAction wanted) {
        return device.actions(wanted);
    }

    /** The probe of the right to write is a Set, so it is left out. */
    @Override
    public Access logIn(long term) throws BackendUnavailableException {
        return device.logIn(0);
    }

    @Override
    public Encoding encoding() {
        return device.encoding();
    }

    @Override
    public Optional<Setting> settingForEvents() {
        return device.settingForEvents();
    }

    @Override
    public long session() {
        return device.session();
    }

    @Override
    public String problem() {
        return device.problem();
    }

    @Override
    public String identity() throws BackendUnavailableException {
        return device.identity();
    }

    @Override
    public List<Reading> read(Path at) throws BackendRefusedException, BackendUnavailableException {
        return device.read(at);
    }

    @Override
    public List<Reading> read(List<Path> places) throws BackendRefusedException, BackendUnavailableException {
        return device.read(places);
    }

    @Override
    public List<Reading> readAll(SchemaNode node) throws BackendRefusedException, BackendUnavailableException {
        return device.readAll(node);
    }

    @Override
    public String login() throws BackendUnavailableException {
        return device.login();
    }

    @Override
    public Optional<OwnText> ownText() throws BackendRefusedException, BackendUnavailableException {
        return device.ownText();
    }

    @Override
    public Habits habits() {
        return device.habits();
    }

    @Override
    public boolean readsExactly() {
        return device.readsExactly();
    }

    @Override
    public List<Module> modules() throws BackendRefusedException, BackendUnavailableException {
        return device.modules();
    }

    @Override
    public boolean mayChangeModules() {
        return device.mayChangeModules();
    }

    @Override
    public void follow(Path path, ReportListener follower) {
        device.follow(path, follower);
    }

    @Override
    public boolean watchChanges(ChangeListener listener) {
        return device.watchChanges(listener);
    }

    @Override
    public Runnable subscribe(List<Path> places, Topic topic, ReportListener follower) {
        return device.subscribe(places, topic, follower);
    }

    @Override
    public boolean polls() {
        return device.polls();
    }

    @Override
    public boolean limitsCalls() {
        return device.limitsCalls();
    }

    @Override
    public List<FetchedState.Gap> fetchState(List<Path> places, ReportListener reader) {
        return device.fetchState(places, reader);
    }

    @Override
    public List<FetchedState.Gap> pollNow(List<Path> places, Duration patience) {
        return device.pollNow(places, patience);
    }

    @Override
    public void close() {
        device.close();
    }
}
