-- The fact `domain`, which says which domain controllers back each other up. Null if it is unknown.
alter table machine add column domain text;
