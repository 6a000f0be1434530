-- The keys of the values that a fleet file has stated, as a JSON array. Only those return to their defaults when a later
-- file omits them. Earlier releases did not record that, so the first apply after the upgrade resets none.
alter table applied_values add column lines text not null default '[]';
