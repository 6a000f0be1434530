-- The key that a machine connected with, by its thumbprint (RFC 7638). Whoever holds it gets that machine's tokens.
create table machine_key (
    fleet      text not null,
    machine    text collate "C" not null,
    thumbprint text not null unique,
    primary key (fleet, machine),
    foreign key (fleet, machine) references machine on delete cascade
);
