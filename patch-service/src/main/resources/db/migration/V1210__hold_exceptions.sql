-- A machine that the hold does not cover. It is the fifth element of the scope of the hold's record, if there is one.
alter table hold add column except_machine text;

create function record_hold() returns trigger language plpgsql as $$
begin
  if tg_op = 'DELETE' then
    new := old;
  end if;
  perform keep_record(new.fleet, 'HOLD', new.name, tg_op <> 'DELETE', new.placed_by, new.reason, '',
    array[new.ring, new.cluster, new.role, new.machine] || array_remove(array[new.except_machine], null), new.until);
  return null;
end $$;

-- At the commit, because the round in which a hold expires advances the fleet's clock afterwards.
drop trigger recorded on hold;
create constraint trigger recorded after insert or update or delete on hold initially deferred
  for each row execute function record_hold();
