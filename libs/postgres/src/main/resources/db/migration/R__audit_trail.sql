-- Repeatable, because each service numbers its own migrations. Whatever is added here has to be harmless a second time.

-- The last entry. Whoever appends holds this row's lock, so entries are committed in the order of their numbers.
create table if not exists audit_head (
    one    boolean primary key default true check (one),
    number bigint not null,
    hash   text not null
) with (fillfactor = 50);
insert into audit_head (number, hash) values (0, '') on conflict do nothing;

-- What filters go by is derived from the text that is hashed: no entry can be hidden from them without breaking the chain.
create table if not exists audit_entry (
    number bigint primary key,
    hash   text not null,
    event  text not null,
    at     text collate "C" generated always as (event::json ->> 'at') stored,
    caller text generated always as (event::json ->> 'caller') stored,
    -- by its name: entries outlive their fleet
    fleet_name text generated always as (event::json ->> 'fleet') stored
);

create or replace function refuse_audit_change() returns trigger language plpgsql as $$
begin
    raise exception 'the audit trail is append-only';
end $$;

create or replace trigger append_only before update or delete or truncate on audit_entry
    for each statement execute function refuse_audit_change();
