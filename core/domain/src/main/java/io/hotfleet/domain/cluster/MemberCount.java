package io.hotfleet.domain.cluster;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A number of a group's members, or a share of them in whole percent.
@NullMarked
public record MemberCount(int value, boolean isShare) {
    public static final MemberCount ONE = of(1);
    public static final MemberCount HALF = new MemberCount(50, true);

    private static final Pattern SPELLING = Pattern.compile("([0-9]{1,4}) ?(%?)");
    private static final int PERCENT = 100;

    public static MemberCount of(int members) {
        return new MemberCount(members, false);
    }

    /// Empty unless it is a whole number up to [MachineGroup#MACHINES_MAX], or a share from `0%` to `100%`.
    public static Optional<MemberCount> parse(@Nullable Object written) {
        Matcher matcher = SPELLING.matcher(String.valueOf(written).strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        MemberCount count = new MemberCount(
                Integer.parseInt(matcher.group(1)), !matcher.group(2).isEmpty());
        return count.value <= (count.isShare ? PERCENT : MachineGroup.MACHINES_MAX)
                ? Optional.of(count)
                : Optional.empty();
    }

    int roundedDown(int members) {
        return isShare ? value * members / PERCENT : value;
    }

    int roundedUp(int members) {
        return isShare ? Math.ceilDiv(value * members, PERCENT) : value;
    }

    /// As files and requests have it: an `Integer`, or a `String` such as `25%`.
    public static @Nullable Object written(@Nullable MemberCount count) {
        if (count == null) {
            return null;
        }
        return count.isShare ? count.toString() : Integer.valueOf(count.value);
    }

    @Override
    public String toString() {
        return isShare ? value + "%" : String.valueOf(value);
    }
}
