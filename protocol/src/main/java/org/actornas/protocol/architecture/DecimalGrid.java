package org.actornas.protocol.architecture;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Numbers all decimals with some significant digits in ascending order. Zero has the index 0. The
 * grid does not depend on the bounds of a range, so a wider range with the same digits has all
 * values of a narrower one. Stored runs hold these indices, so the numbering must never change.
 */
record DecimalGrid(int digits) {

  /** Magnitudes below 10 to the minus this power count as zero. */
  static final int MAX_EXPONENT = 100;

  /** The smallest whole number with all digits. */
  private long first() {
    return (long) Math.pow(10, digits - 1);
  }

  long index(BigDecimal value, RoundingMode rounding) {
    BigDecimal size = value.round(new MathContext(digits, rounding)).abs();
    int exponent = size.precision() - size.scale() - 1;
    if (value.signum() == 0 || exponent < -MAX_EXPONENT) {
      return 0;
    }
    long mantissa = size.scaleByPowerOfTen(digits - 1 - exponent).longValue();
    return value.signum() * (9 * first() * (exponent + MAX_EXPONENT) + mantissa - first() + 1);
  }

  BigDecimal value(long index) {
    if (index == 0) {
      return BigDecimal.ZERO;
    }
    long above = Math.abs(index) - 1;
    int exponent = (int) (above / (9 * first())) - MAX_EXPONENT;
    return BigDecimal.valueOf(
        Long.signum(index) * (first() + above % (9 * first())), digits - 1 - exponent);
  }
}
