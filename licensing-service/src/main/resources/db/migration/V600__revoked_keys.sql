-- Keys that were removed lately. patch-service refuses the access tokens that they still have.
create table revoked_key (
    fleet      text not null,
    machine    text collate "C" not null,
    thumbprint text not null,
    revoked_at timestamptz not null default clock_timestamp(),
    -- false if the key was deleted together with its machine
    by_itself  boolean not null,
    primary key (fleet, machine, thumbprint)
);

-- A trigger, because keys are also deleted by cascade, with their machine or fleet.
create function note_revoked_key() returns trigger language plpgsql as $$
begin
    insert into revoked_key (fleet, machine, thumbprint, by_itself)
    values (old.fleet, old.machine, old.thumbprint, exists (select from machine where fleet = old.fleet and name = old.machine))
    on conflict (fleet, machine, thumbprint) do update set revoked_at = excluded.revoked_at, by_itself = excluded.by_itself;
    return null;
end $$;

create trigger note_revoked_key after delete on machine_key for each row execute function note_revoked_key();
