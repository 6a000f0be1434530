-- A record whose note ends with a reason of Hotfleet's own keeps that reason's message, so that a monthly report can
-- show it in any language. Holds and old decisions are deleted before their month's report is final.
alter table fleet_record add column message text;

create function message_of_record(fleet_record) returns text language sql as $$
  select case $1.kind
    when 'HOLD' then (select message from hold where fleet = $1.fleet and name = $1.subject and reason = $1.note)
    else (
      select message from rollout_decision
      where fleet = $1.fleet and rollout = $1.subject and right($1.note, length(reason)) = reason
      order by version desc limit 1) end
$$;

create function keep_record_message() returns trigger language plpgsql as $$
begin
  new.message := message_of_record(new);
  return new;
end $$;

create trigger worded before insert or update of note on fleet_record for each row
  when (new.part = '' and new.note is not null) execute function keep_record_message();

update fleet_record r set message = message_of_record(r) where part = '' and note is not null;
