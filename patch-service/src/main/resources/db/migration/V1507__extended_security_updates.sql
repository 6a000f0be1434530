-- Whether the machine is licensed for the updates after its end of servicing; null while that is unknown.
alter table entitlement add column extended_updates boolean;
