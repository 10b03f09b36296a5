package dev.trimtab.access.policy;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The rights on an entry of the alarm list are those on its resource, whatever a role says about the list. See ADR 103. */
public record AlarmRights(Authorizer authorizer, Principal principal) {
    /** {@code /system/alarms/LIST/ENTRY}. */
    private static final int ENTRY_DEPTH = 4;

    /** The types whose texts are known to have only the server's own words, and no values. Every other text may quote a backend. */
    private static final Set<String> OWN_WORDS = Set.of(
            "awaits-attach",
            "backend-behind",
            "device-disconnected",
            "lost-card-has-service",
            "memory-low",
            "neighbour-lost",
            "not-in-effect",
            "objects-left-behind",
            "pool-nearly-full",
            "probe-failing",
            "probe-silent",
            "session-not-ended",
            "session-not-known",
            "site-lost",
            "undo-failed",
            "user-plane-down");

    private static final List<Set<String>> WAY = List.of(
            Set.of("system"),
            Set.of("alarms"),
            Set.of("alarm-list", "shelved-alarms"),
            Set.of("alarm", "shelved-alarm"));

    /** Whether its alarms are visible. Many may see the way to their own entry of {@code system}, which is not enough. */
    public boolean mayRead(Resource resource) {
        PolicyDecision decision = authorizer.decide(principal, Action.READ, resource.target());
        if (decision.isEverything() || !decision.allowsAnything()) {
            return decision.isEverything() && decision.masked(resource.place()).equals(resource.place());
        }
        Access access = decision.access(resource.path());
        return resource.target().equals(TargetId.SYSTEM) ? access == Access.ALL : access != Access.NONE;
    }

    /** Whether the text of a visible alarm is. The text is about the alarm's resource. */
    public boolean mayReadText(AlarmId alarm) {
        return OWN_WORDS.contains(alarm.type())
                || alarm.target().equals(TargetId.SYSTEM)
                || BackendText.isFor(
                        authorizer.decide(principal, Action.READ, alarm.target()),
                        alarm.resource().path());
    }

    /** Whether its alarms may be acknowledged, closed and shelved. */
    public boolean mayCall(Resource resource) {
        Path place =
                resource.target().equals(TargetId.SYSTEM) ? Path.parse("/system/alarms/alarm-list") : resource.path();
        return mayRead(resource)
                && authorizer.decide(principal, Action.CALL, resource.target()).allows(place);
    }

    /** The resource of the alarm that a path is at or below; empty for any other path. */
    static Optional<Resource> resourceOf(TargetId target, Path path) {
        return target.equals(TargetId.SYSTEM) && path.elements().size() >= ENTRY_DEPTH && isOnTheWay(path)
                ? resource(path.elements().get(ENTRY_DEPTH - 1))
                : Optional.empty();
    }

    private static Optional<Resource> resource(PathElement entry) {
        try {
            return Optional.ofNullable(entry.keys().get(AlarmId.RESOURCE)).map(Resource::parse);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether a path can lead to alarms, or into one. */
    private static boolean isOnTheWay(Path path) {
        for (int i = 0; i < Math.min(path.elements().size(), ENTRY_DEPTH); i++) {
            String name = path.elements().get(i).name();
            if (name.equals(PathElement.ANY_DEPTH)) {
                return true;
            }
            if (!name.equals(PathElement.ANY) && !WAY.get(i).contains(name.substring(name.indexOf(':') + 1))) {
                return false;
            }
        }
        return true;
    }

    /** Adds the visible alarms to what the roles show of {@code system}. */
    Visibility beside(Visibility byRoles) {
        return new Seen(this, byRoles);
    }

    private static final class Seen implements Visibility {
        private final AlarmRights rights;
        private final Visibility byRoles;
        /** All leaves of an entry are asked about in a row. */
        private volatile Map.Entry<String, Boolean> last = Map.entry("", false);

        Seen(AlarmRights rights, Visibility byRoles) {
            this.rights = rights;
            this.byRoles = byRoles;
        }

        @Override
        public boolean visible(Path path) {
            List<PathElement> elements = path.elements();
            if (!isOnTheWay(path)) {
                return byRoles.visible(path) || (elements.size() == ENTRY_DEPTH && isFreshness(path));
            }
            if (elements.size() < ENTRY_DEPTH) {
                return true;
            }
            String resource = elements.get(ENTRY_DEPTH - 1).keys().getOrDefault(AlarmId.RESOURCE, PathElement.ANY);
            return resource.equals(PathElement.ANY)
                    || (isReadable(resource)
                            && (elements.size() == ENTRY_DEPTH || isReadable(elements.get(ENTRY_DEPTH)))
                            && !isHiddenText(elements));
        }

        private boolean isHiddenText(List<PathElement> elements) {
            return elements.getLast().name().equals("alarm-text")
                    && !rights.mayReadText(
                            AlarmId.of(elements.get(ENTRY_DEPTH - 1).keys()));
        }

        private static boolean isFreshness(Path path) {
            return path.elements().getLast().name().equals("is-fresh") && isOnTheWay(path.parent());
        }

        /** A related alarm may be another target's. */
        private boolean isReadable(PathElement member) {
            return resource(member).map(rights::mayRead).orElse(true);
        }

        private boolean isReadable(String resource) {
            Map.Entry<String, Boolean> known = last;
            if (!known.getKey().equals(resource)) {
                var entry = new PathElement("alarm", Map.of(AlarmId.RESOURCE, resource));
                known = Map.entry(
                        resource, resource(entry).filter(rights::mayRead).isPresent());
                last = known;
            }
            return known.getValue();
        }

        @Override
        public boolean seesAllOf(Path path) {
            return !isOnTheWay(path) && byRoles.seesAllOf(path);
        }

        @Override
        public boolean reveals(Path leaf) {
            return byRoles.reveals(leaf);
        }
    }
}
