package org.actornas.search.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.text.Style;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.event.KeyValuePair;

/**
 * Logs to the console and to {@code logs/<node>.jsonl} in the run's folder. On a cluster, the file
 * is in the node's folder instead.
 *
 * <p>Separate threads write the file and the console of a node, so logging never waits for them.
 * {@link #close} writes the lines that are still in memory.
 */
public final class RunLogging implements AutoCloseable {
  private static final String OWN = "org.actornas";

  /** The key under which a log line stores the name of its run. */
  public static final String RUN = "run";

  /** The key under which an event stores the name of its search. */
  private static final String SEARCH = "search";

  /**
   * Akka's key for the tags of an actor. Each actor of a search has the name of the search as its
   * tag.
   */
  private static final String AKKA_TAGS = "akkaTags";

  /** The characters that may wait for the disk or the console. */
  private static final int QUEUE = 16 << 20;

  private static final long MAX_WRITE_MILLIS = 5_000;

  private final LoggerContext context;
  private final Path file;
  private final LogOrigin origin;

  private RunLogging(LoggerContext context, Path file, LogOrigin origin) {
    this.origin = origin;
    this.context = context;
    this.file = file;
  }

  /**
   * Reconfigures logging for the whole process.
   *
   * @param directory the folder of the run or of the node
   * @param shownElsewhere messages that the console leaves out, because the command shows the same
   *     facts in another form
   * @param console receives the lines of the console
   */
  public static RunLogging open(
      SearchConfig.Log settings,
      Path directory,
      LogOrigin origin,
      Style style,
      Set<String> shownElsewhere,
      Consumer<String> console) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    context.start(); // an earlier run may have stopped the context, and close() needs it started
    context.putProperty(RUN, origin.run());
    Level consoleLevel = Level.convertAnSLF4JLevel(settings.console());
    Level fileLevel = Level.convertAnSLF4JLevel(settings.file());
    Path file = RunFile.LOGS.in(directory).resolve(origin.node() + ".jsonl");

    // a command's own output must stay in order with its log, but a node prints nothing else
    Consumer<String> sink = origin.run().isEmpty() ? queued(context, console) : console;
    ConsoleAppender screen =
        new ConsoleAppender(
            new ConsoleLine(style, ZoneId.systemDefault()), consoleLevel, shownElsewhere, sink);
    screen.setContext(context);
    screen.start();

    Appender<ILoggingEvent> background = file(context, settings, file, origin);
    background.setContext(context);
    background.addFilter(new OwnLevel(fileLevel));
    background.addFilter(new ClosedConnections());
    background.start();

    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.INFO);
    if (!origin.run().isEmpty()) {
      // only on a node does Akka's start or end tell the user anything
      context.getLogger("akka.event.slf4j.Slf4jLogger").setLevel(Level.WARN);
      context.getLogger("akka.actor.CoordinatedShutdown").setLevel(Level.WARN);
    }
    root.addAppender(screen);
    root.addAppender(background);
    context
        .getLogger(OWN)
        .setLevel(fileLevel.isGreaterOrEqual(consoleLevel) ? consoleLevel : fileLevel);
    return new RunLogging(context, file, origin);
  }

  private static Consumer<String> queued(LoggerContext context, Consumer<String> console) {
    LineQueue queue =
        queue(context, "the console", lines -> lines.forEach(console), Duration.ofSeconds(2));
    return line -> queue.add(line, false);
  }

  private static Appender<ILoggingEvent> file(
      LoggerContext context, SearchConfig.Log settings, Path file, LogOrigin origin) {
    LogFile log = new LogFile(file, settings);
    try {
      Files.createDirectories(file.resolveSibling(""));
      log.append(List.of());
    } catch (IOException e) {
      // The queue tries again with the first line.
    }
    LineQueue queue = queue(context, file.toString(), log::append, Duration.ofSeconds(30));
    JsonLines lines = new JsonLines(origin);
    return new UnsynchronizedAppenderBase<>() {
      @Override
      protected void append(ILoggingEvent event) {
        queue.add(lines.of(event), !event.getLevel().isGreaterOrEqual(Level.INFO));
      }
    };
  }

  /** Starts a queue that ends with the context. */
  private static LineQueue queue(
      LoggerContext context, String name, LineQueue.Sink sink, Duration patience) {
    LineQueue queue =
        new LineQueue(
            sink,
            QUEUE,
            patience,
            lines -> LogEvent.LOG_INCOMPLETE.log(context.getLogger(RunLogging.class), name, lines));
    queue.start();
    context.register(queue);
    return queue;
  }

  /**
   * Adds an observer of all the program's events, regardless of the console and file log levels.
   */
  public void observe(Appender<ILoggingEvent> observer) {
    observer.setContext(context);
    observer.start();
    Logger own = context.getLogger(OWN);
    own.addAppender(observer);
    if (own.getEffectiveLevel().isGreaterOrEqual(Level.DEBUG)) {
      own.setLevel(Level.DEBUG);
    }
  }

  /**
   * Passes on the errors of runs and their events from the level info on, each as the name of its
   * run and its JSON.
   */
  public void forward(BiConsumer<String, String> receiver) {
    JsonLines lines = new JsonLines(origin);
    Appender<ILoggingEvent> forwarder =
        new UnsynchronizedAppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            Level least = JsonLines.isInCatalogue(event) ? Level.INFO : Level.ERROR;
            if (event.getLevel().isGreaterOrEqual(least) && !runOf(event).isEmpty()) {
              receiver.accept(runOf(event), lines.of(event));
            }
          }
        };
    forwarder.addFilter(new ClosedConnections());
    forwarder.setContext(context);
    forwarder.start();
    context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(forwarder);
    Logger own = context.getLogger(OWN);
    if (own.getEffectiveLevel().isGreaterOrEqual(Level.INFO)) {
      own.setLevel(Level.INFO);
    }
  }

  /** Lets the lines that an action logs belong to a run; to none if its name is empty. */
  public static void of(String run, Runnable action) {
    try (MDC.MDCCloseable named = MDC.putCloseable(RUN, run)) {
      action.run();
    }
  }

  public Path file() {
    return file;
  }

  /**
   * Sets the default run name for subsequent log lines. Lines from another search keep that
   * search's name.
   */
  public static void workOn(String run) {
    ((LoggerContext) LoggerFactory.getILoggerFactory()).putProperty(RUN, run);
  }

  /**
   * Whether the event needs to be labelled with the name of its search. No label is needed if the
   * event's values contain the name, or if the process has a default run name.
   */
  static boolean isOfOneSearch(ILoggingEvent event) {
    return isOwn(event)
        && ofProcess(event).isEmpty()
        && !runOf(event).isEmpty()
        && values(event, SEARCH).findAny().isEmpty();
  }

  private static String ofProcess(ILoggingEvent event) {
    return event.getLoggerContextVO().getPropertyMap().getOrDefault(RUN, "");
  }

  /** Returns the value of a key from the event's key-value pairs, if present. */
  static Stream<String> values(ILoggingEvent event, String key) {
    return Objects.requireNonNullElse(event.getKeyValuePairs(), List.<KeyValuePair>of()).stream()
        .filter(pair -> pair.key.equals(key))
        .map(pair -> String.valueOf(pair.value));
  }

  /** Returns the name of the event's run, or an empty string. */
  public static String runOf(ILoggingEvent event) {
    Map<String, String> context = event.getMDCPropertyMap();
    return values(event, SEARCH)
        .findFirst()
        .orElse(context.getOrDefault(RUN, context.getOrDefault(AKKA_TAGS, ofProcess(event))));
  }

  /** Whether the event comes from this application rather than a library. */
  static boolean isOwn(ILoggingEvent event) {
    return event.getLoggerName().startsWith(OWN);
  }

  /**
   * Writes the queued events before the process is halted. Gives up after a few seconds, in case
   * the disk does not respond.
   */
  public static void writeOut() {
    Thread writing =
        new Thread(((LoggerContext) LoggerFactory.getILoggerFactory())::stop, "last-log-lines");
    writing.setDaemon(true);
    writing.start();
    try {
      writing.join(MAX_WRITE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes the queued events and stops logging. */
  @Override
  public void close() {
    context.stop();
  }

  /** Accepts all events from libraries, and the program's own events at or above a given level. */
  private static final class OwnLevel extends Filter<ILoggingEvent> {
    private final Level least;

    OwnLevel(Level least) {
      this.least = least;
      start();
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
      return isOwn(event) && !event.getLevel().isGreaterOrEqual(least)
          ? FilterReply.DENY
          : FilterReply.NEUTRAL;
    }
  }
}
