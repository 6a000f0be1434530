-- Sessions of the console that began with a token or a sign-in link.
create table token_session (
    -- The SHA-256 of the session's secret
    id text primary key,
    name text not null,
    -- The token, encrypted with the session's secret
    sealed text not null,
    ends_at timestamptz not null
);

create index on token_session (name, ends_at);
create index on token_session (ends_at);
