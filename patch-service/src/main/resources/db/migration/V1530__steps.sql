-- The minutes for which a command may wait for its steps; null once its agent may see it.
alter table unit add column command_withheld integer;

-- One attempt of one step. `command` is the id of the withheld command, and `delivered` the id that its agent saw.
-- Times are the fleet's minutes.
create table step_run (
    fleet         integer not null,
    command       bigint  not null,
    step          text    not null,
    machine       integer not null,
    action        text    not null,
    kb            text,
    restart       boolean not null,
    offered       integer not null,
    deadline      integer not null,
    keep_minutes  integer not null,
    state         text    not null,
    subject       text,
    before_result text,
    before_note   text,
    before_at     integer,
    delivered     bigint  not null,
    changed       boolean not null,
    after_due     integer,
    after_next    integer,
    after_result  text,
    after_note    text,
    after_at      integer,
    primary key (fleet, command, step)
) with (fillfactor = 70);

create index step_run_of_machine on step_run (fleet, machine, command);
create index step_run_active on step_run (fleet, machine) where state in ('OFFERED', 'WAITING');
create index step_run_offered on step_run (fleet, step, offered, command) where state = 'OFFERED' and before_result is null;
create index step_run_answered on step_run (fleet, machine) where state = 'OFFERED' and before_result is not null;
create index step_run_owed on step_run (fleet, step, after_next, after_due) where state = 'OWED';

-- A withheld restart is not announced until it is delivered.
create or replace function tell_command() returns trigger language plpgsql as $$
begin
    insert into delivery (fleet, webhook, type, subject, data)
    select w.fleet, w.name, c.type, m.name, '{}'
    from webhook w,
        (values ('restart.ended', old.command_machine, old.command_restart and old.command_withheld is null),
                ('restart.planned', new.command_machine, new.command_restart and new.command_withheld is null)) c (type, machine, restart),
        lateral (select name from machine where fleet = w.fleet and machine = c.machine offset 0) m
    where w.fleet = new.fleet and w.restarts and c.restart order by c.type;
    return null;
end $$;
