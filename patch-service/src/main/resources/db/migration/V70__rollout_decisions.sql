-- Each state that a rollout has had. The leader writes rollouts by SQL and people through an entity: a trigger sees both.
create table rollout_decision (
    fleet integer not null,
    rollout text collate "C" not null,
    version integer not null,
    at integer not null,
    state text not null,
    reason text,
    primary key (fleet, rollout, version)
);

insert into rollout_decision select fleet, rollout, version, changed, state, reason from rollout;

create function note_rollout_decision() returns trigger language plpgsql as $$
declare
    kept_max constant integer := 200;
begin
    if tg_op = 'INSERT' or (old.state, old.reason) is distinct from (new.state, new.reason) then
        insert into rollout_decision values (new.fleet, new.rollout, new.version, new.changed, new.state, new.reason)
        on conflict do nothing;
        delete from rollout_decision
        where fleet = new.fleet and rollout = new.rollout and version <= new.version - kept_max;
    end if;
    return null;
end $$;

create trigger rollout_decided after insert or update on rollout for each row execute function note_rollout_decision();
