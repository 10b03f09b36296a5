package dev.trimtab.core.runtime.controller;

import java.util.List;

/**
 * The state of all controllers with one name.
 *
 * @param count how many there are now
 * @param failures how often one has failed since the server started, including those that are gone
 * @param problems one for each that is not healthy, ordered by subject
 */
public record ControllerStatus(String name, boolean leaderOnly, int count, long failures, List<Problem> problems) {
    /**
     * Why a controller is not healthy.
     *
     * @param subject see {@link Controller#subject}
     */
    public record Problem(String subject, String reason) {}
}
