package dev.trimtab.core.transaction;

import com.google.common.util.concurrent.Striped;
import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.admission.Control;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Supplier;

/**
 * Master arbitration between clients: of those that have the same role at a target, only the one with the largest election id may change
 * it. The ids are records of the store. Thread-safe. Source: gNMI master arbitration, section 3.2.
 */
public final class ClientArbitration {

    private static final int ROLE_MAX = 100;
    private static final int ROLES_MAX = 64;

    private final ConfigStore store;
    private final Table<Election> elections;
    private final Targets targets;
    private final EarlierTargets earlier;
    private final Authorizer authorizer;
    private final AdmissionChain admission;

    /** A new master waits for the changes of the old one that are under way, so that none of them lands after its own. */
    private final Striped<ReadWriteLock> gates = Striped.lazyWeakReadWriteLock(4096);

    /**
     * A client's claim to mastership.
     *
     * @param role empty for the default role
     */
    public record Claim(TargetId target, String role, BigInteger electionId) {
        private String key() {
            return target + "/" + role;
        }
    }

    /** @param made the store's last transaction then; a target that was added later is another one, whatever its name */
    private record Election(BigInteger id, long made) {
        static Election parse(String text) {
            String[] parts = text.split(" ", 2);
            return new Election(new BigInteger(parts[0]), Long.parseLong(parts[1]));
        }

        String text() {
            return id + " " + made;
        }
    }

    ClientArbitration(
            ConfigStore store,
            Targets targets,
            EarlierTargets earlier,
            Authorizer authorizer,
            AdmissionChain admission) {
        this.admission = admission;
        this.store = store;
        this.elections = new Table<>(store, "arbitration/", Codec.text(Election::text, Election::parse));
        this.targets = targets;
        this.earlier = earlier;
        this.authorizer = authorizer;
    }

    /**
     * Makes a change if the client is the master. A larger id than the known one makes it the master, also if its change then fails.
     *
     * @param isDryRun then the id is compared and not stored
     * @throws FailureException with {@code Denied} if a client with a larger id has been seen
     */
    public <T> T asMaster(Principal principal, Claim claim, boolean isDryRun, Supplier<T> change) {
        check(principal, claim);
        ReadWriteLock gate = gates.get(claim.key());
        if (isNewMaster(claim) && !isDryRun) {
            admission.require(new Control(Control.Kind.CLAIM, principal, principal.subject(), Duration.ZERO));
            holding(gate.writeLock(), () -> elect(claim));
        }
        return holding(gate.readLock(), () -> {
            isNewMaster(claim);
            return change.get();
        });
    }

    private void check(Principal principal, Claim claim) {
        if (claim.role().length() > ROLE_MAX) {
            throw new Failure.Malformed(Path.ROOT, "a role has at most " + ROLE_MAX + " characters").asException();
        }
        TargetId target = claim.target();
        boolean mayWrite = authorizer.decide(principal, Action.WRITE, target).allowsAnything();
        if (targets.find(target).isEmpty()
                || (!mayWrite
                        && !authorizer.decide(principal, Action.READ, target).allowsAnything())) {
            throw Targets.notFound(target);
        }
        if (!mayWrite) {
            throw new Failure.Denied(principal.subject() + " may not change target " + target).asException();
        }
    }

    /** Refuses an id that is smaller than the known one. */
    private boolean isNewMaster(Claim claim) {
        BigInteger known = elections
                .get(claim.key())
                .filter(election -> isCurrent(election, claim.target()))
                .map(Election::id)
                .orElse(BigInteger.valueOf(-1));
        if (claim.electionId().compareTo(known) < 0) {
            throw new Failure.Denied("election id " + claim.electionId() + " is smaller than " + known
                            + ", that of the master of target " + claim.target()
                            + (claim.role().isEmpty() ? "" : " in the role '" + claim.role() + "'"))
                    .asException();
        }
        return claim.electionId().compareTo(known) > 0;
    }

    private boolean isCurrent(Election election, TargetId target) {
        return election.made() >= earlier.addedBy(target);
    }

    private Claim elect(Claim claim) {
        while (isNewMaster(claim)) {
            if (elections.find(claim.key()).isEmpty()) {
                requireRoom(claim.target());
            }
            elections.put(claim.key(), new Election(claim.electionId(), store.lastIndex()));
        }
        return claim;
    }

    /** Drops the roles of removed targets on the way. */
    private void requireRoom(TargetId target) {
        elections.removeIf(row -> {
            var of = new TargetId(row.id().split("/", 2)[0]);
            boolean exists =
                    targets.loading().contains(of) || targets.findLoaded(of).isPresent();
            return !exists || !isCurrent(row.value(), of);
        });
        if (elections.rows(target + "/").size() >= ROLES_MAX) {
            throw new Failure.Malformed(
                            Path.ROOT, "target " + target + " has " + ROLES_MAX + " roles and takes no more")
                    .asException();
        }
    }

    private static <T> T holding(Lock lock, Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
