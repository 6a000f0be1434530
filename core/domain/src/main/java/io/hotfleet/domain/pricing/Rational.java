package io.hotfleet.domain.pricing;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/// An exact fraction, as a day's share of a month's price needs it.
public record Rational(BigInteger numerator, BigInteger denominator) {
    public static final Rational ZERO = new Rational(BigInteger.ZERO, BigInteger.ONE);
    private static final int DECIMALS = 2;

    public static Rational of(BigDecimal amount, long divisor) {
        BigDecimal scaled = amount.max(BigDecimal.ZERO).stripTrailingZeros();
        int scale = Math.max(0, scaled.scale());
        return new Rational(
                scaled.movePointRight(scale).toBigIntegerExact(),
                BigInteger.TEN.pow(scale).multiply(BigInteger.valueOf(divisor)));
    }

    public Rational plus(Rational other) {
        BigInteger top = numerator.multiply(other.denominator).add(other.numerator.multiply(denominator));
        BigInteger bottom = denominator.multiply(other.denominator);
        BigInteger common = top.gcd(bottom);
        return new Rational(top.divide(common), bottom.divide(common));
    }

    /// Rounded half up to two decimals: once, when it is shown.
    public String shown() {
        return new BigDecimal(numerator)
                .divide(new BigDecimal(denominator), DECIMALS, RoundingMode.HALF_UP)
                .toPlainString();
    }
}
