-- hardware_id: the machine's SMBIOS id, from its facts. vms: the virtual machines that it reports, as JSON.
alter table machine
    add column hardware_id text,
    add column vms text;

-- Existing fleets fetch their machines' facts again, which now include the hardware ids.
update entitlement_renewal set revision = '' where revision is not null;
