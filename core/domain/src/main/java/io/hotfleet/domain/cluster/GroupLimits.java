package io.hotfleet.domain.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a general group needs, in the terms of a Kubernetes disruption budget. A field that is omitted is null.
///
/// @param maxUnavailable how many members may be unavailable at once, for any reason; by default one
/// @param minAvailable how many members the service needs. A minimum of 0 is none
/// @param proposed whether Hotfleet guessed the group, and nobody has confirmed it
@NullMarked
public record GroupLimits(
        @Nullable MemberCount maxUnavailable,
        @Nullable MemberCount minAvailable,
        @Nullable Boolean proposed) {
    public static final GroupLimits NONE = new GroupLimits(null, null, null);

    /// For a group that was guessed from applications, roles or names.
    public static final GroupLimits PROPOSAL = new GroupLimits(MemberCount.HALF, null, true);

    /// For the members of a load balancer's pool.
    public static final GroupLimits POOL = new GroupLimits(MemberCount.HALF, MemberCount.ONE, null);

    public static final String MAX_UNAVAILABLE = "maxUnavailable";
    public static final String MIN_AVAILABLE = "minAvailable";
    public static final String PROPOSED = "proposed";
    public static final String COUNT_ACCEPTED = "a number of members such as 2, or a share such as 25%";

    /// @param reason continues a sentence that begins with the field
    public record Fault(String field, String reason) {}

    /// Takes the omitted fields from others.
    public GroupLimits over(GroupLimits others) {
        return new GroupLimits(
                maxUnavailable == null ? others.maxUnavailable : maxUnavailable,
                minAvailable == null ? others.minAvailable : minAvailable,
                proposed == null ? others.proposed : proposed);
    }

    /// Without the values that are stated only to take an earlier one back.
    public GroupLimits withoutDefaults() {
        return new GroupLimits(
                MemberCount.ONE.equals(maxUnavailable) ? null : maxUnavailable,
                hasMinimum() ? minAvailable : null,
                isProposed() ? true : null);
    }

    public boolean isProposed() {
        return Boolean.TRUE.equals(proposed);
    }

    public boolean hasMinimum() {
        return minAvailable != null && minAvailable.value() > 0;
    }

    /// Whether the group means no more than "one at a time".
    @JsonIgnore
    public boolean isDefault() {
        return withoutDefaults().equals(NONE);
    }

    /// Below this number of members, the service is down. A share leaves one member that can restart, however small the
    /// group has become.
    public int needed(int members) {
        if (minAvailable == null) {
            return 1;
        }
        int stated = minAvailable.roundedUp(members);
        return Math.max(1, minAvailable.isShare() ? Math.min(stated, members - 1) : stated);
    }

    /// How many members both limits allow to be unavailable at once; 0 if the group has shrunk to its minimum.
    public int spare(int members) {
        int most = maxUnavailable == null ? 1 : Math.max(1, maxUnavailable.roundedDown(members));
        return Math.max(0, Math.min(most, members - needed(members)));
    }

    /// Whether these limits let a restart go ahead that the earlier ones would refuse.
    public boolean areLooserThan(GroupLimits earlier, int members) {
        return spare(members) > earlier.spare(members)
                || needed(members) < earlier.needed(members)
                || (earlier.hasMinimum() && !hasMinimum())
                || (isProposed() && !earlier.isProposed());
    }

    /// Why a group of this kind and size cannot have these limits; empty if it can.
    public Optional<Fault> fault(MachineGroup.Kind kind, int members) {
        if (maxUnavailable != null && maxUnavailable.value() == 0) {
            return Optional.of(new Fault(MAX_UNAVAILABLE, "must be at least 1, or no member could ever restart"));
        }
        if (kind != MachineGroup.Kind.GENERAL && !isDefault()) {
            return Optional.of(new Fault(
                    withoutDefaults().firstField(),
                    "applies only to a group of the kind general; the members of this one restart one at a time"));
        }
        if (minAvailable != null && minAvailable.roundedUp(members) >= members) {
            return Optional.of(new Fault(
                    MIN_AVAILABLE,
                    "is %s, so none of the %d members could ever restart; use at most %d"
                            .formatted(minAvailable, members, members - 1)));
        }
        return Optional.empty();
    }

    private String firstField() {
        if (maxUnavailable != null) {
            return MAX_UNAVAILABLE;
        }
        return minAvailable == null ? PROPOSED : MIN_AVAILABLE;
    }
}
