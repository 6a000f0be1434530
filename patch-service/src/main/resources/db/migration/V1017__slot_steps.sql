-- The step that an agent stated with its latest granted request; null for other holders and for older agents.
alter table slot add column step text;
