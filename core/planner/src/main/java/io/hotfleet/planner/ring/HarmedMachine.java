package io.hotfleet.planner.ring;

import io.hotfleet.domain.message.Message;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// A machine that an update has harmed, with the partners that it had then. They keep waiting if it leaves the fleet or
/// their group.
///
/// @param what the evidence, which continues a sentence that begins with the name
@NullMarked
public record HarmedMachine(String name, Message what, Set<Integer> partners) {}
