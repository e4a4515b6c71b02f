package org.actornas.controller.search;

import org.actornas.protocol.work.Outcome;

/** The accepted result of a task. */
record TaskResult(Task task, String worker, Outcome outcome) {}
