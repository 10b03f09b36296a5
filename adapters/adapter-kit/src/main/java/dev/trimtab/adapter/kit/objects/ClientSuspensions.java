package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** For a system that must take access away even while it refuses a change. Optional abilities of a {@link SystemClient}. */
public interface ClientSuspensions {
    /**
     * What a system is to hold while it refuses a configuration: the accepted objects, without the service that this takes away from
     * suspended subscribers. Keys and order stay.
     */
    default List<WantedObject> withSuspensions(List<WantedObject> accepted, ConfigNode configuration) {
        return accepted;
    }

    /**
     * Suspends some nodes after a restore, when no accepted objects are known. It reads the system, and leaves everything else as it is there.
     *
     * @param wanted the objects that the configuration asks of the system
     * @return the nodes that this system is known to give no service now
     */
    default Set<Path> suspendAsFound(URI system, List<WantedObject> wanted, ConfigNode configuration, Set<Path> nodes)
            throws BackendException {
        return Set.of();
    }

    /**
     * Suspends subscribers in the objects that a refused change was to take over, and leaves everything else as it is there.
     *
     * @param wanted the objects that the change asks of the system
     * @return whether it has written anything
     */
    default boolean suspendBeforeTakeOver(URI system, List<WantedObject> wanted, ChangeSource source)
            throws BackendException {
        return false;
    }

    /** The nodes that a configuration suspends, and to which the accepted objects still give service. Calls no system. */
    default List<Path> suspensions(List<WantedObject> accepted, ConfigNode configuration) {
        List<WantedObject> next = withSuspensions(accepted, configuration);
        return IntStream.range(0, accepted.size())
                .filter(i -> !accepted.get(i).equals(next.get(i)))
                .mapToObj(i -> accepted.get(i).origin())
                .toList();
    }

    /** As {@link dev.trimtab.adapter.kit.Observer#revocations}, for one system and the objects that the configuration asks of it. Only reads. */
    default List<Inspector.Difference> revocations(URI system, List<WantedObject> wanted, ConfigNode configuration)
            throws BackendException {
        return List.of();
    }
}
