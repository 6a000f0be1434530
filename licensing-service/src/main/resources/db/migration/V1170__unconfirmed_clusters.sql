-- Whether the cluster of a connected machine comes from files, and the machine has not named it. That is unknown for
-- earlier rows, whose names stay as if the machine had reported them.
alter table machine add cluster_unconfirmed boolean not null default false;
