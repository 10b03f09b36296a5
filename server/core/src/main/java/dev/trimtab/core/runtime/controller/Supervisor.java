package dev.trimtab.core.runtime.controller;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;

/** Runs controllers, restarts those that fail, counts their failures, and knows the server's health. Thread-safe. See ADR 46. */
public final class Supervisor {
    private final Map<String, Group> groups = new ConcurrentSkipListMap<>();
    private volatile boolean down;

    /** The controllers with one name. */
    private record Group(boolean leaderOnly, boolean essential, Set<Supervised> members, LongAdder failures) {}

    /** Calls {@link Controller#start}, then runs the controller on a thread of its own. The caller closes the result to stop it. */
    public Supervised start(Controller controller) {
        controller.start();
        Group group = groups.computeIfAbsent(
                controller.name(),
                _ -> new Group(
                        controller.isLeaderOnly(),
                        controller.isEssential(),
                        ConcurrentHashMap.newKeySet(),
                        new LongAdder()));
        var supervised = new Supervised(controller, group.failures()::increment, group.members()::remove);
        group.members().add(supervised);
        supervised.begin();
        return supervised;
    }

    /** The server is stopping, or its store has stopped. It is never ready again. */
    public void markDown() {
        down = true;
    }

    /** Whether the health is not {@link Health#DOWN}. Its cost does not grow with the number of targets. */
    public boolean isReady() {
        return !down
                && groups.values().stream()
                        .filter(Group::essential)
                        .flatMap(group -> group.members().stream())
                        .noneMatch(Supervised::keepsFailing);
    }

    public Health health() {
        if (!isReady()) {
            return Health.DOWN;
        }
        boolean hasProblem = groups.values().stream()
                .flatMap(group -> group.members().stream())
                .anyMatch(member -> member.problem().isPresent());
        return hasProblem ? Health.DEGRADED : Health.UP;
    }

    /** Ordered by name. */
    public List<ControllerStatus> status() {
        return groups.entrySet().stream()
                .map(entry -> status(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static ControllerStatus status(String name, Group group) {
        List<ControllerStatus.Problem> problems = group.members().stream()
                .flatMap(member -> member.problem().stream())
                .sorted(Comparator.comparing(ControllerStatus.Problem::subject))
                .toList();
        return new ControllerStatus(
                name,
                group.leaderOnly(),
                group.members().size(),
                group.failures().sum(),
                problems);
    }
}
