package io.hotfleet.planner.ring;

import java.time.YearMonth;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What a rollout with the default rings needs to know to let a machine follow its pilots early.
///
/// @param month whose [MonthFit] applies, which for an older rollout is not its own
/// @param digest of that fit. Until a round has judged the pilots under the present one, no machine goes early
/// @param tried the awaited traits that a pilot has had for [MonthFit#SHORTEST_SOAK_MINUTES] without harm
@NullMarked
public record ShortSoak(YearMonth month, int digest, Set<String> tried) {}
