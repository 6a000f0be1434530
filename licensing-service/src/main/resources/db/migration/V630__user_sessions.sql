-- Sign-ins to the console. Only a row with a SID is a session of Active Directory, which can get tokens. The others
-- keep the sign-in with a token from being audited twice.
create table user_session (
    -- The SHA-256 of the session's secret, or of the token and the address
    id text primary key,
    name text not null,
    sid text,
    -- The user's groups that have a grant, or the token's roles
    granted text[] not null,
    -- The account's pwdLastSet, which changes with its password
    password_set bigint not null,
    checked_at timestamptz not null,
    ends_at timestamptz not null
);
create index on user_session (name, ends_at);
create index on user_session (ends_at);

-- Sign-ins that have failed or are in progress.
create table sign_in_attempts (
    -- The SHA-256 of the account or address, because users sometimes enter their password as their name
    key text primary key,
    attempts integer not null,
    ends_at timestamptz not null
);
create index on sign_in_attempts (ends_at);
