package io.hotfleet.stack.access;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import java.time.Instant;
import java.util.List;

/// A token that was made for somebody, without what would let others use it.
///
/// @param id its `jti`
/// @param endsAt seconds since 1970
/// @param revoked whether it was taken back
/// @param key the id of the key that signed it; null where an earlier version did
public record IssuedToken(
        String id, String name, List<String> roles, List<String> fleets, long endsAt, boolean revoked, String key) {
    static IssuedToken of(String id, Caller caller, Instant end, String key) {
        return new IssuedToken(
                id,
                caller.subject(),
                caller.roles().stream().map(Role::word).sorted().toList(),
                caller.fleets().stream().sorted().toList(),
                end.getEpochSecond(),
                false,
                key);
    }

    IssuedToken takenBack() {
        return new IssuedToken(id, name, roles, fleets, endsAt, true, key);
    }

    public Instant end() {
        return Instant.ofEpochSecond(endsAt);
    }
}
