-- Clones of one template share their hardware id, and each may enrol under its own name.
drop index machine_hardware;
create index machine_hardware on machine (fleet, hardware_id) where hardware_id is not null;
