-- No gate fails, but the facts for the listed gates are unknown.
alter table entitlement add column unknown boolean not null default false;

-- The result of the latest attempt to fetch a live fleet's entitlements from licensing-service. The last four columns
-- describe the latest complete fetch: licensing-service's revision and our topology when it began, the fleet minute in
-- which the first of its entitlements expires, and the real time at which it ended.
create table entitlement_renewal (
    fleet integer primary key,
    state text not null,
    detail text,
    revision text,
    topology integer,
    valid_until integer,
    renewed timestamptz
) with (fillfactor = 50);
