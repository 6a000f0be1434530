-- Whether the token refuses machines that the fleet lacks. Earlier tokens keep admitting them.
alter table onboarding_token add members_only boolean not null default false;

-- What a machine stated about itself when such a token refused it.
create table unverified_machine (
    fleet       text not null references fleet on delete cascade,
    name        text collate "C" not null,
    hardware_id text not null,
    product     text,
    cluster     text,
    token       uuid not null,
    first_seen  timestamptz not null,
    last_seen   timestamptz not null,
    primary key (fleet, name)
);
