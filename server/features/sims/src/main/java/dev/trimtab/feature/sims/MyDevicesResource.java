package dev.trimtab.feature.sims;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.sims.MyDeviceDto;
import dev.trimtab.contract.sims.MyDevicesDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /api/v1/me/devices}: end users see their own devices, and suspend a lost one. They have no right on the configuration, so this class
 * checks the owner, and reads and writes for them. See ADR 152.
 */
final class MyDevicesResource {
    private static final Logger log = LoggerFactory.getLogger(MyDevicesResource.class);
    private static final int LISTED_MAX = 200;
    /** How often a report is made anew because somebody else has changed the enterprise meanwhile. */
    private static final int ATTEMPTS = 10;

    /** How long the answer to a report waits for the core. */
    private static final Duration CORE_WAIT = Duration.ofSeconds(10);

    private final Kernel kernel;
    private final Backends backends;
    private final LostReports lost;
    private final DeviceOwners owners = new DeviceOwners();

    /** A commit that locks a target and waits for its confirmation, with the configuration that its undo would bring back. */
    private record Unconfirmed(long transaction, Revision revision, DataNode before) {}

    MyDevicesResource(Kernel kernel, Backends backends) {
        this.backends = backends;
        this.kernel = kernel;
        this.lost = new LostReports(kernel.store());
    }

    MyDevicesDto list(Call<?> call) {
        Principal caller = call.principal();
        kernel.targets().requireLoaded(target -> rights(caller, target).allowsAnything());
        List<TargetView> enterprises = kernel.targets().ofModel(SiteCards.MODEL).stream()
                .filter(view -> rights(caller, view.snapshot().target()).allowsAnything())
                .toList();
        List<MyDeviceDto> devices = enterprises.stream()
                .flatMap(view -> devices(view, caller))
                .limit(LISTED_MAX + 1)
                .map(OwnedDevice::dto)
                .toList();
        return new MyDevicesDto(
                devices.stream().limit(LISTED_MAX).toList(), devices.size() > LISTED_MAX, !enterprises.isEmpty());
    }

    private Stream<OwnedDevice> devices(TargetView view, Principal caller) {
        Optional<Unconfirmed> unconfirmed = unconfirmed(view);
        SetMultimap<String, String> ids = TreeMultimap.create();
        Stream.concat(Stream.of(DataNode.root(view, Content.CONFIG)), unconfirmed.map(Unconfirmed::before).stream())
                .forEach(root -> root.entries("site", "site-id")
                        .forEach((id, site) -> ids.putAll(id, owners.devices(site, caller.subject()))));
        return ids.entries().stream()
                .map(id -> new OwnedDevice(view, id.getKey(), id.getValue()))
                .flatMap(device -> shown(device, versions(device, unconfirmed, caller)).stream());
    }

    /** A card to which an undo would give service counts as active until it is reported, so that its owner can still report it. */
    private Optional<OwnedDevice> shown(OwnedDevice present, List<OwnedDevice> versions) {
        return versions.stream()
                .filter(one -> one.hasService() && !lost.isOpen(one.target(), one.card(Content.CONFIG)))
                .findFirst()
                .or(() -> Optional.of(present).filter(_ -> !versions.isEmpty()));
    }

    private Optional<Unconfirmed> unconfirmed(TargetView view) {
        TargetId target = view.snapshot().target();
        return kernel.transactions()
                .confirmedCommits()
                .firstLocking(target::equals)
                .flatMap(kernel.store()::transaction)
                .map(TransactionCodec::decode)
                .flatMap(commit -> Optional.ofNullable(commit.targets().get(target))
                        .filter(change ->
                                change.revision().compareTo(view.snapshot().revision()) <= 0)
                        .flatMap(change -> CardChange.without(change, view.snapshot())
                                .map(before -> new Unconfirmed(
                                        commit.index(), change.revision(), new DataNode(before.root())))));
    }

    /** The device as it is, and with the service that an undo would give it. Empty if it is not the caller's. */
    private List<OwnedDevice> versions(OwnedDevice present, Optional<Unconfirmed> unconfirmed, Principal caller) {
        Optional<OwnedDevice> earlier = unconfirmed
                .map(commit -> present.in(commit.before()))
                .filter(one -> one.hasService() && (!present.exists() || isTheirs(present, caller)));
        return Stream.concat(Stream.of(present), earlier.stream())
                .filter(one -> isTheirs(one, caller))
                .toList();
    }

    MyDeviceDto reportLost(Call<?> call) {
        for (int attempt = 1; ; attempt++) {
            OwnedDevice device = find(call);
            Optional<Unconfirmed> unconfirmed = unconfirmed(device.view());
            List<OwnedDevice> versions = versions(device, unconfirmed, call.principal());
            if (versions.isEmpty()) {
                throw noSuchDevice();
            }
            Map<String, OwnedDevice> byCard = new TreeMap<>();
            versions.stream()
                    .filter(one -> one.card(Content.CONFIG).exists())
                    .forEach(one -> byCard.put(one.cardId(), one));
            try {
                return byCard.isEmpty() ? device.dto() : report(call, device, byCard.values(), unconfirmed);
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Conflict) || attempt == ATTEMPTS) {
                    throw withoutDetails(e, device);
                }
            }
        }
    }

    /** @param versions of the device, one for each of its cards */
    private MyDeviceDto report(
            Call<?> call, OwnedDevice device, Collection<OwnedDevice> versions, Optional<Unconfirmed> unconfirmed) {
        Principal owner = call.principal();
        TargetId target = device.target();
        TargetSnapshot present = device.view().snapshot();
        Instant now = kernel.clock().instant();
        List<Operation> operations = new ArrayList<>();
        List<RecordChange> reports = new ArrayList<>();
        for (OwnedDevice one : versions) {
            DataNode card = one.card(Content.CONFIG);
            Optional<Operation> stop = stop(one);
            stop.ifPresentOrElse(
                    _ -> reports.add(lost.report(target, card, owner.subject(), now)),
                    () -> lost.add(target, card, owner.subject(), now));
            stop.ifPresent(operations::add);
        }
        boolean isAtCore;
        if (operations.isEmpty()) {
            Revision latest = find(call).view().snapshot().revision();
            if (!latest.equals(present.revision())) { // an undo may have come before the report
                throw new Failure.Conflict(target, present.revision(), latest).asException();
            }
            isAtCore = isAtCore(present.transaction(), Map.of(target, present.revision()), CORE_WAIT);
        } else {
            CommitResult commit = suspend(device, owner, operations, reports);
            isAtCore = isAtCore(commit.index(), commit.revisions(), CORE_WAIT);
        }
        if (versions.stream().anyMatch(one -> !one.presentCard().exists())) {
            Unconfirmed deletion = unconfirmed.orElseThrow();
            isAtCore &= isAtCore(deletion.transaction(), Map.of(target, deletion.revision()), Duration.ZERO);
        }
        OwnedDevice after = find(call);
        if (after.exists() && !isTheirs(after, owner)) {
            throw noSuchDevice();
        }
        return after.dto().withAtCore(isAtCore);
    }

    /**
     * Returns what takes the service from a device's card. A card whose retirement or suspension is unconfirmed, and is not at the core, is
     * disabled: that goes ahead of the waiting commit, and leaves the status to it.
     */
    private Optional<Operation> stop(OwnedDevice device) {
        TargetId target = device.target();
        TargetSnapshot present = device.view().snapshot();
        DataNode card = device.presentCard();
        Path path = SiteCards.card(SiteCards.site(device.site()), device.cardId());
        if (!card.exists()) {
            return Optional.empty();
        }
        if (!Set.of("suspended", "retired").contains(card.text("status"))) {
            return Optional.of(Operation.Replace.ofJson(target, path.child("status"), "\"suspended\""));
        }
        return device.hasService()
                        && !card.text("enable").equals("false")
                        && backends.drives(target)
                        && !isAtCore(present.transaction(), Map.of(target, present.revision()), Duration.ZERO)
                ? Optional.of(Operation.Replace.ofJson(target, path.child("enable"), "false"))
                : Optional.empty();
    }

    /** Waits for the core's answer to a transaction of one target. */
    private boolean isAtCore(long transaction, Map<TargetId, Revision> revisions, Duration wait) {
        try {
            return revisions.keySet().stream().anyMatch(backends::drives)
                    && backends.awaitResults(transaction, revisions, wait).stream()
                            .anyMatch(result -> result.status() == TargetResult.Status.APPLIED
                                    || result.status() == TargetResult.Status.DIFFERS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The device that a call names. It need not exist, or be the caller's. */
    private OwnedDevice find(Call<?> call) {
        return Optional.of(call.target())
                .filter(target -> rights(call.principal(), target).allowsAnything())
                .flatMap(kernel.targets()::find)
                .filter(view -> view.model().id().name().equals(SiteCards.MODEL))
                .map(view -> new OwnedDevice(view, call.param("site"), call.param("device")))
                .orElseThrow(MyDevicesResource::noSuchDevice);
    }

    private static FailureException noSuchDevice() {
        return new Failure.NotFound("you have no such device").asException();
    }

    private boolean isTheirs(OwnedDevice device, Principal caller) {
        return device.owner().equals(caller.subject())
                && rights(caller, device.target()).allows(device.path().child("report-lost"));
    }

    private PolicyDecision rights(Principal caller, TargetId target) {
        return kernel.authorizer().decide(caller, Action.CALL, target);
    }

    /** The expected revision makes sure that the device still has this owner and this card. */
    private CommitResult suspend(
            OwnedDevice device, Principal owner, List<Operation> operations, List<RecordChange> reports) {
        return kernel.transactions()
                .commit(new Command(
                                new Principal(owner.subject(), Set.of("administrator"), owner.method(), owner.origin()),
                                operations,
                                "The owner of the device " + device.id() + " has reported it lost",
                                "",
                                Map.of(device.target(), device.view().snapshot().revision()),
                                false)
                        .with(reports.stream().distinct().toList()));
    }

    /** A refusal names rules, people and other objects, so only the log gets it. */
    private static FailureException withoutDetails(FailureException refusal, OwnedDevice device) {
        if (refusal.failure() instanceof Failure.Unavailable || refusal.failure() instanceof Failure.OutcomeUnknown) {
            return refusal;
        }
        log.atWarn()
                .addKeyValue("target", device.target())
                .addKeyValue("path", device.path())
                .addKeyValue("reason", refusal.failure().message())
                .log("an owner has reported a device lost, and its SIM card could not be suspended");
        return new Failure.FailedPrecondition(
                        "The SIM card of this device could not be suspended. Call your administrator now to have it suspended.")
                .asException();
    }
}
