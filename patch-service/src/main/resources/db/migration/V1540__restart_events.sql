-- An agent takes a slot for a hotpatch too, and keeps it after a failed check. Neither is a restart, so its slot only
-- extends the restart that its command has announced, and the end of that command ends it.
create or replace function tell_slot() returns trigger language plpgsql as $$
declare
    s slot := case tg_op when 'DELETE' then old else new end;
begin
    if tg_op = 'UPDATE' and (new.holder, new.until) = (old.holder, old.until) then
        return null;
    end if;
    insert into delivery (fleet, webhook, type, subject, data)
    select w.fleet, w.name, case tg_op when 'DELETE' then 'restart.ended' else 'restart.planned' end,
        s.machine, json_build_object('until', new.until)::text
    from webhook w
    where w.fleet = s.fleet and w.restarts and (s.holder <> 'agent' or tg_op <> 'DELETE' and exists (
        select from unit u
        where u.fleet = s.fleet and u.unit = s.unit and u.command_restart and u.command_withheld is null));
    return null;
end $$;
