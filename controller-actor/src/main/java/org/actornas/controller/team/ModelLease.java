package org.actornas.controller.team;

import java.util.List;
import org.actornas.controller.task.Task;

/**
 * A running lease of the final stage.
 *
 * @param workers its team, the holder first
 * @param free the idle workers that could join or replace the team
 */
public record ModelLease(Task.ModelTraining task, List<String> workers, List<String> free) {}
