package io.hotfleet.patch.machinekey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.bucket4j.TimeMeter;
import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.Share;
import io.hotfleet.rest.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MachineQuotaTest {
    private static final Caller WEB = Caller.node("contoso", "web-1", "key");

    private long nanos;
    private final MachineQuota quota = new MachineQuota("reports", new TimeMeter() {
        @Override
        public long currentTimeNanos() {
            return nanos;
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    });

    @Test
    void machineBeyondItsQuotaWaitsAndOthersDoNot() {
        quota.charge(WEB, MachineQuota.BURST);
        nanos += Duration.ofMinutes(2).toNanos();

        assertThatThrownBy(() -> quota.charge(WEB, 13)).isInstanceOfSatisfying(ProblemException.class, refused -> {
            assertThat(refused.type().status()).isEqualTo(429);
            assertThat(refused.retryAfter()).isEqualTo(Duration.ofSeconds(11));
        });
        quota.charge(WEB, 12);
        quota.charge(Caller.node("contoso", "web-2", "other"), MachineQuota.BURST);
        quota.charge(Caller.node("fabrikam", "web-1", "third"), MachineQuota.BURST);
    }

    @Test
    void newKeyGetsNoNewQuota() {
        quota.charge(WEB, MachineQuota.BURST);

        assertThatThrownBy(() -> quota.charge(Caller.node("contoso", "web-1", "new"), 1))
                .hasMessageContaining("reports at once");
    }

    @Test
    void tokensForSeveralMachinesAreNotCounted() {
        Caller gateway = new Caller(
                "gateway", Set.of(Role.NODE), Set.of("contoso"), new Share(Set.of("web-*")), Optional.of("key"));

        for (Caller caller : List.of(gateway, Caller.service("node-simulator"))) {
            quota.charge(caller, MachineQuota.BURST);
            assertThatCode(() -> quota.charge(caller, MachineQuota.BURST)).doesNotThrowAnyException();
        }
    }
}
