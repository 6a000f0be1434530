-- The application whose machines the hold covers. It is the sixth element of the scope of the hold's record, if there is one.
alter table hold add column application text;

create or replace function record_hold() returns trigger language plpgsql as $$
begin
  if tg_op = 'DELETE' then
    new := old;
  end if;
  perform keep_record(new.fleet, 'HOLD', new.name, tg_op <> 'DELETE', new.placed_by, new.reason, '',
    array[new.ring, new.cluster, new.role, new.machine] || case
      when new.application is null then array_remove(array[new.except_machine], null)
      else array[new.except_machine, new.application] end, new.until);
  return null;
end $$;
