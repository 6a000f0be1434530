-- One row. The backup pod on Kubernetes writes `newest`, which is null until its first backup.
create table daily_backup (
    single  boolean primary key default true check (single),
    created timestamptz not null default now(),
    newest  timestamptz
);
insert into daily_backup default values;
