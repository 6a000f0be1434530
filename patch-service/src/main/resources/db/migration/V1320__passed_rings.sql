-- The rings that later ones have passed under whenLate: continue. Each has five numbers: the ring, and its own batches,
-- batch_soak_from, hotpatch_batches and hotpatch_soak_from.
alter table rollout add column passed_rings bigint[] not null default '{}';
