package org.actornas.search.lifecycle;

import com.typesafe.config.Config;
import java.util.Optional;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.worker.engine.Workload;

/**
 * A request to start a search.
 *
 * @param run the folder of the run; contains config.conf and logs/
 * @param settings the settings with all defaults resolved
 * @param workload the loaded problem
 * @param started the value of {@link System#nanoTime} when the preparation of the search began
 * @param akka the user's Akka settings, which override Akka's defaults
 * @param listener receives the progress
 * @param java what the user supplies through the Java API; empty for a search started by the {@code
 *     nas} command
 */
public record SearchRequest(
    RunDirectory run,
    SearchConfig settings,
    Workload workload,
    long started,
    Config akka,
    ProgressListener listener,
    Optional<SearchParts.JavaParts> java) {}
