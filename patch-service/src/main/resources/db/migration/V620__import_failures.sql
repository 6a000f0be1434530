-- Why the latest scheduled import failed. Only the leader imports, but every instance lists the problem.
create table import_failure (
    source text primary key,
    reason text not null
);
