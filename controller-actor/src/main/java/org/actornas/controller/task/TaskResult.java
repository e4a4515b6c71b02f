package org.actornas.controller.task;

import org.actornas.protocol.work.Outcome;

/** The accepted result of a task. */
public record TaskResult(Task task, String worker, Outcome outcome) {}
