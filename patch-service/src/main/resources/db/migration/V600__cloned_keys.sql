-- The thumbprint of the key that the clone used. Once the machine has another key, the clone is locked out.
alter table agent_status add cloned_key text;
