-- grants: each expedite with its CVE or month. expedited_soak and the columns beside it hold the widest of their terms;
-- without grants, they are an expedite of the whole rollout.
-- hotpatch_batches and hotpatch_soak_from: as batches and batch_soak_from, for hotpatches with hours of their own.
alter table rollout
    add column grants text[] not null default '{}',
    add column hotpatch_batches integer not null default 1,
    add column hotpatch_soak_from integer;

-- What a machine's facts say, where that differs from the fleet.
alter table machine
    add column claimed_cluster text,
    add column claimed_product text,
    add column claim_dismissed boolean not null default false;

-- Null unless the product has changed. Reports read only this row, and remember the first product by name.
alter table node add column changed_product text;

-- Existing fleets fetch their machines' facts again, which now include the clusters.
update entitlement_renewal set revision = '' where revision is not null;
