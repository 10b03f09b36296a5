package dev.trimtab.feature.sims;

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
import dev.trimtab.core.log.TargetResult;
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
                .filter(device -> isTheirs(device, caller))
                .limit(LISTED_MAX + 1)
                .map(OwnedDevice::dto)
                .toList();
        return new MyDevicesDto(
                devices.stream().limit(LISTED_MAX).toList(), devices.size() > LISTED_MAX, !enterprises.isEmpty());
    }

    private Stream<OwnedDevice> devices(TargetView view, Principal caller) {
        return new TreeMap<>(DataNode.root(view, Content.CONFIG).entries("site", "site-id"))
                .entrySet().stream()
                        .flatMap(site -> owners.devices(site.getValue(), caller.subject()).stream()
                                .map(id -> new OwnedDevice(view, site.getKey(), id)));
    }

    MyDeviceDto reportLost(Call<?> call) {
        for (int attempt = 1; ; attempt++) {
            OwnedDevice device = require(call);
            try {
                return switch (device.status()) {
                    case "active", "disabled", SiteCards.IN_STOCK -> {
                        CommitResult commit = suspend(device, call.principal());
                        yield answer(call, commit.index(), commit.revisions());
                    }
                    case "suspended" -> {
                        lost.add(
                                device.target(),
                                device.card(Content.CONFIG),
                                call.principal().subject(),
                                kernel.clock().instant());
                        TargetSnapshot present = device.view().snapshot();
                        yield answer(call, present.transaction(), Map.of(present.target(), present.revision()));
                    }
                    default -> device.dto();
                };
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Conflict) || attempt == ATTEMPTS) {
                    throw withoutDetails(e, device);
                }
            }
        }
    }

    /** Waits for the core's answer to a transaction after which the card is suspended. */
    private MyDeviceDto answer(Call<?> call, long transaction, Map<TargetId, Revision> revisions) {
        boolean isAtCore = false;
        try {
            isAtCore = backends.drives(call.target())
                    && backends.awaitResults(transaction, revisions, CORE_WAIT).stream()
                            .anyMatch(result -> result.status() == TargetResult.Status.APPLIED
                                    || result.status() == TargetResult.Status.DIFFERS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return require(call).dto().withAtCore(isAtCore);
    }

    private OwnedDevice require(Call<?> call) {
        return Optional.of(call.target())
                .filter(target -> rights(call.principal(), target).allowsAnything())
                .flatMap(kernel.targets()::find)
                .filter(view -> view.model().id().name().equals(SiteCards.MODEL))
                .map(view -> new OwnedDevice(view, call.param("site"), call.param("device")))
                .filter(device -> isTheirs(device, call.principal()))
                .orElseThrow(() -> new Failure.NotFound("you have no such device").asException());
    }

    private boolean isTheirs(OwnedDevice device, Principal caller) {
        return device.owner().equals(caller.subject())
                && rights(caller, device.target()).allows(device.path().child("report-lost"));
    }

    private PolicyDecision rights(Principal caller, TargetId target) {
        return kernel.authorizer().decide(caller, Action.CALL, target);
    }

    /** The expected revision makes sure that the device still has this owner and this card. */
    private CommitResult suspend(OwnedDevice device, Principal owner) {
        Path status =
                SiteCards.card(SiteCards.site(device.site()), device.cardId()).child("status");
        return kernel.transactions()
                .commit(new Command(
                                new Principal(owner.subject(), Set.of("administrator"), owner.method(), owner.origin()),
                                List.of(Operation.Replace.ofJson(device.target(), status, "\"suspended\"")),
                                "The owner of the device " + device.id() + " has reported it lost",
                                "",
                                Map.of(device.target(), device.view().snapshot().revision()),
                                false)
                        .with(List.of(lost.report(
                                device.target(),
                                device.card(Content.CONFIG),
                                owner.subject(),
                                kernel.clock().instant()))));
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
