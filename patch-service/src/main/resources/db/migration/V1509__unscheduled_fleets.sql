-- A real fleet whose rounds had stopped when its clock showed this value. The next round moves that clock, and the row
-- then has no meaning. It is a table of its own, because a round that hangs may have locked the fleet's other rows.
create table unscheduled_fleet (
  fleet integer primary key references fleet on delete cascade,
  clock integer not null
);
