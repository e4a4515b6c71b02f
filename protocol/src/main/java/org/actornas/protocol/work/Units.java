package org.actornas.protocol.work;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Converts between the units in which programs print times, sizes, counts and energy. */
public final class Units {
  private static final String TIME = "time";
  private static final String COUNT = "count";
  private static final String CONVERTED = " (read as ";

  /** The units that differ from others only by their case, as M does from m. */
  private static final Map<String, Measure> SYMBOLS = symbols();

  private static final Map<String, Measure> IN_LOWER_CASE = measures();

  private record Measure(String kind, double size) {}

  private Units() {}

  private static Map<String, Measure> symbols() {
    Map<String, Measure> all = new HashMap<>();
    Map<String, Double> large = Map.of("k", 1e3, "K", 1e3, "M", 1e6, "G", 1e9, "T", 1e12);
    large.forEach((prefix, size) -> add(all, COUNT, size, prefix));
    Map<String, Double> prefixes = new HashMap<>(large);
    prefixes.putAll(
        Map.of("n", 1e-9, "u", 1e-6, "\u00b5", 1e-6, "\u03bc", 1e-6, "m", 1e-3, "", 1.0));
    prefixes.forEach(
        (prefix, size) -> {
          add(all, "energy", size, prefix + "J");
          add(all, "energy", 3600 * size, prefix + "Wh");
          add(all, "power", size, prefix + "W");
          add(all, "frequency", size, prefix + "Hz");
        });
    return Map.copyOf(all);
  }

  private static Map<String, Measure> measures() {
    Map<String, Measure> all = new HashMap<>();
    add(all, TIME, 1e-9, "ns nsec nanosecond");
    add(all, TIME, 1e-6, "us \u00b5s \u03bcs usec \u00b5sec \u03bcsec microsecond");
    add(all, TIME, 1e-3, "ms msec millisecond");
    add(all, TIME, 1, "s sec second");
    add(all, TIME, 60, "m min minute");
    add(all, TIME, 3600, "h hr hour");
    add(all, TIME, 86_400, "day");
    add(all, COUNT, 1e3, "thousand");
    add(all, COUNT, 1e6, "million");
    add(all, COUNT, 1e9, "billion");
    String[] letters = {"", "k", "m", "g", "t"};
    String[] words = {"", "kilo", "mega", "giga", "tera"};
    for (int power = 0; power < letters.length; power++) {
      String letter = letters[power];
      double decimal = Math.pow(1000, power);
      double binary = Math.pow(1024, power);
      add(all, "size", decimal, letter + "b " + words[power] + "byte");
      add(all, "size", binary, letter + "ib");
      add(all, "bytes per second", decimal, letter + "b/s");
      add(all, "bytes per second", binary, letter + "ib/s");
      add(all, "bits per second", decimal, letter + "bps");
      add(all, "operations", decimal, letter + "flop");
      add(all, "multiplications", decimal, letter + "mac");
    }
    return Map.copyOf(all);
  }

  private static void add(Map<String, Measure> all, String kind, double size, String names) {
    for (String name : names.split(" ", -1)) {
      all.put(name, new Measure(kind, size));
    }
  }

  private static Optional<Measure> measure(String unit) {
    String name = unit.toLowerCase(Locale.ROOT);
    return Optional.ofNullable(SYMBOLS.get(unit))
        .or(() -> Optional.ofNullable(IN_LOWER_CASE.get(name)))
        .or(() -> Optional.ofNullable(IN_LOWER_CASE.get(name.replaceFirst("s$", ""))));
  }

  public static boolean isKnown(String unit) {
    return measure(unit).isPresent();
  }

  /** Returns a value in another unit; empty if the units measure different things. */
  public static OptionalDouble convert(double value, String from, String to) {
    if (from.equals(to)) {
      return OptionalDouble.of(value);
    }
    Measure source = measure(from).orElse(null);
    Measure target = measure(to).orElse(null);
    if (source == null || target == null || !source.kind().equals(target.kind())) {
      return OptionalDouble.empty();
    }
    if (!Double.isFinite(value)) {
      return OptionalDouble.of(value);
    }
    // In decimal digits, 1.1 s are exactly 1100 ms, and so meet a bound of 1100.
    return OptionalDouble.of(
        BigDecimal.valueOf(value)
            .multiply(BigDecimal.valueOf(source.size()))
            .divide(BigDecimal.valueOf(target.size()), MathContext.DECIMAL64)
            .doubleValue());
  }

  /** Whether two spellings mean one unit, as second and s do. */
  public static boolean areEqual(String one, String other) {
    return convert(1, one, other).equals(OptionalDouble.of(1));
  }

  /** Returns a quoted line, followed by the value to which its number was converted last. */
  public static String quoteConverted(String quote, double value, String unit) {
    int earlier = quote.lastIndexOf(CONVERTED);
    String line = earlier < 0 ? quote : quote.substring(0, earlier);
    String number = BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    return line + CONVERTED + number + " " + unit + ")";
  }

  /** Explains why values in two units cannot be compared with each other or with a bound. */
  public static String conflict(String name, String first, String second, String lines) {
    String remedy =
        convert(1, first, second).isPresent()
            ? "Its bound or target could mean either. Add unit = %s or unit = %s to its entry"
                .formatted(first, second)
            : "nas cannot convert these. Print it in one unit, or give it a pattern that matches only the right line";
    return "\"%s\" is printed %s and %s:%s\n%s"
        .formatted(name, described(first), described(second), lines, remedy);
  }

  private static String described(String unit) {
    return unit.isEmpty() ? "without a unit" : "in " + unit;
  }
}
